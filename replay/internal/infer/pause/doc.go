// Package pause decides which silences in a node's log were pauses of its process. It uses what the node logged when it
// resumed, what its peers noticed, and what a running node would have done in the meantime.
//
// The function [Rules] lists the rules. Each rule says how complete the logs must be, and returns evidence for or
// against a pause. The method silence.judge combines that evidence. If a network delay or a slow disk explains the lines
// equally well, the report says only that the node "may have been" paused.
//
// The rules need a line that ends the silence, so two cases are handled separately: a process that hung until it was
// killed, and a member that logged nothing when its whole cluster resumed.
package pause
