package protocol

// Race is the strip below the stage: racers on one time axis. A place on that axis is a part of its length.
type Race struct {
	Question string    `json:"question"` // that the learner answers with the handle, empty once the race has begun
	Origin   string    `json:"origin"`   // what happens where the axis begins
	Lanes    []Lane    `json:"lanes"`    // at most two; things can go wrong if the first comes first
	Outcomes []Outcome `json:"outcomes"` // that have happened
	Sentence string    `json:"sentence"` // the order and its outcome, for a screen reader
	Handle   *Handle   `json:"handle"`   // nil unless the learner can set the order
	Values   []float64 `json:"values"`   // the place of each value of a knob
	Ask      string    `json:"ask"`      // the command by which a client asks a paused node, empty for none
}

// Lane is a racer.
type Lane struct {
	Text     string  `json:"text"`
	Place    float64 `json:"place"`
	When     string  `json:"when"`
	Happened bool    `json:"happened"`
	First    bool    `json:"first"`
	Beyond   bool    `json:"beyond"` // it lies past the end of the axis, or never happens
}

// Outcome is something that came of a race.
type Outcome struct {
	Text  string `json:"text"`
	Bad   bool   `json:"bad"`
	Later bool   `json:"later"` // than the picture, in a run that is shown whole
}

// Handle stands on the first lane, and sends the intent order.
type Handle struct {
	First *int `json:"first"` // the lane that is set to come first, nil until the learner has chosen
}
