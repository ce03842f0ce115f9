package replay

import (
	"cmp"
	"slices"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/replay/text"
)

// loss is when a group lost its leader, by whose clock that is told, how far off it may be, and a line that shows it, if one does.
type loss struct {
	at, off int64
	least   bool // it may have been long before
	paused  bool // it is still leader, as far as it knows
	by      int
	ref     ref
}

// lost returns when a group lost the leader that it had before nobody led: where he was paused, gone or gave up. Candidates stand
// an election timeout later. False where nothing tells, or where the one who stood had not run by then.
func (j *judging) lost(c *council, s stretch) (loss, bool) {
	last, which := c.latest(s.from)
	if last == nil || !j.cast.players[last.node].spoken {
		return loss{}, false
	}
	found, ok := j.left(last.node, last.reigns[which].To, s.from)
	return found, ok && !j.restartedWithin(s.nodes[0], found.at, s.from)
}

// latest returns who began last to lead before a moment, and which of its reigns that was; nil if nobody did.
func (c *council) latest(at int64) (last *led, which int) {
	for _, l := range c.led {
		if i := l.begun(at) - 1; i >= 0 && (last == nil || l.reigns[i].From > last.reigns[which].From) {
			last, which = l, i
		}
	}
	return last, which
}

// left returns when a leader whose reign ended at a moment was no longer there, for those who missed him at another.
func (j *judging) left(leader int, ended, missed int64) (loss, bool) {
	if i, ok := j.pasts[leader].still.open(missed, missed); ok {
		p := j.pasts[leader].pauses[i]
		return loss{at: p.from, off: p.fromBound, least: p.least, paused: true, by: leader, ref: ref{-1, 0}}, true
	}
	if ended > missed {
		return loss{}, false
	}
	if _, gone := j.pasts[leader].gone.open(ended+1, ended+1); !gone {
		return loss{at: ended, by: leader, ref: ref{-1, 0}}, true
	}
	// A killed process may have been silent before: that somebody could not reach it tells when it was gone.
	if all := j.from(j.pasts[leader].refused, ended); len(all) > 0 && j.facts[all[0]].at <= missed {
		f := &j.facts[all[0]]
		return loss{at: f.at, by: f.node, ref: f.ref}, true
	}
	return loss{}, false
}

// leaderless says for how long nobody led, and since when. It was longer where nothing tells when the last leader was lost.
func (j *judging) leaderless(c *council, s stretch) (since loss, words string) {
	l, ok := j.lost(c, s)
	switch {
	case s.told != "" && (!ok || l.at > s.from-tooLate): // the first of it is that a leader steps down
		l = loss{at: s.from, by: s.nodes[0], ref: ref{-1, 0}}
	case !ok:
		return loss{at: s.from, ref: ref{-1, 0}}, check.Roughly(trace.Time(s.to-s.from), 0, false, true)
	}
	by := l.by
	if s.by.log >= 0 {
		by = j.writer(s.by)
	}
	off, known := j.apart(l.by, l.at, by, s.to)
	return l, check.Roughly(trace.Time(s.to-l.at), trace.Time(off+l.off), known, l.least || s.least)
}

// standsAgain is within which time a follower of Kudu that stood in vain stands again: the election timeout is 1.5 s, and a tenth is
// added for each election that failed, up to 20 s (leader_failure_exp_backoff_max_delta_ms). One that runs and does not has a leader.
const standsAgain = 5_000_000

// calm returns when a candidate had a leader again: behind a candidacy in vain it did not stand any more, though it ran. 0 if that is not
// known. When it stood next, and what held then, is given.
func (j *judging) calm(k *contest, again, next int64) int64 {
	if k.decided < 0 || k.won || j.profile(j.facts[k.start].ref).VotersIgnoreCalls {
		return 0
	}
	end := j.facts[k.decided].at
	if again > 0 && again < end+standsAgain {
		return next
	}
	_, still := j.pasts[k.node].still.open(end+standsAgain, end)
	if still || j.restartedWithin(k.node, end, end+standsAgain) || j.corrected(k.node, j.cast.players[k.node].last) < end+standsAgain {
		return 0
	}
	return end
}

// ledAgain returns when somebody led again behind a moment at which nobody did who was awake: he won, or he was the
// leader that had not been reached and wrote his next line, or a voter had heard of him. The end of the trace if nobody did.
func (j *judging) ledAgain(c *council, at int64) (int64, ref) {
	until, by := j.ends[c.cluster], ref{-1, 0}
	if w, ok := c.nextWin(at); ok {
		until, by = w.at, w.by
	}
	if l, _ := c.latest(at); l == nil || !j.cast.players[l.node].spoken { // else its own lines tell more exactly
		if s, ok := c.sighted(at, until, none); ok {
			until, by = s.since, s.by
		}
	}
	if f := j.returned(c, at); f != nil && f.at <= until { // and has found a leader since, who may have no log
		until, by = f.at, f.ref
	}
	for _, l := range c.led {
		next := j.from(j.stated(l.node), at+1)
		if len(next) == 0 {
			continue
		}
		f := &j.facts[next[0]]
		if _, ok := l.open(at, f.at); ok && f.at <= until {
			until, by = f.at, f.ref
		}
	}
	return until, by
}

// returned returns the first line in which a node that came back behind a moment finds a leader, nil if there is none.
func (j *judging) returned(c *council, at int64) *fact {
	if c.back.tree == nil {
		c.back = newPeaks(len(c.follows), func(i int) (uint64, int) {
			f := &j.facts[c.follows[i]]
			again := j.pasts[f.node].again
			n, _ := slices.BinarySearch(again, f.at+1)
			if n == 0 {
				return 0, f.node
			}
			return uint64(max(0, again[n-1])), f.node
		})
	}
	if i := c.back.first(0, uint64(max(0, at)), none); i >= 0 {
		return &j.facts[c.follows[i]]
	}
	return nil
}

// writer returns the player that wrote a line, none where nothing tells.
func (j *judging) writer(r ref) int {
	all := j.cast.logs[r.log].statements
	i, ok := slices.BinarySearchFunc(all, int(r.line), func(st text.Statement, line int) int { return cmp.Compare(st.Line, line) })
	if !ok {
		return none
	}
	if n, ok := j.cast.index[j.cast.owners(int(r.log), &all[i])]; ok {
		return n
	}
	return none
}
