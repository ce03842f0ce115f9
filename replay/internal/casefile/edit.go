package casefile

import (
	"bytes"
	"regexp"
	"strings"
	"time"

	"golang.org/x/tools/txtar"
)

var editKeys = []string{"only files", "without files", "in files", "only lines", "replace", "replace first", "from", "until"}

// edit is a change that a case makes to its input, so that many cases can share one recording.
type edit struct {
	Line
	// selects reports whether the edit applies to the file with this name.
	selects func(name string) bool
	// change returns the new content of a selected file. If change is nil, the file is left out.
	change func([]byte) []byte
}

func (c *Case) addEdit(line Line) error {
	files := c.editedFiles
	e := edit{Line: line, selects: func(name string) bool { return files == nil || files.MatchString(name) }}

	expression, replacement := line.Value, ""
	switch line.Key {
	case "from", "until":
		at, err := time.Parse(time.TimeOnly, line.Value)
		if err != nil || at.Format(time.TimeOnly) != line.Value {
			return line.Errorf("want a time of day such as 09:30:00, but got %q", line.Value)
		}
	case "replace", "replace first":
		var hasArrow bool
		expression, replacement, hasArrow = strings.Cut(line.Value, " =>")
		if !hasArrow {
			return line.Errorf(`want "%s: PATTERN => TEXT"`, line.Key)
		}
		replacement = strings.ReplaceAll(strings.TrimSpace(replacement), `\n`, "\n")
	}
	pattern, err := regexp.Compile(expression)
	if err != nil {
		return line.Errorf("%v", err)
	}

	switch line.Key {
	case "in files":
		c.editedFiles = pattern
		return nil
	case "only files":
		e.selects = func(name string) bool { return !pattern.MatchString(name) }
	case "without files":
		e.selects = pattern.MatchString
	case "only lines":
		e.change = func(log []byte) []byte { return Grep(log, pattern) }
	case "replace":
		e.change = func(log []byte) []byte { return pattern.ReplaceAll(log, []byte(replacement)) }
	case "replace first":
		e.change = func(log []byte) []byte { return replaceFirst(log, pattern, replacement) }
	case "from":
		e.change = func(log []byte) []byte { return LinesBetween(log, line.Value, "24:00:00") }
	case "until":
		e.change = func(log []byte) []byte { return LinesBetween(log, "00:00:00", line.Value) }
	}
	c.edits = append(c.edits, e)
	return nil
}

// HasEdits reports whether the case changes its input before the import.
func (c *Case) HasEdits() bool { return len(c.edits) > 0 }

// Edit returns a copy of the files with the case's edits applied in order.
// An edit that changes nothing is an error, because the case would then not test what its author meant.
func (c *Case) Edit(files []txtar.File) ([]txtar.File, error) {
	for _, e := range c.edits {
		var edited []txtar.File
		var names []string
		changed := false
		for _, file := range files {
			names = append(names, file.Name)
			switch {
			case !e.selects(file.Name):
				edited = append(edited, file)
			case e.change == nil:
				changed = true
			default:
				data := e.change(file.Data)
				changed = changed || !bytes.Equal(data, file.Data)
				edited = append(edited, txtar.File{Name: file.Name, Data: data})
			}
		}
		if !changed {
			return nil, e.Errorf("%q changes nothing in %s", e.Key, strings.Join(names, ", "))
		}
		if len(edited) == 0 {
			return nil, e.Errorf("%q leaves none of %s", e.Key, strings.Join(names, ", "))
		}
		files = edited
	}
	return files, nil
}

func replaceFirst(log []byte, pattern *regexp.Regexp, replacement string) []byte {
	match := pattern.FindSubmatchIndex(log)
	if match == nil {
		return log
	}
	edited := pattern.Expand(bytes.Clone(log[:match[0]]), []byte(replacement), log, match)
	return append(edited, log[match[1]:]...)
}

// Grep returns the lines of a log that match a pattern.
func Grep(log []byte, pattern *regexp.Regexp) (kept []byte) {
	for line := range bytes.Lines(log) {
		if pattern.Match(line) {
			kept = append(kept, line...)
		}
	}
	return kept
}

// TimeOfDay finds the time in a log line, up to its milliseconds.
var TimeOfDay = regexp.MustCompile(`[T ](\d\d:\d\d:\d\d(?:\.\d{3})?)`)

// LinesBetween returns the lines that were written at or after one time of day and before another.
// A line never counts as earlier than the line above it, because some lines have only whole seconds, or no time at all.
func LinesBetween(log []byte, from, until string) (kept []byte) {
	at := ""
	for line := range bytes.Lines(log) {
		match := TimeOfDay.FindSubmatch(line)
		isKuduBuildTime := bytes.HasPrefix(line, []byte("built by"))
		if match != nil && !isKuduBuildTime {
			at = max(at, string(match[1]))
		}
		if from <= at && at < until {
			kept = append(kept, line...)
		}
	}
	return kept
}
