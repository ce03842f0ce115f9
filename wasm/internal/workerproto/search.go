package workerproto

// Search asks for a search of a scene, or for what one could be asked.
type Search struct {
	Text     string            `json:"text"` // of the scene
	Variant  string            `json:"variant"`
	Settings map[string]string `json:"settings"`
	Find     string            `json:"find"`
	Faults   []string          `json:"faults"`
	From     uint64            `json:"from"`
	Runs     uint64            `json:"runs"`
}

// SearchChoices are the targets and the faults that a scene's system has.
type SearchChoices struct {
	Targets  []string      `json:"targets"`
	Families []FaultFamily `json:"families"`
	// Guarantees has, by target, why a search with these settings is expected to find nothing.
	Guarantees map[string]Guarantee `json:"guarantees"`
}

// Guarantee is why some settings are expected to hold, and what to weaken.
type Guarantee struct {
	Because string      `json:"because"`
	Undrawn string      `json:"undrawn"` // as in SearchResult
	Weaker  []Weakening `json:"weaker"`
}

// Weakening is some settings that give up a guarantee, and the faults that then find a failure soon.
type Weakening struct {
	Settings map[string]string `json:"settings"`
	Text     string            `json:"text"`
	Faults   []string          `json:"faults"`
}

// FaultFamily is some faults that are allowed together.
type FaultFamily struct {
	Name  string   `json:"name"`
	Verbs []string `json:"verbs"`
}

// SearchResult is how a search ended.
type SearchResult struct {
	Runs    uint64 `json:"runs"`
	Aborted uint64 `json:"aborted"` // runs that a node's own check ended
	Scene   string `json:"scene"`   // the file of what was found, empty for nothing
	Cures   []Cure `json:"cures"`
	Undrawn string `json:"undrawn"` // failures that are known, and that the search cannot find
	// What was found fails with Failing of Seeds other seeds too.
	Seeds     int    `json:"seeds"`
	Failing   int    `json:"failing"`
	Cause     string `json:"cause"`     // as "a stale leader", empty if it is not known
	Resembles string `json:"resembles"` // the id of the lesson with that cause, empty for none
}

// Cure is a variant of a find, and the setting that it changes.
type Cure struct {
	Variant string `json:"variant"`
	Key     string `json:"key"`
	Value   string `json:"value"`
}
