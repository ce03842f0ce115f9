// Package words puts claims into words. It is the only stage that writes a time, a length or a count, and writes each with its bound.
//
// Each kind of claim has a pattern, in causes.go, findings.go, summary.go, tables.go or stops.go. Some have a shorter one
// in headline.go.
//
//   - {longest} is the value of that name. Some names, such as {nodes} and {length}, are parts of every claim: see part.
//   - A form may follow a colon. {nodes:was|were} chooses by number or by a flag, {count:times} and {count:sync} count,
//     and {to:until} gives a moment another preposition.
//   - What stands in square brackets is left out if a value in it is not known, or a flag in it is false.
//   - {!name} writes nothing, and is known just if that value is not.
package words

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"tabletop/engine/check"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
)

// Writer writes the claims of one import.
type Writer struct {
	names           []string
	nameBeginnings  map[string]bool   // their first words, which keep their case
	shorten         *strings.Replacer // for the names in quoted text
	oneDay          bool              // so that a time needs no date
	zone            string
	rounds          bool // what is only estimated, to two digits
	severalClusters bool
	skipsErrors     bool   // to count the words that are not quoted
	pending         string // the zone, until a moment has been written with it
}

// New returns a writer for some nodes, of which the shortest distinct names are used.
func New(nodes []roster.Node, oneDay, zoneKnown bool) *Writer {
	w := &Writer{oneDay: oneDay, zone: " UTC", nameBeginnings: map[string]bool{}}
	w.names, w.shorten = shortNames(nodes)
	for _, name := range w.names {
		w.nameBeginnings[firstWord(name)] = name != roster.ThisNode && name != roster.ThisMaster
	}
	w.severalClusters = slices.ContainsFunc(nodes, func(n roster.Node) bool { return n.Cluster > 0 })
	if !zoneKnown {
		w.zone = " (UTC assumed)"
	}
	return w
}

// For returns a writer that calls the same nodes by other names.
func (w Writer) For(nodes []roster.Node) *Writer {
	other := New(nodes, w.oneDay, true)
	other.zone = w.zone
	return other
}

// Rounding returns a writer for a first reading, which gives an estimated length two digits.
func (w Writer) Rounding() *Writer {
	w.rounds = true
	return &w
}

// Text writes a claim as a clause.
func (w *Writer) Text(c claim.Claim) string {
	if short, ok := shortSentences[c.Kind]; ok && c.Short {
		return w.clause(short, c)
	}
	return w.clause(pattern(c.Kind), c)
}

func (w *Writer) clause(pattern string, c claim.Claim) string {
	text, _ := w.fill(pattern, &c)
	if c.Basis != claim.Stated && c.Kind != claim.None {
		text += " (inferred)"
	}
	return text
}

// Sentence writes a claim with a capital and a full stop. A node's name at its beginning stays as it is.
func (w *Writer) Sentence(c claim.Claim) string { return w.sentence(w.Text(c)) }

func (w *Writer) sentence(clause string) string {
	text := strings.TrimLeft(clause, " ")
	if first := firstWord(text); first != "" && !w.nameBeginnings[first] {
		initial, size := utf8.DecodeRuneInString(text)
		text = string(unicode.ToUpper(initial)) + text[size:]
	}
	if strings.HasSuffix(text, "…") || strings.HasSuffix(text, "?") || strings.HasSuffix(text, "!") {
		return text
	}
	return strings.TrimSuffix(text, ".") + "."
}

func firstWord(text string) string {
	if end := strings.IndexAny(text, " ,:;'–"); end >= 0 {
		return text[:end]
	}
	return text
}

// Zoned returns a writer that names the time zone at the first moment that it writes.
func (w Writer) Zoned() *Writer {
	w.pending = w.zone
	return &w
}

// fill writes a pattern, and reports whether all of its values outside of brackets are known.
func (w *Writer) fill(pattern string, c *claim.Claim) (text string, whole bool) {
	var out strings.Builder
	for whole = true; ; {
		i := strings.IndexAny(pattern, "{[")
		if i < 0 {
			return out.String() + pattern, whole
		}
		out.WriteString(pattern[:i])
		inner, rest := enclosed(pattern[i:])
		if pattern[i] == '{' {
			text, known := w.placeholder(inner, c)
			out.WriteString(text)
			whole = whole && known
		} else {
			zone := w.pending
			if text, known := w.fill(inner, c); known {
				out.WriteString(text)
			} else {
				w.pending = zone // it is still to be named
			}
		}
		pattern = rest
	}
}

// placeholder writes what stands in a pair of braces.
func (w *Writer) placeholder(inner string, c *claim.Claim) (text string, known bool) {
	name, form, _ := strings.Cut(inner, ":")
	if negated, ok := strings.CutPrefix(name, "!"); ok {
		scratch := *w // nothing is written, so the zone stays pending
		_, known = scratch.value(field(c, negated), "")
		return "", !known
	}
	if w.skipsErrors && (name == "error" || name == "text") {
		return "", true
	}
	v := field(c, name)
	if v == nil && strings.Contains(form, "|") { // a flag that was not set
		v = claim.Flag(false)
	}
	return w.value(v, form)
}

// enclosed splits a text that begins with a bracket into what that encloses and what follows.
func enclosed(s string) (inner, rest string) {
	depth := 0
	for i, r := range s {
		switch r {
		case '{', '[':
			depth++
		case '}', ']':
			depth--
		}
		if depth == 0 {
			return s[1:i], s[i+1:]
		}
	}
	return s[1:], ""
}

// field returns the part or the value of a claim that a pattern names.
func field(c *claim.Claim, name string) claim.Value {
	if v, ok := part(c, name); ok {
		return v
	}
	return c.Value(name)
}

// part returns what a name stands for in every claim, and reports whether it is such a name.
func part(c *claim.Claim, name string) (v claim.Value, ok bool) {
	nth := func(from, to int) claim.Nodes { return c.Nodes[min(from, len(c.Nodes)):min(to, len(c.Nodes))] }
	switch span := c.Span(); name {
	case "node":
		v = nth(0, 1)
	case "peer":
		v = nth(1, 2)
	case "others":
		v = nth(1, len(c.Nodes))
	case "nodes":
		v = roles{c.Nodes, c.Led}
	case "group":
		v = claim.Quote(check.OfGroup(timeline.GroupOf(c.Group)))
	case "from":
		v = claim.If(len(c.Spans) > 0, span.From)
	case "to":
		v = claim.If(len(c.Spans) > 0, span.To)
	case "length":
		v = span.Length()
	case "notable": // of an open time, unless the logs end at once
		v = claim.If(span.To.At.Sub(span.From.At) >= threshold.TooLate, span.Length())
	case "extent": // within which all spans lie
		v = claim.Exactly(span.To.At.Sub(span.From.At))
	case "spans":
		v = claim.If(len(c.Spans) > 1, claim.Counted(len(c.Spans)))
	case "lastTime":
		if len(c.Spans) > 0 {
			v = c.Spans[len(c.Spans)-1].From
		}
	case "once":
		v = claim.Flag(len(c.Spans) == 1)
	case "single":
		v = claim.Flag(len(c.Spans) == 1 && len(c.Nodes) == 1)
	case "open":
		v = claim.Flag(span.Open)
	case "closed":
		v = claim.Flag(!span.Open)
	default:
		return nil, false
	}
	return v, true
}
