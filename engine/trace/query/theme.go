package query

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// Theme is what a lesson as a whole is about. It is the same at all stops and in all variants, so that the parts of the
// picture that depend on it do not come and go.
type Theme struct {
	// Client is the id of the client whose requests the lesson follows, or "".
	Client string
	// Subjects lists everything that any stop of the lesson points at. Only the fields Kind, Shelf and Name are set.
	Subjects []Subject
}

// Follows reports whether the lesson follows a client. The theme may be nil.
func (t *Theme) Follows(client trace.Node) bool {
	return t != nil && t.Client != "" && t.Client == client.ID
}

// Has reports whether some stop points at a subject of a kind. The theme may be nil.
func (t *Theme) Has(kind SubjectKind) bool {
	return t != nil && slices.ContainsFunc(t.Subjects, func(s Subject) bool { return s.Kind == kind })
}

// HasMessage reports whether any stop of the lesson points at a message with the given name. A nil theme has none.
func (t *Theme) HasMessage(name string) bool {
	return t != nil && slices.ContainsFunc(t.Subjects, func(s Subject) bool { return s.Kind == MessageSubject && s.Name == name })
}

// HasCells reports whether some stop points at a cell of a family on a shelf. The theme may be nil.
func (t *Theme) HasCells(shelf trace.Shelf, family vocab.Family) bool {
	return t != nil && slices.ContainsFunc(t.Subjects, func(s Subject) bool {
		return s.Kind == CellSubject && s.Shelf == shelf && strings.HasPrefix(s.Name, string(family))
	})
}

// Loop is the body of a program's loop, which a stop shows above the cluster.
type Loop struct {
	Title   string
	Lines   []string
	Current int // Current is the line that the program has reached, counted from 1. It is 0 before the loop.
}

// ParseLoop reads "TITLE : LINE ; LINE", which begins a round, or the number of a line of the loop that was read before.
func ParseLoop(text string, before *Loop) (*Loop, error) {
	const mostLines = 5 // More do not fit across a phone.
	if number, err := strconv.Atoi(text); err == nil {
		if before == nil || number < 1 || number > len(before.Lines) {
			return nil, fmt.Errorf("no loop above has a line %d", number)
		}
		return &Loop{Title: before.Title, Lines: before.Lines, Current: number}, nil
	}
	title, body, _ := strings.Cut(text, " : ")
	l := &Loop{Title: strings.TrimSpace(title)}
	for line := range strings.SplitSeq(body, ";") {
		l.Lines = append(l.Lines, strings.TrimSpace(line))
	}
	if len(l.Lines) < 2 || len(l.Lines) > mostLines || slices.Contains(l.Lines, "") {
		return nil, errors.New("want a line's number, or a title and two to five lines, as in: loop Round 1 : pause A ; resume A")
	}
	return l, nil
}
