package scenes

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"tabletop/engine/trace"
)

func TestACarriedStopKeepsItsWaitingRequests(t *testing.T) {
	waiting := []trace.WaitingRequest{{Node: "m1", Name: "CreateTable", Waited: 5}}
	var carrier trace.Trace
	carrier.Header.Lesson = &trace.Lesson{Stops: []trace.Stop{{Turn: &trace.TurningPoint{Waiting: waiting}}}}
	assert.Equal(t, waiting, CarriedStops(&carrier)[0].Focus().Waiting)
}
