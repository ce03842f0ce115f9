//go:build !nofastpath

package raftnode

// heartbeatFastPath lets idle heartbeats bypass raft. A test builds without it and expects the same trace hashes.
const heartbeatFastPath = true
