package main

import (
	"io"

	"tabletop/cmd/tabletop/internal/escape"
)

// say prints text for people, with its string arguments escaped.
func say(w io.Writer, format string, args ...any) { escape.Fprintf(w, format, args...) }
