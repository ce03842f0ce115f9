package narration

import (
	"cmp"
	"slices"
	"strings"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/wasm/internal/inspect"
	"tabletop/wasm/internal/protocol"
)

// longestAside is how many characters the second line has room for.
const longestAside = 170

// wording puts facts into words.
type wording struct {
	trace       *trace.Trace
	alarms      []check.Finding
	namesTables bool // whether "tablet 2" alone would be ambiguous
}

// story is the facts that one sentence tells, in the order of their tablets.
type story []*fact

func storyOf(f *fact, all []*fact) story {
	s := slices.DeleteFunc(slices.Clone(all), func(other *fact) bool { return !toldTogether(f, other) })
	slices.SortStableFunc(s, func(a, b *fact) int { return compareGroups(a.group, b.group) })
	return s
}

func compareGroups(a, b groupName) int {
	return cmp.Or(cmp.Compare(a.table, b.table), cmp.Compare(a.number, b.number))
}

func (s story) groups() (all []groupName) {
	for _, f := range s {
		all = appendNew(all, f.group)
	}
	return all
}

func (s story) nodes() (all []trace.NodeID) {
	for _, f := range s {
		all = appendNew(all, f.node)
	}
	return all
}

func (s story) causes() (all []cause) {
	for _, f := range s {
		all = appendNew(all, f.causes...)
	}
	return all
}

func (s story) costs() (all []cost) {
	for _, f := range s {
		all = append(all, f.costs...)
	}
	return all
}

func (s story) hasLastingOutage() bool {
	return slices.ContainsFunc(s.costs(), func(c cost) bool { return !c.over })
}

func appendNew[T comparable](list []T, items ...T) []T {
	for _, item := range items {
		if !slices.Contains(list, item) {
			list = append(list, item)
		}
	}
	return list
}

// news puts a bulletin into words.
func (w wording) news(b *bulletin) *protocol.News {
	headline, isWrong := b.headline, false
	for _, f := range b.facts {
		if f.kind != request {
			continue
		}
		// A wrong answer is the point of the whole run, so it stays until the user's next move.
		if _, wrong := inspect.RequestSentence(w.trace, f.event, w.alarms); wrong {
			headline, isWrong = f, true
		}
	}
	text := w.sentence(storyOf(headline, b.facts))
	out := &protocol.News{Main: protocol.Sentence{Event: protocol.EventNumber(headline.event), Text: text, Wrong: isWrong}}
	if stories := w.storiesBeside(headline, b.facts); len(stories) > 0 {
		out.Aside = &protocol.Sentence{Event: protocol.EventNumber(stories[0][0].event), Text: w.aside(stories)}
	}
	return out
}

// tells reports whether either line of a bulletin has a fact.
func (w wording) tells(b *bulletin, f *fact) bool {
	if b.headline == nil {
		return false
	}
	return toldTogether(f, b.headline) || slices.Contains(slices.Concat(w.storiesBeside(b.headline, b.facts)...), f)
}

// storiesBeside chooses the second line: every lasting outage, and the most urgent other story if there is room for it.
func (w wording) storiesBeside(headline *fact, facts []*fact) []story {
	var outages []story
	var other story
	told := storyOf(headline, facts)
	for _, f := range facts {
		isPastAnswer := f.kind == request && f.event != f.request && headline.kind != request
		distracts := f.kind == degraded && headline.kind == request
		if isPastAnswer || distracts || slices.Contains(told, f) {
			continue
		}
		s := storyOf(f, facts)
		told = append(told, s...)
		if s.hasLastingOutage() {
			outages = append(outages, s)
		} else if other == nil {
			other = s
		}
	}
	if other == nil {
		return outages
	}
	hasRoom := len(outages) == 1 && len(w.sentence(outages[0]))+len(w.sentence(other)) < longestAside
	if len(outages) == 0 || hasRoom && other[0].kind != degraded {
		return append(outages, other)
	}
	return outages
}

// aside words the second line. If there are too many outages to explain them all, it only lists the later ones.
func (w wording) aside(stories []story) string {
	var parts []string
	for _, s := range stories {
		parts = append(parts, w.sentence(s))
	}
	text := strings.Join(parts, " ")
	if len(parts) == 1 || len(text) <= longestAside {
		return text
	}
	return parts[0] + " " + w.cost(slices.Concat(stories[1:]...).costs(), nil)
}
