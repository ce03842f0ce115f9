package protocol

// Trouble is something that is still wrong in a live run.
type Trouble struct {
	Text    string `json:"text"`    // what is wrong, and what that costs or risks
	Outlook string `json:"outlook"` // a sentence that says whether it will pass
	Grave   bool   `json:"grave"`   // whether some requests cannot succeed now
	Passes  bool   `json:"passes"`  // whether the cost or the risk ends without the user
	// Repair is the label of a button that ends the trouble, or "". The intent "repair" takes its Commands.
	Repair   string   `json:"repair"`
	Commands []string `json:"commands,omitempty"`
}

// SettingChange is a change that "Try a change" offers.
type SettingChange struct {
	Key   string `json:"key"`
	Value string `json:"value"`
	Label string `json:"label"` // a phrase such as "with heartbeats every 2 s"
}

// WhatIf is the result of repeating the user's actions with one setting changed.
type WhatIf struct {
	Sentence string `json:"sentence"`
	Note     string `json:"note"`     // in how many other seeds the result is the same
	Counting bool   `json:"counting"` // whether other seeds are still being run
}
