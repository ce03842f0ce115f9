package report

import (
	"encoding/json"
	"slices"

	"tabletop/replay/internal/withdrawn"
)

// Both versions have the same fields. In the first, a next step could prescribe a repair.
const (
	accountWithRepairs = 1
	accountVersion     = 2
)

type storedAccount struct {
	Version int `json:"version"`
	Account
}

// Stored encodes an account for saving in a post-mortem. It omits the steps and log lines, because the post-mortem has
// its own editable copy of them.
func (a Account) Stored() json.RawMessage {
	const maxOthers = 5
	a.Observations, a.Steps, a.Lines = nil, nil, nil
	a.More += max(0, len(a.Others)-maxOthers)
	a.Others = a.Others[:min(len(a.Others), maxOthers)]
	a.Parts = slices.Clone(a.Parts)
	for i := range a.Parts {
		a.Parts[i].Refs = nil
	}
	// Marshal cannot fail, because an account holds only plain data.
	text, _ := json.Marshal(storedAccount{accountVersion, a})
	return text
}

// ReadAccount decodes the result of Stored. It returns nil if the text is empty, damaged or of a later version, because
// a post-mortem can still be shown without its account. A next step of the first version is withdrawn.
func ReadAccount(text json.RawMessage) *Account {
	var s storedAccount
	err := json.Unmarshal(text, &s)
	if err != nil || s.Version < accountWithRepairs || s.Version > accountVersion {
		return nil
	}
	if s.Version == accountWithRepairs && s.NextStep != nil {
		s.NextStep = &NextStep{Text: withdrawn.Notice, Link: withdrawn.Link(s.NextStep.Link)}
	}
	return &s.Account
}
