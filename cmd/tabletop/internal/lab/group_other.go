//go:build !unix

package lab

import (
	"os"
	"os/exec"
	"syscall"
)

// ownGroup does nothing outside Unix. The edition of the lab whose servers are separate processes needs Unix, so here a
// test is always one process.

func ownGroup(*exec.Cmd) {}

func killGroup(p *os.Process) error { return p.Kill() }

// EndSignals returns the signals that should stop the tests.
func EndSignals() []os.Signal { return []os.Signal{os.Interrupt, syscall.SIGTERM} }
