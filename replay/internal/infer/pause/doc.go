// Package pause decides which silences of a node were pauses, from what the node wrote on waking, what others missed,
// and what it failed to do.
//
// Rules has the table. Each rule says what coverage it needs, and returns a sign. Only judge combines the signs. If a
// held-up network or a slow disk explains the lines as well, the node only "may have been" paused.
//
// Two more cases are no silence between two lines: a process that hung until it was killed, and a member that had
// nothing to log when its whole cluster woke.
package pause
