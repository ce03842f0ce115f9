package roster

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"tabletop/replay/internal/threshold"
	"tabletop/replay/text"
)

// processPart is what one process wrote of a log to which others were appended: from a line on, and whose it is.
type processPart struct {
	line        int
	at          int64
	id, address string
}

// writerKey is who writes in a log without a prefix or a thread of its own.
type writerKey struct {
	log    int
	writer uint64
}

// takeTurns finds whose lines are whose where a node came back as another and went on in the same log, as a member of etcd that was
// removed and added again, or where the next node writes there: each process begins with a start, and names one node only. Where
// one names several, they write at once.
func (c *resolver) takeTurns(log int) {
	l := c.Logs[log]
	open, boots := map[uint64][]processPart{}, map[uint64]*booting{}
	for w, id := range c.writers[log] {
		if id == "" {
			open[w] = []processPart{{at: math.MinInt64}}
		}
	}
	for k := range l.Statements {
		st := &l.Statements[k]
		w := l.Sink.Writer(st)
		all := open[w]
		switch {
		case all == nil || st.Told:
		case st.Kind == text.Boot && !boots[w].until(st):
			boots[w] = &booting{first: st}
		case st.Kind == text.Start:
			next := processPart{line: st.Line, at: st.At}
			if b := boots[w]; b.until(st) {
				next = processPart{line: b.first.Line, at: b.first.At, id: b.id}
			}
			open[w], boots[w] = append(all, next), nil
		case st.Node == "" && st.Kind == text.Named && strings.Contains(st.Text, ":"):
			all[len(all)-1].address = st.Text
		case st.Node == "":
		case boots[w].until(st) && st.Node != all[len(all)-1].id:
			boots[w].id = st.Node
		case all[len(all)-1].id == "":
			all[len(all)-1].id = st.Node
		case all[len(all)-1].id != st.Node:
			delete(open, w)
		}
	}
	for w, all := range open {
		nameless(all)
		c.turns[writerKey{log, w}] = all
	}
}

// nameless gives processes that ended before they had an identity that of the one before them at their address, else of the next one: a
// member of etcd that is started with an empty disk is refused, "has already been bootstrapped".
func nameless(turns []processPart) {
	at := map[string]string{}
	for _, t := range slices.Backward(turns) {
		if t.id != "" {
			at[t.address] = t.id
		}
	}
	for i := range turns {
		if t := &turns[i]; t.address != "" {
			t.id = cmp.Or(t.id, at[t.address])
			at[t.address] = t.id
		}
	}
}

// booting is a process of which no line says yet that it starts: Cassandra tells its address before that.
type booting struct {
	first *text.Statement
	id    string
}

// until reports whether a process may still be booting when it writes a line.
func (b *booting) until(st *text.Statement) bool {
	return b != nil && st.At-b.first.At < threshold.BootTime
}

// inTurn returns the node whose process wrote a line in a log in which processes took turns, empty if they did not.
func (c *resolver) inTurn(log int, st *text.Statement) string {
	all := c.turns[writerKey{log, c.Logs[log].Sink.Writer(st)}]
	i, _ := slices.BinarySearchFunc(all, st.Line+1, func(t processPart, line int) int { return cmp.Compare(t.line, line) })
	if i == 0 {
		return ""
	}
	return all[i-1].id
}

// spells gives the nodes that took turns in a log the times of their lines.
func (c *resolver) spells(log int, w uint64) {
	all := c.turns[writerKey{log, w}]
	if len(all) == 0 {
		return
	}
	spans := c.Logs[log].Spans(*c.Logs[log].Sink.Writers[w])
	for i, t := range all {
		to := int64(math.MaxInt64)
		if i+1 < len(all) {
			to = begun(spans, all[i+1].at)
		}
		from := begun(spans, t.at)
		var own []text.Gap
		for _, s := range spans {
			if s.From < to && s.To >= from {
				own = append(own, text.Gap{From: max(s.From, from), To: min(s.To, to-1)})
			}
		}
		if t.id != "" && len(own) > 0 {
			c.wrote(t.id, log, own)
		}
	}
}

// begun returns when a process began to write whose first statement was at a moment: warnings about its flags may come before.
func begun(spans []text.Gap, at int64) int64 {
	for _, s := range spans {
		if s.From <= at && at <= s.To && at-s.From < text.MinGap {
			return s.From
		}
	}
	return at
}
