package query

import (
	"slices"
	"strings"

	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// Attempt is a coordinator's latest ballot, as the coordinator itself knows it.
type Attempt struct {
	Asked    []trace.NodeID
	Promises int // Promises is how many promises the coordinator has read.
	Needed   int // Needed is the size of the quorum, or 0 if the logs do not show it.
	// Abandoned is true if the coordinator has given up this ballot because it learned of another replica, and has not
	// yet chosen the replicas for its next ballot.
	Abandoned bool
}

// Attempt returns the latest ballot for the key r.Key. It returns false unless the node r.Viewer coordinates that
// ballot.
func (s State) Attempt(r Ring) (Attempt, bool) {
	if len(r.Quorums) == 0 || r.Quorums[len(r.Quorums)-1].Coordinator != r.Viewer {
		return Attempt{}, false
	}
	latest := r.Quorums[len(r.Quorums)-1]
	race, races := s.EchoRace(r.Viewer)
	return Attempt{
		Asked:     latest.Asked,
		Promises:  s.promisesRead(r.Viewer, latest.Ballot),
		Needed:    latest.Needed,
		Abandoned: races && (race.Chosen == trace.NoEvent || race.Chosen > s.Event()),
	}, true
}

func (s State) promisesRead(coordinator trace.NodeID, ballot uint32) int {
	const reach = 2000 // The search is limited to this many events, because it runs in every frame.
	t := s.Trace()
	var from []trace.NodeID
	for id := s.Event(); id >= max(0, s.Event()-reach); id-- {
		e := &t.Events[id]
		if e.Kind != trace.Receive || e.Node != coordinator || e.Cause < 0 || slices.Contains(from, e.Peer) {
			continue
		}
		sent := &t.Events[e.Cause]
		if sent.Kind == trace.Answer && sent.Term == ballot && strings.HasPrefix(t.Text(sent.Text), vocab.PromiseLabel) {
			from = append(from, e.Peer)
		}
	}
	return len(from)
}
