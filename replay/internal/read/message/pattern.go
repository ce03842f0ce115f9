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

// Syntax defines the placeholders and defaults that all message tables of one dialect share.
type Syntax[R Reader] struct {
	// Holes maps the names of the dialect's own placeholders to their definitions. Every dialect also has <term>,
	// <index>, <n> for any other number, <length> for a duration such as 1.5s, and <text>.
	Holes map[string]Hole[R]
	// NoLength is the value of Statement.Length for a line that gives no duration.
	NoLength int64
}

// Hole is a placeholder in a message pattern, such as <term>. It defines what text the placeholder matches, and where
// the value is stored.
type Hole[R Reader] struct {
	// Span returns the length of the value at the start of its argument, or -1 if there is none. If Span is nil, the
	// placeholder matches the shortest text that Valid and the rest of the pattern accept.
	Span  func([]byte) int
	Valid func([]byte) bool
	// Set stores the matched value in the statement. The value is nil if a structured line lacks the field.
	Set   func(R, *text.Statement, []byte)
	Gives Part
}

// Part is a bit set of the details that a placeholder fills in. Compile uses it to check that a row provides everything
// that its kind of statement needs.
type Part uint8

// A placeholder can provide a statement's peer, the reason for a failure, a Raft term, or a duration.
const (
	Peer Part = 1 << iota
	Why
	Term
	Length
)

const maxHoles = 9

type pattern[R Reader] struct {
	*Row[R]
	head          string // This is the literal text before the first placeholder.
	holes, fields []boundHole[R]
}

// boundHole is one use of a placeholder in a pattern. Its literal is normally the text after the placeholder, such as "
// failed" in "<peer> failed". For a structured field, as in "took=<length>", the literal is the field's name.
type boundHole[R Reader] struct {
	Hole[R]
	literal string
}

var (
	choices = regexp.MustCompile(`<([^<>]*\|[^<>]*)>`)
	holes   = regexp.MustCompile(`\*|<\w+>`)
)

// expandChoices replaces each pattern that has alternatives, such as <lost|won>, with one pattern per combination of
// them.
func expandChoices(patterns []string) (all []string) {
	for _, p := range patterns {
		at := choices.FindStringSubmatchIndex(p)
		if at == nil {
			all = append(all, p)
			continue
		}
		for word := range strings.SplitSeq(p[at[2]:at[3]], "|") {
			all = append(all, expandChoices([]string{p[:at[0]] + word + p[at[1]:]})...)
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
		p.holes = append(p.holes, boundHole[R]{h, literals[i+1]})
	}
	p.holes, p.fields = p.holes[:inMessage], p.holes[inMessage:]
	return p, nil
}

func (s Syntax[R]) hole(name string) (h Hole[R], ok bool) {
	if own, found := s.Holes[name]; found {
		return own, true
	}
	switch name {
	case "*":
	case "n":
		h.Span = Digits
	case "term":
		h.Span, h.Gives = Digits, Term
		h.Set = func(_ R, st *text.Statement, b []byte) { st.Term = Number(b) }
	case "index":
		h.Span = Digits
		h.Set = func(_ R, st *text.Statement, b []byte) { st.Index = Number(b) }
	case "length":
		h.Span, h.Gives = durationSpan, Length
		h.Set = func(_ R, st *text.Statement, b []byte) { st.Length = stamp.Duration(b) }
	case "text":
		h.Gives = Why
		h.Set = func(r R, st *text.Statement, b []byte) { st.Text = cmp.Or(r.Keep(b), st.Text) }
	default:
		return h, false
	}
	return h, true
}

// hiddenBy reports whether this pattern would never be used, because an earlier pattern matches all of its messages. It
// detects two cases: identical literal texts, and a prefix with a star, as when "lost *" hides "lost leader <peer>".
func (p *pattern[R]) hiddenBy(earlier *pattern[R]) bool {
	if len(earlier.holes) == 0 {
		return len(p.holes) == 0 && p.head == earlier.head
	}
	h := earlier.holes[0]
	matchesAnyRest := h.Span == nil && h.Valid == nil && h.literal == ""
	return len(earlier.holes) == 1 && matchesAnyRest && strings.HasPrefix(p.head, earlier.head)
}

type outcome uint8

const (
	differs outcome = iota
	fits
	// hopeless is a mismatch that backtracking cannot fix, because the pattern after a star matched nowhere. Letting an
	// earlier star consume more would only leave less text to search, and would take quadratic time.
	hopeless
)

// fit matches b against the rest of the pattern, starting at placeholder i. It stores the placeholders' values in m.
func (p *pattern[R]) fit(m *Match, i int, b []byte) outcome {
	for ; i < len(p.holes); i++ {
		h := &p.holes[i]
		if h.Span == nil {
			return p.search(m, i, b)
		}
		n := h.Span(b)
		if n < 0 {
			return differs
		}
		mayBeTruncated := m.Open && n > 0 && n == len(b)
		literalFollows := len(b)-n >= len(h.literal) && string(b[n:n+len(h.literal)]) == h.literal
		if mayBeTruncated || !literalFollows {
			return differs
		}
		m.Values[i+1], b = b[:n], b[n+len(h.literal):]
	}
	if len(b) > 0 {
		return differs
	}
	return fits
}

// search matches placeholder i when its length is not known in advance, as with a star. It tries each occurrence of the
// literal text that follows the placeholder, from left to right.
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
		m.Values[i+1] = b[:end]
		if h.Valid == nil || h.Valid(b[:end]) {
			rest := p.fit(m, i+1, b[end+len(h.literal):])
			if rest != differs {
				return rest
			}
		}
	}
	if h.Valid == nil {
		return hopeless
	}
	return differs
}

// Digits returns the length of the decimal number at the start of b. It returns -1 if there is none, or if it overflows
// a uint64. It can serve as a Hole's Span.
func Digits(b []byte) int {
	n := 0
	for n < len(b) && b[n]-'0' <= 9 {
		n++
	}
	const maxUint64 = "18446744073709551615"
	exceedsMax := n == len(maxUint64) && string(b[:n]) > maxUint64
	if n == 0 || n > len(maxUint64) || exceedsMax {
		return -1
	}
	return n
}

// Number parses b as a decimal number. It returns 0 if b is not one.
func Number(b []byte) uint64 {
	n, err := strconv.ParseUint(string(b), 10, 64)
	if err != nil {
		return 0
	}
	return n
}

// Optional returns a Span function for a Hole that matches either the given text or nothing.
func Optional(words string) func([]byte) int {
	return func(b []byte) int {
		if len(b) >= len(words) && string(b[:len(words)]) == words {
			return len(words)
		}
		return 0
	}
}

// durationSpan returns the length of the duration at the start of b, or -1 if there is none. It relies on every logged
// duration ending in "s", as 1.5s and 20ms do.
func durationSpan(b []byte) int {
	const longest = 40
	n := bytes.IndexByte(b[:min(len(b), longest)], 's') + 1
	if stamp.Duration(b[:n]) < 0 {
		return -1
	}
	return n
}
