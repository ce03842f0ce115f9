package scenes

import (
	"os"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// The stops of these scenes say what a real Kudu did under the same faults, or what its source does.
func TestTheModelDoesWhatKuduDoes(t *testing.T) {
	t.Parallel()
	for _, name := range []string{"no-majority", "failed-write", "master-wiped"} {
		text, err := os.ReadFile("testdata/" + name + ".scene")
		require.NoError(t, err)
		s, err := Parse(name, text)
		require.NoError(t, err)
		r := run(t, s, Options{})
		require.NotEmpty(t, r.Stops)
		for _, stop := range r.Stops {
			assert.True(t, stop.Occurred, "%s Instead: %s", stop.Caption, stop.Instead)
		}
		assert.True(t, r.AsDocumented, name)
	}
}
