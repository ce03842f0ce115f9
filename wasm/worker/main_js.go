//go:build js && wasm

package main

import (
	"fmt"
	"io"
	"syscall/js"

	"tabletop/internal/logreader"
	"tabletop/replay/source"
	"tabletop/wasm/internal/thread"
)

func main() {
	var desk logreader.Desk
	thread.Serve(func(c thread.Call) (string, []byte) {
		desk.SendPart = c.SendPart
		return desk.Answer(c.Request, blobs(c.Files), c.Progress)
	})
}

// blobs makes sources of the page's files.
func blobs(list js.Value) (files []source.File) {
	last := &stretch{}
	for i := range list.Length() {
		f := list.Index(i)
		b := &blob{data: f.Get("blob"), reader: js.Global().Get("FileReaderSync").New(), last: last}
		files = append(files, source.File{Name: f.Get("name").String(), Size: b.size(), ReaderAt: b})
	}
	return files
}

// blob reads a file of the browser. Workers may do so synchronously.
type blob struct {
	data, reader js.Value
	last         *stretch // of all files
}

// stretch is a part of a file that the browser has read.
type stretch struct {
	of       *blob
	from, to int64
	bytes    js.Value
}

// readAhead is how much of a file is read at once when it is read in order: each call of the browser takes a while.
const readAhead = 8 << 20

func (b *blob) size() int64 { return int64(b.data.Get("size").Float()) }

// ReadAt implements io.ReaderAt.
func (b *blob) ReadAt(p []byte, offset int64) (n int, err error) {
	defer func() {
		if r := recover(); r != nil { // a file that is gone
			n, err = 0, fmt.Errorf("the file cannot be read: %v", r)
		}
	}()
	size := b.size()
	if offset >= size {
		return 0, io.EOF
	}
	end := min(size, offset+int64(len(p)))
	if s := b.last; s.of != b || offset < s.from || end > s.to {
		to := end
		if s.of == b && s.from <= offset && offset <= s.to {
			to = min(size, max(end, offset+readAhead))
		}
		buffer := b.reader.Call("readAsArrayBuffer", b.data.Call("slice", float64(offset), float64(to)))
		*s = stretch{b, offset, to, js.Global().Get("Uint8Array").New(buffer)}
	}
	s := b.last
	n = js.CopyBytesToGo(p, s.bytes.Call("subarray", float64(offset-s.from), float64(end-s.from)))
	if n < len(p) {
		return n, io.EOF
	}
	return n, nil
}
