package evidence

import (
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/text"
)

// Seal is a time in which a server of Vault took no part in raft and refused its peers, though its process ran.
// A restart does not end it.
type Seal struct {
	corrected.Span               // To is Forever if the logs show no unsealing
	AtStart        bool          // it began with the process
	Lines          []logfile.Ref // of its beginning and its end
}

var sealing = Where(func(f *timeline.Fact) bool {
	reason := f.Statement.Reason
	return f.Says(text.Note) && (reason == text.ReasonSealed || reason == text.ReasonStartsSealed || reason == text.ReasonUnsealed)
})

// Seals returns those of a node, in order.
func (r *Record) Seals(n roster.NodeIndex) []Seal { return r.nodes[n].seals }

// Sealed reports whether a node was sealed at a moment, or was unsealed just then.
func (r *Record) Sealed(n roster.NodeIndex, at corrected.Time) bool {
	begun := within(r.Seals(n), Dawn, at-1, func(s *Seal) corrected.Time { return s.From })
	return len(begun) > 0 && at <= begun[len(begun)-1].To
}

func (r *Record) findSeals(n roster.NodeIndex) {
	var all []Seal
	sealed := false
	for _, f := range r.Stated(n, sealing) {
		unseals := f.Statement.Reason == text.ReasonUnsealed
		switch {
		case sealed && unseals:
			last := &all[len(all)-1]
			last.To, last.Lines = f.At, append(last.Lines, f.Ref)
		case !sealed && !unseals:
			all = append(all, Seal{
				Span:    corrected.Span{From: f.At, To: timeline.Forever},
				AtStart: f.Statement.Reason == text.ReasonStartsSealed,
				Lines:   []logfile.Ref{f.Ref},
			})
		}
		sealed = !unseals
	}
	r.nodes[n].seals = all
}
