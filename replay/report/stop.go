package report

import (
	"encoding/json"
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/chronicle"
)

// Story is what the playback of an incident shows.
type Story struct {
	Stops []Stop `json:"stops"`
	// Picture is the window on the cluster's chronicle from which the stops are drawn, as chronicle.Encode writes it. If it
	// is empty, they are drawn from the trace's events.
	Picture json.RawMessage `json:"picture,omitempty"`
}

// Stop is a moment of an incident at which playback pauses and shows a caption. It is located by time instead of by event
// number, so that it stays valid in an excerpt of the trace. Its text uses the trace's node names.
type Stop struct {
	At string `json:"at"`
	// Ahead places the stop among several events that share its timestamp. It is the number of those events that have
	// not been played yet when playback pauses.
	Ahead   int    `json:"ahead,omitempty"`
	Caption string `json:"caption"`
	Note    string `json:"note,omitempty"`
	trace.TurningPoint
}

// StoryIn returns the story that a picture has the stops of, as yet without their words.
func StoryIn(picture *chronicle.Chronicle) (story Story) {
	const mostLines = 3
	for _, s := range picture.Stops {
		stop := Stop{At: Stamp(picture.Began() + int64(s.At))}
		stop.Phase, stop.Subjects = s.Phase, []trace.StopSubject{}
		for _, n := range s.Nodes {
			stop.Subjects = append(stop.Subjects, trace.StopSubject{Node: picture.Node(n).ID})
		}
		for _, i := range s.Events {
			if line := picture.Events[i].Line; line != nil {
				stop.Lines = append(stop.Lines, *line)
			}
		}
		stop.Lines = stop.Lines[max(0, len(stop.Lines)-mostLines):]
		story.Stops = append(story.Stops, stop)
	}
	if len(picture.Nodes) > 0 {
		story.Picture = chronicle.Encode(picture)
	}
	return story
}

// StoriesOf returns the story of each incident, so that they can be saved or sent separately. It returns nil if no
// incident has one.
func StoriesOf(incidents []Incident) (all []Story) {
	if !slices.ContainsFunc(incidents, func(n Incident) bool { return len(n.Stops) > 0 }) {
		return nil
	}
	for _, n := range incidents {
		all = append(all, n.Story)
	}
	return all
}

// SetStories puts the stories that StoriesOf returned back into their incidents.
func SetStories(incidents []Incident, stories []Story) {
	for i := range min(len(incidents), len(stories)) {
		incidents[i].Story = stories[i]
	}
}

// AsStop returns a stop that shows only what a step has: its sentence, its nodes and its line.
func (s Step) AsStop() Stop {
	stop := Stop{At: s.At, Caption: s.Text}
	stop.Phase, stop.Subjects = s.Phase, []trace.StopSubject{}
	for _, id := range s.Nodes {
		stop.Subjects = append(stop.Subjects, trace.StopSubject{Node: id})
	}
	if q := s.Quote; q != nil {
		stop.Lines = []trace.LogLine{
			{File: q.File, Line: q.Line, Stamp: q.Stamp, Text: q.Text, Cut: true, Excerpt: []trace.Phrase{{Text: q.Text}}},
		}
	}
	return stop
}
