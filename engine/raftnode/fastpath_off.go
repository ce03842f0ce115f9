//go:build nofastpath

package raftnode

const heartbeatFastPath = false
