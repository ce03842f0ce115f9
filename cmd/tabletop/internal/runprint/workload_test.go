package runprint

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/scenes"
)

const pausedTabletLeader = `-- scene --
id      own
title   A tablet's leader is paused under a workload
system  kudu
source  no ticket
mode    sandbox

-- cluster --
masters  M1 M2 M3
servers  ts-1 ts-2 ts-3
clients  client

-- variants --
default  clean  linearizable  The table orders has three tablets.

-- settings --
machine  idle

-- script --
lead M1
wait 3s
create-table orders hash=3
wait 4s
workload orders
wait 1.1s
pause leader of orders #2
wait 7s
`

func TestAWorkloadIsCountedAndOnlyItsFailuresAreListed(t *testing.T) {
	scene, err := scenes.Parse("own.scene", []byte(pausedTabletLeader))
	require.NoError(t, err)
	run, err := scene.Run(scenes.Options{})
	require.NoError(t, err)

	var out strings.Builder
	writeOperations(&out, run.Trace)
	counted, listed, _ := strings.Cut(out.String(), "\nOperations\n")
	assert.Regexp(t, `open orders +9 +0 `, counted)
	assert.Regexp(t, `write orders #2 +\d+ +1 +5\.2\d s`, counted)
	assert.Regexp(t, `write orders #2 .* TimedOut`, listed)
	assert.Equal(t, 1, strings.Count(listed, "OK"), "only the create")
}
