package incidents

import (
	"tabletop/replay/internal/infer/cause"
	"tabletop/replay/internal/infer/claim"
)

// Tally counts what a summary must not lose when it has no room to tell it.
type Tally struct {
	Changes      int // of leader
	Exits        int // by an error
	FailedStarts int
	Drops        int // messages
}

// Add counts what happened in an incident.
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

// Claims says the counts that are not zero.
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
