package source

import (
	"io"

	"tabletop/replay/internal/read/clean"
)

// cleans goes on with the clean text of a blob and returns true, if it needs cleaning.
func (w *walker) cleans(b blob, head []byte, depth int) bool {
	if b.cleaned {
		return false
	}
	plan, needed := clean.Inspect(b.samples(head)...)
	if !needed {
		return false
	}
	const bigger = 2 // a bar stands for the colon behind a file's name
	inner := b.through(func(r io.Reader) io.Reader { return plan.Reader(r) }, bigger)
	inner.cleaned = true
	w.stream(inner, depth, nil) // it is no container, and so does not count for the depth
	return true
}

// samples returns the beginning of a blob, and its middle and end where they are cheap to read.
func (b blob) samples(head []byte) [][]byte {
	const size = 64 << 10
	if b.at == nil || b.size <= int64(len(head)) {
		return [][]byte{head}
	}
	places := []int64{0}
	if b.size > size {
		places = append(places, (b.size-size)/2, b.size-size)
	}
	var all [][]byte
	for _, at := range places {
		piece := make([]byte, min(size, b.size))
		n, _ := readFull(b.at, piece, at) // whoever reads the text reports the error
		all = append(all, piece[:n])
	}
	return all
}
