package protocol

import "tabletop/scenes/drill"

// Drill is how far the learner is with the drill. Until it is revealed, only the useful change hints at the fault.
type Drill struct {
	Answer   *drill.Answer `json:"answer"`   // nil until one is given
	Trial    *DrillTrial   `json:"trial"`    // of the answer's change
	Revealed *DrillReveal  `json:"revealed"` // nil while the fault is hidden
}

// DrillTrial is the first seeds of the incident, without and with the learner's change.
type DrillTrial struct {
	Sides    []DrillSide  `json:"sides"` // only the one without, if nothing is changed
	Of       int          `json:"of"`    // how many runs a side has when it is complete
	Counts   string       `json:"counts"`
	Effect   drill.Effect `json:"effect"` // empty until all runs are counted
	Sentence string       `json:"sentence"`
	Useful   *DrillSide   `json:"useful"` // another change, nil unless that of the learner has failed
	Advice   string       `json:"advice"` // names it once its runs have shown that it helps
}

// DrillSide is the runs of one variant of a DrillTrial.
type DrillSide struct {
	Title string `json:"title"`
	Share string `json:"share"`
	Bad   []bool `json:"bad"` // of each seed, from 1
}

// DrillReveal is the solution.
type DrillReveal struct {
	Truth  string `json:"truth"`
	Right  bool   `json:"right"`  // the answer's cause and node
	Graded string `json:"graded"` // says so, and is empty without an answer
	Lesson string `json:"lesson"` // the id of the scene to revisit
	Left   int    `json:"left"`   // how many incidents of this drill follow in the course
}

// DrillQuestion is what can be answered on one of the drill's screens.
type DrillQuestion struct {
	Options []drill.Option `json:"options"`
	Chosen  string         `json:"chosen"` // empty for none
}

// DrillCheck is a check that the learner can make.
type DrillCheck struct {
	Stop  int    `json:"stop"` // that tells what it finds
	Title string `json:"title"`
	Made  bool   `json:"made"`
}
