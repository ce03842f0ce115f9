package report

import (
	"strconv"

	"tabletop/engine/check"
)

// Caveat is an assumption that the linearizability verdict depends on, or a reason why there is no verdict.
type Caveat struct {
	Kind check.CaveatKind `json:"kind"`
	Text string           `json:"text"`
	Refs []Ref            `json:"refs"`
}

// String returns the caveat's text, with the file and line number of its first few references.
func (c Caveat) String() string {
	var places []string
	for _, r := range c.Refs {
		places = append(places, r.File+":"+strconv.Itoa(r.Line))
	}
	return check.Caveat{Text: c.Text}.At(places)
}
