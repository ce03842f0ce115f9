package main

import (
	"fmt"
	"io"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/sys/unix"
)

// onTerminal returns what a command prints on a terminal of 60 columns.
func onTerminal(t *testing.T, args ...string) string {
	t.Helper()
	screen, err := os.OpenFile("/dev/ptmx", os.O_RDWR, 0)
	if err != nil {
		t.Skip("this machine has no terminals:", err)
	}
	defer screen.Close()
	require.NoError(t, unix.IoctlSetPointerInt(int(screen.Fd()), unix.TIOCSPTLCK, 0))
	require.NoError(t, unix.IoctlSetWinsize(int(screen.Fd()), unix.TIOCSWINSZ, &unix.Winsize{Col: 60, Row: 40}))
	number, err := unix.IoctlGetInt(int(screen.Fd()), unix.TIOCGPTN)
	require.NoError(t, err)
	out, err := os.OpenFile(fmt.Sprint("/dev/pts/", number), os.O_WRONLY|unix.O_NOCTTY, 0)
	require.NoError(t, err)
	go func() {
		defer out.Close()
		Main(args, nil, out, io.Discard)
	}()
	printed, _ := io.ReadAll(screen) // Reading a closed terminal always ends with an error.
	return string(printed)
}

func TestATerminalGetsTheBriefAlone(t *testing.T) {
	const logs = "../../scenes/recorded/kudu-3266-recorded"
	t.Setenv("TERM", "xterm")
	t.Setenv("NO_COLOR", "")
	assert.Contains(t, onTerminal(t, "replay", logs), "\x1b[1mClients got")
	assert.Contains(t, onTerminal(t, "replay", logs, "--full"), "Findings")
	t.Setenv("NO_COLOR", "1")
	for line := range strings.SplitSeq(onTerminal(t, "replay", logs), "\r\n") {
		assert.NotContains(t, line, "\x1b")
		assert.LessOrEqual(t, len([]rune(line)), 60)
	}
}
