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
	// Summary tells the whole of an incident in one sentence.
	Summary string `json:"summary,omitempty"`
	// Account is that of an incident, as package report writes it. Earlier releases have none.
	Account json.RawMessage `json:"account,omitempty"`
	// Wrong are the answers that the report on the logs calls wrong. It knows the clocks, and the trace does not.
	Wrong []EventID `json:"wrong,omitempty"`
	// Excerpt says that the trace begins in the middle of the clients' history, so that its answers cannot be judged.
	Excerpt bool `json:"excerpt,omitempty"`
}

// Stop is a place at which a lesson holds. It is about its event's node, and about the message if the event sends one.
type Stop struct {
	Event   EventID `json:"event"`
	Caption string  `json:"caption"`
	Note    string  `json:"note,omitempty"`
	Log     bool    `json:"log,omitempty"`   // the logs are drawn
	Index   uint64  `json:"index,omitempty"` // of an entry to mark in the node's log
	Scene   string  `json:"scene,omitempty"` // the id of a lesson that teaches what happens here
	// Turn is what a stop of an incident has beside that, nil for any other stop.
	Turn *TurningPoint `json:"turn,omitempty"`
	// Remark is a note that a user has added, and Reworded says that the caption is theirs too.
	Remark   string `json:"remark,omitempty"`
	Reworded bool   `json:"reworded,omitempty"`
}

// Lines returns the log lines that a stop rests on.
func (s Stop) Lines() []LogLine {
	if s.Turn == nil {
		return nil
	}
	return s.Turn.Lines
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
	for _, e := range l.Wrong {
		if e < 0 || int(e) >= events {
			return fmt.Errorf("lesson: wrong: expected an event from 0 to %d, found %d", events-1, e)
		}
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
