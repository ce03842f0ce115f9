package incidents

import (
	"tabletop/replay/internal/infer/cause"
	"tabletop/replay/internal/infer/claim"
)

// Tally counts important events, so that a summary can at least give their number when it has no room to describe them.
type Tally struct {
	Changes      int // Changes counts the changes of leader.
	Exits        int // Exits counts the processes that ended with an error.
	FailedStarts int
	Drops        int // Drops counts the dropped messages.
}

// Add adds an incident's events to the tally.
func (t *Tally) Add(n *Incident) {
	t.Changes += len(n.Changes)
	for _, f := range n.Faults {
		t.addFault(f)
	}
	for _, report := range n.Drops {
		count, _ := report.Value("count").(claim.Count)
		t.Drops += count.N
	}
}

func (t *Tally) addFault(f *cause.Fault) {
	for _, part := range f.Each() {
		switch part.Kind {
		case claim.Exited, claim.EndedAfterError:
			t.Exits += len(part.Spans)
		case claim.FailedToStart:
			t.FailedStarts += len(part.Spans)
		}
	}
}

// Claims returns one claim for each count that is not zero.
func (t Tally) Claims() (all claim.List) {
	for _, c := range []struct {
		kind claim.Kind
		n    int
	}{
		{claim.CountOfChanges, t.Changes},
		{claim.CountOfExits, t.Exits},
		{claim.CountOfFailedStarts, t.FailedStarts},
		{claim.CountOfDrops, t.Drops},
	} {
		if c.n > 0 {
			all = append(all, claim.New(c.kind).With("count", claim.Counted(c.n)))
		}
	}
	return all
}
