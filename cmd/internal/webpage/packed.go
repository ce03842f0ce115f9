package webpage

import (
	"bytes"
	"compress/gzip"
	"encoding/binary"
	"io"
)

// Pack gzips a file.
func Pack(body []byte) []byte {
	var out bytes.Buffer
	z := gzip.NewWriter(&out)
	if _, err := z.Write(body); err != nil || z.Close() != nil {
		return nil
	}
	return out.Bytes()
}

// Unpack returns the content of gzipped data.
func Unpack(data []byte) ([]byte, error) {
	z, err := gzip.NewReader(bytes.NewReader(data))
	if err != nil {
		return nil, err
	}
	return io.ReadAll(z)
}

// PlainSize returns the uncompressed size of gzipped data, which gzip stores in the last four bytes.
func PlainSize(data []byte) int {
	if len(data) < 4 {
		return 0
	}
	return int(binary.LittleEndian.Uint32(data[len(data)-4:]))
}
