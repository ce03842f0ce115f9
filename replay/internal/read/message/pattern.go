package message

import (
	"bytes"
	"cmp"
	"fmt"
	"regexp"
	"strconv"
	"strings"

	"tabletop/replay/internal/read/stamp"
	"tabletop/replay/text"
)

// Syntax is what the tables of one dialect share.
type Syntax[R Reader] struct {
	// Holes are its own, by name. All dialects have <term>, <index>, <n> for any other number, <length> as in 1.5s, and <text>.
	Holes map[string]Hole[R]
	// NoLength is the Length of a statement whose line gives none.
	NoLength int64
}

// Hole is a value in a message.
type Hole[R Reader] struct {
	// Span returns the length of the value that some bytes begin with, -1 if they begin with none. Without it the value is as short
	// as the rest of the pattern and Valid allow.
	Span  func([]byte) int
	Valid func([]byte) bool
	// Set puts the value into the statement. That of a missing field is nil.
	Set   func(R, *text.Statement, []byte)
	Gives Part
}

// Part is something that a hole gives its statement.
type Part uint8

// The parts.
const (
	Peer Part = 1 << iota
	Why
	Term
	Length
)

const maxHoles = 9

type pattern[R Reader] struct {
	*Row[R]
	head          string // what stands before the first hole
	holes, fields []place[R]
}

// place is a hole with the words behind it, or with the name of its field.
type place[R Reader] struct {
	Hole[R]
	literal string
}

var (
	choices = regexp.MustCompile(`<([^<>]*\|[^<>]*)>`)
	holes   = regexp.MustCompile(`\*|<\w+>`)
)

// wordings returns patterns without their choices: one for each.
func wordings(patterns []string) (all []string) {
	for _, p := range patterns {
		at := choices.FindStringSubmatchIndex(p)
		if at == nil {
			all = append(all, p)
			continue
		}
		for word := range strings.SplitSeq(p[at[2]:at[3]], "|") {
			all = append(all, wordings([]string{p[:at[0]] + word + p[at[1]:]})...)
		}
	}
	return all
}

func (s Syntax[R]) compile(source string, row *Row[R]) (*pattern[R], error) {
	parts := strings.Split(source, " | ")
	literals, names := holes.Split(parts[0], -1), holes.FindAllString(parts[0], -1)
	p, inMessage := &pattern[R]{Row: row, head: literals[0]}, len(names)
	for _, field := range parts[1:] {
		key, name, _ := strings.Cut(field, "=")
		literals, names = append(literals, key), append(names, name)
	}
	for i, name := range names {
		h, ok := s.hole(strings.Trim(name, "<>"))
		if !ok || i >= maxHoles {
			return nil, fmt.Errorf("has %s, which is no hole or one too many", name)
		}
		p.holes = append(p.holes, place[R]{h, literals[i+1]})
	}
	p.holes, p.fields = p.holes[:inMessage], p.holes[inMessage:]
	return p, nil
}

func (s Syntax[R]) hole(name string) (h Hole[R], ok bool) {
	if h, ok = s.Holes[name]; ok {
		return h, true
	}
	switch name {
	case "*":
	case "n":
		h.Span = Digits
	case "term":
		h = Hole[R]{Span: Digits, Set: func(_ R, st *text.Statement, b []byte) { st.Term = Number(b) }, Gives: Term}
	case "index":
		h = Hole[R]{Span: Digits, Set: func(_ R, st *text.Statement, b []byte) { st.Index = Number(b) }}
	case "length":
		h = Hole[R]{Span: durationSpan, Set: func(_ R, st *text.Statement, b []byte) { st.Length = stamp.Duration(b) }, Gives: Length}
	case "text":
		h = Hole[R]{Set: func(r R, st *text.Statement, b []byte) { st.Text = cmp.Or(r.Keep(b), st.Text) }, Gives: Why}
	default:
		return h, false
	}
	return h, true
}

// hiddenBy reports whether an earlier pattern fits all that this one does, as its beginning is the same and a star is all its rest.
func (p *pattern[R]) hiddenBy(o *pattern[R]) bool {
	if len(o.holes) == 0 {
		return len(p.holes) == 0 && p.head == o.head
	}
	h := o.holes[0]
	return len(o.holes) == 1 && h.Span == nil && h.Valid == nil && h.literal == "" && strings.HasPrefix(p.head, o.head)
}

type outcome uint8

const (
	differs outcome = iota
	fits
	// hopeless: a star found no place for what follows it. To move an earlier one would only leave it less, and take quadratic time.
	hopeless
)

// fit matches the pattern from its i-th hole on.
func (p *pattern[R]) fit(m *Match, i int, b []byte) outcome {
	for ; i < len(p.holes); i++ {
		h := &p.holes[i]
		if h.Span == nil {
			return p.search(m, i, b)
		}
		n := h.Span(b)
		if n < 0 || m.Open && n > 0 && n == len(b) || len(b)-n < len(h.literal) || string(b[n:n+len(h.literal)]) != h.literal {
			return differs
		}
		m.Values[i+1], b = b[:n], b[n+len(h.literal):]
	}
	if len(b) > 0 {
		return differs
	}
	return fits
}

// search tries each place at which the words behind a hole occur.
func (p *pattern[R]) search(m *Match, i int, b []byte) outcome {
	h := &p.holes[i]
	for end := 0; end <= len(b); end++ {
		if h.literal == "" {
			end = len(b)
		} else if n := bytes.Index(b[end:], []byte(h.literal)); n >= 0 {
			end += n
		} else {
			break
		}
		if m.Values[i+1] = b[:end]; h.Valid == nil || h.Valid(b[:end]) {
			if rest := p.fit(m, i+1, b[end+len(h.literal):]); rest != differs {
				return rest
			}
		}
	}
	if h.Valid == nil {
		return hopeless
	}
	return differs
}

// Digits is the Span of a number that fits into 64 bits.
func Digits(b []byte) int {
	n := 0
	for n < len(b) && b[n]-'0' <= 9 {
		n++
	}
	if n == 0 || n > 20 || n == 20 && string(b[:n]) > "18446744073709551615" {
		return -1
	}
	return n
}

// Number returns the value of some digits, 0 for anything else.
func Number(b []byte) uint64 {
	n, err := strconv.ParseUint(string(b), 10, 64)
	if err != nil {
		return 0
	}
	return n
}

// Optional returns the Span of some words that may be missing.
func Optional(words string) func([]byte) int {
	return func(b []byte) int {
		if len(b) >= len(words) && string(b[:len(words)]) == words {
			return len(words)
		}
		return 0
	}
}

// durationSpan ends at an s, as all durations do.
func durationSpan(b []byte) int {
	const longest = 40
	n := bytes.IndexByte(b[:min(len(b), longest)], 's') + 1
	if stamp.Duration(b[:n]) < 0 {
		return -1
	}
	return n
}
