package progress

import (
	"fmt"
	"io"
	"os"
	"time"
)

// Phase is what a build is doing.
type Phase struct {
	Doing   string
	Percent int
}

// Task is a build whose progress can be printed.
type Task interface {
	Phase() Phase
	Ended() <-chan struct{}
	Err() error
}

// Print prints the progress of the task that builds something, until that ends. On a terminal it rewrites one line
// every second, so that the page's address stays visible above it. Anywhere else, such as in a log, it prints a line for
// each quarter of a phase.
func Print(w io.Writer, what string, task Task) {
	began, onTerminal, format := time.Now(), isTerminal(w), "%s\n"
	if onTerminal {
		format = "\r%-79s"
		defer fmt.Fprintln(w)
	}
	for printed, tick := "", time.Tick(time.Second); ; {
		phase, elapsed := task.Phase(), ""
		if onTerminal {
			elapsed = fmt.Sprintf("%.0f s, ", time.Since(began).Seconds())
		} else {
			phase.Percent -= phase.Percent % 25
		}
		line := "building " + what + ": " + elapsed + phase.Doing
		if phase.Percent > 0 {
			line += fmt.Sprintf(", %d %%", phase.Percent)
		}
		if line != printed {
			fmt.Fprintf(w, format, line)
			printed = line
		}
		select {
		case <-tick:
		case <-task.Ended():
			if task.Err() == nil {
				fmt.Fprintf(w, format, fmt.Sprintf("built %s in %.0f s", what, time.Since(began).Seconds()))
			}
			return
		}
	}
}

func isTerminal(w io.Writer) bool {
	file, ok := w.(*os.File)
	if !ok {
		return false
	}
	info, err := file.Stat()
	return err == nil && info.Mode()&os.ModeCharDevice != 0
}
