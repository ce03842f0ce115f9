package main

import (
	"os"

	"golang.org/x/sys/windows"
)

// enableColour reports whether a terminal acts on colour codes. A Windows console prints them unless it is asked not to.
func enableColour(terminal *os.File) bool {
	console := windows.Handle(terminal.Fd())
	var mode uint32
	err := windows.GetConsoleMode(console, &mode)
	if err != nil {
		return false
	}
	return windows.SetConsoleMode(console, mode|windows.ENABLE_VIRTUAL_TERMINAL_PROCESSING) == nil
}
