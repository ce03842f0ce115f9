package main

import (
	"bytes"
	"io"
)

// simulatingRuns is what a terminal shows while an export counts how often runs go wrong.
const simulatingRuns = "simulating runs"

// counting returns a function that shows how far the work is, such as "slide 3 of 24".
func (l *statusLine) counting(noun string) func(done, all int) {
	return func(done, all int) { l.show("export: %s %d of %d", noun, done, all) }
}

// during shows a text for as long as some work takes.
func (l *statusLine) during(text string, work func() error) error {
	l.show("export: %s", text)
	defer l.clear()
	return work()
}

// writing is during for work that writes to w. It holds the output back, as w may be the same terminal.
func (l *statusLine) writing(text string, w io.Writer, write func(io.Writer) error) error {
	var content bytes.Buffer
	if err := l.during(text, func() error { return write(&content) }); err != nil {
		return err
	}
	_, err := content.WriteTo(w)
	return err
}
