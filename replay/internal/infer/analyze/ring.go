package analyze

import (
	"cmp"
	"slices"
	"strings"

	"tabletop/engine/check"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/format"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/numeric"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/text"
)

// joining is a node on its way into the ring, out of it or to another place in it.
type joining struct {
	isNew       bool // it had a phase that not every start has
	replaces    bool // a node that is lost, which may be itself with another disk
	what        text.Reason
	phases      []string // maxPhases at most
	shown       map[string]bool
	at          []corrected.Time // when each began, and the first one that there was no room for
	refs        []logfile.Ref
	incarnation int64
	failed      bool
	done        corrected.Time // when it said that it finishes joining or listens for clients, 0 if it did not
}

// maxPhases is how many phases are told: a node that joins has a dozen.
const maxPhases = 40

// joins finds how nodes join, leave and move: one finding each, with the phases and how long each took. A node that only
// takes up its old place when it starts does not join.
func (j *pass) joins(n roster.NodeIndex) {
	var open *joining
	finish := func(at corrected.Time, whole bool) {
		if o := open; o != nil && (o.what != text.ReasonJoining || o.isNew) {
			if !whole && o.done > 0 { // a log need not have the line that says NORMAL
				at, whole = o.done, true
			}
			j.joined(n, o, at, whole)
		}
		open = nil
	}
	for _, f := range j.Own(n) {
		l, _ := j.Process(n, f.Raw)
		if open != nil && open.incarnation != l.From {
			finish(j.processEnd(n, open.incarnation), false)
		}
		if r := f.Statement.Reason; open != nil && open.what == text.ReasonJoining && (r == text.ReasonFinishesJoining || r == text.ReasonServes) {
			open.done = cmp.Or(open.done, f.At)
		}
		if f.Kind != text.Phase || f.Statement.Peer != "" && f.Peer != n {
			continue
		}
		what, phase, ends := stage(f)
		if open != nil && what != text.NoReason && what != open.what {
			finish(f.At, false)
		}
		switch {
		case open == nil && what != text.NoReason:
			open = &joining{what: what, incarnation: l.From, shown: map[string]bool{}}
		case open == nil || f.Statement.Peer != "" && !ends:
			continue
		case ends:
			open.refs = append(open.refs, f.Ref)
			open.failed = f.Statement.Reason == text.ReasonLeaveFailed
			finish(f.At, f.Statement.Reason != text.ReasonDraining && !open.failed)
			continue
		}
		open.enters(format.Clip(phase), f)
	}
	if open != nil && open.what == text.ReasonLeaving { // the others may have seen what its own log lacks
		if left := j.About(n).From(open.at[0]).Find(removesTokens); left != nil {
			open.done = left.At
			open.refs = append(open.refs, left.Ref)
		}
	}
	finish(min(j.end(n), j.Last(n)), false) // what it did behind its last line nobody knows
}

func removesTokens(f *timeline.Fact) bool { return f.Statement.Reason == text.ReasonTokensRemoved }

// stage returns which way a node is by a phase, what it does there, and whether that is the end of the way. That a node is
// NORMAL again stands in its debug.log alone; its system.log has what its gossip says of itself, and that it is complete.
func stage(f *timeline.Fact) (what text.Reason, phase string, ends bool) {
	step := timeline.RingStep(f.Statement)
	switch r := f.Statement.Reason; r {
	case text.ReasonJoining, text.ReasonFinishesJoining, text.ReasonReplacing:
		return text.ReasonJoining, step, false
	case text.ReasonLeaving, text.ReasonMoving:
		return r, step, false
	case text.ReasonSettled, text.ReasonDraining, text.ReasonNormal, text.ReasonStartupComplete, text.ReasonLeaveFailed:
		return text.NoReason, "", true
	}
	return text.NoReason, f.Statement.Text, false
}

func (o *joining) enters(phase string, f *timeline.Fact) {
	if o.shown[phase] || len(o.at) > maxPhases {
		return
	}
	o.shown[phase] = true
	if o.at = append(o.at, f.At); len(o.phases) < maxPhases {
		o.phases, o.refs = append(o.phases, phase), append(o.refs, f.Ref)
		o.isNew = o.isNew || f.Statement.Reason != text.ReasonFinishesJoining
		o.replaces = o.replaces || f.Statement.Reason == text.ReasonReplacing
	}
}

func (j *pass) joined(n roster.NodeIndex, o *joining, to corrected.Time, whole bool) {
	kinds := cmp.Or(map[text.Reason][2]claim.Kind{text.ReasonLeaving: {claim.LeftIn, claim.BeganToLeave}, text.ReasonMoving: {claim.MovedIn, claim.BeganToMove}}[o.what],
		map[bool][2]claim.Kind{true: {claim.ReplacedIn, claim.BeganToReplace}, false: {claim.JoinedIn, claim.BeganToJoin}}[o.replaces])
	from := o.at[0]
	says := claim.New(kinds[numeric.Bit(!whole)]).Of(n).During(from, to).By(o.refs...)
	outcome := claim.New(claim.Unfinished).
		With("logEnds", claim.Flag(to == j.Last(n) && j.end(n).Sub(to) >= threshold.ShortestPause)).
		During(from, to)
	if o.failed {
		outcome = claim.New(claim.MoveFailed).During(from, to)
		if f := j.Stated(n, unstreamed).Within(from, to).First(); f != nil {
			outcome = outcome.Of(f.Peer)
		}
	}
	var phases claim.Claims
	for i, phase := range o.phases {
		end := to
		if i+1 < len(o.at) {
			end = o.at[i+1]
		}
		first, _, _ := strings.Cut(phase, ". ") // what follows explains it
		const unit = 1000                       // of the stamps
		phases = append(phases, claim.New(claim.Phase).
			With("name", claim.Quote(format.MidSentence(strings.TrimRight(first, ".")))).
			With("took", claim.If(end.Sub(o.at[i]) >= unit, claim.Exactly(end.Sub(o.at[i])))))
	}
	if o.what == text.ReasonJoining {
		seen := j.seenUp(n, from, to)
		says = says.With("seenUp", seen).By(seen.Lines...)
	}
	says = says.With("outcome", outcome).With("phases", phases).With("morePhases", claim.Flag(len(o.at) > maxPhases))
	j.add(check.JoinPhase, says).Routine = whole
}

// seenUp says who saw a node come up while it joined, and how late. It has no kind if nobody did.
func (j *pass) seenUp(n roster.NodeIndex, from, to corrected.Time) (seen claim.Claim) {
	var soonest claim.Length
	for _, f := range j.Reported(roster.None, n, ups).Within(from, to) {
		if slices.Contains(seen.Nodes, f.Node) || len(seen.Nodes) == threshold.MaxRefs {
			continue
		}
		late := claim.Exactly(f.At.Sub(from))
		if seen.Kind == claim.None {
			soonest = late
			seen = claim.New(claim.SeenUp).With("soonest", soonest)
		}
		seen.Nodes = append(seen.Nodes, f.Node)
		seen = seen.With("latest", claim.If(late != soonest, late)).By(f.Ref)
	}
	return seen
}

var unstreamed = evidence.Where(func(f *timeline.Fact) bool {
	return f.Kind == text.Note && f.Peer != roster.None && f.Statement.Reason == text.ReasonStreamingFailed
})

// processEnd returns when the process of a node that began at a stamp wrote its last line.
func (j *pass) processEnd(n roster.NodeIndex, from int64) corrected.Time {
	if l, ok := j.Process(n, from); ok {
		return j.Corrected(n, l.To)
	}
	return j.end(n)
}

var bootstraps = evidence.Where(func(f *timeline.Fact) bool { return f.Statement.Reason == text.ReasonPeerBootstraps })

// peerBootstraps tells of a join that only the logs of others show.
func (j *pass) peerBootstraps(n roster.NodeIndex) {
	f := j.Reported(roster.None, n, bootstraps).First()
	if f != nil && !j.Node(n).HasLines {
		j.add(check.JoinPhase, claim.New(claim.PeerBootstraps).Of(n, f.Node).During(f.At, f.At).By(f.Ref)).Routine = true
	}
}
