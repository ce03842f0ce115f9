//go:build !unix

package lab

import (
	"os"
	"os/exec"
)

// The edition whose servers are processes needs Unix, so elsewhere a test is one process.

func ownGroup(*exec.Cmd) {}

func killGroup(p *os.Process) error { return p.Kill() }
