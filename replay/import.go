package replay

import (
	"errors"
	"io"
	"slices"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/replay/clock"
	"tabletop/replay/history"
	"tabletop/replay/source"
	"tabletop/replay/text"
)

// ErrNothing says that no file yielded a node.
var ErrNothing = errors.New("no node found in any file: expected logs of Kudu, etcd or Cassandra, or a trace")

var errEmpty = errors.New("it is empty")

// importing is one import under way.
type importing struct {
	Options
	logs     []*log
	skipped  []source.Skipped
	owners   func(log int, st *text.Statement) string
	cast     *cast
	facts    []fact
	heard    map[claim]*testimony // what others state of leaders
	contests []contest
	calls    []*paxosCall // of Paxos
	timing   *timing
	fit      clock.Fit
	trusted  map[int]bool // components of fit whose clocks need no correction
	left     bool         // the clocks are judged, and left as they stand
	doubtful []doubt      // lines that the clocks could not explain
	blurs    map[instant]int64
	pauses   []pause
	still    []spans           // by player: when it may have been paused
	woke     map[instant]int64 // the stamps of the first lines behind pauses, by node and when it was awake again
	anew     []generation
	origin   int64
	// groupsBeyond is how many raft groups were left out as too many of all nodes, replicasBeyond as too many of one.
	groupsBeyond, replicasBeyond int
	tooMuch                      []string // what the findings left out
}

// Read makes a trace of files. It fails with ErrNothing when no file yields a node; the Import then holds the report.
func Read(files []source.File, o Options) (*Import, error) {
	m := &importing{Options: o}
	m.open(files)
	if l := m.loneTrace(); l != nil {
		if done := m.retell(l); done != nil {
			return done, nil
		}
	}
	m.scan()
	m.stamps()
	m.cast, m.owners = newCast(m.logs)
	m.timing = newTiming(m.cast, m.logs)
	m.facts, m.groupsBeyond = limitGroups(gather(m.logs, m.cast, m.owners))
	m.facts, m.replicasBeyond = limitReplicas(m.facts)
	m.generations()
	if besides := sequels(m.facts, m.cast); len(besides) > 0 {
		m.facts = append(m.facts, besides...)
		order(m.facts, m.cast)
	}
	m.clocks()
	m.infer()
	return m.finish()
}

// open tells what the files are, in an order that does not depend on how they were given.
func (m *importing) open(files []source.File) {
	var entries []source.Entry
	entries, m.skipped = source.Open(files, m.Source)
	for i := range entries {
		l := &log{path: entries[i].Path, entry: &entries[i], sink: m.sink()}
		b, err := sample(l.entry)
		if l.err = err; errors.Is(err, io.EOF) && len(b) == 0 {
			l.err = errEmpty
		} else if err == nil {
			m.tell(l, b)
		}
		m.logs = append(m.logs, l)
	}
}

// tell finds out what a log is by what is in it.
func (m *importing) tell(l *log, sample []byte) {
	var known int
	l.dialect, known = choose(m.Dialects, sample)
	if trace.Begins(sample) {
		l.dialect, l.trace, l.err = nil, true, errNotAlone
	} else if history.Score(sample) > known {
		l.dialect = nil
		h, err := history.Read(l.path, io.NewSectionReader(l.entry, 0, max(l.entry.Size, 1<<40)))
		l.history, l.err = &h, err
	} else if members, ok := asMembers(l.entry, sample); ok && known == 0 {
		l.members = members
	}
}

// infer finds what no line states. Each step takes the facts in the order of time and leaves them so.
func (m *importing) infer() {
	m.blur()
	m.remeasure()
	calls := m.addLeaders()
	m.addLosses()
	m.findPauses(calls)
	m.calls = paxosCalls(m.facts)
	m.facts = append(append(append(m.facts, operations(m.logs, m.cast)...), stillness(m.pauses)...), unloggedCalls(m.calls)...)
	order(m.facts, m.cast)
	m.contests = contests(m.facts, m.cast, m.between) // by their places in the final order
}

// addLeaders adds where processes ended that did not say so, and who led by what others say. It needs silences by the corrected
// clocks, and returns the calls for votes as each node read them.
func (m *importing) addLeaders() (calls [][]reading) {
	m.facts = append(m.facts, m.crashes()...) // first, as it puts starts where their processes began to write
	calls = readings(m.facts, contests(m.facts, m.cast, m.between), m.cast, m.factsApart)
	led, heard := claims(m.facts, calls, m.cast, m.corrected)
	m.facts, m.heard = append(append(m.facts, led...), namelessTerms(m.facts)...), heard
	order(m.facts, m.cast)
	return calls
}

// addLosses finds which disks were lost in a crash, and adds what ended with a log or a cluster. It needs all crashes and reigns.
func (m *importing) addLosses() {
	m.wipes()
	m.otherDisks()
	m.facts = append(append(m.facts, m.endings()...), m.forgotten()...)
	order(m.facts, m.cast)
}

// findPauses finds the pauses, with how exactly their ends are known, and leaves to each player the times in which it is not known to
// have run. It needs all processes and reigns, and where these ended.
func (m *importing) findPauses(calls [][]reading) {
	var killed map[instant]int64
	m.pauses, killed = m.standstills(calls)
	m.idled()
	for n := range m.cast.players {
		m.cast.players[n].unexplained = joined(m.cast.players[n].unexplained)
	}
	m.woke = map[instant]int64{}
	for i := range m.pauses {
		p := &m.pauses[i]
		if !p.killed {
			m.woke[instant{p.node, p.to}] = p.last
			if o := &m.cast.players[p.node]; p.last == o.first {
				o.seen = p.to
			}
		}
		first, _ := m.halfWidth(p.node, p.first)
		last, known := m.halfWidth(p.node, p.last)
		p.unbound = !known
		p.fromBound, p.toBound = p.fromBound+max(first, last), p.toBound+last // it began as long before its end as lines then say
		p.toBound += m.blurs[instant{p.node, m.corrected(p.node, p.last)}]
	}
	m.rest()
	m.dieAt(killed)
	m.outlive()
	m.addEnds()
	m.unheard()
}

// finish tells the facts as a trace and judges it.
func (m *importing) finish() (*Import, error) {
	done := &Import{logs: m.logs, made: m, YearKnown: true}
	for _, l := range m.logs {
		done.YearKnown = done.YearKnown && (l.yearKnown || len(l.ids) == 0)
	}
	if len(m.facts) > 0 {
		m.origin = m.facts[0].at
	}
	b := trace.NewBuilder(trace.Header{Producer: "tabletop replay", System: m.system(),
		Origin: trace.Origin{Known: true, At: m.origin, YearKnown: done.YearKnown, ZoneKnown: m.zonesKnown()}})
	n := newNarrator(b, m)
	n.tell()
	done.Trace, done.Origin, done.refs = b.Trace(), m.origin, n.refs
	judged := check.CheckBy(done.Trace, m.betweenEvents(done.Trace, n.refs), m.atWork)
	for _, f := range m.findings(n.refs, judged.Findings) {
		done.Findings, done.shown = append(done.Findings, f.Finding), append(done.shown, f.refs)
	}
	done.Report = m.report(done, judged)
	done.narrow(m.Options)
	done.Report.Restamp(unyeared)
	if len(m.cast.players) == 0 {
		return done, ErrNothing
	}
	return done, nil
}

// zonesKnown reports whether the zone of all stamps is known.
func (m *importing) zonesKnown() bool {
	return !slices.ContainsFunc(m.logs, func(l *log) bool { return len(l.statements) > 0 && !l.zoneKnown })
}

// system names the system whose logs these are: that of the first one that says anything.
func (m *importing) system() string {
	for _, l := range m.logs {
		if len(l.statements) > 0 {
			return l.profile().System
		}
	}
	return ""
}
