package incidents

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/text"
)

// This file describes how a Kudu master rebuilds its soft state, which is the state that it keeps only in memory. After
// an election, the master loads the catalog and receives full tablet reports. After a restart, the tablet servers
// register with it again.

func ofReason(reasons ...text.Reason) *evidence.Filter {
	return evidence.Where(func(f *timeline.Fact) bool { return slices.Contains(reasons, f.Statement.Reason) })
}

var (
	catalogLoads = ofReason(text.ReasonCatalogLoaded)
	fullReports  = ofReason(text.ReasonFullReport, text.ReasonReportRequested)
	catalogWork  = evidence.OfKind(text.Catalog)
)

// rebuiltWithin is how long after a master's election or start we look for lines about rebuilding its state, in
// microseconds. It matches the silence after which a master presumes a tablet server dead.
const rebuiltWithin = 60_000_000

// softState describes how the masters that were elected or restarted in an incident rebuilt their in-memory state.
func (c *cluster) softState(n *Incident) (all claim.Claims) {
	if len(n.Changes) > 0 {
		change := n.Changes[len(n.Changes)-1]
		// What a master did soon after its election can be told only if the logs show when that was.
		electionIsDated := change.Span().To.Bound != claim.Upper
		if leader := change.Nodes[1]; c.Nodes[leader].Kind == trace.Master && electionIsDated {
			elected := change.To()
			all = append(all, c.catalogLoaded(leader, elected), c.reported(leader, elected))
			// A request that timed out is among the harms, and needs no remark that no line shows its completion.
			isTimeout := func(change claim.Claim) bool { return n.timedOut && change.Kind == claim.ChangeNotCompleted }
			all = append(all, slices.DeleteFunc(c.changesAcross(leader, n.From, elected), isTimeout)...)
		}
	}
	for _, f := range n.Faults {
		for _, node := range f.Had() {
			alreadyDescribed := inWholeStop(f) && len(all) > 0
			if c.Nodes[node].Kind != trace.Master || alreadyDescribed || !f.Holds || f.Span().Open {
				continue
			}
			if started, ok := c.Evidence.Start(node, f.To()+threshold.TooLate); ok && started > f.From() {
				all = append(all, c.registered(node, started))
			}
		}
	}
	all = slices.DeleteFunc(all, func(says claim.Claim) bool { return says.Kind == claim.None })
	return all[:min(len(all), 2*maxCauses)]
}

// catalogLoaded says how soon after its election a master had loaded the catalog, which this line shows:
//
//	Initializing in-progress tserver states...
func (c *cluster) catalogLoaded(leader roster.NodeIndex, elected corrected.Time) claim.Claim {
	f := c.Evidence.Stated(leader, catalogLoads).Within(elected, elected+rebuiltWithin).First()
	if f == nil {
		return claim.Claim{}
	}
	return claim.New(claim.CatalogLoaded).Of(leader).During(f.At, f.At).By(f.Ref).
		With("delay", claim.Exactly(f.At.Sub(elected)))
}

// reported says which tablet servers sent a full tablet report to a newly elected master. Only a tablet server's own
// log shows this:
//
//	Master 127.0.0.12:7051 requested a full tablet report, sending...
func (c *cluster) reported(leader roster.NodeIndex, elected corrected.Time) claim.Claim {
	sent := func(server roster.NodeIndex) *timeline.Fact {
		reports := c.Evidence.Reported(server, leader, fullReports)
		return reports.Within(elected-threshold.TooLate, elected+rebuiltWithin).First()
	}
	loggedBy := func(server roster.NodeIndex) roster.NodeIndex { return server }
	return c.byServers(claim.New(claim.ServersReported).Of(leader), elected, sent, loggedBy)
}

// registered says which tablet servers registered with a restarted master. The master's log shows this:
//
//	Registered new tserver with Master: 5201… (127.0.0.21:7050)
func (c *cluster) registered(master roster.NodeIndex, started corrected.Time) claim.Claim {
	heard := func(server roster.NodeIndex) *timeline.Fact {
		return c.Evidence.Reported(master, server, evidence.Registrations).Within(started, started+rebuiltWithin).First()
	}
	loggedBy := func(roster.NodeIndex) roster.NodeIndex { return master }
	return c.byServers(claim.New(claim.ServersRegistered).Of(master), started, heard, loggedBy)
}

// byServers completes a claim about a master with the number of tablet servers that contacted the master after the given
// time, and the names of those that did not. Both callbacks take a tablet server. The callback findLine returns the log
// line that shows the contact, or nil, and loggedBy returns the node that would have logged such a line.
func (c *cluster) byServers(says claim.Claim, since corrected.Time, findLine func(roster.NodeIndex) *timeline.Fact,
	loggedBy func(roster.NodeIndex) roster.NodeIndex,
) claim.Claim {
	// A tablet server sends each master a heartbeat every second, so five seconds are enough for several.
	const heartbeats = 5_000_000
	var lines evidence.Series
	var senders, never, unknown claim.Nodes
	for _, server := range c.Evidence.Members(says.Nodes[0]) {
		if c.Nodes[server].Kind != trace.TabletServer {
			continue
		}
		f := findLine(server)
		expected := corrected.Span{From: since, To: since + heartbeats}
		lacking, _ := c.Evidence.Uncovered(claim.Nodes{loggedBy(server)}, expected)
		beginsLater := len(lacking) == 0 && c.Evidence.First(loggedBy(server)) > since
		switch {
		case f != nil:
			lines, senders = append(lines, f), append(senders, server)
		case c.Evidence.Unstarted(server, since+heartbeats):
		case len(lacking) > 0 || beginsLater || c.Evidence.End(server) < since+heartbeats:
			unknown = append(unknown, server)
		default:
			never = append(never, server)
		}
	}
	silenceIsProven := len(never) > 0 && len(unknown) == 0 && says.Kind != claim.ServersRegistered
	if len(lines) == 0 && !silenceIsProven {
		return claim.Claim{}
	}
	says = says.During(since, since).
		With("count", claim.Count{N: len(lines)}).
		With("all", claim.Flag(len(never)+len(unknown) == 0 && len(lines) > 1)).
		With("peers", senders).
		With("never", never).
		With("unknown", unknown)
	if len(lines) == 0 {
		return says.With("none", claim.Flag(true)).Shown(since + heartbeatRound)
	}
	last := slices.MaxFunc(lines, func(a, b *timeline.Fact) int { return int(a.At.Sub(b.At)) })
	delay := c.Evidence.Elapsed(says.Nodes[0], since, last.Node, max(since, last.At))
	return says.During(last.At, last.At).By(last.Ref).
		With("delay", delay).
		Shown(last.At + threshold.CallLatency) // The page shows the moment just after the last message arrived.
}
