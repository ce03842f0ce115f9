package evidence

import (
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/text"
)

// Seal is an interval in which a Vault server was sealed: its process ran, but it took no part in Raft and refused its
// peers. A restart does not end the interval. It runs between these lines:
//
//	marked as sealed
//	vault is unsealed
type Seal struct {
	corrected.Span               // To is Forever if the logs show no unsealing.
	AtStart        bool          // AtStart means that the server was sealed from the start of its process.
	Lines          []logfile.Ref // Lines holds the lines that sealed and unsealed the server.
}

var sealing = Where(func(f *timeline.Fact) bool {
	reason := f.Statement.Reason
	aboutSeal := reason == text.ReasonSealed || reason == text.ReasonStartsSealed || reason == text.ReasonUnsealed
	return f.Says(text.Note) && aboutSeal
})

// Seals returns the intervals in which a Vault server was sealed, in order of time.
func (r *Record) Seals(n roster.NodeIndex) []Seal { return r.nodes[n].seals }

// Sealed reports whether a Vault server was sealed at the given time. The instant of unsealing still counts as sealed.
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
