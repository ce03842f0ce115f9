package query

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"tabletop/engine/trace"
)

func TestHealthAcrossCuts(t *testing.T) {
	cut := func(a, b trace.NodeID) LinkFault { return LinkFault{A: a, B: b, Severed: true} }
	for name, c := range map[string]struct {
		third  ReplicaStatus
		faults []LinkFault
		want   Health
	}{
		"a slow link":                      {faults: []LinkFault{{A: 1, B: 2}}, want: Healthy},
		"one voter still reaches all":      {faults: []LinkFault{cut(1, 2)}, want: Healthy},
		"one voter is cut off":             {faults: []LinkFault{cut(1, 2), cut(1, 3)}, want: UnderReplicated},
		"the two that run are cut apart":   {third: ServerDown, faults: []LinkFault{cut(2, 1)}, want: Unavailable},
		"no voter reaches any other voter": {faults: []LinkFault{cut(1, 2), cut(1, 3), cut(2, 3)}, want: Unavailable},
	} {
		status := TabletStatus{Wanted: 3, Replicas: []TabletReplica{
			{Server: 1, Voter: true}, {Server: 2, Voter: true}, {Server: 3, Voter: true, Status: c.third},
		}}
		assert.Equal(t, c.want, status.healthAcross(c.faults, nil), name)
	}
}
