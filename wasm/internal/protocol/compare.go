package protocol

import (
	"tabletop/engine/trace"
	"tabletop/scenes"
)

// Knob describes the screen on which the learner drags one setting. The run that is shown uses Value for that setting.
type Knob struct {
	Key     string `json:"key"`
	Value   string `json:"value"`
	Bars    []Bar  `json:"bars"`
	Label   string `json:"label"`   // the text that is written before a value
	Caption string `json:"caption"` // the sentence that asks the learner to drag; may be empty
	// Conditions is a text that says how the knob's runs differ from the lesson's run, and which real cluster was
	// measured for comparison.
	Conditions string `json:"conditions"`
	BadName    string `json:"bad_name"`
	RealName   string `json:"real_name,omitempty"` // the real cluster whose counts appear in Bar.Real
	// With is the sentence of Conditions that describes the special settings of all the knob's runs.
	With string `json:"with,omitempty"`
	// OtherRoles is the sentence of Conditions that warns if the shown run gives roles to other nodes than the lesson.
	OtherRoles string `json:"other_roles,omitempty"`
	CostName   string `json:"cost_name,omitempty"` // the name of what Bar.CostUs measures, if costs are charted
	// ByChance says that chance decides how the runs end. The outcomes then have a dot for each run, and otherwise a picture.
	ByChance bool `json:"by_chance"`
	// Of is how many runs are counted at each value of the knob, once counting is complete.
	Of       int    `json:"of"`
	Sentence string `json:"sentence"` // a sentence about the outcome of the shown run
	Bad      bool   `json:"bad"`      // whether the shown run goes wrong
	Chosen   bool   `json:"chosen"`   // whether the viewer picked the seed; false for a typical or a dragged run
	Other    uint64 `json:"other"`    // the seed of a run with the opposite outcome; 0 if none is known
}

// Bar counts how many runs go wrong at one value of a knob. The runs use the seeds from 1 upwards.
type Bar struct {
	Value  string     `json:"value"`
	Runs   int        `json:"runs"`
	Bad    int        `json:"bad"`
	Label  string     `json:"label"`
	CostUs trace.Time `json:"cost_us,omitempty"` // the median failover time; 0 if most runs end before it is known
	Real   *Share     `json:"real,omitempty"`    // the counts measured on a real cluster, if there are any
}

// Share counts some runs, and how many of them went wrong.
type Share struct {
	Runs int `json:"runs"`
	Bad  int `json:"bad"`
}

// Pair describes the screens of a cure, which play a run with a change and then compare it with the original run. The
// rest of the State describes the changed run.
type Pair struct {
	// Step is the number of the screen that is shown, from 1 to Steps. The last one has the two outcomes.
	Step  int `json:"step"`
	Steps int `json:"steps"`
	// Caption is the sentence of the stop that is played. It is empty for a race diagram and for the outcomes.
	Caption  string `json:"caption"`
	Original Side   `json:"original"`
	Changed  Side   `json:"changed"`
	Sentence string `json:"sentence"`
	// Parts is the number of the first stop at which the two runs differ, or 0 if there is none.
	Parts   int    `json:"parts"`
	Parting string `json:"parting"`
	Price   string `json:"price"` // what the change costs, as text; empty while that is not known
	// Assumes says what the fix relies on that the simulated runs cannot check.
	Assumes    string `json:"assumes"`
	Conditions string `json:"conditions"` // how the two runs differ from the lesson's run
	// Arranged describes the special settings under which both variants' seeds are counted. It is empty if there are
	// none.
	Arranged string `json:"arranged"`
	// OtherRoles warns if a role, such as leader, belongs to a different node in the shown runs than in the lesson.
	OtherRoles string `json:"other_roles"`
	Shown      string `json:"shown"`  // "both" for the outcomes, and otherwise "original" or "changed"
	Chosen     bool   `json:"chosen"` // whether the viewer picked the seed
	// Dragged says that the runs follow the handle of a race. They are then not among those that are counted.
	Dragged bool `json:"dragged"`
	// ByChance says that chance decides how the runs end. The outcomes then have a dot for each run, and otherwise a picture.
	ByChance bool `json:"by_chance"`
	// Of is how many runs are counted for each of the two variants, once counting is complete.
	Of int `json:"of"`
}

// Side is one of the two runs of a Pair, with the results of its variant's first seeds.
type Side struct {
	Variant  string  `json:"variant"`
	Title    string  `json:"title"`
	Stop     int     `json:"stop"`
	Sentence string  `json:"sentence"`
	BadName  string  `json:"bad_name"`
	Share    string  `json:"share"`
	Bad      []bool  `json:"bad"` // whether each run went wrong; index 0 is seed 1
	Costs    []Spent `json:"costs"`
	Race     *Race   `json:"race"`
	// Told says who got the Answers. Both are empty until the outcomes are shown.
	Told    string    `json:"told"`
	Answers []Outcome `json:"answers"`
	// Otherwise counts the variant's bad runs under the lesson's own settings. It is set only if the main counts use
	// special settings, which Pair.Arranged describes.
	Otherwise *Share `json:"otherwise"`
}

// Spent is a measurement, such as a read's duration, for one of the two variants that the cure screen compares.
type Spent struct {
	Label  string  `json:"label"`
	Figure string  `json:"figure"`
	Part   float64 `json:"part"` // the figure as a fraction of the highest figure in the same unit
}

// Leaving identifies the lesson's own run. The page's address keeps naming that run while a knob or a cure shows
// another.
type Leaving struct {
	Variant string   `json:"variant"`
	Seed    uint64   `json:"seed"`
	Changed []string `json:"changed"` // the settings that differ from their defaults, as key:value
}

// Job is a range of seeds to run. The same struct is sent back with Results filled in.
type Job struct {
	Text     string            `json:"text"` // the text of the scene file
	Variant  string            `json:"variant"`
	Settings map[string]string `json:"settings"`
	First    uint64            `json:"first"`
	Seeds    int               `json:"seeds"`
	Idle     bool              `json:"idle"` // whether the job is background work that needs no worker
	// Knob says that the job counts the bad runs at one value of a knob. Such a run may end as soon as it is known
	// whether it is bad.
	Knob    bool            `json:"knob"`
	Results []scenes.Result `json:"results,omitempty"`
}
