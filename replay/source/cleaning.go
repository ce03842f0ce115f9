package source

import (
	"io"

	"tabletop/replay/internal/read/clean"
)

// cleans handles a file that is cluttered with, for example, colour codes or grep's line numbers. It has the walker
// read a cleaned version of the text instead. It returns false, and does nothing, if the file needs no cleaning.
func (w *walker) cleans(b blob, head []byte, depth int) bool {
	if b.cleaned {
		return false
	}
	plan, needed := clean.Inspect(b.samples(head)...)
	if !needed {
		return false
	}
	const maxGrowth = 2 // Cleaning can make a text longer, because grep's "file:" becomes "file | ".
	inner := b.through(func(r io.Reader) io.Reader { return plan.Reader(r) }, maxGrowth)
	inner.cleaned = true
	w.stream(inner, depth, nil) // The depth counts nested archives, so cleaning does not increase it.
	return true
}

// samples returns a sample from the start of a blob. For a large blob that allows random access, it adds samples from
// the middle and the end.
func (b blob) samples(head []byte) [][]byte {
	const size = 64 << 10
	if b.at == nil || b.size <= int64(len(head)) {
		return [][]byte{head}
	}
	offsets := []int64{0}
	if b.size > size {
		offsets = append(offsets, (b.size-size)/2, b.size-size)
	}
	var all [][]byte
	for _, at := range offsets {
		piece := make([]byte, min(size, b.size))
		n, _ := readFull(b.at, piece, at) // Ignore the error: it is reported when the whole text is read.
		all = append(all, piece[:n])
	}
	return all
}
