package source

import (
	"bytes"
	"encoding/json"
	"io"
	"slices"
	"sort"
)

// list reads the objects of a JSON file that is no file of lines: an array, as Grafana and Google Cloud export one, or objects that were
// spread over several lines to be read by people. Each becomes a line, as unwrap finds it, in the place where it begins or behind it.
type list struct {
	rows
	in    *json.Decoder
	ends  *newlines
	array bool
}

// listed reports whether a file is such a list, by its beginning.
func listed(head []byte) bool {
	rest, array := bytes.CutPrefix(bytes.TrimLeft(head, " \t\r\n"), []byte{'['})
	rest, object := bytes.CutPrefix(bytes.TrimLeft(rest, " \t\r\n"), []byte{'{'})
	spread := bytes.HasPrefix(bytes.TrimLeft(rest, " \t\r"), []byte{'\n'})
	if !object || !array && !spread {
		return false
	}
	return slices.ContainsFunc([]string{`"MESSAGE"`, `"message"`, `"log"`, `"line"`, `"msg"`, `"textPayload"`}, func(name string) bool { return bytes.Contains(head, []byte(name)) })
}

func newList(r io.Reader, head []byte) io.Reader {
	l := &list{rows: rows{from: &allowance{r, maxRow}}, array: bytes.TrimLeft(head, " \t\r\n")[0] == '['}
	l.next = l.take
	l.ends = &newlines{r: l.from}
	l.in = json.NewDecoder(l.ends)
	if l.array {
		_, l.err = l.in.Token()
	}
	return l
}

// take takes in an object.
func (l *list) take() {
	if l.array && !l.in.More() {
		l.err = io.EOF
		return
	}
	var object json.RawMessage
	if l.err = l.in.Decode(&object); l.err != nil {
		return
	}
	for line := l.ends.before(l.in.InputOffset() - int64(len(object))); l.row < line; l.row++ {
		l.out = append(l.out, '\n')
	}
	var flat bytes.Buffer
	_ = json.Compact(&flat, object) // it was decoded
	w, written := unwrap(flat.Bytes()), ""
	if json.Unmarshal(slices.Concat([]byte{'"'}, w.text, []byte{'"'}), &written) != nil || w.output == noOutput {
		written = string(w.text)
	}
	var lines int
	l.out, lines = w.place.inFront(l.out, written)
	l.row += lines
}

// newlines is a reader that knows how many lines end before an offset. Offsets that are asked for only grow.
type newlines struct {
	r      io.Reader
	at     int64
	passed int
	ends   []int64 // of those that have not been asked for
}

func (n *newlines) Read(p []byte) (int, error) {
	k, err := n.r.Read(p)
	for i, c := range p[:k] {
		if c == '\n' {
			n.ends = append(n.ends, n.at+int64(i))
		}
	}
	n.at += int64(k)
	return k, err
}

func (n *newlines) before(offset int64) int {
	k := sort.Search(len(n.ends), func(i int) bool { return n.ends[i] >= offset })
	n.passed, n.ends = n.passed+k, n.ends[k:]
	return n.passed
}
