package turning

import (
	"tabletop/engine/trace"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/read/roster"
)

// partsNamedBy returns the reports and memories that a point's caption tells of.
func (s *search) partsNamedBy(p Point) (all []Subject) {
	peers, _ := p.Says.Value("peers").(claim.Nodes)
	switch p.Says.Kind {
	case claim.ServersReported, claim.ServersRegistered, claim.WroteRegistration:
		all = s.reports(peers, p.Says.Nodes)
	case claim.WroteFullReport:
		all = s.reports(p.Says.Nodes, peers)
	case claim.CatalogLoaded, claim.LedWithoutServers:
		all = []Subject{{Node: p.Says.Nodes[0], Peer: roster.None, Part: trace.PartMemory}}
	}
	return all
}

// reports returns the reports of some servers to some masters. If they are too many to draw, it returns none, because a
// viewer would take a few for all.
func (s *search) reports(servers, masters claim.Nodes) (all []Subject) {
	const mostDrawn = 9
	if len(servers)*len(masters) > mostDrawn {
		return nil
	}
	for _, master := range masters {
		for _, server := range servers {
			if s.inTrace(server) && s.inTrace(master) {
				all = append(all, Subject{Node: server, Peer: master, Part: trace.PartReport})
			}
		}
	}
	return all
}

// newLeaders applies to a point about the elections of tablets. It returns the replicas that lead there, and did not when
// the incident began.
func (s *search) newLeaders(p Point) (all []Subject) {
	if p.Says.Kind != claim.NowTabletsElected {
		return nil
	}
	for _, tablet := range s.Tables.All {
		before, _ := tablet.At(s.began.After - 1)
		now, _ := tablet.At(p.After)
		if tablet.Cluster == s.incident.Cluster && now.Leader() != 0 && now.Leader() != before.Leader() {
			leader := Subject{Node: nodeIndex(now.Leader()), Peer: roster.None, Part: trace.PartReplica, Tablet: tablet.Tablet}
			all = append(all, leader)
		}
	}
	return all
}
