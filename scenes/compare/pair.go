package compare

import (
	"cmp"
	"slices"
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
		if !original.SameStop(changed, n) || differAt(original, changed, n) {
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

// differAt compares who leads, and what clients were told, at a stop that two runs share. Times are not compared: a
// change that adds one message moves all later ones a little.
func differAt(a, b *scenes.Run, stop int) bool {
	x, y := a.Stops[stop-1].Event, b.Stops[stop-1].Event
	theirs := byClient(b.Trace)
	for client, own := range byClient(a.Trace) {
		for i, op := range own[:min(len(own), len(theirs[client]))] {
			other := theirs[client][i]
			bothEnded := !op.Open() && op.End <= x && !other.Open() && other.End <= y
			if bothEnded && op.Op == other.Op && op.Result != other.Result {
				return true
			}
		}
	}
	own, other := ended(a.Trace, x), ended(b.Trace, y)
	servedFarFewer := 10*min(own, other)+30 < 9*max(own, other) // by a tenth, and three more
	return servedFarFewer || leaderAt(a.Trace, x) != leaderAt(b.Trace, y)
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

// Sentence says why the change worked or did not, if the scene does. Otherwise it only tells what the change is: a
// caption may have been written for the original run alone.
func (p Pair) Sentence() string {
	if _, reason := p.Changed.Run.Reason(); reason != "" {
		return reason
	}
	return "The change: " + cmp.Or(p.Changed.Run.Variant.Text, p.Changed.Title())
}

// Parting names an earlier stop at which the runs differ, if there is one. It never says that they were the same: runs
// with the same leaders and answers may still differ in their times and messages.
func (p Pair) Parting() string {
	switch {
	case p.Parts == 0 || p.Parts >= min(p.Original.Stop, p.Changed.Stop)-1: // the step before leads up to what is shown
		return ""
	case p.Parts == 1:
		return "The runs differ from the first stop."
	}
	return "The change also alters some earlier steps."
}
