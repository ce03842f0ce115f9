// Package pause decides which silences in a node's log were pauses of its process. It uses what the node logged when it
// resumed, what its peers noticed, and what a running node would have done in the meantime.
//
// Rules returns the table of rules. Each rule says how complete the logs must be, and returns its evidence as a sign.
// Only judge combines the signs. If a network delay or a slow disk explains the lines equally well, the report says
// only that the node "may have been" paused.
//
// Two cases are handled outside the table, because no line of the process ends their silence: a process that hung until
// it was killed, and a member that logged nothing when its whole cluster resumed.
package pause
