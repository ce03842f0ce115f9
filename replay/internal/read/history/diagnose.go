package history

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"tabletop/assets/sorting"
)

var (
	// operationFields matches the fields of an operation in any notation, such as Python's, YAML or the heading of a table.
	operationFields = regexp.MustCompile(`(?i)\bwhat\b\W.{0,200}\bbegin["',;\t]|["'“”‘’](what|begin)["'“”‘’]\s*:|` +
		`\bop\W{0,2}[:=]\W{0,3}client\b|\bkind\W{0,2}[:=]\W{0,3}op\b`)
	emptyArray = regexp.MustCompile(`^(\[\s*\]|\{` + fieldName + `(\[\s*\]|null)\s*\})$`)
)

// WhyUnread returns a sentence that says why a file which resembles a history is none, given a sample from its start.
// It returns "" if the file does not resemble one.
func WhyUnread(sample []byte) string {
	if emptyArray.Match(trim(sample)) {
		return "This is an empty list, so it has no operation to check"
	}
	field := operationFields.FindIndex(sample)
	if field == nil {
		return ""
	}
	return "This looks like a client history, but " + faultOfObject(sample, bytes.LastIndexByte(sample[:field[0]], '{'))
}

// Resembles reports whether a sample of a file has the fields of an operation, in whichever notation.
func Resembles(sample []byte) bool { return operationFields.Match(sample) }

// ScoreBehindPrefix returns how many lines of a sample end with an operation, as they do if a client wrote its history
// through a logger. A logger's prefix may be the same as a server's.
func ScoreBehindPrefix(sample []byte) (n int) {
	for line := range bytes.Lines(sample) {
		start := bytes.IndexByte(line, '{')
		if start > 0 && bytes.Contains(line, []byte(`"client"`)) && operationFields.Match(line) && looksLikeHistory(line[start:]) {
			n++
		}
	}
	return n
}

// faultOfObject says what is wrong with the operation that begins at an offset, which is -1 if it has no opening brace.
func faultOfObject(text []byte, start int) string {
	const needed = `"op":"client", "what", "begin" and "time"`
	if start < 0 {
		return "it is not JSON. YAML and tables are not read: write each operation as a JSON object with " + needed
	}
	object := fmt.Sprintf("the object in line %d", 1+bytes.Count(text[:start], []byte{'\n'}))
	var l reading
	if err := json.NewDecoder(bytes.NewReader(text[start:])).Decode(&l.fields); err != nil {
		return fmt.Sprintf("%s is not valid JSON: %v. JSON has only straight double quotes, and true, false and null in lower case",
			object, err)
	}
	names := sorting.Sorted(maps.Keys(l.fields))
	l.foldNames()
	required := []string{"op", "what", "begin", "time"}
	if l.loose("kind") == "op" {
		required = []string{"op", "key", "start_ms", "t_ms", "ts"}
	}
	if missing := slices.DeleteFunc(required, l.has); len(missing) > 0 {
		const most = 12
		for i, name := range names {
			names[i] = sample([]byte(name))
		}
		if len(names) > most {
			names = append(names[:most], "…")
		}
		return fmt.Sprintf(`%s lacks "%s". Its fields are %s`, object, strings.Join(missing, `" and "`), strings.Join(names, ", "))
	}
	if bytes.Count(text[:start], []byte{'{'}) > bytes.Count(text[:start], []byte{'}'}) {
		return object + " is nested in another object: give only the operations"
	}
	if prefix := trim(text[bytes.LastIndexByte(text[:start], '\n')+1 : start]); len(prefix) > 0 {
		return fmt.Sprintf("the text %q stands before %s: remove what precedes each object", sample(prefix), object)
	}
	return "the text around " + object + " is not understood: give only the operations, one in each line"
}
