package logreader

import (
	"bytes"
	"compress/gzip"
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/internal/workerproto"
	"tabletop/replay/report"
	"tabletop/replay/source"
)

func TestCitedLinesAreFoundInAPackedLogOfSeveralRegions(t *testing.T) {
	var packed bytes.Buffer
	w := gzip.NewWriter(&packed)
	for i := range 40_000 {
		fmt.Fprintf(w, "line %d of a log that is long enough to have several regions\n", i+1)
	}
	require.NoError(t, w.Close())
	d := &Desk{files: []source.File{{Name: "a.log.gz", Size: int64(packed.Len()), ReaderAt: bytes.NewReader(packed.Bytes())}}}
	assert.Equal(t, []workerproto.Line{
		{File: "a.log.gz", Line: 39_999, Text: "line 39999 of a log that is long enough to have several regions"},
		{File: "gone", Line: 1},
	},
		d.cited([]report.Ref{{File: "a.log.gz", Line: 39_999}, {File: "gone", Line: 1}}))
}
