package wording

import (
	"regexp"
	"strings"
	"sync"
)

// phrases are the patterns that are highlighted when a log line is quoted, so that the reader sees its key words. They
// have no effect on parsing. If two match at the same position, the earlier one in this list wins.
var phrases = []string{
	// These phrases are about elections.
	`Starting (?:leader |pre-)election`,
	`detected failure of leader [^\s)]+`,
	`Becoming (?:Leader|Follower/Learner)`,
	`became (?:leader|follower|(?:pre-)?candidate) at term \d+`,
	`entering (?:leader|follower|candidate) state`,
	`(?:elected|lost) leader \S+`,
	`(?:changed leader|leader changed) from \S+ to [^\s.]+`,
	`current role is: \w+`,
	`New leader(?: elected)?:? [^\s.]+`,
	`rejecting (?:pre-)?vote request`,
	`candidate (?:lost|won)`,
	`\d+ yes votes`,
	`(?:Granting yes|Denying) (?:pre-)?vote`,
	`Received RequestConsensusVote`,
	`(?:cast|rejected|received(?: a)?|ignored(?: a)?) Msg\w+`,
	`Advancing to term \d+`,
	`(?:higher|lower|invalid|newer) term`,
	`Stepping down as leader of term \d+`,
	`stepped down to follower since quorum is not active`,
	`stepping down`,
	`Rejecting Update request`,
	`earlier term \d+`,
	`heartbeat timeout reached`,
	`Election timeout reached`,

	// These phrases show whether a peer can be reached.
	`Failed to heartbeat to \S+`,
	`unable to successfully communicate with peer \S+`,
	`[Cc]onnection (?:refused|reset)`,
	`Couldn't send request to peer [^\s.]+`,
	`lost (?:the )?TCP streaming connection`,
	`established (?:a )?TCP streaming connection`,
	`became (?:in)?active`,
	`failed to (?:contact|heartbeat to|appendEntries to|make requestVote RPC|connect)`,
	`aborting pipeline replication`,
	`pipelining replication`,
	`\S+ is now (?:UP|DOWN)`,
	`has restarted, now UP`,
	`channel closed by provider`,
	`Suspect \S+ has failed`,
	`EventMember\w+: \S+`,

	// These phrases show pauses and slow disks.
	`delayed by [\d.]+s`,
	`local pause of \d+\w*`,
	`GC in \d+ms`,
	`slow fdatasync`,
	`failed to send out heartbeat on time`,
	`took too long`,
	`(?:took|exceeded-duration)=[\d.]+m?s\b`,
	`slow disk`,
	`sync duration of [^\s,]+`,
	`messages were dropped`,

	// These phrases show that a process starts, stops or cannot serve.
	`received (?:\w+ )?signal`,
	`Announcing shutdown`,
	`starting (?:an )?etcd server`,
	`(?:Master|Tablet) server (?:version|non-default flags)`,
	`(?:etcd|Cassandra) [Vv]ersion`,
	`Startup complete|Configuration location|JVM vendor`,
	`closed etcd server`,
	`Failed RPC negotiation`,
	`vault is (?:un)?sealed`,
	`marked as sealed`,
	`database space exceeded|no space`,
	`NOSPACE|CORRUPT`,
	`(?:finished )?defragment\w*`,

	// These phrases are about Kudu's tablets, and about the state that its masters keep in memory.
	`Initiating tablet copy`,
	`Replica starting`,
	`Queue going to \w+ mode`,
	`Initializing in-progress tserver states`,
	`sending a full tablet report`,
	`Registered new tserver`,
	`Loaded metadata for table \S+`,
	`alter complete`,
	`No space left on device|Input/output error`,
	`[Ss]oft memory limit exceeded`,
	`queue is full`,

	// These phrases are about Cassandra's ring membership and its Paxos rounds.
	`removing endpoint \S+`,
	`\S+ is now part of the cluster`,
	`Propose response \w+|Refresh Success`,
	`\b(?:Prepare|Promise|PromiseWithout\w+|Reject|Accept\w*)\b`,
	`\b(?:Requesting|Proposing|Committing|Promising|Rejecting)\b`,
	`PAXOS\w+`,

	// These phrases are errors that clients see.
	`the table does not exist`,
	`[Tt]imed out|[Dd]eadline exceeded`,
}

// highlightPattern matches any of the phrases. It is compiled on first use, because most imports quote no lines.
var highlightPattern = sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(strings.Join(phrases, "|")) })
