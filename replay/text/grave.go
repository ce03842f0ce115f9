package text

import (
	"bytes"

	"tabletop/replay/internal/read/severity"
)

// GraveLine is the lines of one template that end a process, or that state an error outside of the dialect's records.
type GraveLine struct {
	Line  int   // the first one
	At    int64 // the stamp of the latest header by then
	Count int
	Fatal bool
}

// maxGrave is how many templates are kept of either level. The last one counts all that come after it.
const maxGrave = 200

// Inspect takes note of a line of the region if it is fatal, an error that is no header, or a mark of omission.
// A dialect calls it for each
// line that it does not know, and for each header that may be fatal. Only a brief sink takes notice.
func (s *Sink) Inspect(line []byte, number int, isHeader bool) {
	if !s.Brief {
		return
	}
	if !isHeader {
		s.noteOmission(line)
	}
	level := severity.Of(line)
	counted := isHeader || bytes.HasPrefix(line, []byte("  | ")) // by Error; hclog goes on with a record so
	if level < severity.Error || level == severity.Error && counted {
		return
	}
	if s.grave[level] == nil {
		s.grave[level] = map[string]int{}
	}
	known, key := s.grave[level], Likeness(string(line[:min(len(line), MaxReason)]))
	if _, met := known[key]; !met && len(known) >= maxGrave {
		key = ""
	}
	if _, met := known[key]; !met {
		known[key] = len(s.Grave)
		s.Grave = append(s.Grave, GraveLine{Line: s.before + number, At: s.Latest(), Fatal: level == severity.Fatal})
	}
	s.Grave[known[key]].Count++
}

// Likeness is equal for messages that differ only in times, numbers and ids. Unlike a Template it keeps what is quoted,
// which may be the reason.
func Likeness(message string) string {
	var out []byte
	for rest := []byte(message); len(rest) > 0; {
		n, variable := leadingWord(rest)
		if n > 0 && !variable {
			out = append(append(out, rest[:n]...), ' ')
		}
		rest = rest[max(n, 1):]
	}
	return string(out)
}
