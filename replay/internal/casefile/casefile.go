// Package casefile reads the test cases in replay/testdata/cases, and compares a report with what a case expects.
// Only tests import it. The format is described in replay/internal/casefile/README.md.
package casefile

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/tools/txtar"

	"tabletop/assets/sorting"
)

// wordingSection names the one section of a case file that holds no log.
const wordingSection = "wording"

const byteOrderMark = "\ufeff"

// brokenMarker matches a line such as "-- m2.log" or "--m2.log--", which was meant to begin a section but does not.
var brokenMarker = regexp.MustCompile(`^\s*(-- +[\w./-]+ *-*|-+ *\w[\w./-]* *--)\s*$`)

// Case is a parsed case file.
type Case struct {
	Path string

	// The input consists of the logs in the file itself, the named recordings, and the logs in other case files.
	Logs       []txtar.File
	Recordings []Line
	LogsOf     []Line

	// Refused is set if the case expects replay to reject its input as unreadable.
	Refused bool
	// ExampleOf names the rules without which the expectations must fail.
	ExampleOf []Line
	// CounterExampleOf names the rules that must make no difference to the result.
	CounterExampleOf []Line
	// Wording is the summary as -rewrite last recorded it. It is nil if the file has no such section.
	Wording *string

	header  []byte
	edits   []edit
	results map[string][]Line
	phrases []phrase
	// editedFiles selects the files that the next edit applies to. If it is nil, the edit applies to all files.
	editedFiles *regexp.Regexp
}

// Line is a line of the form "key: value". Place is its file and line number, for error messages.
type Line struct {
	Place, Key, Value string
}

// Errorf returns an error that begins with the place of the line.
func (l Line) Errorf(format string, values ...any) error {
	return fmt.Errorf("%s: %s", l.Place, fmt.Sprintf(format, values...))
}

// Parse reads a case file. The path is used only in error messages.
func Parse(path string, data []byte) (*Case, error) {
	archive := txtar.Parse(bytes.TrimPrefix(data, []byte(byteOrderMark)))
	c := &Case{Path: path, header: archive.Comment, results: map[string][]Line{}}
	if !strings.HasPrefix(string(c.header), "# ") {
		return nil, fmt.Errorf(`%s:1: a case begins with its purpose, in lines that start with "# "`, path)
	}
	for i, text := range strings.Split(string(c.header), "\n") {
		text = strings.TrimSpace(text)
		if text == "" || strings.HasPrefix(text, "#") {
			continue
		}
		key, value, _ := strings.Cut(text, ":")
		line := Line{Place: fmt.Sprintf("%s:%d", path, i+1), Key: key, Value: strings.TrimSpace(value)}
		if line.Value == "" {
			return nil, line.Errorf(`want "key: value", or "-- NAME --" to begin a log, but got %q`, text)
		}
		err := c.addLine(line)
		if err != nil {
			return nil, err
		}
	}
	err := c.addSections(archive.Files)
	if err == nil {
		err = c.checkComplete()
	}
	if err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	return c, nil
}

func (c *Case) addLine(line Line) error {
	switch key := line.Key; {
	case key == "recording":
		c.Recordings = append(c.Recordings, line)
	case key == "logs of":
		c.LogsOf = append(c.LogsOf, line)
	case key == "example of":
		c.ExampleOf = append(c.ExampleOf, line)
	case key == "counter-example of":
		c.CounterExampleOf = append(c.CounterExampleOf, line)
	case key == "import":
		if line.Value != "refused" {
			return line.Errorf(`want "import: refused"; without that line the import must succeed`)
		}
		c.Refused = true
	case slices.Contains(editKeys, key):
		return c.addEdit(line)
	case results[key] != nil:
		c.results[key] = append(c.results[key], line)
	case strings.HasSuffix(key, "says"):
		return c.addPhrase(line)
	default:
		return line.Errorf("unknown key %q. A log begins with a line \"-- NAME --\". The keys are: %s",
			key, strings.Join(keys(), ", "))
	}
	return nil
}

func keys() []string {
	general := []string{"recording", "logs of", "says", "never says", "example of", "counter-example of", "import"}
	return slices.Concat(general, sorting.Sorted(maps.Keys(results)), editKeys)
}

func (c *Case) addSections(sections []txtar.File) error {
	seen := map[string]bool{}
	for _, section := range sections {
		switch {
		case seen[section.Name]:
			return fmt.Errorf("there are two sections named %q", section.Name)
		case !fs.ValidPath(section.Name):
			return fmt.Errorf("the section %q needs a relative path as its name, such as m1/etcd.log", section.Name)
		case section.Name == wordingSection:
			c.Wording = new(strings.ReplaceAll(string(section.Data), "\r\n", "\n"))
		default:
			c.Logs = append(c.Logs, section)
		}
		seen[section.Name] = true

		for text := range strings.Lines(string(section.Data)) {
			if brokenMarker.MatchString(text) {
				return fmt.Errorf(`%q is in the section %q: a section begins with exactly "-- NAME --"`, strings.TrimSpace(text), section.Name)
			}
			// An expectation at the end of the file would be read as a log line, and so would never be checked.
			key, _, hasColon := strings.Cut(text, ":")
			_, isPhrase := parsePhrase(Line{Key: key})
			if hasColon && (isPhrase || results[key] != nil) {
				return fmt.Errorf("%q is in the section %q: move it above the first section", strings.TrimSpace(text), section.Name)
			}
		}
	}
	return nil
}

func (c *Case) checkComplete() error {
	switch {
	case len(c.Logs)+len(c.Recordings)+len(c.LogsOf) == 0:
		return errors.New(`the case has no input: add a section such as "-- m1.log --", or a line "recording: NAME"`)
	case len(c.results)+len(c.phrases) == 0:
		return errors.New(`the case expects nothing: add a line such as "cause: none" or "never says: crashed"`)
	}
	return nil
}

// WithWording returns the text of the case file with a new wording section. Everything else stays as it is.
func (c *Case) WithWording(wording string) []byte {
	sections := append([]txtar.File{{Name: wordingSection, Data: []byte(wording)}}, c.Logs...)
	return txtar.Format(&txtar.Archive{Comment: c.header, Files: sections})
}
