package runs

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/render/slide"
	"tabletop/wasm/internal/protocol"
)

// This file provides the log lines that the page shows below a stop's caption.

// groundsOf returns the log lines and the user's edits for a stop, which is numbered from 1.
func (r *Content) groundsOf(stop int) slide.Grounds {
	if stop < 1 || stop > len(r.Grounds) {
		return slide.Grounds{}
	}
	return r.Grounds[stop-1]
}

// linesOf returns the lines of a stop as the page shows them.
func (r *Content) linesOf(stop int) []protocol.LogLine {
	all := []protocol.LogLine{}
	for _, l := range r.groundsOf(stop).Lines {
		all = append(all, DescribeLine(l))
	}
	if len(all) > 0 {
		all[r.mainLine(stop)].Main = true
	}
	return all
}

// QuotedAt returns the lines that a stop quotes, and the index of the main one.
func (r *Content) QuotedAt(stop int) (lines []trace.LogLine, main int) {
	return r.groundsOf(stop).Lines, r.mainLine(stop)
}

// DescribeLine returns a log line as the page shows it.
func DescribeLine(l trace.LogLine) protocol.LogLine {
	shown := protocol.LogLine{Node: l.Node, File: l.File, Line: l.Line, Text: l.Text, Cut: l.Cut, Heading: l.Heading()}
	shown.Excerpt, shown.Meaning = []protocol.Phrase{}, protocol.Meaning(l.Meaning)
	shown.Meaning.Text = trace.Visible(l.Meaning.Text)
	for _, p := range l.Excerpt {
		shown.Excerpt = append(shown.Excerpt, protocol.Phrase{Text: trace.Visible(p.Text), Deciding: p.Deciding})
	}
	return shown
}

// mainLine returns the index of the log line to show for a stop when there is room for only one. That is the first
// line, except where a paused node resumes: there it is the first line that the node logged after the pause.
func (r *Content) mainLine(stop int) int {
	event := r.Stops[stop-1].Event
	if event < 0 || r.Trace.Events[event].Kind != trace.Resume {
		return 0
	}
	return max(0, slices.IndexFunc(r.groundsOf(stop).Lines, func(l trace.LogLine) bool { return l.Side == trace.AfterSilence }))
}

// quoteStops gives the stops of a recorded lesson the lines that the worker has read for their events.
func (r *Content) quoteStops(quotes map[trace.EventID][]trace.LogLine) {
	r.Grounds = make([]slide.Grounds, len(r.Stops))
	for i, stop := range r.Stops {
		if stop.Occurred {
			r.Grounds[i].Lines = stop.QuotesOr(quotes[stop.Event])
		}
	}
}

// DescribeGrounds adds a stop's log lines, its time of day and the user's edits to its description.
func (r *Content) DescribeGrounds(out *protocol.Stop, stop int) {
	g := r.groundsOf(stop)
	out.Lines, out.Remark, out.Reworded = r.linesOf(stop), g.Remark, g.Reworded
	if o := r.Trace.Header.Origin; o.Known && len(r.Grounds) > 0 && !r.Trace.Header.OfCalls() {
		out.Clock = trace.TimeOfDay(o.At + int64(out.AtUs))[:len("15:04:05.000")]
	}
}
