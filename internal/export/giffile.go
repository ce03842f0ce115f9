package export

import (
	"bufio"
	"bytes"
	"compress/lzw"
	"encoding/binary"
	"fmt"
	"image"
	"io"
	"math"
	"math/bits"
	"slices"
)

// gifFile writes a GIF89a file frame by frame. Package image/gif needs all frames in memory, and compresses them on one core.
type gifFile struct {
	out   *bufio.Writer // It keeps the first error for flush.
	frame []byte        // The last frame is held back, because its delay may still grow.
	delay int
}

// bits returns the size of an index in the file's table of colours.
func (c colors) bits() int { return max(2, bits.Len(uint(len(c)-1))) }

func newGIFFile(w io.Writer, size image.Point, c colors, loops bool) *gifFile {
	const hasTable, forever = 0x80, "\x21\xff\x0bNETSCAPE2.0\x03\x01\x00\x00\x00"
	head := append(appendShorts([]byte("GIF89a"), size.X, size.Y), hasTable|byte(c.bits()-1), 0, 0)
	table := make(colors, 1<<c.bits())
	copy(table, c)
	for _, own := range table {
		r, g, b := own.parts()
		head = append(head, byte(r), byte(g), byte(b))
	}
	if loops {
		head = append(head, forever...)
	}
	f := &gifFile{out: bufio.NewWriter(w)}
	_, _ = f.out.Write(head)
	return f
}

// add adds an encoded frame. A nil frame makes the last one longer.
func (f *gifFile) add(frame []byte, delay int) {
	if frame != nil {
		f.release()
		f.frame, f.delay = frame, 0
	}
	f.delay += delay
}

// release writes the frame that is held back.
func (f *gifFile) release() {
	// The frame stays below the next one, and its colour 0 is see-through.
	const control, afterDelay = "\x21\xf9\x04\x05", "\x00\x00"
	if f.frame != nil {
		_, _ = f.out.Write(slices.Concat(appendShorts([]byte(control), min(f.delay, math.MaxUint16)), []byte(afterDelay), f.frame))
	}
}

func (f *gifFile) flush() error {
	if err := f.out.Flush(); err != nil {
		return fmt.Errorf("write GIF: %w", err)
	}
	return nil
}

func (f *gifFile) end() error {
	const trailer = 0x3b
	f.release()
	_ = f.out.WriteByte(trailer)
	return f.flush()
}

func appendShorts(to []byte, numbers ...int) []byte {
	for _, n := range numbers {
		to = binary.LittleEndian.AppendUint16(to, uint16(n))
	}
	return to
}

// frameEncoder compresses frames, and keeps its memory between them.
type frameEncoder struct {
	bits   int // of an index
	lzw    lzw.Writer
	packed bytes.Buffer
}

// encode returns a frame's image descriptor and data, or nil if it is empty.
func (e *frameEncoder) encode(frame *image.Paletted) []byte {
	const descriptor, largestBlock = 0x2c, 255
	box := frame.Rect
	if box.Empty() {
		return nil
	}
	e.packed.Reset()
	e.lzw.Reset(&e.packed, lzw.LSB, e.bits)
	for y := range box.Dy() {
		_, _ = e.lzw.Write(frame.Pix[y*frame.Stride:][:box.Dx()]) // Writing to memory cannot fail.
	}
	_ = e.lzw.Close()
	out := append(appendShorts([]byte{descriptor}, box.Min.X, box.Min.Y, box.Dx(), box.Dy()), 0, byte(e.bits))
	for block := range slices.Chunk(e.packed.Bytes(), largestBlock) {
		out = append(append(out, byte(len(block))), block...)
	}
	return append(out, 0)
}
