package ksck

import "bytes"

// IsHeading reports whether a line of ksck's output only introduces a list, as "Errors:" and "Warnings:" do.
func IsHeading(line []byte) bool { return bytes.HasSuffix(line, []byte("s:")) }
