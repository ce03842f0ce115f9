package narration

import (
	"cmp"
	"slices"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/render/reference"
	"tabletop/wasm/internal/protocol"
)

// wording puts facts into words.
type wording struct {
	trace       *trace.Trace
	alarms      []check.Finding
	namesTables bool // whether "tablet 2" alone would be ambiguous
	// keepsSecrets leaves out the troubles that stop no request, because they could give a challenge away.
	keepsSecrets bool
	plainRaft    bool // see Options.PlainRaft
}

// speaksOfMasters reports whether the main group is called the masters, and what it stores the catalog.
func (w wording) speaksOfMasters() bool { return vocab.TraitsOf(w.trace).Catalog && !w.plainRaft }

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

// news puts a bulletin into words. Wrong is the user's request that got a wrong answer, or nil.
func (w wording) news(b *bulletin, wrong *fact) *protocol.News {
	l := w.layOut(b, wrong)
	if l.first.text == "" {
		return nil
	}
	out := &protocol.News{Main: l.first.sentence(b.move), Outlook: l.outlook}
	out.Main.Wrong = wrong != nil
	if l.second.text != "" {
		out.Aside = new(l.second.sentence(b.move))
	}
	return out
}

// line is one line of the news: its text, and the facts that it mentions.
type line struct {
	text     string
	facts    story
	subjects []query.Subject
}

// sentence returns the line with the event that "Why?" explains, which for a line without facts is the last move.
func (l line) sentence(move trace.EventID) protocol.Sentence {
	if len(l.facts) > 0 {
		move = l.facts[0].event
	}
	return protocol.Sentence{Event: protocol.EventNumber(move), Text: l.text}
}

func (l *line) extend(more line) {
	l.text += " " + more.text
	l.facts, l.subjects = slices.Concat(l.facts, more.facts), slices.Concat(l.subjects, more.subjects)
}

// lineAbout returns a line with its subjects. A phrase that only begins a sentence has a capital letter there.
func lineAbout(text string, subjects []query.Subject) line {
	for i, s := range subjects {
		if s.Phrase != "" && !reference.In(text, s.Phrase) {
			subjects[i].Phrase = capitalized(s.Phrase)
		}
	}
	return line{text: text, subjects: subjects}
}

// lineOf tells a fact together with those that are like it.
func (w wording) lineOf(f *fact, b *bulletin) line {
	s := storyOf(f, b.facts)
	l := lineAbout(w.sentence(s), w.subjects(s))
	l.facts = append(story{f}, slices.DeleteFunc(slices.Clone(s), func(other *fact) bool { return other == f })...)
	return l
}

func (w wording) lineOfTrouble(t trouble, b *bulletin) line {
	l := lineAbout(w.effect(t), w.subjectsOfTrouble(t))
	l.facts = t.waits
	for _, f := range b.facts {
		if f.isHarm() && f.kind != outage && t.isGrave() && slices.Contains(t.groups, f.group) {
			l.facts = appendNew(slices.Clip(l.facts), f)
		}
	}
	return l
}

// layout is what the viewer reads. The outlook says what becomes of the trouble in the first line, if that tells of one.
type layout struct {
	first, second line
	outlook       string
}

func (l *layout) mentions(f *fact) bool {
	return slices.Contains(l.first.facts, f) || slices.Contains(l.second.facts, f)
}

// tellsOfSameWait reports whether an outage is only one more slow request of those that the first line tells of. Over a
// slow link every request is such an outage, and the second line would change with each.
func (l *layout) tellsOfSameWait(f *fact) bool {
	return f.kind == outage && !f.costs[0].failing && slices.ContainsFunc(l.first.facts, func(told *fact) bool {
		isSameOutage := told.kind == served && told.series == f.series
		return isSameOutage && told.costs[0].failed == 0 && slices.Equal(told.causes, f.causes)
	})
}

// add puts a line into the first free place, if there is one, and reports whether that was the first line.
func (l *layout) add(next line) (isFirst bool) {
	switch {
	case l.first.text == "":
		l.first = next
		return true
	case l.second.text == "" && next.text != l.first.text: // The user may have made the same request twice.
		l.second = next
	}
	return false
}

// layOut gives the first line to the gravest thing that is true now: a wrong answer, the user's own request, requests that
// cannot succeed, requests that have begun to wait, recent news, or else what is still wrong. The second line has the next.
func (w wording) layOut(b *bulletin, wrong *fact) *layout {
	l := &layout{}
	if !b.hasBegun {
		return l
	}
	w.addFact(l, b, wrong)
	// The picture follows a request of the user's, so the first line does too.
	if b.isHeld && b.headline.kind == request {
		w.addFact(l, b, b.headline)
	}
	if len(b.troubles) > 0 && b.troubles[0].isGrave() {
		w.addTrouble(l, b, b.troubles[0])
	}
	// Users look for what they have just done and for who has won, and the second line still says who waits. Over a slow link one short outage
	// follows another, and the first line would flicker if each took the place of the last one's end.
	isAwaited := func(f *fact) bool { return f.kind.isMove() || f.kind == elected && len(f.costs) == 0 }
	if b.headline != nil && (b.isHeld && isAwaited(b.headline) || recurs(b.headline, b.facts)) {
		w.addFact(l, b, b.headline)
	}
	for _, f := range b.facts {
		// A lasting outage is among the troubles. A young one is told here even if the second line is taken.
		switch {
		case !f.isHarm() || f.isLastingHarm() || l.mentions(f):
		case l.tellsOfSameWait(f):
		case l.second.text == "":
			w.addFact(l, b, f)
		default:
			l.second.extend(w.lineOf(f, b))
		}
	}
	// A return is over in seconds, while a second grave trouble lasts, and stands in the list of troubles meanwhile.
	if i := slices.IndexFunc(b.facts, func(f *fact) bool { return f.kind.isOfReturn() }); i >= 0 && l.outlook != "" {
		if b.isHeld {
			w.addFact(l, b, b.headline)
		}
		w.addFact(l, b, b.facts[i])
	}
	if len(b.troubles) > 1 && b.troubles[1].isGrave() {
		w.addTrouble(l, b, b.troubles[1])
	}
	// Beside a grave trouble and its outlook, other news stays only until it has been read.
	if l.outlook != "" {
		if b.isHeld {
			w.addFact(l, b, b.headline)
		}
		return l
	}
	w.addLesserNews(l, b)
	return l
}

// addLesserNews fills what is left of the caption's two lines with other facts and lesser troubles.
func (w wording) addLesserNews(l *layout, b *bulletin) {
	// Once it has been read, a fault of the user's is not worth the second line.
	if b.headline != nil && (l.first.text == "" || b.headline.kind != fault) {
		w.addFact(l, b, b.headline)
	}
	for _, f := range b.facts {
		isPastAnswer := f.kind == request && f.event != f.request && (b.headline == nil || b.headline.kind != request)
		isPastMove := f.kind.isMove() && f.kind != request
		mayStandAlone := f.kind == inTurn // It says why requests fail, which matters more than a lesser trouble.
		isNews := !isPastAnswer && !isPastMove && !f.isHarm()
		if isNews && (l.first.text != "" || mayStandAlone) {
			w.addFact(l, b, f)
		}
	}
	switch {
	case l.first.text != "" || w.keepsSecrets:
	case len(b.troubles) > 0:
		w.addTrouble(l, b, b.troubles[0])
	default:
		l.add(line{text: "Nothing is wrong now."})
	}
	if i := slices.IndexFunc(b.facts, func(f *fact) bool { return f.kind.isBelief() }); i >= 0 && l.first.text != "" {
		w.addFact(l, b, b.facts[i])
	}
	if len(b.troubles) > 0 && !w.keepsSecrets && !b.troubles[0].isGrave() {
		l.add(w.lineOfTrouble(b.troubles[0], b))
	}
}

// addFact adds a fact to the caption. It does nothing if f is nil, the caption is full, or it already mentions f.
func (w wording) addFact(l *layout, b *bulletin, f *fact) {
	if f != nil && l.second.text == "" && !l.mentions(f) {
		l.add(w.lineOf(f, b))
	}
}

func (w wording) addTrouble(l *layout, b *bulletin, t trouble) {
	if l.add(w.lineOfTrouble(t, b)) {
		l.outlook = w.outlook(t)
	}
}

// recurs reports whether a fact's sentence tells of the end of outages, and the same requests have begun to wait again.
func recurs(f *fact, all []*fact) bool {
	return f.kind == served && slices.ContainsFunc(all, func(again *fact) bool {
		isOfSameRequests := func(told *fact) bool { return told.series == again.series }
		return again.kind == outage && !again.isLastingHarm() && slices.ContainsFunc(storyOf(f, all), isOfSameRequests)
	})
}
