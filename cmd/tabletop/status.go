package main

import (
	"fmt"
	"io"
	"os"
	"sync"
	"time"
)

// statusLine says what a command is doing and for how long, once that has taken a second. It redraws itself, so it also
// moves during work that reports nothing. Its methods may be called from several goroutines.
type statusLine struct {
	out      io.Writer
	terminal bool // Only there can the line be erased afterwards.
	// alsoInFiles makes it print a new line every few seconds if out is no terminal.
	alsoInFiles bool

	lock  sync.Mutex
	text  string // It is empty while the line is cleared.
	began time.Time
	timer *time.Timer
	drawn bool
}

func newStatus(w io.Writer) *statusLine { return &statusLine{out: w, terminal: isTerminal(w)} }

// isTerminal reports whether a stream is a terminal.
func isTerminal(stream any) bool {
	f, ok := stream.(*os.File)
	if !ok {
		return false
	}
	info, err := f.Stat()
	return err == nil && info.Mode()&os.ModeCharDevice != 0
}

// show sets the text. The caller must call clear before it prints anything itself.
func (l *statusLine) show(format string, args ...any) {
	if !l.terminal && !l.alsoInFiles {
		return
	}
	l.lock.Lock()
	defer l.lock.Unlock()
	if l.began.IsZero() {
		l.began = time.Now()
	}
	if l.text == "" {
		l.timer = time.AfterFunc(max(l.interval(), time.Second-time.Since(l.began)), l.draw)
	}
	l.text = fmt.Sprintf(format, args...)
}

func (l *statusLine) interval() time.Duration {
	if l.terminal {
		return time.Second / 4
	}
	return 5 * time.Second
}

func (l *statusLine) draw() {
	l.lock.Lock()
	defer l.lock.Unlock()
	if l.text == "" {
		return
	}
	line := fmt.Sprintf("%s (%d s)", l.text, time.Since(l.began)/time.Second)
	if l.drawn = l.terminal; l.drawn {
		fmt.Fprint(l.out, "\r"+line+"\033[K")
	} else {
		fmt.Fprintln(l.out, line)
	}
	l.timer.Reset(l.interval())
}

// clear erases the line until the next call of show.
func (l *statusLine) clear() {
	l.lock.Lock()
	defer l.lock.Unlock()
	if l.text != "" {
		l.timer.Stop()
	}
	if l.drawn {
		fmt.Fprint(l.out, "\r\033[K")
	}
	l.text, l.drawn = "", false
}
