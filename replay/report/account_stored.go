package report

import (
	"encoding/json"
	"slices"
	"strings"

	"tabletop/engine/trace/chronicle"
	"tabletop/replay/internal/withdrawn"
)

// All versions have the same fields. In the first, a next step could prescribe a repair. In the first two, a next step
// or a cure could link to one. The content of advice decides whether it is kept, as it does in a trace.
const (
	oldestAccount  = 1
	accountVersion = 3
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
// a post-mortem can still be shown without its account. Advice that is unsafe is withdrawn.
func ReadAccount(text json.RawMessage) *Account {
	var s storedAccount
	err := json.Unmarshal(text, &s)
	if err != nil || s.Version < oldestAccount || s.Version > accountVersion {
		return nil
	}
	s.withdrawAdvice()
	s.Chart.renameLooks()
	return &s.Account
}

func (s *storedAccount) withdrawAdvice() {
	if step := s.NextStep; step != nil {
		s.NextStep = &NextStep{Text: withdrawn.Text(step.Text), Link: withdrawn.Link(step.Link)}
	}
	if s.Rehearsal == nil {
		return
	}
	for _, row := range s.Rehearsal.Rows {
		for i, cell := range row {
			if strings.HasPrefix(cell, "https://") {
				row[i] = withdrawn.Link(cell)
			}
		}
	}
}

// formerLooks has the looks that stored charts may have under another name. One that no chart draws any more has none.
var formerLooks = map[chronicle.Look]chronicle.Look{
	"serving":          "",
	"presumably-leads": chronicle.Leads,
	"knows-no-leader":  chronicle.Look(chronicle.KnowsNoLeader),
	"serves-nobody":    chronicle.Look(chronicle.AnswersNoReads),
	"failed":           chronicle.Look(chronicle.FailedRequests),
	"wrong":            chronicle.Look(chronicle.WrongAnswers),
}

func (c *Chart) renameLooks() {
	if c == nil {
		return
	}
	for _, lane := range c.Lanes {
		for i, bar := range lane.Bars {
			if look, isFormer := formerLooks[bar.Look]; isFormer {
				lane.Bars[i].Look = look
			}
		}
	}
}
