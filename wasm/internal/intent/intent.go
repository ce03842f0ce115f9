// Package intent declares what the page or a script can ask for, and decodes it from JSON. The table in decode.go gives
// each type its name: Next is written {type: "next"}, and Seek may be {type: "seek", step: 3}.
//
// Any intent can have "animate: true", which shows the movement instead of completing it. A field whose tag has "need"
// is required.
package intent

import (
	"tabletop/engine/trace"
	"tabletop/wasm/internal/protocol"
)

// Next does what Step does, but goes on even while the picture is still moving. Previous does what Back does.
type (
	Next     struct{ Stride }
	Previous struct{ Stride }
)

// Step and Back move only within the run, and pass over skipped stops.
type (
	Step struct{ Stride }
	Back struct{ Stride }
)

// Seek goes to a stop, an event or a time. In a run that you control, a later time runs the cluster until then.
type Seek struct{ Target }

// Again plays the step to the current stop once more.
type Again struct{}

// Screen opens a screen by its name. A knob or a cure takes the fields of its own intent.
type Screen struct {
	Name string `json:"screen"`
}

// Leave closes the screen and returns to the run, at a position if one is given.
type Leave struct{ Target }

// Act gives a command and stops the lesson's script. Command gives it and keeps the script running.
type (
	Act     struct{ Line }
	Command struct{ Line }
)

// Lesson returns to the lesson whose script was stopped.
type Lesson struct{}

// Guess answers the question at the stop with a number. A skipped stop has none, so an id can name the question instead.
type Guess struct {
	Stop     *int `json:"step"`
	Question Word `json:"id"`
	Option   int  `json:"option" need:"the index of an option"`
}

// Attempt plays a fault in place of the lesson's own at a “Your turn”. The state's "attempt" says whether it reached the
// goal.
type Attempt struct {
	Line
	Adds bool `json:"on"` // whether the earlier faults stay
}

// Solve makes the lesson's own move at a “Your turn” as the learner's, and Hint marks its nodes.
type (
	Solve struct{}
	Hint  struct{}
)

// Decide takes one way of a lesson's decision.
type Decide struct {
	Variant string `json:"variant"`
	GoesOn  bool   `json:"on"` // whether the next step follows at once
}

// Order makes racer 0 or 1 come first, at a lesson's decision or at a paused node.
type Order struct {
	Racer int `json:"option" need:"the racer that is to come first, 0 or 1,"`
}

// Knob does what a link with the field "knob" does. With Dragged it shows the run at the handle's position.
type Knob struct {
	Value   Word `json:"value"`
	Seed    Word `json:"seed"`
	Dragged bool `json:"dragged"`
}

// Cure does what a link with the field "cure" does. With Dragged it shows the runs at the handle's position.
type Cure struct {
	Variant  string `json:"variant"`
	Seed     Word   `json:"seed"`
	Screen   *int   `json:"step"` // the number of one of the cure's screens, from 1
	Dragged  bool   `json:"dragged"`
	Original bool   `json:"on"` // whether to draw the race without the change; only if this cure is already open
}

// Drag moves the handle of the race or cure that is shown. Without a value it opens the race.
type Drag struct {
	Value Word `json:"value"`
}

// Often shows or hides how often the race goes wrong. Race shows or hides the race of a node that has resumed.
type (
	Often struct{ Switch }
	Race  struct{ Switch }
)

// Repair gives the commands of a trouble.
type Repair struct {
	Commands []string `json:"list" need:"the list of a trouble's commands"`
}

// WhatIf compares a sandbox's run with a changed setting. Without a key it ends that.
type WhatIf struct {
	Setting
	Plays bool `json:"on"` // whether to play the changed run instead
}

// NewCluster replaces a sandbox's run.
type NewCluster struct{}

// Open opens a scene, logs or files.
type Open struct {
	Opening
	Resumes bool `json:"on"` // whether a sandbox goes on with the run that was left
	// EditsOf has the trace hashes of the logs that these logs replace. Their edited stops are carried over.
	EditsOf []string `json:"edits_of"`
}

// Watch plays the incident with a number. Without one it returns to the summary.
type Watch struct {
	Incident *int `json:"step"`
}

// EditStop gives a stop of an incident a sentence and a note.
type EditStop struct {
	OfStop
	Caption string `json:"text"`
	Remark  Word   `json:"value"`
}

// DropStop drops a stop of an incident, and RestoreStops brings all dropped stops back and goes to the given one.
type (
	DropStop     struct{ OfStop }
	RestoreStops struct{ OfStop }
)

// Check makes one of the drill's diagnostic checks.
type Check struct {
	Number int `json:"step" need:"the number of a check"`
}

// Answer answers the drill, and Reveal shows its solution. The results are in the state's "drill".
type (
	Answer struct {
		Cause  string `json:"cause"`
		Node   string `json:"node"`
		Change string `json:"change"`
	}
	Reveal struct{}
)

// These are the intents of the page's own controls.
type (
	Stop      struct{}
	Faster    struct{}
	Slower    struct{}
	NextSend  struct{}
	Reset     struct{}
	Undo      struct{}
	AddNode   struct{}
	AddServer struct{}
	Learn     struct{ Switch } // chooses Learn or Details
	Belief    struct{ Switch } // shows what the selected node believes
	Marks     struct{ Switch } // shows the notes of a client history in the lanes
	Unit      struct{ Stride } // chooses the unit of later steps
	Set       struct{ Setting }
	Variant   struct{ OfVariant } // runs another variant, or shows another cluster of the logs
	Beside    struct{ OfVariant }
	Try       struct{ OfVariant } // plays a proposed fix by itself
	Seed      struct {
		Seed Word `json:"seed" need:"a whole number"`
	}
	Play struct {
		UnlessHeld bool `json:"on"` // whether time stays stopped while the learner chooses what a paused node reads
	}
	Hold struct {
		First *int `json:"option"` // which of two messages a paused node is to read first
	}
	Reorder struct {
		First string `json:"node"` // the sender whose messages the node that has resumed is to read first
	}
	Retry struct {
		OnlyIfStuck bool `json:"on"`
	}
	Branch struct {
		ID Word `json:"id"`
	}
	Scrub struct {
		Share float64 `json:"slider" need:"a share of the step from 0 to 1"`
	}
	Speed struct {
		Slider *float64 `json:"slider"`
		Speed  *float64 `json:"speed"`
	}
	Zoom struct {
		Factor *float64    `json:"factor"`
		About  *trace.Time `json:"at_us"`
		Pan    *float64    `json:"by"`
	}
	Inspect struct {
		Event *int `json:"event"` // nil for the event of the caption; 0 closes the inspector
	}
	Select struct {
		Node    string `json:"node"`
		CloseUp bool   `json:"on"` // whether to open or close a master's close-up
	}
	Point struct {
		Node   string `json:"node"`
		Phrase string `json:"text"`
	}
	Show struct {
		Diagram string `json:"text"`
	}
	Motion struct {
		Reduced bool `json:"reduced"`
	}
	Theme struct {
		Name string `json:"theme"`
	}
	Layout struct {
		Name   string `json:"text"` // "present", "embed" or ""
		InDeck bool   `json:"on"`
	}
	Choose struct {
		Option string `json:"text" need:"the id of an option"`
	}
	Summary struct {
		Incident int `json:"step"` // 0 for the main one
	}
	Part struct {
		Number int `json:"step" need:"the number of a part"`
	}
	// Address opens a link. The page adds the files or logs that the link names.
	Address struct {
		Fragment string          `json:"text"`
		Files    []protocol.File `json:"files"`
		Logs     *int            `json:"logs"`
	}
	// Rehearse opens a scene that simulates an incident of the open logs.
	Rehearse struct {
		Files   []protocol.File   `json:"files" need:"one scene file"`
		Variant string            `json:"variant"`
		Begins  trace.Time        `json:"at_us" need:"the time in the logs at which the scene begins"`
		IDs     map[string]string `json:"ids"` // each node's id in the logs
		Beside  bool              `json:"on"`  // whether the logs are shown next to the scene
	}
	// Offer adds the server's scene files.
	Offer struct {
		Files    []protocol.File `json:"files"`
		Replaces bool            `json:"on"`
	}
	// Course sets the lessons that a trainer has chosen. Without lessons the built-in course is used.
	Course struct {
		Lessons []string `json:"list"`
		Packed  string   `json:"text"` // a course.Packed as JSON
	}
	// KeepLogs keeps the logs of a recorded lesson, so that it opens at once.
	KeepLogs struct {
		Scene string `json:"scene"`
		Logs  int    `json:"logs" need:"the number of an import"`
	}
	// ListChanges says which variants are fixes, in a scene that was made from a search or an incident.
	ListChanges struct {
		SceneText string   `json:"text"`
		Variants  []string `json:"list"`
	}
	// Counted brings the results of a job that a worker has run.
	Counted struct {
		Job *protocol.Job `json:"job"`
	}
)

// These are fields that several intents have.
type (
	Stride struct {
		Unit string `json:"unit"` // such as "stop" or "event"; empty for the player's own
	}
	Line struct {
		Text string `json:"text"` // a command, such as "crash A"
	}
	Switch struct {
		On bool `json:"on"`
	}
	Setting struct {
		Key   string `json:"key"`
		Value Word   `json:"value"`
	}
	OfVariant struct {
		Variant string `json:"variant"`
	}
	OfStop struct {
		Stop *int `json:"step"` // nil for the stop that is shown
	}
)
