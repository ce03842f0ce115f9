package main

import (
	"bytes"
	"fmt"
	"io"
	"sync"
	"time"
)

// meter shows the progress of a long import or export, once a second.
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

// show tells how many bytes have been read.
func (m *meter) show(done, all int64) {
	m.print("%3d %% of %.1f MB, %.0f MB/s", 100*done/max(all, 1), float64(all)/1e6, float64(done)/1e6/time.Since(m.started).Seconds())
}

// counting returns a function that tells how far the work is, such as "slide 3 of 24".
func (m *meter) counting(noun string) func(done, all int) {
	return func(done, all int) { m.print("%s %d of %d", noun, done, all) }
}

func (m *meter) print(format string, values ...any) {
	if time.Since(m.last) < time.Second {
		return
	}
	m.last, m.shown = time.Now(), true
	fmt.Fprintf(m.w, "\r"+format+" ", values...)
}

func (m *meter) done() {
	if m.shown {
		fmt.Fprint(m.w, "\r\x1b[K")
	}
}

// whileTiming does work whose size is unknown, and meanwhile shows on a terminal what it is and how long it has taken.
func whileTiming(terminal io.Writer, what string, work func() error) error {
	m, ended := newMeter(terminal, false), make(chan struct{})
	var showing sync.WaitGroup
	showing.Go(func() {
		defer m.done()
		for ticks := time.Tick(time.Second / 10); ; {
			select {
			case <-ticks:
				m.print("%s, %.0f s", what, time.Since(m.started).Seconds())
			case <-ended:
				return
			}
		}
	})
	defer showing.Wait()
	defer close(ended)
	return work()
}

// writeTiming is whileTiming for work that writes to w. It holds the output back, as w may be the same terminal.
func writeTiming(w, terminal io.Writer, what string, write func(io.Writer) error) error {
	var content bytes.Buffer
	if err := whileTiming(terminal, what, func() error { return write(&content) }); err != nil {
		return err
	}
	_, err := content.WriteTo(w)
	return err
}
