package replay

import (
	"slices"
	"strings"

	"tabletop/engine/trace"
	"tabletop/replay/internal/account/quote"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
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
		if line.Writer != "" && !strings.HasPrefix(line.Writer, "client") {
			line.Writer = "client " + line.Writer
		}
		line.Excerpt = quote.Operation(raw)
		return line, true
	}
	if q.names[cluster] == nil {
		q.names[cluster] = quote.NamesOf(q.stageNodes, cluster)
	}
	var message string
	line.Stamp, message = logfile.Words(record)
	if strings.TrimSpace(message) == "" { // as of a record in JSON that is too long to be read whole
		message = line.Text
	}
	line.Excerpt = quote.Excerpt(q.names[cluster].In(message))
	return line, true
}

// adding returns some lines with others, each once. What others logged of a silence stands between its two sides.
func (q *quoter) adding(lines []trace.LogLine, cluster int, refs ...logfile.Ref) []trace.LogLine {
	for _, ref := range refs {
		line, ok := q.line(ref, cluster)
		same := func(l trace.LogLine) bool { return l.File == line.File && l.Line == line.Line }
		if ok && !slices.ContainsFunc(lines, same) {
			lines = append(lines, line)
		}
	}
	order := map[trace.Side]int{trace.BeforeSilence: -1, trace.AfterSilence: 1}
	slices.SortStableFunc(lines, func(a, b trace.LogLine) int { return order[a.Side] - order[b.Side] })
	return lines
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
		for side, l := range sidesOf(q.linesAround(i, at), node.ID, at) {
			other, met := sides[side]
			if !met || side == trace.BeforeSilence && l.At > other.at || side == trace.AfterSilence && l.At < other.at {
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

// sidesOf returns a node's lines on both sides of a moment. Of stamps within one second the order in the file decides,
// as a log may mix whole seconds with finer ones.
func sidesOf(lines []Line, node string, at int64) map[trace.Side]Line {
	const second = 1_000_000
	sides := map[trace.Side]Line{}
	for _, l := range lines {
		before, hasBefore := sides[trace.BeforeSilence]
		after, hasAfter := sides[trace.AfterSilence]
		switch {
		case l.Node != node:
		case l.At <= at && (!hasBefore || l.At > before.At-second):
			sides[trace.BeforeSilence] = l
		case l.At > at && (!hasAfter || l.At <= after.At-second):
			sides[trace.AfterSilence] = l
		}
	}
	return sides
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
