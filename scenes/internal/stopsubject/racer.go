package stopsubject

import (
	"cmp"
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
)

// IsRacer reports whether a subject is one of the two competing events of a race.
func IsRacer(s query.Subject) bool { return s.Kind == query.RacerSubject }

// PlaceRacers returns a stop's subjects with the nodes of their racers filled in, which are known only when the run has
// ended. A racer that waits for several senders becomes one subject for each. The picture shows the event drawn.
func PlaceRacers(subjects []query.Subject, racers []query.Racer, t *trace.Trace, drawn trace.EventID) (all []query.Subject) {
	for _, s := range subjects {
		if !IsRacer(s) {
			all = append(all, s)
			continue
		}
		if int(s.Index) > len(racers) {
			continue
		}
		racer := racers[s.Index-1]
		s.Node, s.Words = racer.Node, cmp.Or(s.Words, racer.Text)
		for _, s.Peer = range sendersOf(racer, t, drawn) {
			all = append(all, s)
		}
	}
	return all
}

// sendersOf returns the senders of the messages that a racer's node has yet to read at the event that is drawn. A racer
// that waits for no message gets the single sender 0, so that it is still drawn.
func sendersOf(racer query.Racer, t *trace.Trace, drawn trace.EventID) (senders []trace.NodeID) {
	for _, id := range racer.Evidence {
		for id > drawn && t.Events[id].Kind != trace.Receive {
			id = t.Events[id].Cause
		}
		if id <= drawn {
			continue
		}
		if read := &t.Events[id]; read.Node == racer.Node && !slices.Contains(senders, read.Peer) {
			senders = append(senders, read.Peer)
		}
	}
	if senders == nil {
		return []trace.NodeID{0}
	}
	return senders
}
