package replay

import (
	"slices"
	"strings"

	"tabletop/engine/trace"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/logfile"
	"tabletop/replay/internal/quote"
	"tabletop/replay/internal/roster"
)

// longestQuoted is how many bytes of a raw line a stop keeps.
const longestQuoted = 2 << 10

// quoter reads the lines that stops show.
type quoter struct {
	*Import
	names   map[int]quote.Names // by cluster
	pages   map[pageOfLog][]Line
	clients map[logfile.Ref]trace.NodeID // by the lines of their operations; made when it is needed
}

type pageOfLog struct{ log, page int }

func (m *Import) newQuoter() *quoter {
	return &quoter{Import: m, names: map[int]quote.Names{}, pages: map[pageOfLog][]Line{}}
}

// line returns a line as a stop of a cluster quotes it, false if it cannot be read again.
func (q *quoter) line(ref logfile.Ref, cluster int) (trace.LogLine, bool) {
	if ref.Log < 0 || q.logs[ref.Log].Trace {
		return trace.LogLine{}, false
	}
	log := q.logs[ref.Log]
	record := log.Record(int(ref.Line))
	raw, _, _ := strings.Cut(record, "\n")
	if strings.TrimSpace(raw) == "" {
		return trace.LogLine{}, false
	}
	place := cite(log, int(ref.Line))
	line := trace.LogLine{File: place.File, Line: place.Line, Text: raw, Cut: len(raw) > longestQuoted}
	if line.Cut {
		line.Text = strings.ToValidUTF8(raw[:longestQuoted], "")
	}
	if writer := q.writer(ref); writer != roster.None {
		line.Node, line.Writer = q.stageNodes[writer].ID, q.stageNodes[writer].Name
	}
	if log.Dialect == nil {
		line.Excerpt = quote.Operation(raw)
		return line, true
	}
	if q.names[cluster] == nil {
		q.names[cluster] = quote.NamesOf(q.stageNodes, cluster)
	}
	var message string
	line.Stamp, message = logfile.Words(record)
	line.Excerpt = quote.Excerpt(q.names[cluster].In(message))
	return line, true
}

// writer returns the node or the client that wrote a line, None if that is not known.
func (q *quoter) writer(ref logfile.Ref) roster.NodeIndex {
	log := q.logs[ref.Log]
	if log.Dialect == nil {
		return roster.NodeIndex(q.clientOf(ref)) - 1
	}
	if st := log.StatementAt(int(ref.Line)); st != nil && st.Undated { // as the output of a test, among the lines of its servers
		return roster.None
	}
	if n := q.made.Writer(ref); n != roster.None || len(log.IDs) == 0 {
		return n
	}
	first, known := q.made.Roster.Index[log.IDs[0]]
	isOther := func(id string) bool { return q.made.Roster.Index[id] != first }
	if !known || slices.ContainsFunc(log.IDs, isOther) {
		return roster.None
	}
	return first
}

func (q *quoter) clientOf(ref logfile.Ref) trace.NodeID {
	if q.clients == nil {
		q.clients = map[logfile.Ref]trace.NodeID{}
		for id, e := range q.Trace.Events {
			if e.Kind == trace.Invoke || e.Kind == trace.Return {
				q.clients[q.refs[id]] = e.Node
			}
		}
	}
	return q.clients[ref]
}

// aroundSilence returns a node's last line before a moment and its first one after that, as far as it has them.
func (q *quoter) aroundSilence(n roster.NodeIndex, moment corrected.Time) (all []trace.LogLine) {
	type found struct {
		at  int64
		ref logfile.Ref
	}
	node, at := &q.stageNodes[n], logfile.Shown(int64(moment))
	sides := map[trace.Side]found{}
	for i, log := range q.logs {
		if _, wrote := node.FirstInLog[i]; !wrote || log.Dialect == nil {
			continue
		}
		for _, l := range q.linesAround(i, at) {
			side, isNearer := trace.BeforeSilence, l.At >= sides[trace.BeforeSilence].at
			if l.At > at {
				side, isNearer = trace.AfterSilence, l.At < sides[trace.AfterSilence].at
			}
			if _, met := sides[side]; l.Node == node.ID && (!met || isNearer) {
				sides[side] = found{l.At, logfile.Ref{Log: int32(i), Line: int32(l.Number - cite(log, 0).Line)}}
			}
		}
	}
	for _, side := range []trace.Side{trace.BeforeSilence, trace.AfterSilence} {
		nearest, met := sides[side]
		if !met {
			continue
		}
		if line, ok := q.line(nearest.ref, node.Cluster); ok {
			line.Node, line.Writer, line.Side = node.ID, node.Name, side
			all = append(all, line)
		}
	}
	return all
}

// linesAround returns the lines of a log that lie near a moment. A small log with several writers may be a ticket,
// which quotes lines in any order, so all of that is near.
func (q *quoter) linesAround(number int, at int64) (all []Line) {
	log := q.logs[number]
	v := &viewing{Import: q.Import, log: log, number: number, query: Around{Cluster: anyCluster}, sink: q.options.Sink()}
	from, to := max(0, v.mark(at)-2), min(len(log.Sink.Marks), v.mark(at)+1)
	if len(log.IDs) > 1 && log.Entry.Size <= smallLog {
		from, to = 0, len(log.Sink.Marks)
	}
	for page := from; page < to; page++ {
		key := pageOfLog{number, page}
		if _, read := q.pages[key]; !read {
			q.pages[key] = v.page(page)
			for i := range q.pages[key] { // only their places are needed
				q.pages[key][i].Text = ""
			}
		}
		all = append(all, q.pages[key]...)
	}
	return all
}

// Quotes returns the lines that some events of a cluster's own part of the trace rest on. A pause, a resume or a crash
// that is inferred has the lines on both sides of its silence.
func (m *Import) Quotes(cluster int, events []trace.EventID) [][]trace.LogLine {
	all := make([][]trace.LogLine, len(events))
	if m.made == nil {
		return all
	}
	_, was := m.Trace.OfCluster(cluster)
	q := m.newQuoter()
	for i, e := range events {
		if e >= 0 && int(e) < len(was) {
			all[i] = q.ofEvent(was[e], cluster)
		}
	}
	return all
}

func (q *quoter) ofEvent(id trace.EventID, cluster int) []trace.LogLine {
	t := q.Trace
	e := &t.Events[id]
	at := func(since trace.Time) corrected.Time {
		return q.made.origin.Add(q.Origin - logfile.Shown(int64(q.made.origin)) + int64(since))
	}
	if e.Prov == trace.Inferred && (e.Kind == trace.Pause || e.Kind == trace.Crash || e.Kind == trace.Resume) {
		if lines := q.aroundSilence(roster.NodeIndex(e.Node)-1, at(middleOfPause(t, id))); len(lines) > 0 {
			return lines
		}
	}
	for ; id != trace.NoEvent; id = t.Events[id].Cause { // the arrival of a message has no line, but its sending may
		if line, ok := q.line(q.refs[id], cluster); ok {
			return []trace.LogLine{line}
		}
	}
	return nil
}

// middleOfPause returns the middle of the pause that an event begins or ends, as its ends are estimates. For any other
// event it returns the event's time.
func middleOfPause(t *trace.Trace, id trace.EventID) trace.Time {
	e := &t.Events[id]
	step, wanted := trace.EventID(1), trace.Resume
	switch e.Kind {
	case trace.Resume:
		step, wanted = -1, trace.Pause
	case trace.Crash:
		return e.At
	}
	for other := id + step; other >= 0 && int(other) < len(t.Events); other += step {
		if o := &t.Events[other]; o.Node == e.Node && o.Kind == wanted {
			return (e.At + o.At) / 2
		}
	}
	return e.At
}
