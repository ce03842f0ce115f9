package formats

import (
	"compress/bzip2"
	"io"

	"github.com/klauspost/compress/flate"
	"github.com/klauspost/compress/gzip"
	"github.com/klauspost/compress/zstd"
	"github.com/mikelolasagasti/xz"
)

// maxWindow is how far back a zstd stream may refer, in bytes. zstd without --long or --ultra needs 8 MiB.
const maxWindow = 32 << 20

// unpackGzip unpacks gzip, also several streams behind each other, as logrotate and pigz write them.
func unpackGzip(packed io.Reader) (io.Reader, error) { return gzip.NewReader(packed) }

// unpackDeflate unpacks what zips hold.
func unpackDeflate(packed io.Reader) (io.Reader, error) { return flate.NewReader(packed), nil }

// unpackZstd unpacks zstd, also several frames behind each other.
func unpackZstd(packed io.Reader) (io.Reader, error) {
	return zstd.NewReader(packed, zstd.WithDecoderConcurrency(1), zstd.WithDecoderLowmem(true),
		zstd.WithDecoderMaxWindow(maxWindow), zstd.WithDecoderMaxMemory(1<<62))
}

// unpackXZ unpacks xz, also several streams behind each other.
func unpackXZ(packed io.Reader) (io.Reader, error) {
	const dictionary = 64 << 20 // what xz -9 uses
	return xz.NewReader(packed, dictionary)
}

// unpackBzip2 unpacks bzip2, also several streams behind each other.
func unpackBzip2(packed io.Reader) (io.Reader, error) { return bzip2.NewReader(packed), nil }
