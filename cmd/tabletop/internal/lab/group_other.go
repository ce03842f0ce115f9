//go:build !unix

package lab

import (
	"os"
	"os/exec"
	"syscall"
)

// The edition whose servers are processes needs Unix, so elsewhere a test is one process.

func ownGroup(*exec.Cmd) {}

func killGroup(p *os.Process) error { return p.Kill() }

// EndSignals returns those on which the tests are to be stopped.
func EndSignals() []os.Signal { return []os.Signal{os.Interrupt, syscall.SIGTERM} }
