package incidents

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"tabletop/replay/internal/infer/claim"
)

func TestAnOutageIsNotBlamedOnACrashAfterItsEnd(t *testing.T) {
	const second = 1_000_000
	first := claim.New(claim.Crashed).Of(0).During(10*second, 60*second)
	later := claim.New(claim.Crashed).Of(1).During(20*second, 60*second)
	faults := claim.Claims{first, later}
	brief := claim.New(claim.NoLeader).During(10*second, 12*second)
	long := claim.New(claim.NoLeader).During(10*second, 30*second)

	assert.Equal(t, claim.Claims{first}, notAfter(faults, claim.Claims{brief}))
	assert.Equal(t, faults, notAfter(faults, claim.Claims{long}))
}
