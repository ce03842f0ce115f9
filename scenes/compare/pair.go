package compare

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"unicode"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/scenes"
)

// Side is a run, and the stop at which it is shown beside another.
type Side struct {
	Run  *scenes.Run
	Stop int // from 1; 0 in a run without stops
}

// Pair is the original run of a scene and that of a change, with the same seed and settings.
type Pair struct {
	Original, Changed Side
	// Parts is the first stop at which the runs differ, 0 if they never do.
	Parts int
	how   difference
}

// difference is what two runs differ in at a stop. It is empty if that is only what the stop waited for.
type difference struct {
	leaders [2]leadership
	answers [2]trace.Operation
	served  [2]int // how many requests have ended, where that differs by more than timing explains
}

// leadership is who was elected last before an event.
type leadership struct {
	node      trace.NodeID
	term      uint32
	believers int // how many nodes believe that they lead
}

// NewPair finds where two runs part. Each is shown where its scene gives its reason, else where it goes wrong, else where they part.
// Of several reasons of the original, the one that stands beside the change's is taken.
func NewPair(original, changed *scenes.Run) Pair {
	p := Pair{Original: Side{Run: original}, Changed: Side{Run: changed}}
	for n := 1; n <= max(len(original.Stops), len(changed.Stops)) && p.Parts == 0; n++ {
		if p.how = differenceAt(original, changed, n); p.how != (difference{}) || !original.SameStop(changed, n) {
			p.Parts = n
		}
	}
	for _, s := range []*Side{&p.Original, &p.Changed} {
		reason, _ := s.Run.Reason()
		s.Stop = cmp.Or(reason, FirstBadStop(s.Run), min(len(s.Run.Stops), cmp.Or(p.Parts, len(s.Run.Stops))))
	}
	if n := p.Changed.Stop; n > 0 && n <= len(original.Stops) && original.Stops[n-1].Reason != "" {
		p.Original.Stop = n
	}
	return p
}

// differenceAt compares who leads, and what clients were told. Times are not compared: a change that adds one message moves all
// later ones a little.
func differenceAt(a, b *scenes.Run, stop int) (d difference) {
	if stop > len(a.Stops) || stop > len(b.Stops) {
		return d
	}
	x, y := a.Stops[stop-1].Event, b.Stops[stop-1].Event
	theirs := byClient(b.Trace)
	for client, own := range byClient(a.Trace) {
		for i, op := range own[:min(len(own), len(theirs[client]))] {
			if other := theirs[client][i]; !op.Open() && op.End <= x && !other.Open() && other.End <= y && op.Op == other.Op && op.Result != other.Result {
				return difference{answers: [2]trace.Operation{op, other}}
			}
		}
	}
	if !a.SameStop(b, stop) { // the stops may lie far apart
		later := max(a.Trace.TimeOf(x), b.Trace.TimeOf(y))
		x, y = a.Trace.At(later), b.Trace.At(later)
	}
	if first, second := leaderAt(a.Trace, x), leaderAt(b.Trace, y); first != second {
		d.leaders = [2]leadership{first, second}
	} else if own, other := ended(a.Trace, x), ended(b.Trace, y); 10*min(own, other)+30 < 9*max(own, other) { // by a tenth, and three more
		d.served = [2]int{own, other}
	}
	return d
}

func ended(t *trace.Trace, at trace.EventID) (n int) {
	for _, e := range t.Events[:at+1] {
		if e.Kind == trace.Return {
			n++
		}
	}
	return n
}

// byClient returns the operations of each node, by its id.
func byClient(t *trace.Trace) [][]trace.Operation {
	all := make([][]trace.Operation, len(t.Nodes())+1)
	for _, op := range trace.Operations(t) {
		all[op.Client] = append(all[op.Client], op)
	}
	return all
}

func leaderAt(t *trace.Trace, at trace.EventID) (l leadership) {
	main := t.MainGroup()
	for _, e := range t.Events[:at+1] {
		if e.Kind == trace.Elected && e.Group == main && e.Term > l.term {
			l.node, l.term = e.Node, e.Term
		}
	}
	c := t.Cursor()
	c.Seek(at)
	for i := range t.Nodes() {
		if g := c.Node(trace.NodeID(i + 1)).In(main); g != nil && trace.Role(g.Role.V) == trace.Leader {
			l.believers++
		}
	}
	return l
}

// FirstBadStop returns the first stop by which a client has been misled or has timed out, 0 for none.
func FirstBadStop(run *scenes.Run) int {
	first := trace.EventID(len(run.Trace.Events))
	for e := range check.Illegal(run.Trace, run.Findings) {
		first = min(first, e)
	}
	for _, o := range trace.Operations(run.Trace) {
		if run.Outcome == check.Timeout && !o.Open() && check.Timeouts([]trace.Operation{o}) > 0 {
			first = min(first, o.End)
		}
	}
	return 1 + slices.IndexFunc(run.Stops, func(s scenes.Stop) bool { return s.Event >= first })
}

// Title names the side's variant.
func (s Side) Title() string {
	title := []rune(cmp.Or(s.Run.Variant.Title, s.Run.Variant.ID))
	if string(title) == "default" {
		return "As it is"
	}
	for i, r := range title {
		if r == '-' && s.Run.Variant.Title == "" {
			title[i] = ' '
		}
	}
	title[0] = unicode.ToUpper(title[0])
	return string(title)
}

// Focus returns what the side's stop is about.
func (s Side) Focus() query.Focus {
	if s.Stop == 0 {
		return query.Focus{}
	}
	return s.Run.Stops[s.Stop-1].Focus()
}

// Sentence returns what is said of the side where it is shown.
func (s Side) Sentence() string { return Sentence(s.Run, s.Stop) }

// Sentence says why the change worked or did not, if the scene does. Otherwise it says whether it did in this run, and what differs.
func (p Pair) Sentence() string {
	if _, reason := p.Changed.Run.Reason(); reason != "" {
		return reason
	}
	verdict := map[[2]bool]string{{true, true}: "This run still goes wrong. ", {true, false}: "This run no longer goes wrong. ",
		{false, true}: "This run now goes wrong. "}[[2]bool{p.Original.Run.Bad, p.Changed.Run.Bad}]
	how, was, is := p.how, p.how.leaders[0], p.how.leaders[1]
	switch {
	case p.Parts == 0:
		return verdict + "The change makes no difference at any stop."
	case p.Changed.Stop != p.Parts || p.Original.Stop != p.Parts && how.served != [2]int{}:
	case how.answers[0].Op != "":
		return verdict + fmt.Sprintf("With the change “%s” ends in %s; without it, in %s.", how.answers[0].Op, how.answers[1].Result, how.answers[0].Result)
	case how.served != [2]int{}:
		return verdict + fmt.Sprintf("With the change %d requests have ended by now; without it, %d.", how.served[1], how.served[0])
	case was.node != 0 && is.node != 0 && (was.node != is.node || was.term != is.term):
		return verdict + fmt.Sprintf("With the change %s was elected last, in term %d; without it, %s in term %d.", p.Changed.Run.Trace.Node(is.node).Name, is.term,
			p.Original.Run.Trace.Node(was.node).Name, was.term)
	}
	return verdict + p.Changed.Sentence()
}

// Prices returns what the change costs, and a sentence on that. Both are empty while too few runs are counted, and for runs that
// differ from their first stop: those do different things, and one is not the price of the other.
// What the change assumes is always said.
func (p Pair) Prices(original, changed Counts) ([]Price, string) {
	all, known := prices(original, changed)
	assumes := p.Changed.Run.Variant.Assumes
	if !known || p.Parts == 1 || len(all) == 0 && assumes != "" {
		return nil, assumes
	}
	return all, strings.TrimSpace(assumes + " " + priceSentence(all))
}

// Parting says where the runs part, seen from where the changed one is shown.
func (p Pair) Parting() string {
	switch {
	case p.Parts == 0:
		return "At each stop both runs have the same leader, and the same requests the same answers."
	case p.Parts == 1:
		return "The runs differ from the first stop."
	case p.Parts == p.Changed.Stop:
		return "Before this stop both runs went the same way."
	case p.Parts < p.Changed.Stop:
		return fmt.Sprintf("The runs parted earlier, at stop %d.", p.Parts)
	}
	return fmt.Sprintf("Both runs go the same way until stop %d.", p.Parts)
}
