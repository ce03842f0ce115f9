//go:build e2e && unix

package e2e

import (
	"crypto/sha256"
	"io/fs"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/internal/testkit/testsize"
)

// digestsBelow returns the digest of each file below dir, and that of no bytes for each folder.
func digestsBelow(t *testing.T, dir string) map[string][sha256.Size]byte {
	all := map[string][sha256.Size]byte{}
	require.NoError(t, filepath.WalkDir(dir, func(name string, _ fs.DirEntry, err error) error {
		content, _ := os.ReadFile(name)
		all[name] = sha256.Sum256(content)
		return err
	}))
	return all
}

func TestAnInterruptedBundleLeavesTheOldSite(t *testing.T) {
	leftToRelease(t)
	t.Parallel()
	course, parent := t.TempDir(), t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(course, "t.course"), []byte("version 4\ncard Hello\n note : Private\n"), 0o644))
	bundle := []string{"bundle", "--scenes", course, "--out", filepath.Join(parent, "site")}
	write := func(more ...string) map[string][sha256.Size]byte {
		status, _, stderr := call(t, append(bundle, more...)...)
		require.Equal(t, exitOK, status, stderr)
		return digestsBelow(t, parent)
	}
	withNotes, old := write("--notes"), write()

	// The moment of the signal is a random number of staged files. Counting them keeps it independent of the machine's speed.
	random, stopped := rand.New(rand.NewPCG(1, 2)), 0
	for i := range testsize.Seeds(4) {
		signal := []syscall.Signal{syscall.SIGINT, syscall.SIGHUP, syscall.SIGTERM, syscall.SIGKILL}[i%4]
		cmd, staged := command(t, append(bundle, "--notes")...), random.IntN(len(old))/max(1, 4-i)
		require.NoError(t, cmd.Start())
		ended := make(chan error, 1)
		go func() { ended <- cmd.Wait() }()
		for poll := time.Tick(time.Millisecond); len(ended) == 0; <-poll {
			if found, _ := filepath.Glob(filepath.Join(parent, ".tabletop-stage-*", "*")); len(found) > staged {
				_ = cmd.Process.Signal(signal) // It may have just ended.
				break
			}
		}
		<-ended

		got := digestsBelow(t, parent)
		switch {
		case cmd.ProcessState.Success():
			assert.Equal(t, withNotes, got, signal)
		case cmd.ProcessState.Exited():
			stopped++
			assert.Equal(t, old, got, signal)
		case signal != syscall.SIGKILL: // It came after the site was written.
			assert.Equal(t, withNotes, got, signal)
		}
		if !maps.Equal(old, got) {
			require.Equal(t, old, write(), "the next bundle removes what %s has left", signal)
		}
	}
	assert.Positive(t, stopped)
}
