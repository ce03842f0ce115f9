//go:build !windows

package main

import "os"

// enableColour reports whether a terminal acts on colour codes.
func enableColour(*os.File) bool { return true }
