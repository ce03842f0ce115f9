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

// What a master of Kudu rebuilds in memory. After its election it loads the catalog and gets full reports; after its
// restart the tablet servers register with it again.

func ofReason(reasons ...text.Reason) *evidence.Filter {
	return evidence.Where(func(f *timeline.Fact) bool { return slices.Contains(reasons, f.Statement.Reason) })
}

var (
	catalogLoads = ofReason(text.ReasonCatalogLoaded)
	fullReports  = ofReason(text.ReasonFullReport, text.ReasonReportRequested)
	catalogWork  = evidence.OfKind(text.Catalog)
)

// rebuiltWithin is for how long after an election or a start lines are taken to be of the rebuilding. A master presumes
// a server dead that it has not heard for that long.
const rebuiltWithin = 60_000_000

// softState tells what the masters of an incident rebuilt, in the order of time.
func (c *cluster) softState(n *Incident) (all claim.Claims) {
	if len(n.Changes) > 0 {
		change := n.Changes[len(n.Changes)-1]
		if leader := change.Nodes[1]; c.Nodes[leader].Kind == trace.Master {
			elected := change.To()
			all = append(all, c.catalogLoaded(leader, elected), c.reported(leader, elected))
			all = append(all, c.changesAcross(leader, n.From, elected)...)
		}
	}
	for _, f := range n.Faults {
		for _, node := range f.Had() {
			if c.Nodes[node].Kind != trace.Master || inWholeStop(f) && len(all) > 0 || !f.Holds || f.Span().Open {
				continue
			}
			if started, ok := c.Evidence.Start(node, f.To()+threshold.TooLate); ok && started > f.From() {
				all = append(all, c.registered(node, started))
			}
		}
	}
	all = slices.DeleteFunc(all, func(says claim.Claim) bool { return says.Kind == claim.None })
	return all[:min(len(all), 2*shown)]
}

func (c *cluster) catalogLoaded(leader roster.NodeIndex, elected corrected.Time) claim.Claim {
	f := c.Evidence.Stated(leader, catalogLoads).Within(elected, elected+rebuiltWithin).First()
	if f == nil {
		return claim.Claim{}
	}
	return claim.New(claim.CatalogLoaded).Of(leader).During(f.At, f.At).By(f.Ref).With("delay", claim.Exactly(f.At.Sub(elected)))
}

// reported says which servers sent a new leader their full reports. Only a server's own log tells that.
func (c *cluster) reported(leader roster.NodeIndex, elected corrected.Time) claim.Claim {
	sent := func(server roster.NodeIndex) *timeline.Fact {
		return c.Evidence.Reported(server, leader, fullReports).Within(elected-threshold.TooLate, elected+rebuiltWithin).First()
	}
	return c.byServers(claim.New(claim.ServersReported).Of(leader), elected, sent, func(server roster.NodeIndex) roster.NodeIndex {
		return server
	})
}

// registered says which servers registered with a master that had started. Its own log tells that.
func (c *cluster) registered(master roster.NodeIndex, started corrected.Time) claim.Claim {
	heard := func(server roster.NodeIndex) *timeline.Fact {
		return c.Evidence.Reported(master, server, evidence.Registrations).Within(started, started+rebuiltWithin).First()
	}
	return c.byServers(claim.New(claim.ServersRegistered).Of(master), started, heard, func(roster.NodeIndex) roster.NodeIndex {
		return master
	})
}

// byServers completes a claim that tablet servers did something after a moment. Did returns the line which says that one
// did, and teller the node whose log would have that line.
func (c *cluster) byServers(says claim.Claim, since corrected.Time, did func(roster.NodeIndex) *timeline.Fact,
	teller func(roster.NodeIndex) roster.NodeIndex,
) claim.Claim {
	const heartbeats = 5_000_000 // a server calls each master once a second
	var lines evidence.Series
	var never, unknown claim.Nodes
	for _, server := range c.Evidence.Members(says.Nodes[0]) {
		if c.Nodes[server].Kind != trace.TabletServer {
			continue
		}
		f := did(server)
		lacking, _ := c.Evidence.Uncovered(claim.Nodes{teller(server)}, corrected.Span{From: since, To: since + heartbeats})
		switch {
		case f != nil:
			lines = append(lines, f)
		case c.Evidence.Unstarted(server, since+heartbeats):
		case len(lacking) > 0 || c.Evidence.End(server) < since+heartbeats:
			unknown = append(unknown, server)
		default:
			never = append(never, server)
		}
	}
	if len(lines) == 0 && (len(never) == 0 || len(unknown) > 0 || says.Kind == claim.ServersRegistered) {
		return claim.Claim{}
	}
	says = says.During(since, since).
		With("count", claim.Count{N: len(lines)}).
		With("all", claim.Flag(len(never)+len(unknown) == 0 && len(lines) > 1)).
		With("never", never).
		With("unknown", unknown)
	if len(lines) == 0 {
		return says.With("none", claim.Flag(true)).Shown(since + together)
	}
	last := slices.MaxFunc(lines, func(a, b *timeline.Fact) int { return int(a.At.Sub(b.At)) })
	delay := c.Evidence.Elapsed(says.Nodes[0], since, last.Node, max(since, last.At))
	return says.During(last.At, last.At).By(last.Ref).
		With("delay", delay).
		Shown(last.At + threshold.CallLatency) // the master has read it by then
}
