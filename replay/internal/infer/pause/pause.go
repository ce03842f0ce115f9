package pause

import (
	"strings"

	"tabletop/engine/trace"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/format"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
)

// Pause is a time in which a process stood still. No line tells of it but those written after it or by others.
type Pause struct {
	Node               roster.NodeIndex
	From, To           corrected.Time
	FromBound, ToBound int64 // half-widths
	Unbound            bool  // they do not hold: its clock was set meanwhile, and by how much nothing bounds
	Least              bool  // it began then at the latest, and perhaps long before
	Evidence           string
	Doubt              Doubt
	Whole              bool // all of its cluster stood still
	Garbage            bool // a garbage collection is stated for it
	Killed             bool // it ended with the process
	Open               bool // a trace ends within it
	Witnesses          int
	Refs               []logfile.Ref
	Unread, Patience   int64 // of HeldBack: how long calls lay, and after how long a member that ran would have written

	first, last int64 // raw: the silence
}

// Doubt is what explains a silence as well as a pause does.
type Doubt uint8

// The other explanations.
const (
	Certain     Doubt = iota
	Idle              // it states a pause that began before its silence: it may have had nothing to log
	Starting          // it states a pause that may be the time that its process took to start
	SlowDisk          // only its late heartbeats tell of it, and no other log would show more
	Unnoticed         // the same, though the others have logs
	HeldBack          // its network held back what it then read at once
	AllHeldBack       // the same of all nodes that woke with it
	Bystander         // it had nothing to log while the others were paused
	Lossy             // others were missed too
	CutOff            // it was not reached, or not heard
)

// Doubtful reports whether there is another explanation.
func (p *Pause) Doubtful() bool { return p.Doubt != Certain }

// Span returns its time, with how well that is known.
func (p *Pause) Span() claim.Span {
	s := claim.Span{From: claim.Moment{At: p.From, Off: p.FromBound}, To: claim.Moment{At: p.To, Off: p.ToBound}}
	if p.Open {
		s = claim.Unended(s.From, p.To)
	} else if p.Unbound {
		s.To.Bound = claim.About
	}
	if p.Least {
		s.From.Bound = claim.Noticed
	}
	return s
}

// Claim says that the node was paused. Causes and the table of pauses are views of it.
func (p *Pause) Claim() claim.Claim {
	return claim.New(claim.Paused).Of(p.Node).Over(p.Span()).By(p.Refs...)
}

// Result is what the search for pauses finds.
type Result struct {
	All    []Pause                           // by their beginnings
	Killed map[timeline.Stamp]corrected.Time // when processes were killed, by their last lines
	Awake  map[timeline.Instant]int64        // the stamps of the first lines behind pauses, by node and when it was awake again
	Still  []timeline.Spans                  // by node: when it may have been paused

	of    [][]Pause
	spans []timeline.Spans
}

// Of returns the pauses of a node, by their beginnings.
func (r *Result) Of(n roster.NodeIndex) []Pause { return r.of[n] }

// During returns the first pause of a node that had begun at one moment and had not ended at another, nil if there is none.
func (r *Result) During(n roster.NodeIndex, begun, notEnded corrected.Time) *Pause {
	if i, ok := r.spans[n].Open(begun, notEnded); ok {
		return &r.of[n][i]
	}
	return nil
}

// At returns the pause in which a node was at a moment.
func (r *Result) At(n roster.NodeIndex, at corrected.Time) *Pause { return r.During(n, at, at) }

// Woke returns the pause of a node that had just ended at a moment: what comes then has waited for it.
func (r *Result) Woke(n roster.NodeIndex, at corrected.Time) *Pause {
	return r.During(n, at-1, at-threshold.TooLate-1)
}

// Fills reports whether a pause of a node covers most of a time. Such a pause holds its middle.
func (r *Result) Fills(n roster.NodeIndex, from, to corrected.Time) bool {
	p := r.At(n, from.Add(to.Sub(from)/2))
	return p != nil && 2*min(p.To, to).Sub(max(p.From, from)) > to.Sub(from)
}

// Facts makes facts of pauses, each with how exactly its moment is known.
func Facts(all []Pause) (inferred []timeline.Fact) {
	for _, p := range all {
		inferred = append(inferred, timeline.Fact{At: p.From, Raw: int64(p.From), Node: p.Node, Peer: roster.None, InferredKind: trace.Pause, Provenance: trace.Inferred, Ref: logfile.Ref{Log: -1, Line: 0},
			Detail: &timeline.InferredDetail{Words: p.began()}})
		if !p.Killed {
			inferred = append(inferred, timeline.Fact{At: max(p.To-1, p.From), Raw: int64(p.To - 1), Node: p.Node, Peer: roster.None, InferredKind: trace.Resume, Provenance: trace.Inferred,
				Ref: logfile.Ref{Log: -1, Line: 0}, Detail: &timeline.InferredDetail{Words: p.within(p.ToBound)}})
		}
	}
	return inferred
}

// began writes how exactly a pause's beginning is known, and whether it was one.
func (p *Pause) began() string {
	exact := p.within(p.FromBound)
	if exact != "" && (p.Least || p.To.Sub(p.From) < p.FromBound) { // and not behind its end
		exact = "begun up to " + format.Duration(p.FromBound) + " earlier"
	}
	if p.Doubtful() {
		exact = strings.TrimSuffix(trace.Doubtful+", "+exact, ", ")
	}
	return exact
}

// within writes how exactly a moment of a pause is known.
func (p *Pause) within(bound int64) string {
	if p.Unbound {
		return ""
	}
	return format.HalfWidth(bound)
}
