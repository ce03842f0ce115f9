package main

import (
	"fmt"
	"io"
	"os"
	"time"
)

// meter shows the progress of a long import, once a second.
type meter struct {
	w       io.Writer
	last    time.Time
	started time.Time
	shown   bool
}

// newMeter returns a meter that prints only to a terminal, where its line can be erased afterwards.
func newMeter(w io.Writer, quiet bool) *meter {
	if quiet || !isTerminal(w) {
		w = io.Discard
	}
	return &meter{w: w, started: time.Now(), last: time.Now()}
}

func isTerminal(w io.Writer) bool {
	f, ok := w.(*os.File)
	if !ok {
		return false
	}
	info, err := f.Stat()
	return err == nil && info.Mode()&os.ModeCharDevice != 0
}

func (m *meter) show(done, all int64) {
	if time.Since(m.last) < time.Second {
		return
	}
	m.last, m.shown = time.Now(), true
	fmt.Fprintf(m.w, "\r%3d %% of %.1f MB, %.0f MB/s ", 100*done/max(all, 1), float64(all)/1e6,
		float64(done)/1e6/time.Since(m.started).Seconds())
}

func (m *meter) done() {
	if m.shown {
		fmt.Fprint(m.w, "\r\x1b[K")
	}
}
