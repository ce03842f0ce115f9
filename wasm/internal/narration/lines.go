package narration

import (
	"cmp"
	"slices"

	"tabletop/assets/sorting"
	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/render/reference"
	"tabletop/wasm/internal/inspect"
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
	isAside      bool // whether the words are for the second line, which leaves out a request's extra work
}

// speaksOfMasters reports whether the main group is called the masters, and what it stores the catalog.
func (w wording) speaksOfMasters() bool { return vocab.TraitsOf(w.trace).Catalog && !w.plainRaft }

// story is the facts that share one sentence, in the order of their tablets.
type story []*fact

func storyOf(f *fact, all []*fact) story {
	s := slices.DeleteFunc(slices.Clone(all), func(other *fact) bool { return !shareSentence(f, other) })
	sorting.SortStableFunc(s, func(a, b *fact) int { return compareGroups(a.group, b.group) })
	return s
}

func compareGroups(a, b groupName) int {
	return cmp.Or(cmp.Compare(a.table, b.table), cmp.Compare(a.number, b.number),
		cmp.Compare(len(a.key), len(b.key)), cmp.Compare(a.key, b.key))
}

func (s story) has(t topic) bool {
	return slices.ContainsFunc(s, func(f *fact) bool { return f.topic == t })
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

func (s story) sortedNodes() []trace.NodeID { return sorting.Sorted(slices.Values(s.nodes())) }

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
	l := w.layOut(b)
	if l.first.text == "" {
		return nil
	}
	out := &protocol.News{Main: w.sentenceOf(l.first, b.move), Outlook: l.outlook}
	if l.second.text != "" {
		out.Aside = new(w.sentenceOf(l.second, b.move))
	}
	return out
}

// line is one line of the news: its text, and the facts that it mentions.
type line struct {
	text     string
	facts    story
	subjects []query.Subject
}

// sentenceOf returns a line with the event that "Why?" explains, which for a line without facts is the last move.
func (w wording) sentenceOf(l line, move trace.EventID) protocol.Sentence {
	out := protocol.Sentence{Event: protocol.EventNumber(move), Text: l.text}
	if len(l.facts) > 0 {
		out.Event = protocol.EventNumber(l.facts[0].event)
	}
	if len(l.facts) > 0 && l.facts[0].kind == request {
		_, out.Wrong = inspect.RequestSentence(w.trace, l.facts[0].event, w.alarms)
	}
	return out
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
		return isSameOutage && told.costs[0].Failed == 0 && slices.Equal(told.causes, f.causes)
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

// layOut fills the caption's two lines, in the order of the claims to them.
func (w wording) layOut(b *bulletin) *layout {
	l := &layout{}
	if b.hasBegun {
		for _, add := range claims {
			add(w, l, b)
		}
	}
	return l
}

// addOwnRequest adds the user's request while it is open, and its answer until that has been read. The picture follows that
// request, so the first line does too. But if an answer arrives just after a later action of the user's, it gives way to a
// lost majority, or that action would seem to have done no harm.
func (w wording) addOwnRequest(l *layout, b *bulletin) {
	f := b.ownRequest()
	isOvertaken := f != nil && f.request < b.move && b.move < f.event && w.trace.TimeOf(f.event) < w.trace.TimeOf(b.move)+lastingTime
	if isOvertaken && len(b.troubles) > 0 && b.troubles[0].effect <= majorityLost {
		w.addTrouble(l, b, b.troubles[0])
	}
	w.addFact(l, b, f)
}

func (b *bulletin) ownRequest() *fact {
	if b.isHeld && b.headline.kind == request {
		return b.headline
	}
	for _, f := range slices.Backward(b.facts) {
		if f.kind == request && f.event == f.request {
			return f
		}
	}
	return nil
}

// addRegainedMajority puts a repair before the requests that have yet to notice it, which would make it look like a failure.
func (w wording) addRegainedMajority(l *layout, b *bulletin) {
	if b.headline == nil || b.headline.kind != majorityBack || l.first.text != "" {
		return
	}
	comesFirst := b.isHeld
	if len(b.troubles) > 0 && b.troubles[0].isGrave() {
		t, ended := b.troubles[0], storyOf(b.headline, b.facts).costs()
		isNewOutage := func(f *fact) bool {
			return slices.ContainsFunc(ended, func(c cost) bool { return c.series == f.series })
		}
		comesFirst = t.effect == requestsWait && (b.isHeld || t.outlook == passes && !slices.ContainsFunc(t.waits, isNewOutage))
	}
	if comesFirst {
		w.addFact(l, b, b.headline)
	}
}

func (w wording) addGravestTrouble(l *layout, b *bulletin) {
	if len(b.troubles) > 0 && b.troubles[0].isGrave() {
		w.addTrouble(l, b, b.troubles[0])
	}
}

func (w wording) addAwaitedHeadline(l *layout, b *bulletin) {
	// Users look for what they have just done and for who has won, and the second line still says who waits. Over a slow link one
	// short outage follows another, and the first line would flicker if each took the place of the last one's end.
	isAwaited := func(f *fact) bool { return f.kind.isMove() || f.kind == elected && len(f.costs) == 0 }
	if b.headline != nil && (b.isHeld && isAwaited(b.headline) || recurs(b.headline, b.facts)) {
		w.addFact(l, b, b.headline)
	}
}

// addYoungOutages tells of the outages that are not yet among the troubles, even if the second line is taken.
func (w wording) addYoungOutages(l *layout, b *bulletin) {
	for _, f := range b.facts {
		switch {
		case !f.isHarm() || f.isLastingHarm() || l.mentions(f):
		case l.tellsOfSameWait(f):
		case l.second.text == "":
			w.addFact(l, b, f)
		default:
			l.second.extend(w.lineOf(f, b))
		}
	}
}

// addElectionBehindRequest tells of the main group's election while a request of the user's waits.
func (w wording) addElectionBehindRequest(l *layout, b *bulletin) {
	i := slices.IndexFunc(b.facts, func(f *fact) bool { return (f.kind == leaderless || f.kind == voteRefused) && !f.group.isTablet() })
	if own := b.ownRequest(); i >= 0 && own != nil && own.event == own.request {
		w.addFact(l, b, b.facts[i])
	}
}

// addReturn comes before a second grave trouble, which lasts longer, and stands in the list of troubles meanwhile.
func (w wording) addReturn(l *layout, b *bulletin) {
	if i := slices.IndexFunc(b.facts, func(f *fact) bool { return f.kind.isOfReturn() }); i >= 0 && l.outlook != "" {
		if b.isHeld {
			w.addFact(l, b, b.headline)
		}
		w.addFact(l, b, b.facts[i])
	}
}

func (w wording) addSecondTrouble(l *layout, b *bulletin) {
	if len(b.troubles) > 1 && b.troubles[1].isGrave() {
		w.addTrouble(l, b, b.troubles[1])
	}
}

// addLesserNews fills what is left of the caption's two lines with other facts and lesser troubles.
func (w wording) addLesserNews(l *layout, b *bulletin) {
	// Beside a grave trouble and its outlook, other news stays only until it has been read.
	if l.outlook != "" {
		if b.isHeld {
			w.addFact(l, b, b.headline)
		}
		return
	}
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
		l.add(line{text: "All is well."})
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
		w.isAside = l.first.text != ""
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
