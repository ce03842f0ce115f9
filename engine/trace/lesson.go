package trace

import (
	"encoding/json"
	"errors"
	"fmt"
)

// Lesson is the stops that a trace carries, so that it plays as a lesson without a scene. The hash does not cover it.
type Lesson struct {
	Title string `json:"title,omitempty"`
	Stops []Stop `json:"stops"` // by ascending event
}

// Stop is a place at which a lesson holds. It is about its event's node, and about the message if the event sends one.
type Stop struct {
	Event   EventID `json:"event"`
	Caption string  `json:"caption"`
	Note    string  `json:"note,omitempty"`
	Log     bool    `json:"log,omitempty"`   // the logs are drawn
	Index   uint64  `json:"index,omitempty"` // of an entry to mark in the node's log
	Scene   string  `json:"scene,omitempty"` // the id of a lesson that teaches what happens here
}

const lessonVersion = 1

// lessonLine is a Lesson in the header of a file. Readers from before there were any ignore it, and show the same events.
type lessonLine struct {
	Version int `json:"version"`
	Lesson
}

func writeLesson(l *Lesson) json.RawMessage {
	if l == nil {
		return nil
	}
	text, _ := json.Marshal(lessonLine{lessonVersion, *l}) // of strings and numbers, which cannot fail
	return text
}

// readLesson returns nil for none, and for one of a later version: the trace can be shown without it.
func readLesson(text json.RawMessage) (*Lesson, error) {
	var l lessonLine
	if len(text) == 0 || string(text) == "null" {
		return nil, nil
	}
	switch err := json.Unmarshal(text, &l); {
	case l.Version > lessonVersion:
		return nil, nil
	case err != nil:
		return nil, fmt.Errorf("lesson: %w", readable(err))
	case l.Version != lessonVersion:
		return nil, fmt.Errorf("lesson: expected version %d, found %d", lessonVersion, l.Version)
	case len(l.Stops) == 0:
		return nil, errors.New("lesson: expected at least one stop")
	}
	return &l.Lesson, nil
}

// check says which stop does not fit a trace of so many events.
func (l *Lesson) check(events int) error {
	if l == nil {
		return nil
	}
	before := NoEvent
	for i, s := range l.Stops {
		if s.Event <= before || int(s.Event) >= events {
			return fmt.Errorf("lesson: stop %d: expected an event from %d to %d, found %d", i+1, before+1, events-1, s.Event)
		}
		if before = s.Event; s.Caption == "" {
			return fmt.Errorf("lesson: stop %d: expected a caption", i+1)
		}
	}
	return nil
}
