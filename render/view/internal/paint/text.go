package paint

import (
	"strings"

	"tabletop/engine/trace"
	"tabletop/engine/trace/label"
)

// Clip shortens text to a number of runes, the last of them an ellipsis.
func Clip(text string, most int) string {
	if len(text) <= most {
		return text
	}
	cut, runes := 0, 0
	for i := range text {
		switch runes {
		case most - 1:
			cut = i
		case most:
			return text[:cut] + "…"
		}
		runes++
	}
	return text
}

// Fitting returns words that are no wider than a room: the first one shortened, or none.
func Fitting(words []Word, room float32) []Word {
	if len(words) == 0 || LineWidth(words) <= room {
		return words
	}
	for most := len([]rune(words[0].Text)) - 1; most > 1 && words[0].Glyph == NoGlyph; most-- {
		words[0].Text = Clip(words[0].Text, most)
		if LineWidth(words) <= room {
			return words
		}
	}
	return nil
}

// Elapsed writes a span that grows while the picture moves: to tenths of a second, as nobody reads what flickers.
func Elapsed(t trace.Time) string {
	unit := trace.Time(1)
	switch {
	case t >= 1_000_000:
		unit = 100_000
	case t >= 1_000:
		unit = 1_000
	}
	return trace.Duration((t + unit/2) / unit * unit)
}

// OrderWord names what orders the messages of a group: terms in raft, ballots in Paxos, which has no groups.
func OrderWord(g trace.GroupID) string {
	if g == 0 {
		return "ballot"
	}
	return "term"
}

// IsUnnamedClient reports whether a client is called by its kind, as the only one of a scene is.
func IsUnnamedClient(name string) bool { return strings.EqualFold(name, trace.Client.String()) }

// ClientName writes the name of an only client as a word.
func ClientName(name string) string {
	if IsUnnamedClient(name) {
		return "Client"
	}
	return name
}

// Asked writes an operation as it is to be read: of a table's two names the first one is the old one.
func Asked(o label.Operation) string {
	switch newName, renames := o.NewName(); {
	case renames:
		return o.Object + " → " + newName
	case o.Serializable():
		return "get " + o.Object + " from one copy"
	case o.AddsColumn():
		return "add a column to " + o.Object
	}
	return o.String()
}

const Unstarted = "not started"
