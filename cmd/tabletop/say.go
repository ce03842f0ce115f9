package main

import (
	"bufio"
	"io"

	"tabletop/cmd/tabletop/internal/escape"
)

// say prints text for people, with its string arguments escaped.
func say(w io.Writer, format string, args ...any) { escape.Fprintf(w, format, args...) }

// buffered prints a report that may have very many lines, without a system call for each.
func buffered(w io.Writer, report func(io.Writer)) {
	buffer := bufio.NewWriter(w)
	report(buffer)
	_ = buffer.Flush() // The function Main reports write errors.
}
