package message

import (
	"bytes"
	"errors"
	"fmt"
	"slices"
	"strings"

	"tabletop/replay/text"
)

// Reader is a dialect at one line.
type Reader interface {
	// State adds a statement of the line.
	State(text.Statement)
	// Keep returns the text that is kept of some bytes.
	Keep([]byte) string
	// Field returns a value of a structured line, nil if there is none.
	Field(name string) []byte
	matched() *Match
}

// Match is the last message that fitted a row. A Reader embeds it.
type Match struct {
	// Values are the message, and then what stood in its holes and fields.
	Values [maxHoles + 1][]byte
	// Open says that the message may go on behind its end, so that a number or a name there is not to be trusted. The Reader sets it.
	Open bool

	statement text.Statement
	text      []byte
}

//lint:ignore U1000 it is called through a type parameter, which the check does not follow
func (m *Match) matched() *Match { return m }

// Row is one kind of message.
type Row[R Reader] struct {
	versions string
	says     text.Statement
	patterns []string
	then     func(R, text.Statement)
}

// NewRow returns the row of a message that has one or more wordings.
func NewRow[R Reader](versions string, says text.Statement, patterns ...string) Row[R] {
	return Row[R]{versions: versions, says: says, patterns: patterns}
}

// Then returns the row with a function that gets the statement, and states it or others.
func (r Row[R]) Then(f func(R, text.Statement)) Row[R] {
	r.then = f
	return r
}

// Skip returns the row of a message that states nothing, though a later row would fit it.
func (r Row[R]) Skip() Row[R] { return r.Then(func(R, text.Statement) {}) }

// Table is rows, of which the first that fits counts.
type Table[R Reader] struct {
	byInitial [256][]*pattern[R]
	length    int64
}

// Table returns a table. Like regexp.MustCompile it panics at a faulty row, so that every test of the dialect fails.
func (s Syntax[R]) Table(rows ...Row[R]) *Table[R] {
	t, err := s.Compile(rows...)
	if err != nil {
		panic(err)
	}
	return t
}

// Compile returns a table, or why one of its rows is faulty or would be ignored.
func (s Syntax[R]) Compile(rows ...Row[R]) (*Table[R], error) {
	t := &Table[R]{length: s.NoLength}
	for i := range rows {
		for _, source := range wordings(rows[i].patterns) {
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
	if err := p.complete(); err != nil {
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

// needs is what the stages must be told to make anything of a statement.
var needs = map[text.Kind]Part{
	text.Unreachable: Peer | Why, text.PeerSilent: Peer, text.PeerUp: Peer, text.PeerDown: Peer, text.PeerRestart: Peer, text.HangsUp: Peer,
	text.Votes: Peer, text.HearsVote: Peer, text.WasAsked: Peer, text.RefusesOld: Peer, text.Urged: Peer, text.TermIs: Term,
	text.Paused: Length, text.SlowDisk: Length, text.Stuck: Length, text.Dies: Why,
}

// complete checks that a row gives all that its kind needs. What a function adds cannot be seen.
func (p *pattern[R]) complete() error {
	if p.versions == "" {
		return errors.New("names no versions")
	}
	for _, value := range strings.Split(p.says.Text, "$")[1:] {
		if value == "" || int(value[0]-'0') > len(p.holes)+len(p.fields) {
			return fmt.Errorf("has no value for $%.1s", value)
		}
	}
	missing := needs[p.says.Kind]
	for _, h := range slices.Concat(p.holes, p.fields) {
		missing &^= h.Gives
	}
	if p.says.Reason != text.NoReason || text.CommonReason(&p.says) != text.NoReason || strings.Contains(p.says.Text, "$") {
		missing &^= Why
	}
	for i, name := range [...]string{"peer", "reason", "term", "length"} {
		if missing&(1<<i) != 0 && p.then == nil {
			return fmt.Errorf("would be ignored: a statement of the kind %s needs its %s", p.says.Kind, name)
		}
	}
	return nil
}

// Begins reports whether any row may fit a message that begins with a byte.
func (t *Table[R]) Begins(initial byte) bool { return len(t.byInitial[initial]) > 0 }

// Read states what a message says, and reports whether a row fits it.
func (t *Table[R]) Read(r R, message []byte) bool {
	if len(message) == 0 {
		return false
	}
	for _, p := range t.byInitial[message[0]] {
		if n := len(p.head); len(message) < n || string(message[:n]) != p.head {
			continue
		}
		if m := r.matched(); p.fit(m, 0, message[len(p.head):]) == fits {
			m.Values[0] = message
			t.state(r, m, p)
			return true
		}
	}
	return false
}

func (t *Table[R]) state(r R, m *Match, p *pattern[R]) {
	st := &m.statement
	if *st = p.says; st.Length == 0 {
		st.Length = t.length
	}
	for i := range p.holes {
		if set := p.holes[i].Set; set != nil {
			set(r, st, m.Values[1+i])
		}
	}
	for i := range p.fields {
		f, value := &p.fields[i], r.Field(p.fields[i].literal)
		if m.Values[1+len(p.holes)+i] = value; f.Set != nil {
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
	const most = 1 << 10 // more than any dialect keeps
	m.text = m.text[:0]
	for {
		before, after, found := strings.Cut(template, "$")
		if m.text = append(m.text, before...); !found {
			return m.text
		}
		value := m.Values[after[0]-'0']
		m.text, template = append(m.text, value[:min(len(value), most)]...), after[1:]
	}
}

// Contains reports whether bytes have some words.
func Contains(b []byte, words string) bool { return bytes.Contains(b, []byte(words)) }
