package course

import (
	"regexp"
	"slices"
	"strings"

	"tabletop/scenes/proofread"
)

// line is one line of a course file, split into a key and a value.
type line struct {
	number     int
	key, value string // the key is in lower case, and the value's words are separated by single blanks
	raw        string // what follows the key, as typed
	indented   bool
}

// keysByVersion has the keys that each version adds.
var keysByVersion = [][]string{
	1: {"version", "title", "lesson"},
	2: {"intro", "card", "logs", "caption", "note"},
	3: {"text", "image", "ask"},
	4: {"chapter", "minutes"},
}

// keysOfProse lists the keys whose values may continue on the next line.
var keysOfProse = []string{"intro", "caption", "note", "text"}

// keyAndRest splits a line after its key. A colon directly after the key goes into the rest.
var keyAndRest = regexp.MustCompile(`^\s*([^\s:]+|\S+)(.*)$`)

// readLines splits a course file into lines. It drops comments, and joins continuation lines to the line above.
// A line that begins with a key of the given version is no continuation.
func readLines(source string, lessons []string, version int) (all []line) {
	keys := slices.Concat(keysByVersion[:version+1]...)
	lastIndent, mayGoOn := 0, false
	for i, text := range strings.Split(source, "\n") {
		words := withoutComment(text)
		if len(words) == 0 {
			mayGoOn = false
			continue
		}
		halves := keyAndRest.FindStringSubmatch(text)
		if halves == nil { // The line has only white space that the pattern does not match.
			halves = []string{text, words[0], strings.Join(words[1:], " ")}
		}
		l := line{number: i + 1, key: strings.ToLower(halves[1]), raw: halves[2]}
		l.value = strings.Join(withoutComment("- " + halves[2])[1:], " ")
		indent := len(text) - len(strings.TrimLeft(text, " \t"))
		l.indented = indent > 0

		hasKeySyntax := !l.indented || strings.Contains(text, ":")
		isMistypedKey := hasKeySyntax && proofread.Nearest(l.key, keys) != "" || slices.Contains(lessons, l.key)
		if mayGoOn && !slices.Contains(keys, l.key) && (indent > lastIndent || !isMistypedKey) {
			before := &all[len(all)-1]
			before.value += " " + strings.Join(words, " ")
			before.raw += " " + strings.TrimSpace(text)
			continue
		}
		all = append(all, l)
		lastIndent, mayGoOn = indent, slices.Contains(keysOfProse, l.key)
	}
	return all
}

func withoutComment(text string) []string {
	words := strings.Fields(text)
	if len(words) > 0 && strings.HasPrefix(words[0], "#") {
		return nil
	}
	if comment := slices.Index(words, "#"); comment >= 0 {
		return words[:comment]
	}
	return words
}

var (
	longDashes      = strings.NewReplacer("–", "-", "—", "-", "−", "-", "‑", "-")
	blanksInOptions = regexp.MustCompile(` ?([=,:]) ?`)
	blanksInRange   = regexp.MustCompile(`(\d) ?- ?(\d)`)
)

// plainOptions turns "Stops = 4 – 5, 8" into "stops=4-5,8".
func plainOptions(text string) string {
	text = blanksInOptions.ReplaceAllString(longDashes.Replace(text), "$1")
	return blanksInRange.ReplaceAllString(text, "$1-$2")
}

// asListed returns the name that equals a word except for letter case. If there is none, it returns the word unchanged.
func asListed(word string, names []string) string {
	i := slices.IndexFunc(names, func(name string) bool { return strings.EqualFold(name, word) })
	if i < 0 || slices.Contains(names, word) {
		return word
	}
	return names[i]
}
