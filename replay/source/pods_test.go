package source

import (
	"bytes"
	"testing"

	"github.com/stretchr/testify/require"
)

func FuzzDumpSections(f *testing.F) {
	f.Add([]byte("==== START logs for container a of pod n/p ====\nx\ny" +
		"==== END logs for container a of pod n/p ====\n" +
		"==== START logs for container b of pod n/p ====\nz"))
	f.Fuzz(func(t *testing.T, dump []byte) {
		end := int64(0)
		for _, s := range dumpSections(bytes.NewReader(dump)) {
			require.Less(t, end, s.from)
			require.LessOrEqual(t, s.from, s.to)
			end = s.to
		}
		require.LessOrEqual(t, end, int64(len(dump)))
	})
}
