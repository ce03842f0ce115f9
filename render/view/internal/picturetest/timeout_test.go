package picturetest

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/render/draw"
	"tabletop/render/view"
	"tabletop/scenes"
)

// electionsOf runs a cluster whose first leader crashes and whose second leader is cut off. Every campaign starts from
// an election timeout, not from a command.
func electionsOf(t *testing.T, system, settings string, seed uint64) *lesson {
	kind := map[string]string{"kudu": "masters", "etcd": "members"}[system]
	sc, err := scenes.Parse("elections.scene", fmt.Appendf(nil, `-- scene --
id elections
title Elections
system %s
-- cluster --
%s A B C
-- variants --
default clean linearizable %s Any.
-- script --
wait 12s
let first = leader
crash first
wait 12s
restart first
wait 3s
isolate leader
wait 12s
`, system, kind, settings))
	require.NoError(t, err)
	l, err := play(sc, scenes.Options{Seed: seed})
	require.NoError(t, err)
	return l
}

// arcs returns the length of the arc that shows each node's election timeout at a given time, as a fraction of a full
// circle.
func arcs(m *view.Model, last trace.EventID, at trace.Time) map[trace.NodeID]float32 {
	m.Cursor.Seek(last)
	m.At, m.Focus.Omit = at, query.OmitCatalog
	p, all := pictureOf(m, desktop), map[trace.NodeID]float32{}
	for _, op := range p.Ops {
		for _, place := range p.Places {
			if op.Kind == draw.ArcOp && op.At == place.At {
				all[place.Node] = op.To - op.From
			}
		}
	}
	return all
}

func TestAnArcIsEmptyWhenItsNodeCampaignsAndWasTheShortestBefore(t *testing.T) {
	const earlier = 50_000
	for _, c := range []struct{ system, settings string }{
		{"kudu", "profile=kudu"}, {"kudu", "profile=kudu prevote=false machine=slow-build"},
		{"kudu", "profile=etcd prevote=false"}, {"kudu", "profile=etcd prevote=true"},
		{"etcd", "prevote=false"}, {"etcd", "prevote=true"},
	} {
		campaigns, compared := 0, 0
		for seed := uint64(1); seed <= 12; seed++ {
			l := electionsOf(t, c.system, c.settings, seed)
			m, tr := l.model(), l.Story.Trace
			for id, e := range tr.Events {
				if e.Kind != trace.Campaign && e.Kind != trace.PreCampaign {
					continue
				}
				where, last := fmt.Sprint(c, ", seed ", seed, ", event ", id), trace.EventID(id-1)
				// Go back to before this instant, because starting the campaign also resets the timeout.
				for tr.TimeOf(last) == e.At {
					last--
				}
				atEnd := arcs(m, last, e.At)
				// Only a follower has an arc.
				if role, _, _ := m.State().Role(e.Node, m.Group); role != trace.Follower {
					continue
				}
				campaigns++
				require.Zero(t, atEnd[e.Node], where)

				before := arcs(m, tr.At(e.At-earlier), e.At-earlier)
				if e.At < earlier || before[e.Node] == 0 {
					continue
				}
				compared++
				for other, arc := range before {
					stillWaits := atEnd[other] > 0 && atEnd[other] < arc
					assert.False(t, stillWaits && arc < before[e.Node], where)
				}
			}
		}
		assert.Greater(t, campaigns, 30, c)
		assert.Greater(t, compared, campaigns*2/3, "%v: shortly before, the arc is there", c)
	}
}
