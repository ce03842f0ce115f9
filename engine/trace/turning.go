package trace

import (
	"strings"
	"unicode"
)

// TurningPoint is what a stop of an incident shows, and the log lines that it rests on.
type TurningPoint struct {
	Phase    Phase         `json:"phase"`
	Subjects []StopSubject `json:"subjects"`          // the first matters most
	Diagram  string        `json:"diagram,omitempty"` // map or tablets, else the nodes alone are drawn
	Lines    []LogLine     `json:"lines,omitempty"`
	// Minor says that it adds little to the stop before, so that a post-mortem passes over it.
	Minor bool `json:"minor,omitempty"`
}

// Phase is the part of an incident that a stop belongs to.
type Phase string

// The phases, in their usual order.
const (
	PhaseBefore   Phase = "before"
	PhaseFault    Phase = "fault"
	PhaseNoticed  Phase = "noticed"
	PhaseElection Phase = "election"
	PhaseHarm     Phase = "harm"
	PhaseReturn   Phase = "return" // a fault ends
	PhaseRebuilt  Phase = "rebuilt"
	PhaseEnd      Phase = "end"
)

// StopSubject is a node, what a client was told last, or with a Peer the link between two nodes. Both are ids.
type StopSubject struct {
	Node  string `json:"node"`
	Peer  string `json:"peer,omitempty"`
	Words string `json:"words,omitempty"` // stand beside it, where the picture has no sign for what a line says
}

// LogLine is a line of a log or of a client history, as a stop quotes it.
type LogLine struct {
	Node   string `json:"node"`   // the id of its writer, empty if that is not known
	Writer string `json:"writer"` // its name
	File   string `json:"file"`
	Line   int    `json:"line"`  // from 1
	Stamp  string `json:"stamp"` // the time of day as the line has it, empty for none
	// Text is the line as it stands in the file, and only its beginning if it is Cut.
	Text string `json:"text"`
	Cut  bool   `json:"cut,omitempty"`
	// Excerpt is the part that a reader needs, with the names of nodes in place of their ids.
	Excerpt []Phrase `json:"excerpt"`
	Side    Side     `json:"side,omitempty"`
}

// Phrase is some words of an excerpt.
type Phrase struct {
	Text     string `json:"text"`
	Deciding bool   `json:"deciding,omitempty"`
}

// Side says where a line stands to a silence from which a stop is inferred. It is empty for any other line.
type Side string

// The sides.
const (
	BeforeSilence Side = "before"
	AfterSilence  Side = "after"
)

// Heading says who wrote a line, and when: "m1 logged at 09:30:32.536".
func (l LogLine) Heading() string {
	heading := l.Writer + " logged"
	switch {
	case l.Writer == "":
		heading = "From " + l.File[strings.LastIndexByte(l.File, '/')+1:]
	case l.Side == BeforeSilence:
		heading = "Before the silence, " + heading
	case l.Side == AfterSilence:
		heading = "After the silence, " + heading
	}
	if l.Stamp != "" {
		heading += " at " + l.Stamp
	}
	return Visible(heading)
}

// Visible replaces the characters of a user's text that would move the cursor, hide or reorder what follows.
func Visible(text string) string {
	return strings.Map(func(r rune) rune {
		switch {
		case r == '\t' || r == '\n' || r == '\r':
			return ' '
		case unicode.IsControl(r) || unicode.Is(unicode.Bidi_Control, r):
			return unicode.ReplacementChar
		}
		return r
	}, text)
}
