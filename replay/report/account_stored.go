package report

import (
	"encoding/json"
	"slices"
)

const accountVersion = 1

type storedAccount struct {
	Version int `json:"version"`
	Account
}

// Stored returns an account as a post-mortem keeps it: without steps or lines, as its stops tell those and may be edited.
func (a Account) Stored() json.RawMessage {
	const mostOthers = 5
	a.Steps, a.Lines = nil, nil
	a.More += max(0, len(a.Others)-mostOthers)
	a.Others = a.Others[:min(len(a.Others), mostOthers)]
	a.Parts = slices.Clone(a.Parts)
	for i := range a.Parts {
		a.Parts[i].Refs = nil
	}
	text, _ := json.Marshal(storedAccount{accountVersion, a}) // of strings and numbers, which cannot fail
	return text
}

// ReadAccount reads what Stored has written. It returns nil for nothing, and for what is damaged or of a later version:
// a post-mortem can be shown without it.
func ReadAccount(text json.RawMessage) *Account {
	var s storedAccount
	err := json.Unmarshal(text, &s)
	if err != nil || s.Version != accountVersion {
		return nil
	}
	return &s.Account
}
