package export

import (
	"bytes"
	"compress/flate"
	"encoding/binary"
	"fmt"
	"hash/adler32"
	"hash/crc32"
	"image"
	"io"
	"slices"
)

// Image writes an opaque picture as a PNG.
func Image(w io.Writer, picture *image.RGBA) error {
	file, whole := newPNGFile(w, picture.Rect.Size()), newBand(picture.Rect.Size())
	whole.place(picture, 0)
	whole.compress()
	return file.add(whole)
}

// pngFile writes a PNG file band by band. Package image/png needs the whole picture in memory. It also spends most of its
// time on choosing a filter for each row, although flat colours and repeated glyphs compress best without one.
type pngFile struct {
	w        io.Writer
	rowsLeft int
	head     []byte // This is yet to be written.
	sum      uint32 // This is the Adler-32 checksum of the rows so far.
}

func newPNGFile(w io.Writer, size image.Point) *pngFile {
	const signature, eightBitRGB, zlibHeader = "\x89PNG\r\n\x1a\n", "\x08\x02\x00\x00\x00", "\x78\x9c"
	header := binary.BigEndian.AppendUint32(binary.BigEndian.AppendUint32(nil, uint32(size.X)), uint32(size.Y))
	head := slices.Concat([]byte(signature), chunk("IHDR", append(header, eightBitRGB...)), chunk("IDAT", []byte(zlibHeader)))
	return &pngFile{w: w, rowsLeft: size.Y, head: head, sum: adler32.Checksum(nil)}
}

// add writes the next compressed band, and ends the file after the last.
func (f *pngFile) add(b *band) error {
	const lastBlock = "\x01\x00\x00\xff\xff" // This block of DEFLATE is empty.
	out := slices.Concat(f.head, chunk("IDAT", b.packed.Bytes()))
	f.head, f.rowsLeft, f.sum = nil, f.rowsLeft-b.height, joinSums(f.sum, b.sum, b.height*b.stride)
	if f.rowsLeft == 0 {
		out = slices.Concat(out, chunk("IDAT", binary.BigEndian.AppendUint32([]byte(lastBlock), f.sum)), chunk("IEND", nil))
	}
	if _, err := f.w.Write(out); err != nil {
		return fmt.Errorf("write PNG: %w", err)
	}
	return nil
}

// joinSums returns the Adler-32 checksum of two texts in a row, as zlib's adler32_combine does.
func joinSums(first, second uint32, secondLength int) uint32 {
	const modulus = 65521
	bytesOfFirst := uint64(first&0xffff) + modulus - 1
	low := (bytesOfFirst + uint64(second&0xffff)) % modulus
	high := (uint64(first>>16) + uint64(second>>16) + uint64(secondLength)*bytesOfFirst) % modulus
	return uint32(high<<16 | low)
}

func chunk(kind string, content []byte) []byte {
	out := slices.Concat(binary.BigEndian.AppendUint32(nil, uint32(len(content))), []byte(kind), content)
	return binary.BigEndian.AppendUint32(out, crc32.ChecksumIEEE(out[4:]))
}

// band is some consecutive rows of a PNG. Bands can be compressed at the same time.
type band struct {
	rows   []byte // Each row has a zero for "no filter", and then three bytes for each pixel.
	stride int
	height int
	packed bytes.Buffer
	sum    uint32
}

// newBand returns a black band.
func newBand(size image.Point) *band {
	stride := 1 + 3*size.X
	return &band{rows: make([]byte, stride*size.Y), stride: stride, height: size.Y}
}

// place copies a picture to the top of the band.
func (b *band) place(picture *image.RGBA, left int) {
	for y := range picture.Rect.Dy() {
		from, to := picture.Pix[y*picture.Stride:], b.rows[y*b.stride+1+3*left:]
		for x := range picture.Rect.Dx() {
			*(*[3]byte)(to[3*x:]) = [3]byte(from[4*x:])
		}
	}
}

// compress replaces the rows, so that a band needs little memory while it waits for those above it.
func (b *band) compress() {
	// The level is valid, and writing to memory cannot fail.
	deflate, _ := flate.NewWriter(&b.packed, flate.DefaultCompression)
	_, _ = deflate.Write(b.rows)
	_ = deflate.Flush() // Unlike Close, this lets the next band continue the stream.
	b.sum, b.rows = adler32.Checksum(b.rows), nil
}
