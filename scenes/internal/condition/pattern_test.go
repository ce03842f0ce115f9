package condition

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestPatterns(t *testing.T) {
	for _, c := range []struct {
		pattern, text string
		want          bool
	}{
		{"v1", "v1", true}, {"v1", "v12", false}, {"v1*", "v12", true}, {"*", "", true}, {"", "", true}, {"", "x", false},
		{"task/*", "table/x", false}, {"*try*no leader", "alter ab12, try 6: no leader", true}, {"a*a", "a", false},
		{"a*b*c", "abbc", true}, {"a*b*c", "acb", false}, {"**", "x", true}, {"*of 7*", "3 of 7 tablets", true},
	} {
		require.Equalf(t, c.want, Matches(c.pattern, c.text), "%q %q", c.pattern, c.text)
	}
}
