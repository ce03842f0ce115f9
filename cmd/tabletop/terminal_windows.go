package main

import (
	"os"

	"golang.org/x/sys/windows"
)

// enableColour turns on colour codes in a Windows console, and reports whether that worked. By default the console
// prints the codes as text.
func enableColour(terminal *os.File) bool {
	console := windows.Handle(terminal.Fd())
	var mode uint32
	err := windows.GetConsoleMode(console, &mode)
	if err != nil {
		return false
	}
	return windows.SetConsoleMode(console, mode|windows.ENABLE_VIRTUAL_TERMINAL_PROCESSING) == nil
}
