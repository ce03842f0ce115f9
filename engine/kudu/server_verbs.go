package kudu

import (
	"fmt"
	"slices"

	"tabletop/engine/raftnode"
	"tabletop/engine/sim"
	"tabletop/engine/trace"
)

// serverVerbs returns the commands that act on one tablet server.
func (s *System) serverVerbs(resolve sim.Resolver) []sim.Verb {
	verb := func(name, help string, do func(*TabletServer, trace.EventID) error) sim.Verb {
		v := sim.Verb{Name: name, Usage: "TSERVER", Help: help, Args: [2]int{1, 1}}
		v.Do = func(args []string, cause trace.EventID) error {
			id, err := resolve(args[0])
			if err != nil {
				return err
			}
			i := slices.IndexFunc(s.servers, func(server *TabletServer) bool { return server.id == id })
			if i < 0 {
				return fmt.Errorf("%s is not a tablet server", args[0])
			}
			return do(s.servers[i], cause)
		}
		return v
	}
	if !s.options.whole() {
		return nil
	}
	return []sim.Verb{
		verb("add-server", "a spare tablet server starts, and registers with the masters", (*TabletServer).add),
		verb("wipe-server", "a tablet server is stopped and loses its disk: it restarts as a new one", (*TabletServer).wipe),
		verb("enter-maintenance", "a tablet server gets no new replicas, and its own are not replaced while it is away",
			s.enterMaintenance),
		verb("exit-maintenance", "a tablet server leaves maintenance mode", s.exitMaintenance),
		verb("heartbeat", "a tablet server sends its heartbeats now, and each second from then on", (*TabletServer).heartbeat),
	}
}

func (s *TabletServer) add(cause trace.EventID) error {
	if s.instance > 0 {
		return fmt.Errorf("%s has been started before", s.name)
	}
	s.process.Restart(cause)
	return nil
}

// wipe stops the server and gives it an empty disk and a new Raft identity. Without the new identity, the other
// replicas would mistake it for the old member, whose votes and log entries are gone.
func (s *TabletServer) wipe(cause trace.EventID) error {
	s.process.Crash(cause)
	s.generations[s.id]++
	s.disks = nil
	s.record.Emit(trace.Event{At: s.process.Now(), Kind: trace.Wipe, Node: s.id, Cause: cause})
	s.record.LoseDisk(s.id)
	return nil
}

// identities tells a tablet server apart from the same server before its disk was wiped. Real Kudu does that with a
// uuid in each request. The model's requests carry only the server's name, so the rest of the identity is looked up
// here.
type identities struct {
	generations map[trace.NodeID]uint16      // how often each tablet server was wiped
	founders    map[string][]raftnode.Member // the initial members of each tablet, by tablet id
}

func newIdentities() identities {
	return identities{generations: map[trace.NodeID]uint16{}, founders: map[string][]raftnode.Member{}}
}

// member returns a tablet server's current Raft identity, which changes each time its disk is wiped.
func (s *TabletServer) member(server trace.NodeID) raftnode.Member {
	return raftnode.NewMember(server, s.generations[server])
}

func (s *TabletServer) heartbeat(cause trace.EventID) error {
	if s.process.State() != trace.Running {
		return fmt.Errorf("%s is not running", s.name)
	}
	for _, b := range s.beats {
		if b.call == 0 && len(b.asked) == 0 {
			b.wake(0, cause)
		}
	}
	return nil
}
