package report

import (
	"encoding/json"
	"slices"

	"tabletop/engine/trace"
)

// Stop is a key moment of an incident, at which playback pauses and shows a caption. It is located by time instead of
// by event number, so that it stays valid in an excerpt of the trace. Its text uses the trace's node names.
type Stop struct {
	At string `json:"at"`
	// Ahead places the stop among several events that share its timestamp. It is the number of those events that have
	// not been played yet when playback pauses.
	Ahead   int    `json:"ahead,omitempty"`
	Caption string `json:"caption"`
	Note    string `json:"note,omitempty"`
	trace.TurningPoint
	// Observed has a stop for each observation between this stop and the next. Those stops have no numbers.
	Observed []Stop `json:"observed,omitempty"`
	// Story is the incident's story, which package playback reads. Only the first stop has it, so that it is saved and sent
	// together with the stops.
	Story json.RawMessage `json:"story,omitempty"`
}

// StopsOf returns the stops of each incident, so that they can be saved or sent separately. It returns nil if no
// incident has stops.
func StopsOf(incidents []Incident) (all [][]Stop) {
	if !slices.ContainsFunc(incidents, func(n Incident) bool { return len(n.Stops) > 0 }) {
		return nil
	}
	for _, n := range incidents {
		all = append(all, n.Stops)
	}
	return all
}

// SetStops puts stops that StopsOf returned back into their incidents.
func SetStops(incidents []Incident, stops [][]Stop) {
	for i := range min(len(incidents), len(stops)) {
		incidents[i].Stops = stops[i]
	}
}
