package replay

import (
	"cmp"
	"math"
	"strings"

	"tabletop/engine/trace"
	"tabletop/replay/source"
	"tabletop/replay/text"
)

const (
	// bannerAfter is how long a process may write before the line that says it starts: a few warnings about its flags.
	bannerAfter = 5_000_000
	// bootsFor is the same for a process that says that it boots: Cassandra reads its configuration first, up to 2.1 s
	// before its banner on two busy cores.
	bootsFor = 30_000_000
)

// living is the search for processes.
type living struct {
	*cast
	begun    map[place]bool // a start was seen in the log
	runs     []run          // by player
	numbers  []int          // of the processes that wrote the logs, 0 where their names do not tell
	known    map[process]bool
	former   []former         // by player: what others have told of it so far
	met      map[seeing]int64 // when one was last told that another is new to its cluster
	inferred []fact
}

// process is one of a node's, by the number that its files bear in their names.
type process struct{ node, number int }

type place struct{ node, log int }

// run is what was seen of a node's process so far.
type run struct {
	seen, stopped bool
	drained       bool  // by `nodetool drain`, behind which the process runs on
	number        int   // of the process
	last          int64 // its last line
	voted         bool  // it took part in raft, which no process does before it says that it starts
	// boots is the line that may be the first one of the next process, behind the longest silence, and before the last one
	// ahead of it.
	boots, silence, before int64
	thread                 uint64 // that wrote it
	// fresh is what others had told of the node when the first process of its log began, until that names its term.
	fresh     *former
	died      *death
	announced bool // a start was seen, and not yet that its raft begins
	burst     burst
}

// crashes finds each node's processes, and returns where those ended that did not say so.
func crashes(nodes *cast, clocks *clockSet, facts []fact) []fact {
	numbers := make([]int, len(nodes.logs))
	for i, l := range nodes.logs {
		if !l.attempt {
			numbers[i] = source.Process(l.path)
		}
	}
	moved := map[instant]int64{} // by stamps: the lines that were put behind their causes
	for i := range facts {
		if f := &facts[i]; f.prov == trace.Repaired {
			moved[instant{f.node, f.raw}] = f.at
		}
	}
	all := lives(facts, nodes, numbers)
	for i := range all {
		f := &all[i] // by the clock of the line behind which it is: the next stamp may be by another one
		f.at += clocks.corrected(f.node, f.raw) - f.raw
		if at, ok := moved[instant{f.node, f.raw}]; ok {
			f.at = max(f.at, at+1)
		}
	}
	return all
}

// lives finds each node's processes, and the ends that no line tells of: a killed process writes nothing. It returns
// what is inferred, and gives the players their lives. Facts are in the order of time. Numbers are those of the processes
// that wrote the logs.
func lives(facts []fact, c *cast, numbers []int) (inferred []fact) {
	l := &living{cast: c, begun: map[place]bool{}, runs: make([]run, len(c.players)), numbers: numbers, known: map[process]bool{},
		met: map[seeing]int64{}, former: make([]former, len(c.players))}
	for i := range facts {
		if f := &facts[i]; f.says(text.Start) {
			l.known[process{f.node, numbers[f.ref.log]}] = true
		}
	}
	for i := range facts {
		f := &facts[i]
		if f.st == nil {
			continue
		}
		p, r := &c.players[f.node], &l.runs[f.node]
		if !r.seen && f.what != text.Start {
			p.lives = append(p.lives, life{from: p.first, to: p.last})
		}
		l.otherFile(f)
		l.unannounced(f)
		switch {
		case f.what == text.Start:
			l.starts(f)
		case f.what == text.Boot:
			if s := p.silenceUntil(f.raw); s > r.silence || r.boots < f.raw-bootsFor || r.thread != f.st.Writer {
				r.boots, r.silence, r.before, r.thread = f.raw, s, r.last, f.st.Writer
			}
		case f.what == text.Phase && f.st.Peer == "" && strings.HasPrefix(f.st.Text, "DRAINING"):
			r.drained = true
		case f.what == text.Stop && f.st.Group == "": // with a group only that replica ends
			r.stopped, r.boots, r.silence = true, 0, 0 // what booted before is what stops
		case f.ofGossip(gossipStarted): // from which others will say that it has restarted
			r.fresh = nil
		case r.fresh != nil && (f.what == text.RoleIs || f.what == text.TermIs || f.what == text.Reuses):
			l.returns(f)
		}
		if r.dies(f); f.peer != none && f.peer != f.node {
			l.former[f.peer].heard(f)
			l.heardOfRestart(f)
			if becomesPart(f) {
				l.met[seeing{f.node, f.peer}] = f.at
			}
		}
		if f.what == text.Decided {
			l.answered(f)
		}
		r.seen, r.last, r.voted = true, f.raw, r.voted || ofRaft(f.what)
	}
	for n := range l.runs {
		// Another process may have begun, and its log end before it says so.
		if r := &l.runs[n]; r.boots > 0 && (r.stopped || r.died != nil && r.died.at < r.boots) {
			l.headless(n, r.boots, r.before)
			lives := c.players[n].lives
			lives[len(lives)-1].headless = false
		}
		if lives := c.players[n].lives; len(lives) > 0 {
			last, r := &lives[len(lives)-1], &l.runs[n]
			last.died, last.stopped, last.drained = r.died, r.stopped, r.drained
		}
	}
	return l.inferred
}

// otherFile notices a file of another process, of which no line says that it starts: its head is missing.
func (l *living) otherFile(f *fact) {
	r, number := &l.runs[f.node], l.numbers[f.ref.log]
	if number == 0 || number == r.number {
		return
	}
	other := r.number != 0
	r.number = number
	if is := (process{f.node, number}); !l.known[is] {
		l.known[is] = true
		if first := l.opened(is); other && first > r.last {
			l.headless(f.node, first, r.last)
		}
	}
}

// opened returns the first stamp in the files of a process.
func (l *living) opened(is process) int64 {
	first := int64(math.MaxInt64)
	for log, number := range l.numbers {
		if at, ok := l.players[is.node].opens[log]; ok && number == is.number {
			first = min(first, at)
		}
	}
	return first
}

// restarts ends a node's process and begins its next one.
func (l *living) restarts(node int, at, last int64) {
	p := &l.players[node]
	last = max(p.lastLineBefore(at), last)
	if n := len(p.lives); n > 0 {
		p.lives[n-1].to, p.lives[n-1].stopped, p.lives[n-1].died = last, l.runs[node].stopped, l.runs[node].died
		l.runs[node].died, l.runs[node].fresh = nil, nil
	}
	l.inferred = append(l.inferred, fact{at: min(last+1, at), raw: last, node: node, peer: none, infer: trace.Crash,
		unstated: endedBy(l.runs[node].stopped), ref: ref{-1, 0}, prov: trace.Inferred})
	p.lives = append(p.lives, life{from: at, to: p.last, started: true})
}

// starts takes in the line that says that a process starts, and puts it where the process began to write.
func (l *living) starts(f *fact) {
	p, r, at := &l.players[f.node], &l.runs[f.node], place{f.node, int(f.ref.log)}
	last := r.last
	if f.raw-r.boots < bootsFor && r.thread == f.st.Writer {
		f.at, f.raw, last = f.at-(f.raw-r.boots), r.boots, r.before
	} else if first, ok := p.opens[at.log]; ok && !l.begun[at] && f.raw-first < bannerAfter {
		f.at, f.raw = f.at-(f.raw-first), first
	}
	l.begun[at] = true
	if banner := len(p.lives) == 1 && !p.lives[0].started && f.raw-p.first < bannerAfter && !r.voted; r.seen && !banner {
		l.restarts(f.node, f.raw, last)
	} else {
		p.lives = append(p.lives[:0], life{from: f.raw, to: p.last, started: true})
		fresh := l.former[f.node]
		fresh.ahead = f.raw - f.at
		r.fresh = &fresh
	}
	r.stopped, r.drained, r.boots, r.silence = false, false, 0, 0
}

// wipes finds the crashes behind which a node came back as another. Facts are in the order of time.
func wipes(nodes *cast, facts []fact) {
	was, crashed := make([]string, len(nodes.players)), make([]*fact, len(nodes.players))
	for i := range facts {
		f := &facts[i]
		if f.infer == trace.Crash {
			crashed[f.node] = f
		}
		if f.st == nil || len(nodes.players[f.node].former) == 0 {
			continue
		}
		id := nodes.owners(int(f.ref.log), f.st)
		if c := crashed[f.node]; c != nil && id != "" && was[f.node] != "" && id != was[f.node] {
			c.wiped = true
		}
		was[f.node] = cmp.Or(id, was[f.node])
	}
}
