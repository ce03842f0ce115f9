package unittest

import (
	"regexp"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/replay/internal/read/stamp"
)

// FuzzISO checks that ISO agrees with time.Parse. It also checks that Leading and Duration cope with the same input.
func FuzzISO(f *testing.F) {
	for _, s := range []string{
		"2026-11-21T05:18:42.549Z", "2024-02-29T23:59:59+05:30", "2023-02-29T00:00:00Z", "0000-02-29T00:00:00Z",
		"May  6 10:00:00 a", "1.5e+06us",
	} {
		f.Add(s)
	}
	strict := regexp.MustCompile(`^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?(Z|[-+][01]\d:[0-5]\d)$`)
	f.Fuzz(func(t *testing.T, s string) {
		_, rest, _ := stamp.Leading([]byte(s))
		require.LessOrEqual(t, len(rest), len(s))
		require.GreaterOrEqual(t, stamp.Duration([]byte(s)), int64(-1))
		got, ok := stamp.ISO([]byte(s))
		if want, err := time.Parse(time.RFC3339Nano, s); strict.MatchString(s) {
			require.Equal(t, err == nil, ok)
			if ok {
				require.True(t, got.Zoned)
				require.Equal(t, want.UnixMicro(), got.At)
			}
		}
	})
}

func TestDuration(t *testing.T) {
	for written, want := range map[string]int64{
		"1h2m3.5s": 3_723_500_000, "416.079µs": 416, "1.25e+06us": 1_250_000,
		"1e+99s": -1, "-1s": -1, "5": -1, "": -1,
	} {
		assert.Equal(t, want, stamp.Duration([]byte(written)), written)
	}
}
