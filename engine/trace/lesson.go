package trace

import (
	"encoding/json"
	"errors"
	"fmt"
)

// Lesson holds stops that are stored in a trace, so that the trace can be played as a lesson without a scene file. The
// trace's hash does not cover it.
type Lesson struct {
	Title string `json:"title,omitempty"`
	Stops []Stop `json:"stops"` // Stops are sorted by event.
	// Summary describes a whole incident in one sentence.
	Summary string `json:"summary,omitempty"`
	// Account is an incident's account, as package report encodes it. Files from earlier releases have none.
	Account json.RawMessage `json:"account,omitempty"`
	// Wrong lists the clients' answers that were found to be wrong when the logs were imported. They cannot be found
	// again from the trace, because that needs the nodes' clock offsets, which the trace lacks.
	Wrong []EventID `json:"wrong,omitempty"`
	// Excerpt is true if the trace begins in the middle of the clients' history, so that its answers cannot be checked.
	Excerpt bool `json:"excerpt,omitempty"`
	// Dropped counts the stops that a user has removed.
	Dropped int `json:"dropped,omitempty"`
}

// Stop is an event at which a lesson pauses and shows a caption. Its subject is the event's node, or the message if the
// event sends one.
type Stop struct {
	Event   EventID `json:"event"`
	Caption string  `json:"caption"`
	Note    string  `json:"note,omitempty"`
	Log     bool    `json:"log,omitempty"`   // Log is true if the nodes' raft logs are drawn.
	Index   uint64  `json:"index,omitempty"` // Index is the entry to highlight in the node's log, or 0.
	Scene   string  `json:"scene,omitempty"` // Scene is the id of a lesson that teaches what happens here.
	// Turn is set if the stop is a turning point of an incident that was read from logs. It says what to show, and
	// which log lines are the evidence.
	Turn *TurningPoint `json:"turn,omitempty"`
	// Remark is a note that a user has added. Reworded is true if the user has also edited the caption.
	Remark   string `json:"remark,omitempty"`
	Reworded bool   `json:"reworded,omitempty"`
	// Name is set for a stop that a link can name by a word. It is not stored.
	Name string `json:"-"`
}

// Lines returns the log lines that are the evidence for a stop.
func (s Stop) Lines() []LogLine {
	if s.Turn == nil {
		return nil
	}
	return s.Turn.Lines
}

const lessonVersion = 1

// lessonLine is the form of a Lesson in a file's header. Releases that predate lessons ignore it, and show the same
// events.
type lessonLine struct {
	Version int `json:"version"`
	Lesson
}

func writeLesson(l *Lesson) json.RawMessage {
	if l == nil {
		return nil
	}
	text, _ := json.Marshal(lessonLine{lessonVersion, *l}) // Marshalling strings and numbers cannot fail.
	return text
}

// readLesson decodes the lesson in a file's header. It returns nil if there is none. It also returns nil for a lesson
// of a later version, because the trace can be shown without it.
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

// check returns an error if the lesson does not fit a trace with the given number of events, or if a stop has no
// caption.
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
		before = s.Event
		if s.Caption == "" {
			return fmt.Errorf("lesson: stop %d: expected a caption", i+1)
		}
	}
	return nil
}
