package analyze

import (
	"cmp"
	"slices"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/election"
	"tabletop/replay/internal/logfile"
	"tabletop/replay/internal/roster"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/internal/timeline"
	"tabletop/replay/text"
)

// loss is when a group lost its leader, by whose clock that is told, how far off it may be, and a line that shows it, if one does.
type loss struct {
	at     corrected.Time
	off    int64
	least  bool // it may have been long before
	paused bool // it is still leader, as far as it knows
	by     roster.NodeIndex
	ref    logfile.Ref
}

// lost returns when a group lost the leader that it had before nobody led: where he was paused, gone or gave up. Candidates stand
// an election timeout later. False where nothing tells, or where the one who stood had not run by then.
func (j *pass) lost(c *raftGroup, s stretch) (loss, bool) {
	last, which := c.latest(s.from)
	if last == nil || !j.roster.Nodes[last.node].HasLines {
		return loss{}, false
	}
	found, ok := j.left(last.node, last.leaderships[which].To, s.from)
	return found, ok && !j.restartedWithin(s.nodes[0], found.at, s.from)
}

// latest returns who began last to lead before a moment, and which of its leaderships that was; nil if nobody did.
func (c *raftGroup) latest(at corrected.Time) (last *led, which int) {
	for _, l := range c.led {
		if i := l.Begun(at) - 1; i >= 0 && (last == nil || l.leaderships[i].From > last.leaderships[which].From) {
			last, which = l, i
		}
	}
	return last, which
}

// left returns when a leader whose leadership ended at a moment was no longer there, for those who missed him at another.
func (j *pass) left(leader roster.NodeIndex, ended, missed corrected.Time) (loss, bool) {
	if i, ok := j.indexes[leader].still.Open(missed, missed); ok {
		p := j.indexes[leader].pauses[i]
		return loss{at: p.From, off: p.FromBound, least: p.Least, paused: true, by: leader, ref: logfile.Ref{Log: -1, Line: 0}}, true
	}
	if ended > missed {
		return loss{}, false
	}
	if _, gone := j.indexes[leader].gone.Open(ended+1, ended+1); !gone {
		return loss{at: ended, by: leader, ref: logfile.Ref{Log: -1, Line: 0}}, true
	}
	// A killed process may have been silent before: that somebody could not reach it tells when it was gone.
	if all := j.from(j.indexes[leader].refused, ended); len(all) > 0 && j.facts[all[0]].At <= missed {
		f := &j.facts[all[0]]
		return loss{at: f.At, by: f.Node, ref: f.Ref}, true
	}
	return loss{}, false
}

// leaderless says for how long nobody led, and since when. It was longer where nothing tells when the last leader was lost.
func (j *pass) leaderless(c *raftGroup, s stretch) (since loss, words string) {
	l, ok := j.lost(c, s)
	switch {
	case s.told != "" && (!ok || l.at > s.from-threshold.TooLate): // the first of it is that a leader steps down
		l = loss{at: s.from, by: s.nodes[0], ref: logfile.Ref{Log: -1, Line: 0}}
	case !ok:
		return loss{at: s.from, ref: logfile.Ref{Log: -1, Line: 0}}, check.Roughly(trace.Time(s.to.Sub(s.from)), 0, false, true)
	}
	by := l.by
	if s.by.Log >= 0 {
		by = j.writer(s.by)
	}
	off, known := j.Apart(l.by, l.at, by, s.to)
	return l, check.Roughly(trace.Time(s.to.Sub(l.at)), trace.Time(off+l.off), known, l.least || s.least)
}

// standsAgain is within which time a follower of Kudu that stood in vain stands again: the election timeout is 1.5 s, and a tenth is
// added for each election that failed, up to 20 s (leader_failure_exp_backoff_max_delta_ms). One that runs and does not has a leader.
const standsAgain = 5_000_000

// calm returns when a candidate had a leader again: behind a campaign in vain it did not stand any more, though it ran. 0 if that is not
// known. When it stood next, and what held then, is given.
func (j *pass) calm(k *election.Campaign, again, next corrected.Time) corrected.Time {
	if k.Decided < 0 || k.Won || j.profile(j.facts[k.Start].Ref).VotersIgnoreCalls {
		return 0
	}
	end := j.facts[k.Decided].At
	if again > 0 && again < end+standsAgain {
		return next
	}
	_, still := j.indexes[k.Node].still.Open(end+standsAgain, end)
	if still || j.restartedWithin(k.Node, end, end+standsAgain) || j.Corrected(k.Node, j.roster.Nodes[k.Node].Last) < end+standsAgain {
		return 0
	}
	return end
}

// ledAgain returns when somebody led again behind a moment at which nobody did who was awake: he won, or he was the
// leader that had not been reached and wrote his next line, or a voter had heard of him. The end of the trace if nobody did.
func (j *pass) ledAgain(c *raftGroup, at corrected.Time) (corrected.Time, logfile.Ref) {
	until, by := j.ends[c.cluster], logfile.Ref{Log: -1, Line: 0}
	if w, ok := c.nextWin(at); ok {
		until, by = w.At, w.By
	}
	if l, _ := c.latest(at); l == nil || !j.roster.Nodes[l.node].HasLines { // else its own lines tell more exactly
		if s, ok := c.seenBetween(at, until, roster.None); ok {
			until, by = s.since, s.by
		}
	}
	if f := j.returned(c, at); f != nil && f.At <= until { // and has found a leader since, who may have no log
		until, by = f.At, f.Ref
	}
	for _, l := range c.led {
		next := j.from(j.stated(l.node), at+1)
		if len(next) == 0 {
			continue
		}
		f := &j.facts[next[0]]
		if _, ok := l.Open(at, f.At); ok && f.At <= until {
			until, by = f.At, f.Ref
		}
	}
	return until, by
}

// returned returns the first line in which a node that came back behind a moment finds a leader, nil if there is none.
func (j *pass) returned(c *raftGroup, at corrected.Time) *timeline.Fact {
	if c.back.tree == nil {
		c.back = newPeaks(len(c.follows), func(i int) (uint64, roster.NodeIndex) {
			f := &j.facts[c.follows[i]]
			again := j.indexes[f.Node].again
			n, _ := slices.BinarySearch(again, f.At+1)
			if n == 0 {
				return 0, f.Node
			}
			return uint64(max(0, again[n-1])), f.Node
		})
	}
	if i := c.back.first(0, uint64(max(0, at)), roster.None); i >= 0 {
		return &j.facts[c.follows[i]]
	}
	return nil
}

// writer returns the node that wrote a line, none where nothing tells.
func (j *pass) writer(r logfile.Ref) roster.NodeIndex {
	all := j.roster.Logs[r.Log].Statements
	i, ok := slices.BinarySearchFunc(all, int(r.Line), func(st text.Statement, line int) int { return cmp.Compare(st.Line, line) })
	if !ok {
		return roster.None
	}
	if n, ok := j.roster.Index[j.roster.Owner(int(r.Log), &all[i])]; ok {
		return n
	}
	return roster.None
}
