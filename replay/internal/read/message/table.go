package message

import (
	"bytes"
	"errors"
	"fmt"
	"slices"
	"strings"

	"tabletop/replay/text"
)

// Reader is a dialect's parser, positioned at the line that a Table is matching.
type Reader interface {
	// State records a statement for the current line.
	State(text.Statement)
	// Keep converts bytes of the line to a string that can be stored in a statement. It may truncate them.
	Keep([]byte) string
	// Field returns the value of a named field in a structured line, or nil if there is none.
	Field(name string) []byte
	matched() *Match
}

// Match holds the values that the most recent pattern match captured. Every Reader embeds it.
type Match struct {
	// Values[0] is the whole message. The other elements are the values of the pattern's placeholders and fields, in
	// order.
	Values [maxHoles + 1][]byte
	// Open is set by the Reader if the message may be truncated. A number or ID at its very end then does not match,
	// because it could be incomplete.
	Open bool

	statement text.Statement
	text      []byte
}

//lint:ignore U1000 it is called through a type parameter, which the check does not follow
func (m *Match) matched() *Match { return m }

// Row describes one kind of log message: its patterns, the statement that it produces, and the versions that log it.
type Row[R Reader] struct {
	versions string
	says     text.Statement
	patterns []string
	then     func(R, text.Statement)
}

// NewRow returns a row that produces the given statement for any message that matches one of the patterns.
func NewRow[R Reader](versions string, says text.Statement, patterns ...string) Row[R] {
	return Row[R]{versions: versions, says: says, patterns: patterns}
}

// Then returns a copy of the row that passes its statement to f instead of recording it. The function may change the
// statement, and must record whatever should be kept.
func (r Row[R]) Then(f func(R, text.Statement)) Row[R] {
	r.then = f
	return r
}

// Skip returns a copy of the row that discards the messages it matches. Use it to keep a later, more general row from
// matching them.
func (r Row[R]) Skip() Row[R] { return r.Then(func(R, text.Statement) {}) }

// Table is a compiled list of rows. A message is handled by the first row that matches it.
type Table[R Reader] struct {
	byInitial [256][]*pattern[R]
	length    int64
}

// Table is like Compile, but panics if a row is invalid, as regexp.MustCompile does. A bad row therefore fails every
// test of its dialect.
func (s Syntax[R]) Table(rows ...Row[R]) *Table[R] {
	t, err := s.Compile(rows...)
	if err != nil {
		panic(err)
	}
	return t
}

// Compile builds a table from rows. It returns an error if a row is malformed, is hidden by an earlier row, or lacks a
// detail that its statement needs.
func (s Syntax[R]) Compile(rows ...Row[R]) (*Table[R], error) {
	t := &Table[R]{length: s.NoLength}
	for i := range rows {
		for _, source := range expandChoices(rows[i].patterns) {
			p, err := s.compile(source, &rows[i])
			if err == nil {
				err = t.add(p)
			}
			if err != nil {
				return nil, fmt.Errorf("the row of %q %w", source, err)
			}
		}
	}
	return t, nil
}

func (t *Table[R]) add(p *pattern[R]) error {
	if err := p.validate(); err != nil {
		return err
	}
	for c := range t.byInitial {
		if p.head != "" && int(p.head[0]) != c {
			continue
		}
		if slices.ContainsFunc(t.byInitial[c], p.hiddenBy) {
			return errors.New("is never reached: an earlier row fits all its messages")
		}
		t.byInitial[c] = append(t.byInitial[c], p)
	}
	return nil
}

// requiredParts lists the details that each kind of statement must have. Later stages would ignore a statement without
// them.
var requiredParts = map[text.Kind]Part{
	text.Unreachable: Peer | Why,
	text.PeerSilent:  Peer,
	text.PeerUp:      Peer,
	text.PeerDown:    Peer,
	text.PeerRestart: Peer,
	text.HangsUp:     Peer,
	text.Votes:       Peer,
	text.HearsVote:   Peer,
	text.WasAsked:    Peer,
	text.RefusesOld:  Peer,
	text.Urged:       Peer,
	text.TermIs:      Term,
	text.Paused:      Length,
	text.SlowDisk:    Length,
	text.Stuck:       Length,
	text.Dies:        Why,
}

// validate checks that the row names its versions, has a value for each $N in its text, and provides all requiredParts.
// The last check is skipped for a row with a Then function, since we cannot see what that adds.
func (p *pattern[R]) validate() error {
	if p.versions == "" {
		return errors.New("names no versions")
	}
	for _, value := range strings.Split(p.says.Text, "$")[1:] {
		if value == "" || int(value[0]-'0') > len(p.holes)+len(p.fields) {
			return fmt.Errorf("has no value for $%.1s", value)
		}
	}
	missing := requiredParts[p.says.Kind]
	for _, h := range slices.Concat(p.holes, p.fields) {
		missing &^= h.Gives
	}
	hasReason := p.says.Reason != text.NoReason || text.CommonReason(&p.says) != text.NoReason
	if hasReason || strings.Contains(p.says.Text, "$") {
		missing &^= Why
	}
	for i, name := range [...]string{"peer", "reason", "term", "length"} {
		if missing&(1<<i) != 0 && p.then == nil {
			return fmt.Errorf("would be ignored: a statement of the kind %s needs its %s", p.says.Kind, name)
		}
	}
	return nil
}

// Begins reports whether any row could match a message that starts with the given byte.
func (t *Table[R]) Begins(initial byte) bool { return len(t.byInitial[initial]) > 0 }

// Read finds the first row that matches a message, and records that row's statement through r. It reports whether any
// row matched.
func (t *Table[R]) Read(r R, message []byte) bool {
	if len(message) == 0 {
		return false
	}
	for _, p := range t.byInitial[message[0]] {
		if n := len(p.head); len(message) < n || string(message[:n]) != p.head {
			continue
		}
		m := r.matched()
		result := p.fit(m, 0, message[len(p.head):])
		if result == fits {
			m.Values[0] = message
			t.state(r, m, p)
			return true
		}
	}
	return false
}

func (t *Table[R]) state(r R, m *Match, p *pattern[R]) {
	st := &m.statement
	*st = p.says
	if st.Length == 0 {
		st.Length = t.length
	}
	for i := range p.holes {
		if set := p.holes[i].Set; set != nil {
			set(r, st, m.Values[1+i])
		}
	}
	for i := range p.fields {
		f, value := &p.fields[i], r.Field(p.fields[i].literal)
		m.Values[1+len(p.holes)+i] = value
		if f.Set != nil {
			f.Set(r, st, value)
		}
	}
	if strings.Contains(p.says.Text, "$") {
		st.Text = r.Keep(m.expand(p.says.Text))
	}
	if p.then != nil {
		p.then(r, *st)
	} else {
		r.State(*st)
	}
}

func (m *Match) expand(template string) []byte {
	const most = 1 << 10 // No dialect keeps this many bytes of a text, so copying more would be wasted.
	m.text = m.text[:0]
	for {
		before, after, found := strings.Cut(template, "$")
		m.text = append(m.text, before...)
		if !found {
			return m.text
		}
		value := m.Values[after[0]-'0']
		m.text, template = append(m.text, value[:min(len(value), most)]...), after[1:]
	}
}

// Contains is like bytes.Contains, but takes the text to find as a string.
func Contains(b []byte, words string) bool { return bytes.Contains(b, []byte(words)) }
