package history

import (
	"bytes"
	"errors"
	"io"
	"regexp"
	"slices"

	"tabletop/replay/internal/read/edn"
)

var (
	jepsenLogger    = regexp.MustCompile(`(?:^|\s)(?:jepsen|knossos)\.[\w.-]+(?::|\s|$)`)
	operationLogger = regexp.MustCompile(`jepsen\.(?:util|print)\b`)
	columnsBegin    = regexp.MustCompile(`(?:^|jepsen\.(?:util|print)[\s:-]+)\d+\s+:|\t:(?:invoke|ok|fail|info)\t`)
	mapBegin        = regexp.MustCompile(`\{[^{}]*:(?:process|type)[\s,]`)
	operationWord   = regexp.MustCompile(`:(?:invoke|ok|fail|info|process|type|f|value)(?:[^\w-]|$)`)
)

// jepsenScanner finds the events of a file: EDN maps, however they are wrapped and whether or not a vector or a list holds them,
// and lines in columns.
type jepsenScanner struct {
	in     io.Reader
	err    error        // of in
	window bytes.Buffer // the next MaxLine bytes at least, or all that are left
	place
	lineBegins int64 // the offset of the current line
	events     []jepsenEvent
	faults     int
	// stray is text without a trace of an operation. Only between two operations may it stand for lost ones.
	stray      *jepsenEvent
	refused    bool // a value was nested too deeply for any program to have written it
	inSequence bool
	// historyEnds and testEnds are offsets in a map of a whole test. What lies between them is no operation.
	historyEnds, testEnds int64
	isLog                 bool // Jepsen's logger has written an operation, so all else is messages
	inMessage             bool // indented lines continue a message of the log
	inError               bool // lines of text continue the error of the operation before
	inReport              bool // lines in columns are the checker's copy of the history
}

// scanJepsen returns the events of a file and the number of its lines. The error is the reader's.
func scanJepsen(r io.Reader) (events []jepsenEvent, lines int, err error) {
	s := &jepsenScanner{in: r, place: place{line: 1}}
	for rest := s.rest(); len(rest) > 0 && !s.refused; rest = s.rest() {
		s.skip(s.next(rest))
	}
	if s.offset == s.lineBegins {
		s.line--
	}
	if errors.Is(s.err, io.EOF) {
		s.err = nil
	}
	return s.events, s.line, s.err
}

// ScoreJepsen returns how many operations of a Jepsen test a sample has.
func ScoreJepsen(sample []byte) int {
	if !slices.ContainsFunc(jepsenOutcomes, func(word string) bool { return bytes.Contains(sample, []byte(word)) }) {
		return 0
	}
	events, _, _ := scanJepsen(bytes.NewReader(sample)) // reading memory does not fail
	return len(slices.DeleteFunc(events, func(e jepsenEvent) bool {
		return e.want != "" && e.want != wantProcess && e.want != edn.ErrTooDeep.Error() // these say more than "unknown format"
	}))
}

func (s *jepsenScanner) rest() []byte {
	if s.window.Len() < MaxLine && s.err == nil {
		_, s.err = io.CopyN(&s.window, s.in, MaxLine)
	}
	return s.window.Bytes()[:min(s.window.Len(), MaxLine)]
}

func (s *jepsenScanner) skip(n int) {
	skipped := s.window.Next(n)
	if last := bytes.LastIndexByte(skipped, '\n'); last >= 0 {
		s.line += bytes.Count(skipped, []byte{'\n'})
		s.lineBegins = s.offset + int64(last) + 1
	}
	s.offset += int64(n)
}

// next reads what rest begins with, and returns its length.
func (s *jepsenScanner) next(rest []byte) int {
	if s.historyEnds <= s.offset && s.offset < s.testEnds {
		return int(s.testEnds - s.offset)
	}
	if n := len(rest) - len(bytes.TrimLeft(rest, edn.Spaces+"\ufeff")); n > 0 {
		return n
	}
	s.inMessage = s.inMessage && s.offset > s.lineBegins
	if s.isLog || s.inMessage || s.faults >= MaxErrors { // each broken map may cost a search of the whole window
		return s.text(rest)
	}
	switch {
	case rest[0] == ';', bytes.HasPrefix(rest, []byte("# ")):
		return len(firstLine(rest))
	case rest[0] == ']' || rest[0] == ')':
		s.inSequence = false
		return 1
	case beginsSequence(rest) && !s.inSequence:
		s.inSequence = true
		return 1
	case bytes.HasPrefix(rest, []byte("#_")):
		if _, after, err := edn.Cut(rest[2:]); err == nil {
			return len(rest) - len(after)
		}
		return s.value(rest)
	case rest[0] == '{' || rest[0] == '#' || beginsSequence(rest):
		return s.value(rest)
	}
	return s.text(rest)
}

func firstLine(rest []byte) []byte {
	if end := bytes.IndexAny(rest, "\r\n"); end >= 0 {
		return rest[:end]
	}
	return rest
}

// beginsSequence tells a vector or a list of maps from a line such as "[main] INFO".
func beginsSequence(rest []byte) bool {
	inner := bytes.TrimLeft(rest[1:], edn.Spaces)
	return (rest[0] == '[' || rest[0] == '(') && (len(inner) == 0 || bytes.ContainsAny(inner[:1], "{#;[(])"))
}

// value reads an EDN value, which should be the map of an operation.
func (s *jepsenScanner) value(rest []byte) int {
	value, _, err := edn.Cut(rest)
	var entries map[string][]byte
	if err == nil {
		entries, err = edn.Entries(value)
	}
	e, ok := mapEvent(entries)
	switch history := entries[":history"]; {
	case errors.Is(err, edn.ErrTooDeep):
		s.fault(rest, err.Error(), true)
		s.refused = true
		return 1
	case err != nil:
		s.fault(rest, wantOperation+"; "+err.Error(), true)
		return untilNextMap(rest)
	case ok && e.process == "":
		s.fault(value, wantProcess, true)
	case ok:
		e.maybeMessage = true
		s.add(e)
	case entries[":valid?"] != nil: // the checker's result quotes operations
	case len(history) > 0 && beginsSequence(history) && !s.inSequence:
		begins := bytes.Index(value, history)
		s.historyEnds, s.testEnds = s.offset+int64(begins+len(history)), s.offset+int64(len(value))
		return begins
	default:
		s.fault(value, wantOperation, true)
	}
	return len(value)
}

// untilNextMap returns the length of unreadable text: up to the next operation, at most to the end of the line.
func untilNextMap(rest []byte) int {
	line := firstLine(rest)
	if found := mapBegin.FindIndex(line[1:]); found != nil {
		return 1 + found[0]
	}
	return len(line)
}

// text reads the rest of a line that is not EDN.
func (s *jepsenScanner) text(rest []byte) int {
	line := firstLine(rest)
	head, _, _ := bytes.Cut(line, []byte("{:")) // a map may quote anything
	switch found := jepsenColumns.FindSubmatchIndex(head); {
	case found != nil:
		s.columns(line, found)
	case columnsBegin.Match(head) && !s.inMessage && !s.inReport:
		s.fault(line, wantOperation, false)
	case bytes.Contains(line, []byte("Linearizable prefix was")):
		s.inReport = true
	case s.isLog, s.inMessage, s.inReport, s.faults >= MaxErrors:
	case !s.inSequence && jepsenLogger.Match(head):
		s.inMessage = true
	default:
		line = rest[:untilNextMap(rest)]
		if operationWord.Match(line) {
			s.fault(line, wantOperation, true)
		} else if s.stray == nil && len(s.events) > 0 && !s.inError {
			s.stray = &jepsenEvent{place: s.place, what: sample(line), want: wantOperation, maybeMessage: true}
		}
	}
	return len(line)
}

func (s *jepsenScanner) columns(line []byte, found []int) {
	prefix := line[:found[2]]
	logged := operationLogger.Match(prefix)
	if logged && !s.isLog {
		s.isLog, s.stray = true, nil
		s.events = slices.DeleteFunc(s.events, func(e jepsenEvent) bool { return e.maybeMessage })
	}
	s.inReport = s.inReport && !logged
	e, ok := columnEvent(line, found)
	switch e.maybeMessage = !logged && len(prefix) > 0; {
	case s.inReport:
	case s.isLog && e.maybeMessage: // its beginning may be damaged
		s.fault(line, wantOperation, false)
	case ok:
		s.add(e)
		s.inError = e.failure != "" // Jepsen prints an error as it is, with its line ends
	default:
		s.fault(line, wantOperation, e.maybeMessage)
	}
}

func (s *jepsenScanner) add(e jepsenEvent) {
	if s.stray != nil {
		s.events = append(s.events, *s.stray)
		s.faults++
	}
	e.place, s.stray, s.inError = s.place, nil, false
	s.events = append(s.events, e)
}

func (s *jepsenScanner) fault(text []byte, want string, maybeMessage bool) {
	s.faults++
	s.add(jepsenEvent{what: sample(firstLine(text)), want: want, maybeMessage: maybeMessage})
}
