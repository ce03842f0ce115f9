package story

import (
	"cmp"
	"slices"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/engine/trace/chronicle"
	"tabletop/replay/internal/account/loglines"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/cause"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/text"
)

// This file chooses the servers' lines that a chronicle keeps.

// cited is an event with the position of its log line. The line's text is read from the file later.
type cited struct {
	chronicle.Event
	ref logfile.Ref
	// silent is set instead of a line for the start of a silence. The line is that node's last one before the time.
	silent *silence
	client *roster.NodeIndex // client is set for an answer.
}

type silence struct {
	node roster.NodeIndex
	at   corrected.Time
}

func (c cited) isBare() bool { return c.Kind == chronicle.Remark && c.Words == "" }

func (c cited) read(r *loglines.Reader) *trace.LogLine {
	lines := r.Append(nil, c.ref)
	if c.silent != nil {
		lines = r.AroundSilence(c.silent.node, c.silent.at)
	}
	if len(lines) == 0 || lines[0].Side == trace.AfterSilence {
		return nil
	}
	return &lines[0]
}

func isOfMainGroup(f *timeline.Fact) bool {
	return f.Statement.Group == trace.SysCatalog || timeline.GroupOf(f.Statement.Group) == ""
}

func stating(kind text.Kind, wanted func(*timeline.Fact) bool) *evidence.Filter {
	return evidence.Where(func(f *timeline.Fact) bool { return f.Says(kind) && wanted(f) })
}

func ofReason(reasons ...text.Reason) *evidence.Filter {
	return evidence.Where(func(f *timeline.Fact) bool { return slices.Contains(reasons, f.Statement.Reason) })
}

// handoffs selects the only line that shows where Cassandra's hints go:
//
//	Finished hinted handoff of file 7f9a….hints to endpoint /10.77.0.3:7000: 7f9a…
var handoffs = stating(text.Note, func(f *timeline.Fact) bool {
	return f.Peer != roster.None && f.Statement.Reason == text.ReasonHintsDelivered
})

// sources says which lines become which events.
var sources = []struct {
	kind  chronicle.EventKind
	lines *evidence.Filter
}{
	{chronicle.FailedCall, stating(text.Unreachable, func(f *timeline.Fact) bool {
		return f.Peer != roster.None && f.Peer != f.Node && timeline.MissesPeer(f)
	})},
	{chronicle.Campaign, stating(text.Stands, isOfMainGroup)},
	{chronicle.Vote, stating(text.HearsVote, func(f *timeline.Fact) bool {
		return isOfMainGroup(f) && f.Statement.Won && !f.Statement.Pre && f.Peer != f.Node
	})},
	{chronicle.Elected, stating(text.RoleIs, func(f *timeline.Fact) bool {
		return isOfMainGroup(f) && f.Statement.Now && f.Statement.Role == trace.Leader
	})},
	{chronicle.Remark, stating(text.StepsDown, isOfMainGroup)},
	{chronicle.Remark, evidence.OfKind(text.SlowDisk)},
	{chronicle.Remark, stating(text.Slow, func(f *timeline.Fact) bool { return f.Statement.Text == text.ReadIndex })},
	{chronicle.TimedOut, evidence.FailedRequests},
	{chronicle.HigherTerm, stating(text.HearsTerm, func(f *timeline.Fact) bool { return isOfMainGroup(f) && f.Peer != roster.None })},
	{chronicle.Dropped, ofReason(text.ReasonDropped)},
	{chronicle.Hints, handoffs},
}

func (w *writer) citeLines() {
	if len(w.members) == 0 {
		return
	}
	periods := w.periodsOfQuoting()
	for _, source := range sources {
		all := w.Evidence.InCluster(w.members[0], source.lines)
		for i := 1; i < len(periods); i++ {
			w.citeFirstOfEach(source.kind, all.From(periods[i-1]).Before(periods[i]))
		}
	}
	w.citeChanges()
	w.citeFaults()
	w.citeSuspicions()
	w.citeCopies()
	w.addMemories()
}

// periodsOfQuoting divides the chronicle's time. A line that repeats is quoted once in each part. A new part begins
// whenever a state changes, so that the first lines about each change are kept.
func (w *writer) periodsOfQuoting() (edges []corrected.Time) {
	const evenParts, mostChanges = 6, 40
	var changes []trace.Time
	for _, n := range w.Chronicle.Nodes {
		for _, p := range n.Periods[1:] {
			changes = append(changes, p.From)
		}
	}
	for _, o := range w.Outages {
		if !o.IsOfClients() {
			changes = append(changes, o.From)
		}
	}
	for _, l := range w.Cuts {
		changes = append(changes, l.From)
	}
	sorting.Sort(changes)
	if changes = slices.Compact(changes); len(changes) > mostChanges {
		changes = slices.Delete(changes, mostChanges/2, len(changes)-mostChanges/2)
	}
	for i := range trace.Time(evenParts + 1) {
		changes = append(changes, (w.End+1)*i/evenParts)
	}
	for _, at := range changes {
		edges = append(edges, w.corrected(max(0, at)))
	}
	sorting.Sort(edges)
	return slices.Compact(edges)
}

// citeFirstOfEach cites the first line of each writer about each peer, for the first few of them.
func (w *writer) citeFirstOfEach(kind chronicle.EventKind, lines evidence.Series) {
	const mostSearched, mostCited = 200, 4
	var seen []timeline.Observation
	for _, f := range lines[:min(len(lines), mostSearched)] {
		ends := timeline.Observation{By: f.Node, Of: f.Peer}
		if len(seen) < mostCited && !slices.Contains(seen, ends) {
			seen = append(seen, ends)
			w.cite(kind, f)
		}
	}
}

// cite adds the event of a line, unless the chronicle lacks its writer.
func (w *writer) cite(kind chronicle.EventKind, f *timeline.Fact) {
	e := chronicle.Event{At: w.time(f.At), Kind: kind, From: w.refs[f.Node], To: w.refs[f.Peer]}
	if e.From == 0 {
		return
	}
	switch kind {
	case chronicle.Vote, chronicle.Registration: // The receiver logs these.
		e.From, e.To = e.To, e.From
	case chronicle.VoteRequest, chronicle.HigherTerm:
		e.From, e.To, e.Term = e.To, e.From, f.Statement.Term
		if kind == chronicle.HigherTerm && (e.From == 0 || !w.Moment(e.At-threshold.PromptRead).State(e.To).Leads) {
			return // A higher term matters only to a leader.
		}
	case chronicle.Campaign, chronicle.Elected, chronicle.Remark, chronicle.TimedOut, chronicle.Dropped:
		if e.To = 0; f.Statement.Reason == text.ReasonRequestFailed {
			e.Words = "request failed"
		}
	case chronicle.FailedCall:
		e.Words = whyFailed(f.Statement.Reason)
	}
	w.cited = append(w.cited, cited{Event: e, ref: f.Ref})
}

func whyFailed(reason text.Reason) string {
	switch reason {
	case text.ReasonCallRefused, text.ReasonDialRefused:
		return "refused"
	case text.ReasonConnectTimeout, text.ReasonReplyTimeout, text.ReasonReadTimeout, text.ReasonSilentProcess:
		return "timed out"
	case text.ReasonConnectionEnded:
		return "connection lost"
	}
	return "call failed"
}

// citeChanges cites the line behind each change of a node's condition, and the lines around each restart that no peer saw.
func (w *writer) citeChanges() {
	const mostChanges = 24
	for i, n := range w.members {
		periods := w.Chronicle.Nodes[i].Periods
		for k := 1; k < min(len(periods), mostChanges); k++ {
			if periods[k].Condition != periods[k-1].Condition && periods[k].Condition != chronicle.Unknown {
				w.citeChange(n, periods[k-1], periods[k])
			}
		}
	}
	for _, f := range w.faults {
		if !cause.IsUnseenRestart(f.Claim) {
			continue
		}
		n := f.Nodes[0]
		lastLine := chronicle.Event{At: w.time(f.From()), Kind: chronicle.Remark, From: w.refs[n]}
		if lastLine.From == 0 || lastLine.At < 0 {
			continue
		}
		w.cited = append(w.cited, cited{Event: lastLine, ref: logfile.NoLine, silent: &silence{node: n, at: f.From() + 1}})
		if start := w.time(f.To()); start <= w.End {
			w.citeChange(n, chronicle.Period{Condition: chronicle.Down}, chronicle.Period{From: start, Condition: chronicle.Starting})
		}
	}
}

func (w *writer) citeChange(n roster.NodeIndex, before, now chronicle.Period) {
	at := w.corrected(now.From)
	own := w.Evidence.Own(n).Within(at-threshold.ReorderWindow, at+threshold.TooLate)
	// The first line of a Kudu process only heads a list of flags.
	showsStart := func(f *timeline.Fact) bool {
		isNamed := f.Says(text.Named) || f.Statement.Reason == text.ReasonServes
		return w.System == chronicle.Catalog && isNamed || w.System != chronicle.Catalog && f.Says(text.Start)
	}
	var line *timeline.Fact
	switch {
	case now.Condition == chronicle.Paused:
		remark := chronicle.Event{At: now.From, Kind: chronicle.Remark, From: w.refs[n]}
		w.cited = append(w.cited, cited{Event: remark, ref: logfile.NoLine, silent: &silence{node: n, at: at + threshold.PromptRead}})
	case now.Condition != chronicle.Runs && now.Condition != chronicle.Starting:
		line = w.factOf(w.cluster.Nodes[n].At(at).Lines, at)
	case before.Condition.HasEnded(), before.Condition == chronicle.NotStarted:
		line = w.Evidence.Own(n).Within(at-threshold.ReorderWindow, at+threshold.CauseEstimate).Find(showsStart)
	case before.Condition == chronicle.CutOff, before.Condition == chronicle.Silent:
		ofPeers := w.Evidence.About(n).Within(at-threshold.ReorderWindow, at+threshold.TooLate)
		line = cmp.Or(ofPeers.Find(w.Evidence.ShowsUp), own.Find(showsContact))
	default:
		line = own.Find(func(f *timeline.Fact) bool { return f.Says(f.Kind) })
	}
	switch {
	case line == nil:
	case line.Peer == n && line.Node != n && now.Condition.IsAway() && line.Kind == text.Unreachable:
		w.cite(chronicle.FailedCall, line)
	default:
		remark := chronicle.Event{At: w.time(line.At), Kind: chronicle.Remark, From: w.refs[line.Node], To: w.refs[n]}
		isThen := func(wipe evidence.Wipe) bool { return max(wipe.At.Sub(at), at.Sub(wipe.At)) < threshold.CauseEstimate }
		isBack := before.Condition.HasEnded() || now.Condition == chronicle.NoVote
		if isBack && line.Node == n && slices.ContainsFunc(w.Evidence.Wipes(n), isThen) {
			remark.Words = "empty disk"
		}
		w.cited = append(w.cited, cited{Event: remark, ref: line.Ref})
	}
}

func showsContact(f *timeline.Fact) bool { return f.Says(f.Kind) && timeline.ShowsPeerRan(f) }

// citeFaults cites the first line of each fault, for those that change no node's condition.
func (w *writer) citeFaults() {
	for i := range w.faults {
		if f := w.factOf(w.faults[i].Lines, w.faults[i].From()); f != nil && w.faults[i].isNamed() && w.refs[f.Node] != 0 {
			remark := chronicle.Event{At: w.time(f.At), Kind: chronicle.Remark, From: w.refs[f.Node], To: w.refs[f.Peer]}
			if says := w.faults[i].Claim; slices.Contains(says.Nodes, f.Node) {
				operation, isPlanned := says.Value("operation").(claim.Claim)
				if isPlanned {
					says = operation
				}
				remark.Words = w.Teller.Words.Label(says)
			}
			w.cited = append(w.cited, cited{Event: remark, ref: f.Ref})
		}
	}
}

// mostLinesSearched limits the search among the lines of a claim, which may have thousands.
const mostLinesSearched = 5

// factOf returns the one of some lines that was written nearest to a time, or nil if none is near.
func (w *writer) factOf(lines []logfile.Ref, near corrected.Time) (nearest *timeline.Fact) {
	const reach = 3 * threshold.CauseEstimate
	distance := func(f *timeline.Fact) int64 { return max(f.At.Sub(near), near.Sub(f.At)) }
	for _, line := range lines[:min(len(lines), mostLinesSearched)] {
		if line.Log < 0 || w.Evidence.Writer(line) == roster.None {
			continue
		}
		written := w.Evidence.Own(w.Evidence.Writer(line)).Within(near-reach, near+reach)
		f := written.Find(func(f *timeline.Fact) bool { return f.Ref == line })
		if f != nil && (nearest == nil || distance(f) < distance(nearest)) {
			nearest = f
		}
	}
	return nearest
}

func (w *writer) citeSuspicions() {
	if w.System != chronicle.Ring {
		return
	}
	for _, n := range w.members {
		for _, v := range w.Evidence.PeerViews(n) {
			if v.Down.At > w.covered.To || w.Evidence.KnownUntil(v) < w.covered.From {
				continue
			}
			w.cite(chronicle.MarkedDown, &v.Down)
			if v.End == evidence.PeerUp {
				w.cite(chronicle.MarkedUp, v.Last)
			}
		}
	}
}

// citeCopies cites the first copy of a replica between each two servers.
func (w *writer) citeCopies() {
	seen := map[[2]chronicle.NodeRef]bool{}
	for _, copied := range w.Tables.Copies {
		c := w.Tables.CopyOf(copied)
		e := chronicle.Event{At: w.time(c.From), Kind: chronicle.Copy, From: w.refs[c.Source], To: w.refs[c.Target]}
		if ends := [2]chronicle.NodeRef{e.From, e.To}; e.To != 0 && e.At >= 0 && !seen[ends] {
			seen[ends] = true
			w.cited = append(w.cited, cited{Event: e, ref: c.Line})
		}
	}
}
