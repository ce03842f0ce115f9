package unittest

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
)

func TestHealthAcrossCuts(t *testing.T) {
	cut := func(a, b trace.NodeID) query.LinkFault { return query.LinkFault{A: a, B: b, Severed: true} }
	for name, c := range map[string]struct {
		third  query.ReplicaStatus
		faults []query.LinkFault
		want   query.Health
	}{
		"a slow link":                      {faults: []query.LinkFault{{A: 1, B: 2}}, want: query.Healthy},
		"one voter still reaches all":      {faults: []query.LinkFault{cut(1, 2)}, want: query.Healthy},
		"one voter is cut off":             {faults: []query.LinkFault{cut(1, 2), cut(1, 3)}, want: query.UnderReplicated},
		"the two that run are cut apart":   {third: query.ServerDown, faults: []query.LinkFault{cut(2, 1)}, want: query.Unavailable},
		"no voter reaches any other voter": {faults: []query.LinkFault{cut(1, 2), cut(1, 3), cut(2, 3)}, want: query.Unavailable},
	} {
		status := query.TabletStatus{Wanted: 3, Replicas: []query.TabletReplica{
			{Server: 1, Voter: true}, {Server: 2, Voter: true}, {Server: 3, Voter: true, Status: c.third},
		}}
		assert.Equal(t, c.want, status.HealthAcross(c.faults, nil), name)
	}
}
