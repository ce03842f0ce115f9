// Package protocol declares the JSON values that the page's Go program sends to its JavaScript. Package intent has those
// that it receives. A test generates wasm/page/protocol.d.ts from both.
package protocol

import "tabletop/engine/trace"

// EventNumber converts an event's id to its number on the page, where 1 is the first event and 0 is the start of the
// run.
func EventNumber(e trace.EventID) int { return int(e) + 1 }

// EventID returns the event that has a number on the page.
func EventID(number int) trace.EventID { return trace.EventID(number - 1) }

// Act is a command that the user has added to a scripted run.
type Act struct {
	After int    `json:"after"` // the number of the event after which the command is given
	Text  string `json:"text"`
}

// File is a file that the page has read.
type File struct {
	Name string `json:"name"`
	Text string `json:"text"`
}
