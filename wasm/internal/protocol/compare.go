package protocol

import (
	"tabletop/engine/trace"
	"tabletop/scenes"
)

// Knob is the screen on which a setting is dragged. The run that is shown has its value.
type Knob struct {
	Key        string `json:"key"`
	Value      string `json:"value"`
	Bars       []Bar  `json:"bars"`
	Label      string `json:"label"`      // stands before a value
	Caption    string `json:"caption"`    // asks the learner to drag, empty for none
	Conditions string `json:"conditions"` // how its runs differ from the lesson's, and what the real counts are of
	BadName    string `json:"bad_name"`
	RealName   string `json:"real_name,omitempty"`   // of the cluster whose counts some bars have
	With       string `json:"with,omitempty"`        // the part of the conditions that holds for every count
	OtherRoles string `json:"other_roles,omitempty"` // the part that holds for the run that is shown
	CostName   string `json:"cost_name,omitempty"`   // of what each value costs, where that is charted
	Of         int    `json:"of"`                    // how many runs a bar has when it is complete
	Sentence   string `json:"sentence"`              // of the run that is shown
	Bad        bool   `json:"bad"`                   // that run
	Chosen     bool   `json:"chosen"`                // by the viewer, in place of a typical one
	Other      uint64 `json:"other"`                 // the seed of a run that ended otherwise, 0 for none so far
}

// Bar is how many of the first seeds go wrong at one value of a knob.
type Bar struct {
	Value  string     `json:"value"`
	Runs   int        `json:"runs"`
	Bad    int        `json:"bad"`
	Label  string     `json:"label"`
	CostUs trace.Time `json:"cost_us,omitempty"` // the median; 0 if most runs end before it is known
	Real   *Share     `json:"real,omitempty"`    // of a real cluster
}

// Share is how many of some runs went wrong.
type Share struct {
	Runs int `json:"runs"`
	Bad  int `json:"bad"`
}

// Pair is the screen of a cure. It has the run of a change, which is the one of the state, beside the original.
type Pair struct {
	Original   Side   `json:"original"`
	Changed    Side   `json:"changed"`
	Sentence   string `json:"sentence"`
	Parts      int    `json:"parts"` // the first stop at which the runs differ, 0 for none
	Parting    string `json:"parting"`
	Price      string `json:"price"`       // empty while it is not known
	Assumes    string `json:"assumes"`     // the part of the price that no run measures
	Conditions string `json:"conditions"`  // how these runs differ from the lesson's
	Arranged   string `json:"arranged"`    // the part of the conditions that holds for every count
	OtherRoles string `json:"other_roles"` // and for the runs that are shown
	Shown      string `json:"shown"`       // both, or on a narrow stage original or changed
	Chosen     bool   `json:"chosen"`      // the seed is the viewer's choice, and not the lesson's
	Of         int    `json:"of"`          // how many runs a side has when it is complete
}

// Side is one of the two runs of a Pair, and the first seeds of its variant.
type Side struct {
	Variant  string  `json:"variant"`
	Title    string  `json:"title"`
	Stop     int     `json:"stop"`
	Sentence string  `json:"sentence"`
	BadName  string  `json:"bad_name"`
	Share    string  `json:"share"`
	Bad      []bool  `json:"bad"` // of each seed, from 1
	Costs    []Spent `json:"costs"`
	Race     *Race   `json:"race"`
	// Otherwise is the share of bad runs without what the pair has arranged, nil if that is nothing.
	Otherwise *Share `json:"otherwise"`
}

// Spent is one side's figure of a measure or a price that the scene names.
type Spent struct {
	Label  string  `json:"label"`
	Figure string  `json:"figure"`
	Part   float64 `json:"part"` // of the highest figure in the same unit
}

// Leaving is the lesson's own run, which an address names while a knob or a cure shows another.
type Leaving struct {
	Variant string   `json:"variant"`
	Seed    uint64   `json:"seed"`
	Changed []string `json:"changed"` // settings, as key:value
}

// Job is some seeds that are to be run. It comes back with their results.
type Job struct {
	Text     string            `json:"text"` // of the scene
	Variant  string            `json:"variant"`
	Settings map[string]string `json:"settings"`
	First    uint64            `json:"first"`
	Seeds    int               `json:"seeds"`
	Idle     bool              `json:"idle"` // nobody waits for it, so it is worth no worker
	Knob     bool              `json:"knob"` // it is for a bar of the knob, whose runs may end at their verdict
	Results  []scenes.Result   `json:"results,omitempty"`
}
