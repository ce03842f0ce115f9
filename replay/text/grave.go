package text

import (
	"bytes"

	"tabletop/replay/internal/read/severity"
)

// GraveLine summarizes similar lines that report a fatal error, or that report an error outside the log's regular
// records.
type GraveLine struct {
	Line  int   // This is the number of the first such line.
	At    int64 // This is the most recent timestamp in the log at that line.
	Count int
	Fatal bool
}

// maxGrave limits how many different GraveLines a log has for errors, and how many for fatal errors. All further lines
// are counted in one extra entry.
const maxGrave = 200

// Inspect records a line if it reports a fatal error, reports an error outside a regular log record, or marks omitted
// lines, like "[...]". A dialect calls it for every line that it does not recognize, and for every record that may be
// fatal. It does nothing unless s.Brief is set.
func (s *Sink) Inspect(line []byte, number int, isHeader bool) {
	if !s.Brief {
		return
	}
	if !isHeader {
		s.noteOmission(line)
	}
	level := severity.Of(line)
	// Sink.Error already counts the errors in regular records. The logger hclog continues a record with "  | ".
	inRecord := isHeader || bytes.HasPrefix(line, []byte("  | "))
	alreadyCounted := level == severity.Error && inRecord
	if level < severity.Error || alreadyCounted {
		return
	}
	if s.grave[level] == nil {
		s.grave[level] = map[string]int{}
	}
	known, key := s.grave[level], Likeness(string(line[:min(len(line), MaxReason)]))
	if _, seen := known[key]; !seen && len(known) >= maxGrave {
		key = ""
	}
	if _, seen := known[key]; !seen {
		known[key] = len(s.Grave)
		s.Grave = append(s.Grave, GraveLine{Line: s.before + number, At: s.Latest(), Fatal: level == severity.Fatal})
	}
	s.Grave[known[key]].Count++
}

// Likeness returns a key that is the same for messages which differ only in times, numbers and IDs. Unlike Template, it
// keeps quoted text, because that may be an error's cause.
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
