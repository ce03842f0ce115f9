package chart

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"tabletop/engine/trace"
	"tabletop/internal/chronicle"
)

func TestWhichLanesFit(t *testing.T) {
	lane := func(name string, of chronicle.Subject, severity chronicle.Severity, from, to trace.Time) chronicle.Lane {
		bar := chronicle.Bar{Span: chronicle.Span{From: from, To: to}, Label: "down", Severity: severity}
		return chronicle.Lane{Name: name, Of: of, Bars: []chronicle.Bar{bar}}
	}
	down := func(name string, from, to trace.Time) chronicle.Lane {
		return lane(name, chronicle.OfNode, chronicle.Out, from, to)
	}
	tablets := lane("Tablets", chronicle.OfTable, chronicle.Harm, 100, 400)
	masters := lane("Masters", chronicle.OfCluster, chronicle.Harm, 90, 100)
	for name, test := range map[string]struct {
		lanes []chronicle.Lane
		want  []string
	}{
		"all": {[]chronicle.Lane{tablets, down("t1", 0, 10), down("t2", 0, 10)}, []string{"Tablets", "t1", "t2"}},
		"the faults behind the longest harm": {
			[]chronicle.Lane{tablets, masters, down("m1", 90, 200), down("t1", 0, 1000), down("t3", 100, 400)},
			[]string{"Tablets", "t1", "t3"},
		},
		"nodes that fail together": {
			[]chronicle.Lane{tablets, masters, down("t1", 100, 400), down("t3", 101, 400)}, []string{"Tablets", "Masters", "t1, t3"},
		},
		"nodes that fail in turn": {
			[]chronicle.Lane{tablets, masters, down("t1", 100, 200), down("t2", 250, 300), down("t3", 350, 400)},
			[]string{"Tablets", "Masters", "Nodes"},
		},
	} {
		var names []string
		for _, l := range fit(test.lanes, 3, 1000) {
			names = append(names, l.Name)
		}
		assert.Equal(t, test.want, names, name)
	}
}
