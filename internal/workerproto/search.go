package workerproto

// Search asks the worker to search a scene for failures, or to list the choices for such a search.
type Search struct {
	Text     string            `json:"text"` // the text of the scene file
	Variant  string            `json:"variant"`
	Settings map[string]string `json:"settings"`
	Find     string            `json:"find"`
	Faults   []string          `json:"faults"`
	From     uint64            `json:"from"`
	Runs     uint64            `json:"runs"`
}

// SearchChoices lists the failures that a search of the scene can look for, and the faults that it can inject.
type SearchChoices struct {
	Targets  []string      `json:"targets"`
	Families []FaultFamily `json:"families"`
	// Guarantees explains, for each kind of failure in Targets that these settings should rule out, why they do.
	Guarantees map[string]Guarantee `json:"guarantees"`
}

// Guarantee explains why a search is expected to find no failure, and which settings would allow one.
type Guarantee struct {
	Because string      `json:"because"`
	Undrawn string      `json:"undrawn"` // known failures that the search cannot find, as text
	Weaker  []Weakening `json:"weaker"`
}

// Weakening is a set of settings that gives up a guarantee, with the faults that then find a failure quickly.
type Weakening struct {
	Settings map[string]string `json:"settings"`
	Text     string            `json:"text"`
	Faults   []string          `json:"faults"`
}

// FaultFamily is a group of faults that the user turns on or off together.
type FaultFamily struct {
	Name  string   `json:"name"`
	Verbs []string `json:"verbs"`
}

// SearchResult is how a search ended.
type SearchResult struct {
	Runs    uint64 `json:"runs"`
	Aborted uint64 `json:"aborted"` // how many runs were ended by a failed check inside a node
	Scene   string `json:"scene"`   // a scene file that reproduces the failure; empty if none was found
	Cures   []Cure `json:"cures"`
	Undrawn string `json:"undrawn"` // known failures that this search cannot find, as text
	// Seeds is the number of other seeds with which the found scene was rerun. Failing is how many of those runs failed
	// too.
	Seeds     int    `json:"seeds"`
	Failing   int    `json:"failing"`
	Cause     string `json:"cause"`     // such as "a stale leader"; empty if the cause is not known
	Resembles string `json:"resembles"` // the id of the lesson with that cause, empty for none
}

// Cure is a proposed fix for the failure that a search found: a variant of the found scene that sets Key to Value.
type Cure struct {
	Variant string `json:"variant"`
	Key     string `json:"key"`
	Value   string `json:"value"`
}
