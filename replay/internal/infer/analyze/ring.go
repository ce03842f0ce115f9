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
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/text"
)

// ringMovement tracks a Cassandra node while it joins the ring, leaves it or moves to other tokens.
type ringMovement struct {
	isNew    bool // isNew means that the node logged a phase which an ordinary restart does not have.
	replaces bool // replaces means that the node replaces a lost node, possibly itself with a new disk.
	what     text.Reason
	phases   []string // phases holds the names of at most maxPhases phases.
	shown    map[string]bool
	// at holds the start time of each phase. If there were more than maxPhases phases, one extra entry marks the end of
	// the last phase that is listed.
	at          []corrected.Time
	refs        []logfile.Ref
	incarnation int64
	failed      bool
	// done is the time of a line which implies that the movement completed, such as the node starting to serve clients.
	// It is used if the final phase is not logged, and is 0 if there is no such line.
	done corrected.Time
}

// maxPhases limits how many phases a finding lists. A normal join has about a dozen.
const maxPhases = 40

// joins reports each time that a Cassandra node joined, left or moved in the ring, with the duration of each phase:
//
//	JOINING: <phase>
//	LEAVING: <phase>
//
// A node that only returns to its old position after a restart is not reported.
func (j *pass) joins(n roster.NodeIndex) {
	var open *ringMovement
	finish := func(at corrected.Time, completed bool) {
		if open == nil {
			return
		}
		if process, _ := j.Process(n, open.incarnation); process.Died != nil && !completed && open.done == 0 {
			at, open.failed = max(open.at[0], min(at, j.Corrected(n, process.Died.At))), true
		}
		// Not every log has the final "NORMAL" line, so accept other evidence that the movement completed.
		if !completed && open.done > 0 {
			at, completed = open.done, true
		}
		if open.what != text.ReasonJoining || open.isNew {
			j.reportMovement(n, open, at, completed)
		}
		open = nil
	}
	for _, f := range j.Own(n) {
		l, _ := j.Process(n, f.Raw)
		if open != nil && open.incarnation != l.From {
			finish(j.processEnd(n, open.incarnation), false)
		}
		showsJoined := f.Statement.Reason == text.ReasonFinishesJoining || f.Statement.Reason == text.ReasonServes
		if open != nil && open.what == text.ReasonJoining && showsJoined {
			open.done = cmp.Or(open.done, f.At)
		}
		aboutOtherNode := f.Statement.Peer != "" && f.Peer != n
		if f.Kind != text.Phase || aboutOtherNode {
			continue
		}
		what, phase, ends := ringPhase(f)
		if open != nil && what != text.NoReason && what != open.what {
			finish(f.At, false)
		}
		switch {
		case open == nil && what != text.NoReason:
			open = &ringMovement{what: what, incarnation: l.From, shown: map[string]bool{}}
		case open == nil, f.Statement.Peer != "" && !ends:
			continue
		case ends:
			open.refs = append(open.refs, f.Ref)
			open.failed = f.Statement.Reason == text.ReasonLeaveFailed
			finish(f.At, f.Statement.Reason != text.ReasonDraining && !open.failed)
			continue
		}
		open.addPhase(format.Clip(phase), f)
	}
	// If the node's own log does not show that it finished leaving, its peers' logs may.
	if open != nil && open.what == text.ReasonLeaving {
		if left := j.About(n).From(open.at[0]).Find(removesTokens); left != nil {
			open.done = left.At
			open.refs = append(open.refs, left.Ref)
		}
	}
	// End any unfinished movement at the node's last line, because what the node did afterwards is unknown.
	finish(min(j.end(n), j.Last(n)), false)
}

func removesTokens(f *timeline.Fact) bool { return f.Statement.Reason == text.ReasonTokensRemoved }

// ringPhase returns the kind of ring movement that a line belongs to, the name of the phase, and whether the line ends
// the movement. Several lines count as the end, because the plain "NORMAL" appears only in debug.log. In system.log,
// the node logs "state jump to NORMAL" about itself, or that its startup is complete.
func ringPhase(f *timeline.Fact) (what text.Reason, phase string, ends bool) {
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

func (o *ringMovement) addPhase(phase string, f *timeline.Fact) {
	if o.shown[phase] || len(o.at) > maxPhases {
		return
	}
	o.shown[phase] = true
	o.at = append(o.at, f.At)
	if len(o.phases) < maxPhases {
		o.phases, o.refs = append(o.phases, phase), append(o.refs, f.Ref)
		o.isNew = o.isNew || f.Statement.Reason != text.ReasonFinishesJoining
		o.replaces = o.replaces || f.Statement.Reason == text.ReasonReplacing
	}
}

// claimKinds returns the kinds of claim that describe the movement if it completed, and if it only began.
func (o *ringMovement) claimKinds() (completed, begun claim.Kind) {
	switch {
	case o.what == text.ReasonLeaving:
		return claim.LeftIn, claim.BeganToLeave
	case o.what == text.ReasonMoving:
		return claim.MovedIn, claim.BeganToMove
	case o.replaces:
		return claim.ReplacedIn, claim.BeganToReplace
	}
	return claim.JoinedIn, claim.BeganToJoin
}

func (j *pass) reportMovement(n roster.NodeIndex, o *ringMovement, to corrected.Time, completed bool) {
	kind, onlyBegun := o.claimKinds()
	if !completed {
		kind = onlyBegun
	}
	from := o.at[0]
	says := claim.New(kind).Of(n).During(from, to).By(o.refs...)
	outcome := claim.New(claim.Unfinished).
		With("logEnds", claim.Flag(to == j.Last(n) && j.end(n).Sub(to) >= threshold.ShortestPause)).
		During(from, to)
	if o.failed {
		outcome = claim.New(claim.MoveFailed).During(from, to)
		if f := j.Stated(n, streamingFailures).Within(from, to).First(); f != nil {
			outcome = outcome.Of(f.Peer)
		}
	}
	var phases claim.Claims
	for i, phase := range o.phases {
		end := to
		if i+1 < len(o.at) {
			end = o.at[i+1]
		}
		first, _, _ := strings.Cut(phase, ". ") // The first sentence names the phase, and the rest only explains it.
		const timestampResolution = 1000
		phases = append(phases, claim.New(claim.Phase).
			With("name", claim.Quote(format.MidSentence(strings.TrimRight(first, ".")))).
			With("took", claim.If(end.Sub(o.at[i]) >= timestampResolution, claim.Exactly(end.Sub(o.at[i])))))
	}
	if last := len(phases) - 1; last > 0 && len(o.at) <= maxPhases {
		// A summary has room for only the first steps, so the movement would seem to have ended there.
		outcome = outcome.With("step", phases[last].Value("name"))
	}
	if o.what == text.ReasonJoining {
		seen := j.seenUp(n, from, to)
		says = says.With("seenUp", seen).By(seen.Lines...)
	}
	says = says.With("outcome", outcome).With("phases", phases).With("morePhases", claim.Flag(len(o.at) > maxPhases))
	j.add(check.JoinPhase, says).Routine = completed
}

// seenUp returns a claim that says which peers marked a joining node as up, and how long after the join began. It
// returns the zero Claim if none did.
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

var streamingFailures = evidence.Where(func(f *timeline.Fact) bool {
	return f.Kind == text.Note && f.Peer != roster.None && f.Statement.Reason == text.ReasonStreamingFailed
})

// processEnd returns the time of the last line of one of a node's processes. The process is identified by its start
// time on the node's own clock.
func (j *pass) processEnd(n roster.NodeIndex, from int64) corrected.Time {
	if l, ok := j.Process(n, from); ok {
		return j.Corrected(n, l.To)
	}
	return j.end(n)
}

var bootstraps = evidence.Where(func(f *timeline.Fact) bool { return f.Statement.Reason == text.ReasonPeerBootstraps })

// peerBootstraps reports that a Cassandra node without a log was joining, if a peer logged its request for bootstrap
// data.
func (j *pass) peerBootstraps(n roster.NodeIndex) {
	f := j.Reported(roster.None, n, bootstraps).First()
	if f != nil && !j.Node(n).HasLines {
		j.add(check.JoinPhase, claim.New(claim.PeerBootstraps).Of(n, f.Node).During(f.At, f.At).By(f.Ref)).Routine = true
	}
}
