package protocol

import "tabletop/scenes/drill"

// Drill is the learner's progress in a drill, an exercise in diagnosing a hidden fault. Until Revealed is set, nothing
// here gives the fault away, except for the fix that Trial may recommend.
type Drill struct {
	Answer   *drill.Answer `json:"answer"`   // nil until the learner has answered
	Trial    *DrillTrial   `json:"trial"`    // the test of the change that the learner chose
	Revealed *DrillReveal  `json:"revealed"` // nil while the fault is hidden
}

// DrillTrial holds the results of running the incident with many seeds, without and with the learner's change.
type DrillTrial struct {
	// Sides has the runs without and with the learner's fix, or only the former if the learner chose to change nothing.
	Sides []DrillSide `json:"sides"`
	// Of is how many runs each element of Sides has, once counting is complete.
	Of       int          `json:"of"`
	Counts   string       `json:"counts"`
	Effect   drill.Effect `json:"effect"` // empty until all runs are counted
	Sentence string       `json:"sentence"`
	Useful   *DrillSide   `json:"useful"` // the runs with the recommended change; nil unless the learner's change fails
	// Advice is a sentence that recommends the fix in Useful. It is set once those runs have shown that the fix helps.
	Advice string `json:"advice"`
}

// DrillSide is the runs of one variant of a DrillTrial.
type DrillSide struct {
	Title string `json:"title"`
	Share string `json:"share"`
	Bad   []bool `json:"bad"` // whether each run went wrong; index 0 is seed 1
}

// DrillReveal is the solution of a drill.
type DrillReveal struct {
	Truth  string `json:"truth"`
	Right  bool   `json:"right"`  // whether the learner named the right cause and node
	Graded string `json:"graded"` // a sentence that grades the answer; empty without an answer
	Lesson string `json:"lesson"` // the id of the scene to revisit
	Left   int    `json:"left"`   // how many incidents of this drill follow in the course
}

// DrillQuestion holds the options of the drill question that is shown.
type DrillQuestion struct {
	Options []drill.Option `json:"options"`
	Chosen  string         `json:"chosen"` // the id of the chosen option; empty for none
}

// DrillCheck is a diagnostic step that the learner can take in a drill, to find the hidden fault.
type DrillCheck struct {
	Stop  int    `json:"stop"` // the stop that shows the check's result
	Title string `json:"title"`
	Made  bool   `json:"made"`
}
