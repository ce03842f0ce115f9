package report

import (
	"strconv"

	"tabletop/engine/check"
)

// Caveat is an assumption behind the linearizability verdict, or a reason why there is no verdict, with its lines.
type Caveat struct {
	Kind check.CaveatKind `json:"kind"`
	Text string           `json:"text"`
	Refs []Ref            `json:"refs"`
}

// String returns the text and the first few lines.
func (c Caveat) String() string {
	var places []string
	for _, r := range c.Refs {
		places = append(places, r.File+":"+strconv.Itoa(r.Line))
	}
	return check.Caveat{Text: c.Text}.At(places)
}
