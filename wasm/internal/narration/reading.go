package narration

import (
	"regexp"
	"slices"
	"strings"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/wasm/internal/protocol"
)

// This file chooses the sentences for a run that is playing. Each of them costs the viewer its reading time, so those that
// are true only for a moment are left out.

// Lookahead is how far a run must have got beyond a change of the news for PlayedNewsAt to know what will last.
const Lookahead trace.Time = 300_000

// ReadingMicros returns how long a sentence has to stay: a second for every four words.
func ReadingMicros(text string) int64 { return int64(len(strings.Fields(text))) * int64(second) / 4 }

// Sentences returns the sentences of both lines.
func Sentences(news *protocol.News) (all []string) {
	if news != nil {
		all = strings.SplitAfter(news.Main.Text, ". ")
	}
	if news != nil && news.Aside != nil {
		all = append(all, strings.SplitAfter(news.Aside.Text, ". ")...)
	}
	return all
}

// changingParts matches what may change in a sentence without making it another one: a count or a duration, which is no
// part of a name, and the letter s of a plural.
var changingParts = regexp.MustCompile(` \d[\d.]*\b|s\b|\. ?$`)

// Keeps reports whether some news has a sentence, perhaps with other figures or with further words around it.
func Keeps(news *protocol.News, sentence string) bool {
	gistOf := func(text string) string { return strings.ToLower(changingParts.ReplaceAllString(text, "")) }
	gist := gistOf(sentence)
	return slices.ContainsFunc(Sentences(news), func(other string) bool { return strings.Contains(gistOf(other), gist) })
}

// PlayedNewsAt is NewsAt for a run that is playing.
func (n *Narrator) PlayedNewsAt(here trace.EventID, alarms []check.Finding) *protocol.News {
	i := n.Edition(here)
	if i < 0 {
		return nil
	}
	// Requests go on waiting for some milliseconds after the election that ends their outage.
	isOutage := func(f *fact) bool { return f.kind == outage }
	for n.lastEditionWithin(i, longestLull) > i && slices.ContainsFunc(n.bulletins[i].facts, isOutage) {
		i++
	}
	out := n.newsOf(&n.bulletins[i], here, alarms)
	later := n.lastEditionWithin(i, Lookahead)
	if out == nil || out.Aside == nil || out.Aside.Wrong || later == i {
		return out
	}
	// A second line that has been there before must not flicker.
	aside := strings.SplitAfter(out.Aside.Text, ". ")[0]
	isNew := !Keeps(n.newsOf(&n.bulletins[i-1], here, alarms), aside)
	if isNew && !Keeps(n.newsOf(&n.bulletins[later], here, alarms), aside) {
		out.Aside = nil
	}
	return out
}

// lastEditionWithin returns the last bulletin that follows one within some time, and without an action of the user's. The
// bulletin of an action always stands for itself.
func (n *Narrator) lastEditionWithin(first int, span trace.Time) int {
	b, last := &n.bulletins[first], first
	for first > 0 && b.since != b.move && last+1 < len(n.bulletins) {
		next := &n.bulletins[last+1]
		if next.move != b.move || n.trace.TimeOf(next.since) >= n.trace.TimeOf(b.since)+span {
			break
		}
		last++
	}
	return last
}
