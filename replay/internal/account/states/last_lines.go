package states

import (
	"slices"

	"tabletop/engine/trace/chronicle"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/text"
)

// This file chooses the lines that stand for a node's last state, where only the absence of a later line would show
// that the state still holds. The reader can judge that better from the line and its time than from our word for it.

// mostQuoted limits the lines that an end state quotes, one for each node.
const mostQuoted = 2

var failedCalls = evidence.OfKind(text.Unreachable)

// quoteOtherStates quotes the last lines about what may still be wrong with the nodes that answer: an alarm, reads
// that time out, or a failing link.
func (c *cluster) quoteOtherStates() (all claim.Claims) {
	if c.Causes.Calm(c.number, c.end) {
		return nil
	}
	quoteLast := func(lines evidence.Series) {
		if f := lines.Last(); f != nil {
			all = c.appendQuote(all, f.Node, f.Ref, f.At)
		}
	}
	for _, o := range c.Outages {
		switch {
		case !o.Span().Open:
		case o.What == chronicle.WritesRefused:
			quoteLast(c.Evidence.Own(o.Nodes[0]).Citing(o.Lines))
		case o.What == chronicle.AnswersNoReads && !c.isMissing(o.Nodes[0]):
			quoteLast(c.Evidence.Stated(o.Nodes[0], evidence.ReadWaits))
		}
	}
	for _, f := range c.faults {
		if c.stillFails(&f) && !slices.ContainsFunc(f.Nodes, c.isMissing) {
			for _, link := range f.Links {
				quoteLast(c.Evidence.Reported(link[0], link[1], failedCalls))
				quoteLast(c.Evidence.Reported(link[1], link[0], failedCalls))
			}
		}
	}
	return all
}

// quoteWork quotes the lines that show the nodes at work when the logs end, if only a few nodes have logs.
func (c *cluster) quoteWork() (all claim.Claims) {
	logged := c.Evidence.Logged(c.Members[0])
	logsRequests := c.Evidence.Node(logged[0]).Profile.PeerStreams // Only etcd logs its completed requests.
	if len(logged) > mostQuoted || !logsRequests || c.Lines == nil {
		return nil
	}
	for _, n := range logged {
		if line, found := c.Lines.LastWork(n); found {
			all = c.appendQuote(all, n, line.Ref, corrected.Time(line.At+c.Lines.YearShift))
		}
	}
	return all
}

// appendQuote adds the claim that quotes a node's line, unless the list is full, has that node, or the line cannot be read.
func (c *cluster) appendQuote(all claim.Claims, n roster.NodeIndex, line logfile.Ref, at corrected.Time) claim.Claims {
	isQuoted := slices.ContainsFunc(all, func(says claim.Claim) bool { return says.Nodes[0] == n })
	if len(all) == mostQuoted || isQuoted || c.Lines == nil {
		return all
	}
	short := claim.Quote(c.Lines.Short(line))
	if short == "" {
		return all
	}
	return append(all, claim.New(claim.EndLastLine).Of(n).During(at, at).By(line).With("text", short))
}
