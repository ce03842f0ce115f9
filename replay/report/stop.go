package report

import (
	"slices"

	"tabletop/engine/trace"
)

// Stop is a turning point of an incident. It is placed by its time, so that it holds for any part of the trace that has
// that time. Its words call the nodes as the trace does.
type Stop struct {
	At string `json:"at"`
	// Ahead is how many of its cluster's events of that very instant have not happened yet.
	Ahead   int    `json:"ahead,omitempty"`
	Caption string `json:"caption"`
	Note    string `json:"note,omitempty"`
	trace.TurningPoint
}

// StopsOf returns the stops of each incident, for a file or a message. It returns nil if none has any.
func StopsOf(incidents []Incident) (all [][]Stop) {
	if !slices.ContainsFunc(incidents, func(n Incident) bool { return len(n.Stops) > 0 }) {
		return nil
	}
	for _, n := range incidents {
		all = append(all, n.Stops)
	}
	return all
}

// SetStops gives incidents the stops that StopsOf has returned.
func SetStops(incidents []Incident, stops [][]Stop) {
	for i := range min(len(incidents), len(stops)) {
		incidents[i].Stops = stops[i]
	}
}
