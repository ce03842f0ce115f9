// Package pause decides which silences of a node were pauses, from what the node wrote on waking, what others missed, and what it failed
// to do. Each rule is a function of one silence and of package evidence.
//
// A silence is a pause if the node did not run in it, and one of these holds:
//
//   - On resuming it logs a pause, a late timer, or a request that was queued since before the silence.
//   - It reads at once the vote requests that others read on time. A node that was cut off gets them one by one.
//   - It missed a deadline: a running Kudu leader logs after 30 s that followers do not answer, and a running etcd
//     member that nobody reaches campaigns.
//   - Its machine accepted connections, but its process did not answer.
//   - Other nodes resumed with it, as when a machine is suspended.
//   - Neither its peers nor its clients got an answer, and it did not miss its leader. This gives an incident, but no
//     entry in pauses.
//
// A leader ran while a follower kept ignoring calls for votes, and a call that lay unread meanwhile was held up by the
// network. If a held-up network or a slow disk explains the lines as well, the node only "may have been" paused.
package pause
