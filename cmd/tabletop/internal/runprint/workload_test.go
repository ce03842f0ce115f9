package runprint

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/scenes"
)

func TestAWorkloadIsCountedAndOnlyItsFailuresAreListed(t *testing.T) {
	sandbox, err := scenes.Find("sandbox-kudu")
	require.NoError(t, err)
	script := "wait 4s\nworkload orders\nwait 1.1s\npause leader of orders #2\nwait 7s\n"
	scene, err := scenes.Parse("own.scene", []byte(strings.Replace(sandbox.Text, "wait 4s\n", script, 1)))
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
