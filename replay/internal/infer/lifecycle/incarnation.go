// Package lifecycle is the sixth stage of an import. It finds each node's processes, the crashes and lost disks that no line states,
// and clusters that began anew.
package lifecycle

import (
	"cmp"
	"math"
	"path"
	"sort"
	"strings"

	"tabletop/engine/trace"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/align"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/source"
	"tabletop/replay/text"
)

// tracker is the search for processes.
type tracker struct {
	*roster.Roster
	begun    map[timeline.NodeLog]bool // a start was seen in the log
	runs     []processState            // by node
	numbers  []int                     // of the processes that wrote the logs, 0 where their names do not tell
	known    map[process]bool
	former   []priorProcess                          // by node: what others have told of it so far
	met      map[timeline.Observation]corrected.Time // when one was last told that another is new to its cluster
	inferred []timeline.Fact
}

// process is one of a node's, by the number that its files bear in their names.
type process struct {
	node   roster.NodeIndex
	number int
}

// processState is what was seen of a node's process so far.
type processState struct {
	seen, stopped bool
	stoppedAt     int64 // the last line that says so
	drained       bool  // by `nodetool drain`, behind which the process runs on
	number        int   // of the process
	started, last int64 // the line that says that it starts, and its last one
	startLine     logfile.Ref
	voted         bool // it took part in raft, which no process does before it says that it starts
	// boots is the line that may be the first one of the next process, behind the longest silence, and before the last one
	// ahead of it.
	boots, silence, before int64
	thread                 uint64 // that wrote it
	newProcess             bool   // a line since then is one that only a new process writes
	// fresh is what others had told of the node when the first process of its log began, until that names its term.
	fresh     *priorProcess
	died      *roster.FatalError
	announced bool // a start was seen, and not yet that its raft begins
	burst     burst
}

// crashes finds each node's processes, and returns where those ended that did not say so.
func crashes(ro *roster.Roster, clocks *align.Clocks, facts []timeline.Fact) []timeline.Fact {
	numbers := make([]int, len(ro.Logs))
	for i, l := range ro.Logs {
		if !l.SecondProcess {
			numbers[i] = source.Process(l.Path)
		}
	}
	moved := map[timeline.Stamp]corrected.Time{} // by stamps: the lines that were put behind their causes
	for i := range facts {
		if f := &facts[i]; f.Provenance == trace.Repaired {
			moved[timeline.Stamp{Node: f.Node, Raw: f.Raw}] = f.At
		}
	}
	all := findIncarnations(facts, ro, numbers)
	for i := range all {
		f := &all[i] // by the clock of the line behind which it is: the next stamp may be by another one
		f.At = f.At.Add(int64(clocks.Corrected(f.Node, f.Raw)) - f.Raw)
		if at, ok := moved[timeline.Stamp{Node: f.Node, Raw: f.Raw}]; ok {
			f.At = max(f.At, at+1)
		}
	}
	return all
}

// findIncarnations finds each node's processes, and the ends that no line tells of: a killed process writes nothing. It returns
// what is inferred, with times as yet uncorrected, and gives the nodes their incarnations. Facts are in the order of time. Numbers are those of the processes
// that wrote the logs.
func findIncarnations(facts []timeline.Fact, c *roster.Roster, numbers []int) (inferred []timeline.Fact) {
	l := &tracker{Roster: c, begun: map[timeline.NodeLog]bool{}, runs: make([]processState, len(c.Nodes)), numbers: numbers, known: map[process]bool{},
		met: map[timeline.Observation]corrected.Time{}, former: make([]priorProcess, len(c.Nodes))}
	for i := range facts {
		if f := &facts[i]; f.Says(text.Start) {
			l.known[process{f.Node, numbers[f.Ref.Log]}] = true
		}
	}
	for i := range facts {
		f := &facts[i]
		if f.Statement == nil {
			continue
		}
		p, r := &c.Nodes[f.Node], &l.runs[f.Node]
		if !r.seen && f.Kind != text.Start {
			p.Incarnations = append(p.Incarnations, roster.Incarnation{From: p.First, To: p.Last})
		} else if !r.seen && l.wroteBefore(f) {
			p.Incarnations = append(p.Incarnations, roster.Incarnation{From: p.First, To: p.Last})
			r.seen, r.last = true, p.First
		}
		l.otherFile(f)
		l.unannounced(f)
		if r.bootedWithoutBanner(f) {
			l.booted(f.Node)
		} else if l.backWithoutStart(f) {
			l.headless(f.Node, f.Raw, r.last)
		} else if r.diesAgain(f) {
			l.headless(f.Node, resumed(p, r.died.At, f.Raw), r.last)
		}
		switch {
		case f.Kind == text.Start && f.Raw != r.started: // else the lines stand twice
			r.started, r.startLine = f.Raw, f.Ref
			l.starts(f)
		case f.Kind == text.Boot:
			if s := p.SilenceUntil(f.Raw); s > r.silence || r.boots < f.Raw-threshold.BootTime || r.thread != f.Statement.Writer {
				r.boots, r.silence, r.before, r.thread = f.Raw, s, r.last, f.Statement.Writer
			}
			r.newProcess = r.newProcess || f.Statement.Now && len(p.Incarnations) > 0 && r.seen
		case f.Kind == text.Phase && f.Statement.Peer == "" && f.Statement.Reason == text.ReasonDraining:
			r.drained = true
		case f.Kind == text.Stop && f.Ref.Log == r.startLine.Log && f.Ref.Line < r.startLine.Line: // of the process before, by a clock that was then set back
		case f.Kind == text.Stop && f.Statement.Group == "": // with a group only that replica ends
			r.stoppedAt = f.Raw
			r.stopped, r.boots, r.silence = true, 0, 0 // what booted before is what stops
		case f.OfGossip(text.ReasonGossipStarted): // from which others will say that it has restarted
			r.fresh = nil
		case r.fresh != nil && (f.Kind == text.RoleIs || f.Kind == text.TermIs || f.Kind == text.Reuses):
			l.returns(f)
		}
		if r.dies(f); f.Peer != roster.None && f.Peer != f.Node {
			l.former[f.Peer].heard(f)
			l.heardOfRestart(f)
			if timeline.IsNewPeer(f) {
				l.met[timeline.Observation{By: f.Node, Of: f.Peer}] = f.At
			}
		}
		if f.Kind == text.Decided {
			l.answered(f)
		}
		if f.Kind != text.Dies || !f.Statement.Undated { // a line of systemd or the kernel does not show that the process still ran
			r.last = f.Raw
		}
		r.seen, r.voted = true, r.voted || timeline.IsRaft(f.Kind)
	}
	for n := range roster.ByNode(l.runs) {
		if p := &c.Nodes[n]; p.HasLines && len(p.Incarnations) == 0 { // none of its lines states anything
			p.Incarnations = append(p.Incarnations, roster.Incarnation{From: p.First, To: p.Last})
		}
		// Another process may have begun, and its log end before it says so.
		if l.runs[n].bootPending() {
			l.booted(n)
		}
		if incarnations := c.Nodes[n].Incarnations; len(incarnations) > 0 {
			last, r := &incarnations[len(incarnations)-1], &l.runs[n]
			last.Died, last.Stopped, last.Drained = r.died, r.stopped, r.drained
		}
		forgetCaughtErrors(c.Nodes[n].Incarnations)
	}
	return l.inferred
}

// forgetCaughtErrors takes back the fatal error of each process that wrote on for long after it.
func forgetCaughtErrors(all []roster.Incarnation) {
	for i := range all {
		if p := &all[i]; p.Died != nil && p.To-p.Died.At > threshold.LateReport {
			p.Died = nil
		}
	}
}

// wroteBefore reports whether another process of a node wrote before the one that starts with a fact. The rotated log of
// an idle server may state nothing.
func (l *tracker) wroteBefore(start *timeline.Fact) bool {
	p, number := &l.Nodes[start.Node], l.numbers[start.Ref.Log]
	if number != 0 {
		for log, first := range p.FirstInLog {
			if other := l.numbers[log]; other != 0 && other != number && first < start.Raw && l.sameProgram(log, int(start.Ref.Log)) {
				return true
			}
		}
		return false
	}
	return p.OfKudu() && start.Raw-p.First > threshold.StartBanner
}

// sameProgram reports whether glog has named two logs after one program. A tool opens a server's directories too.
func (l *tracker) sameProgram(a, b int) bool {
	program, _, _ := strings.Cut(path.Base(l.Logs[a].Path), ".")
	return strings.HasPrefix(path.Base(l.Logs[b].Path), program+".")
}

// bootPending reports whether the lines of a boot can only be those of the next process.
func (r *processState) bootPending() bool {
	return r.boots > 0 && (r.newProcess || r.stopped || r.died != nil && r.died.At < r.boots)
}

// bootedWithoutBanner reports whether a fact shows that such a process will not write the line that says that it starts.
func (r *processState) bootedWithoutBanner(f *timeline.Fact) bool {
	if !r.bootPending() {
		return false
	}
	ends := f.Kind == text.Dies || f.Kind == text.Stop && f.Statement.Group == ""
	nextBoot := f.Kind == text.Boot && (f.Statement.Now || f.Raw-r.boots > threshold.BootTime)
	return ends || nextBoot || f.Raw-r.boots > 2*threshold.StartupTime
}

// diesAgain reports whether a fatal error comes so long after another that it is that of the next process, as in a log that
// has only errors.
func (r *processState) diesAgain(f *timeline.Fact) bool {
	return f.Kind == text.Dies && !f.Statement.Undated && r.died != nil && f.Raw-r.last > threshold.ShutdownTime
}

// resumed returns when a node first wrote again after a long silence between two stamps, else the later one.
func resumed(p *roster.Node, from, to int64) int64 {
	i := sort.Search(len(p.Silences), func(i int) bool { return p.Silences[i].From >= from })
	for _, s := range p.Silences[i:] {
		if s.To > to {
			break
		}
		if s.To-s.From > threshold.StartBanner {
			return s.To
		}
	}
	return to
}

// booted begins a node's next process with the first line of its boot.
func (l *tracker) booted(n roster.NodeIndex) {
	l.headless(n, l.runs[n].boots, l.runs[n].before)
	incarnations := l.Nodes[n].Incarnations
	incarnations[len(incarnations)-1].StartMissing = false
}

// otherFile notices a file of another process, of which no line says that it starts: its head is missing.
func (l *tracker) otherFile(f *timeline.Fact) {
	r, number := &l.runs[f.Node], l.numbers[f.Ref.Log]
	if number == 0 || number == r.number {
		return
	}
	other := r.number != 0
	r.number = number
	if is := (process{f.Node, number}); !l.known[is] {
		l.known[is] = true
		if first := l.opened(is); other && first > r.last {
			l.headless(f.Node, first, r.last)
		}
	}
}

// opened returns the first stamp in the files of a process.
func (l *tracker) opened(is process) int64 {
	first := int64(math.MaxInt64)
	for log, number := range l.numbers {
		if at, ok := l.Nodes[is.node].FirstInLog[log]; ok && number == is.number {
			first = min(first, at)
		}
	}
	return first
}

// restarts ends a node's process and begins its next one.
func (l *tracker) restarts(node roster.NodeIndex, at, last int64) {
	p := &l.Nodes[node]
	last = max(p.LastLineBefore(at), last)
	if n := len(p.Incarnations); n > 0 {
		p.Incarnations[n-1].To, p.Incarnations[n-1].Stopped, p.Incarnations[n-1].Died = last, l.runs[node].stopped, l.runs[node].died
		l.runs[node].died, l.runs[node].fresh = nil, nil
	}
	l.inferred = append(l.inferred, timeline.Fact{At: corrected.Time(min(last+1, at)), Raw: last, Node: node, Peer: roster.None, InferredKind: trace.Crash,
		Detail: endedBy(l.runs[node].stopped), Ref: logfile.Ref{Log: -1, Line: 0}, Provenance: trace.Inferred})
	p.Incarnations = append(p.Incarnations, roster.Incarnation{From: at, To: p.Last, Started: true})
}

// starts takes in the line that says that a process starts, and puts it where the process began to write.
func (l *tracker) starts(f *timeline.Fact) {
	p, r, at := &l.Nodes[f.Node], &l.runs[f.Node], timeline.NodeLog{Node: f.Node, Log: int(f.Ref.Log)}
	last := r.last
	if f.Raw-r.boots < threshold.BootTime && r.thread == f.Statement.Writer {
		f.At, f.Raw, last = f.At.Add(-(f.Raw - r.boots)), r.boots, r.before
	} else if first, ok := p.FirstInLog[at.Log]; ok && !l.begun[at] && !r.stopped && f.Raw-first < threshold.StartBanner {
		f.At, f.Raw = f.At.Add(-(f.Raw - first)), first
	}
	if woke := p.LastSilenceEnd(f.Raw); woke > last && f.Raw-woke < threshold.WakeWindow/2 { // it may write a line before that one; a restart took 73 ms
		f.At, f.Raw = f.At.Add(-(f.Raw - woke)), woke
	}
	// What a process writes after it has stopped and long been silent is the beginning of the next one.
	woke := p.LastSilenceEnd(f.Raw)
	if r.stopped && f.Raw-woke < threshold.StartBanner && p.SilenceUntil(woke) > threshold.StartBanner {
		f.At, f.Raw = f.At.Add(woke-f.Raw), woke
		last = min(last, woke-p.SilenceUntil(woke))
	}
	l.begun[at] = true
	firstProcess := len(p.Incarnations) == 1 && !p.Incarnations[0].Started
	banner := firstProcess && f.Raw-p.First < threshold.StartBanner && !r.voted && !r.stopped
	if r.seen && (!banner || l.wroteBefore(f)) {
		l.restarts(f.Node, f.Raw, last)
	} else {
		p.Incarnations = append(p.Incarnations[:0], roster.Incarnation{From: f.Raw, To: p.Last, Started: true})
		fresh := l.former[f.Node]
		fresh.ahead = f.Raw - int64(f.At)
		r.fresh = &fresh
	}
	r.begin()
}

// begin forgets how the process before ended, and its successor booted.
func (r *processState) begin() {
	r.stopped, r.drained, r.newProcess = false, false, false
	r.boots, r.silence = 0, 0
}

// markWipes finds the crashes behind which a node came back as another. Facts are in the order of time.
func markWipes(ro *roster.Roster, facts []timeline.Fact) {
	was, crashed := make([]string, len(ro.Nodes)), make([]*timeline.Fact, len(ro.Nodes))
	newUUIDs := timeline.NewUUIDs(ro, facts) // the rotated log before it may not name the old one
	for i := range facts {
		f := &facts[i]
		if len(newUUIDs) > 0 && newUUIDs[0].Ref == f.Ref {
			if c := crashed[f.Node]; c != nil && newUUIDs[0].Node == f.Node {
				c.Wiped = true
			}
			newUUIDs = newUUIDs[1:]
		}
		if f.InferredKind == trace.Crash {
			crashed[f.Node] = f
		}
		if f.Statement == nil || len(ro.Nodes[f.Node].FormerIDs) == 0 {
			continue
		}
		id := ro.Owner(int(f.Ref.Log), f.Statement)
		if c := crashed[f.Node]; c != nil && id != "" && was[f.Node] != "" && id != was[f.Node] {
			c.Wiped = true
		}
		was[f.Node] = cmp.Or(id, was[f.Node])
	}
}
