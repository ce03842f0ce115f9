package narration

import (
	"cmp"
	"slices"
	"strings"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/wasm/internal/inspect"
	"tabletop/wasm/internal/protocol"
)

// longestLine is how many characters fit in the headline, and in the second line.
const longestLine = 185

// wording puts facts into words.
type wording struct {
	trace       *trace.Trace
	alarms      []check.Finding
	namesTables bool // whether "tablet 2" alone would be ambiguous
}

// story is the facts that share one sentence, in the order of their tablets.
type story []*fact

func storyOf(f *fact, all []*fact) story {
	s := slices.DeleteFunc(slices.Clone(all), func(other *fact) bool { return !shareSentence(f, other) })
	slices.SortStableFunc(s, func(a, b *fact) int { return compareGroups(a.group, b.group) })
	return s
}

func compareGroups(a, b groupName) int {
	return cmp.Or(cmp.Compare(a.table, b.table), cmp.Compare(a.number, b.number),
		cmp.Compare(len(a.key), len(b.key)), cmp.Compare(a.key, b.key))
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

func (s story) sortedNodes() []trace.NodeID { return slices.Sorted(slices.Values(s.nodes())) }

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
	l := w.layOut(b, headline)
	main := protocol.Sentence{Event: protocol.EventNumber(headline.event), Text: l.headline.text, Wrong: isWrong}
	out := &protocol.News{Main: main}
	if l.aside.text != "" {
		subject := append(l.aside.facts, headline)[0]
		out.Aside = &protocol.Sentence{Event: protocol.EventNumber(subject.event), Text: l.aside.text}
	}
	return out
}

// mentions reports whether either line of a bulletin mentions a fact.
func (w wording) mentions(b *bulletin, f *fact) bool {
	return b.headline != nil && w.layOut(b, b.headline).mentions(f)
}

// line is one line of the news: its sentences, and the facts that they mention.
type line struct {
	text     string
	facts    story
	subjects []query.Subject
}

func (l *line) fits(sentence string) bool {
	return l.text == "" || len(l.text)+len(sentence) < longestLine
}

func (w wording) add(l *line, facts story) {
	l.text = strings.TrimSpace(l.text + " " + w.sentence(facts))
	l.facts, l.subjects = append(l.facts, facts...), append(l.subjects, w.subjects(facts)...)
}

type layout struct{ headline, aside line }

// mentions reports whether a fact is in one of the two lines, or among the troubles below them.
func (l *layout) mentions(f *fact) bool {
	return f.isLastingHarm() || slices.Contains(l.headline.facts, f) || slices.Contains(l.aside.facts, f)
}

// layOut distributes the narration's sentences over the headline and the line below it. That line has the outages that
// are too young to be troubles, and then one other piece of news.
func (w wording) layOut(b *bulletin, headline *fact) *layout {
	l, first := &layout{}, storyOf(headline, b.facts)
	w.add(&l.headline, first)
	for _, f := range b.facts {
		if f.isHarm() && !l.mentions(f) {
			s := slices.DeleteFunc(storyOf(f, b.facts), (*fact).isLastingHarm)
			w.add(&l.aside, s)
		}
	}
	if s := l.otherStory(b, headline); s != nil {
		text := w.sentence(s)
		if text != l.headline.text && l.aside.fits(text) { // The user may have made the same request twice.
			w.add(&l.aside, s)
		}
	}
	return l
}

// otherStory returns the most urgent story that neither line mentions yet, or nil.
func (l *layout) otherStory(b *bulletin, headline *fact) story {
	for _, f := range b.facts {
		isPastAnswer := f.kind == request && f.event != f.request && headline.kind != request
		isPastMove := f.kind.isMove() && f.kind != request
		isWorthShowing := !isPastAnswer && !isPastMove
		if isWorthShowing && !l.mentions(f) {
			return storyOf(f, b.facts)
		}
	}
	return nil
}
