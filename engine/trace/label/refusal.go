package label

import (
	"strconv"
	"strings"
)

// Reason says why a request was refused.
type Reason uint8

// The reasons that the readers of traces distinguish.
const (
	OtherReason  Reason = iota
	HigherTerm          // The receiver is in a later term than the request.
	NoConnection        // The connection was refused or reset.
	ErrorCode           // The system gave one of its error codes, such as NOT_THE_LEADER.
)

// Refusal is the label of a Refusal event.
type Refusal struct {
	Reason Reason
	Term   uint64 // Term is the receiver's term. It is set only for HigherTerm.
	Text   string // Text is the original label. It is set for all other reasons.
}

// The labels with the reason NoConnection.
const (
	ConnectionReset   = connectionPrefix + "reset"
	ConnectionRefused = connectionPrefix + "refused"
)

const (
	connectionPrefix = "connection "
	termPrefix       = "term is "
)

// TermIs returns the refusal by a node that is in a later term.
func TermIs(term uint64) Refusal { return Refusal{Reason: HigherTerm, Term: term} }

func (r Refusal) String() string {
	if r.Reason == HigherTerm {
		return termPrefix + strconv.FormatUint(r.Term, 10)
	}
	return r.Text
}

// ParseRefusal reads a refusal. A text that it does not know has OtherReason.
func ParseRefusal(text string) Refusal {
	if digits, ok := strings.CutPrefix(text, termPrefix); ok {
		if term, err := strconv.ParseUint(digits, 10, 64); err == nil {
			return TermIs(term)
		}
	}
	switch {
	case strings.HasPrefix(text, connectionPrefix):
		return Refusal{Reason: NoConnection, Text: text}
	case strings.Contains(text, "_") && text == strings.ToUpper(text):
		return Refusal{Reason: ErrorCode, Text: text}
	}
	return Refusal{Text: text}
}
