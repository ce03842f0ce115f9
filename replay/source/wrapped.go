package source

import (
	"bytes"

	"tabletop/replay/internal/jsonscan"
)

// output is where a container wrote a line; the lines of one are cut and go on apart from the other's.
type output uint8

const (
	noOutput output = iota // of a line that is not wrapped
	stdout
	stderr
)

// wrapping is a line as Docker or Kubernetes keep it of a container, or as a collector of logs has passed it on.
type wrapping struct {
	place   place // whose line it is, where a file may hold those of several
	text    []byte
	escaped bool // as in JSON
	output  output
	goesOn  bool // in the next line of its output: what is longer than 16 KiB is cut
	last    bool // it says that it is the last piece of such a line
}

// wrapped reports whether most lines are wrapped.
func wrapped(head []byte) bool {
	balance := 0
	for line := range bytes.Lines(head) {
		if unwrap(line).output == noOutput {
			balance--
		} else {
			balance++
		}
	}
	return balance > 0
}

// unwrap finds a container's line in one of Docker's json-file, `{"log":"I1121 …\n","stream":"stderr","time":"…"}`, or of
// Kubernetes, `2026-11-21T05:04:17.972628Z stderr F I1121 …`, and any line in one of a collector.
func unwrap(line []byte) wrapping {
	// Of Docker's own lines only the stream and the time stand behind the text.
	const own = `","stream":"stderr","time":"2026-11-21T05:04:17.972628123+01:00"}`
	if rest, ok := bytes.CutPrefix(line, []byte(`{"log":"`)); ok {
		if tail := rest[quote(rest):]; len(tail) <= len(own)+1 && bytes.Contains(tail, []byte(`"time":`)) {
			return ofDocker(rest)
		}
	}
	if w, ok := ofCollector(line); ok {
		return w
	}
	if rest, ok := bytes.CutPrefix(line, []byte(`{"log":`)); ok {
		if rest, ok = bytes.CutPrefix(bytes.TrimLeft(rest, " "), []byte{'"'}); ok { // whoever copies the lines may add spaces
			if w, _ := ofCollector(line); !w.goesOn && !w.last && !bytes.Contains(line, []byte(`"logtag"`)) && !bytes.Contains(line, []byte(`"_p"`)) {
				return ofDocker(rest)
			}
		}
	}
	if w, _ := ofCollector(line); w.text != nil && jsonscan.RawField(line, "log") != nil { // Fluent Bit without a filter that names the pod
		return w
	}
	const shortest, longest = len("2026-11-21T05:04:17Z"), len("2026-11-21T05:04:17.972628123+00:00")
	n := bytes.IndexByte(line[:min(len(line), longest+1)], ' ')
	if n < shortest || line[4] != '-' || line[10] != 'T' || line[13] != ':' {
		return wrapping{text: line}
	}
	w := wrapping{output: stdout}
	rest, ok := bytes.CutPrefix(line[n+1:], []byte("stdout "))
	if !ok {
		w.output = stderr
		rest, ok = bytes.CutPrefix(rest, []byte("stderr "))
	}
	if !ok || len(rest) == 0 || rest[0] != 'F' && rest[0] != 'P' {
		return wrapping{text: line}
	}
	_, w.text, _ = bytes.Cut(rest, []byte{' '}) // others may tag a line further: P:…
	w.goesOn = rest[0] == 'P'
	return w
}

// ofDocker reads what stands behind `{"log":"`. A line that does not end with a newline goes on.
func ofDocker(rest []byte) wrapping {
	end := quote(rest)
	w := wrapping{escaped: true, output: stdout}
	if stream := rest[end:min(len(rest), end+len(`", "stream": "stderr"`))]; bytes.Contains(stream, []byte(`"stderr"`)) {
		w.output = stderr
	}
	text, whole := bytes.CutSuffix(rest[:end], []byte(`\n`))
	w.text, w.goesOn = text, !whole && end < len(rest)
	return w
}

// quote returns where the quote is that ends a string of JSON, or all that there is of it.
func quote(b []byte) int {
	if end := jsonscan.StringEnd(b, 0); end >= 0 {
		return end
	}
	return len(b)
}

// appendTo appends the text as the container wrote it.
func (w *wrapping) appendTo(out []byte) []byte {
	if !w.escaped {
		return append(out, w.text...)
	}
	from := len(out)
	out = jsonscan.AppendUnescaped(out, w.text)
	for rest := out[from:]; ; { // a newline would make two lines of one
		n := bytes.IndexByte(rest, '\n')
		if n < 0 {
			return out
		}
		rest[n], rest = ' ', rest[n+1:]
	}
}
