package chart

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"tabletop/engine/trace"
	"tabletop/engine/trace/chronicle"
)

func TestWhichLanesFit(t *testing.T) {
	lane := func(name string, look chronicle.Look, from, to trace.Time) chronicle.Lane {
		return chronicle.Lane{Name: name, Bars: []chronicle.Bar{{Span: chronicle.Span{From: from, To: to}, Label: "down", Look: look}}}
	}
	down := func(name string, from, to trace.Time) chronicle.Lane {
		l := lane(name, chronicle.Down.Look(), from, to)
		l.Node = 1
		return l
	}
	blamed := func(l chronicle.Lane) chronicle.Lane {
		l.Blamed = true
		return l
	}
	tablets := lane("Tablets", chronicle.Look(chronicle.Unavailable), 100, 400)
	masters := lane("Masters", chronicle.Look(chronicle.NoLeader), 90, 100)
	for name, test := range map[string]struct {
		lanes []chronicle.Lane
		want  []string
	}{
		"all": {[]chronicle.Lane{tablets, down("t1", 0, 10), down("t2", 0, 10)}, []string{"Tablets", "t1", "t2"}},
		"the faults behind the longest harm": {
			[]chronicle.Lane{tablets, masters, down("m1", 90, 200), down("t1", 0, 1000), down("t3", 100, 400)},
			[]string{"Tablets", "t1", "t3"},
		},
		"the cause before a longer fault": {
			[]chronicle.Lane{tablets, down("t1", 0, 1000), blamed(down("t2", 100, 150)), blamed(down("t3", 120, 400))},
			[]string{"Tablets", "t2", "t3"},
		},
		"more causes than lanes": {
			[]chronicle.Lane{tablets, blamed(down("t1", 0, 1000)), blamed(down("t2", 100, 150)), blamed(down("t3", 120, 400))},
			[]string{"Tablets", "t1", "Nodes"},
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
