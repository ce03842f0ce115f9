package logfs

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"tabletop/replay/source"
)

// zeros is an endless reader of zero bytes.
type zeros struct{ read int }

func (z *zeros) Read(b []byte) (int, error) {
	clear(b)
	z.read += len(b)
	return len(b), nil
}

// A spooled stream can be read again. An endless stream of zeros is abandoned, and a long stream is not kept in memory.
func TestSpool(t *testing.T) {
	endless := &zeros{}
	f, err := spool(endless)
	require.NoError(t, err)
	require.Less(t, endless.read, 4<<20)
	require.Positive(t, f.Size)

	line := strings.Repeat("x", 99) + "\n"
	for _, n := range []int{1, 20_000, 700_000} { // 100 B, 2 MB, 70 MB
		long := strings.NewReader(strings.Repeat(line, n))
		f, err := spool(long)
		require.NoError(t, err)
		require.Equal(t, int64(100*n), f.Size)
		b := make([]byte, 100)
		_, err = f.ReadAt(b, f.Size-100)
		require.NoError(t, err)
		require.Equal(t, line, string(b))
		_, held := f.ReaderAt.(*bytes.Reader)
		require.Equal(t, n < 700_000, held)
		Close([]source.File{f})
	}
}

// A file is read only once, even if it is given under several names.
func TestAFileOfTwoNames(t *testing.T) {
	dir := t.TempDir()
	t.Chdir(dir)
	line := `{"op":"client","client":"c","what":"open ` +
		`t","begin":"2026-11-21T12:00:00Z","time":"2026-11-21T12:00:01Z","ok":true}` + "\n"
	require.NoError(t, os.WriteFile("h.ndjson", []byte(line), 0o600))
	require.NoError(t, os.Symlink("h.ndjson", "link.ndjson"))
	files, unread, err := Collect([]string{"h.ndjson", "./h.ndjson", filepath.Join(dir, "h.ndjson"), "link.ndjson", "."}, nil)
	defer Close(files)
	require.NoError(t, err)
	require.Empty(t, unread)
	require.Len(t, files, 1)
}
