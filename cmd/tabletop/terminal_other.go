//go:build !windows

package main

import "os"

// enableColour reports whether a terminal supports colour codes, which is assumed outside Windows.
func enableColour(*os.File) bool { return true }
