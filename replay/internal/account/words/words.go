// Package words turns claims into English. It formats all their times, durations and counts, so that a qualifier such
// as "about" or "at least" is never lost.
//
// Each kind of claim has a pattern, in causes.go, findings.go, summary.go, tables.go, observations.go or stops.go. Some
// have a shorter one in headline.go.
//
//   - {longest} inserts the claim's value of that name. The function part defines the names that every claim has,
//     such as {nodes} and {length}.
//   - A form may follow a colon. {nodes:was|were} chooses by number or by a flag, {count:sync} writes "3 syncs",
//     {nodes:or} writes "A or B", and {to:until} writes a time with "until" in place of "at".
//   - Text in square brackets is left out if a value in it is unknown, or if a flag in it is false.
//   - {!name} writes nothing. It keeps the text in its brackets only if the value is unknown or false.
//   - A full stop and a blank end a sentence. The next word gets a capital, unless it is a node's name.
//
// Write short sentences, without semicolons. Put the fact into the first sentence, which a headline may use alone, and
// the explanation into the next.
package words

import (
	"slices"
	"strings"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
)

// Writer writes the claims of one import.
type Writer struct {
	names          []string
	kinds          []trace.NodeKind
	nameBeginnings map[string]bool // The first word of a node's name is never capitalized.
	oneDay         bool            // All logs are from one day, so times need no date.
	zone           string
	rounds         bool                          // Estimated durations are rounded to two digits.
	supported      func(claim.Claim) claim.Claim // This weakens a claim that the logs cannot support.
	skipsErrors    bool                          // Quoted errors are omitted, to find out whether a claim has any.
	pending        string                        // This time zone is appended to the next time that is written, and then cleared.
}

// New returns a writer for claims about the given nodes. It shortens long names as far as they stay distinct.
func New(nodes []roster.Node, oneDay, zoneKnown bool) *Writer {
	w := &Writer{oneDay: oneDay, zone: " UTC", nameBeginnings: map[string]bool{}}
	w.names = shortNames(nodes)
	for n := range nodes {
		w.kinds = append(w.kinds, nodes[n].Kind)
	}
	for _, name := range w.names {
		w.nameBeginnings[firstWord(name)] = name != roster.ThisNode && name != roster.ThisMaster
	}
	w.supported = func(c claim.Claim) claim.Claim { return c }
	if !zoneKnown {
		w.zone = " (UTC assumed)"
	}
	return w
}

// LimitedBy returns a copy of the writer that passes every claim through the given function first, including the claims
// inside other claims. No sentence can therefore say more than that function allows.
func (w Writer) LimitedBy(supported func(claim.Claim) claim.Claim) *Writer {
	w.supported = supported
	return &w
}

// Rounding returns a copy of the writer that rounds estimated durations to two digits, as suits a summary.
func (w Writer) Rounding() *Writer {
	w.rounds = true
	return &w
}

// Text writes a claim without a capital at its beginning or a full stop at its end.
func (w *Writer) Text(c claim.Claim) string { return w.punctuate(w.draft(c)) }

// Sentence writes a claim with a capital and a full stop. A node's name at its beginning stays as it is.
func (w *Writer) Sentence(c claim.Claim) string { return w.sentence(w.Text(c)) }

// Quote writes text from a log.
func (w *Writer) Quote(q claim.Quote) string { return withoutMarks(string(q)) }

// draft writes a claim with marks in place of the ends of its sentences, so that it can become part of another claim.
func (w *Writer) draft(c claim.Claim) string {
	c = w.supported(c)
	return w.clause(patternOf(c), c)
}

func patternOf(c claim.Claim) string {
	if short, ok := shortSentences[c.Kind]; ok && c.Short {
		return short
	}
	return pattern(c.Kind)
}

func (w *Writer) clause(pattern string, c claim.Claim) string {
	text, _ := w.fill(pattern, &c)
	if c.Basis != claim.Stated && c.Kind != claim.None {
		return markInferred(text)
	}
	return text
}

// Zoned returns a copy of the writer that appends the time zone to the first time that it writes.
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
			return out.String() + withBreaks(pattern), whole
		}
		out.WriteString(withBreaks(pattern[:i]))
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
				w.pending = zone // The text was dropped, so the time zone has not been shown yet.
			}
		}
		pattern = rest
	}
}

// placeholder expands the text between a pair of braces.
func (w *Writer) placeholder(inner string, c *claim.Claim) (text string, known bool) {
	name, form, _ := strings.Cut(inner, ":")
	if negated, ok := strings.CutPrefix(name, "!"); ok {
		// Only the first time that a writer formats gets the time zone. This text is discarded, so format it with a
		// copy of the writer, or the zone would be lost.
		scratch := *w
		_, known = scratch.value(field(c, negated), "")
		return "", !known
	}
	if w.skipsErrors && (name == "error" || name == "text") {
		return "", true
	}
	v := field(c, name)
	if c.Vague && slices.Contains([]string{"length", "lasted", "extent", "outOfService"}, name) {
		return "", false
	}
	if v == nil && strings.Contains(form, "|") { // A flag that was never set counts as false.
		v = claim.Flag(false)
	}
	return w.value(v, form)
}

// enclosed takes a text that begins with a bracket. It returns the text up to the matching bracket, and the text after
// it.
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

// field looks up a placeholder's name, first among the built-in names and then among the claim's own values.
func field(c *claim.Claim, name string) claim.Value {
	if v, ok := part(c, name); ok {
		return v
	}
	return c.Value(name)
}

// part returns the value of a built-in placeholder, such as {nodes} or {length}, which works with every claim. It
// returns false if the name is not built in.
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
	case "notable": // This is the duration, unless it is too short to mention.
		v = claim.If(span.To.At.Sub(span.From.At) >= threshold.TooLate, span.Length())
	case "extent": // This is the time from the start of the first span to the end of the last.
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
	case "toEnd":
		v = claim.Flag(span.Open && !c.NoEndSeen)
	case "noEndSeen":
		v = claim.Flag(span.Open && c.NoEndSeen)
	case "closed":
		v = claim.Flag(!span.Open)
	default:
		return nil, false
	}
	return v, true
}
