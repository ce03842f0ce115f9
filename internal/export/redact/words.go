package redact

import (
	"maps"
	"regexp"
	"strconv"
	"strings"
	"sync"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
)

// wordPattern matches a word. Dots, colons and hyphens inside a word belong to it, so that an address is one word.
var wordPattern = sync.OnceValue(func() *regexp.Regexp {
	const separators = `\s\p{Z}/,;=()\[\]{}"“”'’…`
	return regexp.MustCompile(`[^` + separators + `]*[^` + separators + `.:]`)
})

// amountPattern matches a count or a duration.
var amountPattern = sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(`^#?\d+(\.\d+)?(ms|s|%)?$`) })

func wordsOf(text string) []string { return wordPattern().FindAllString(text, -1) }

// placeholder and a number stand for a word that is not allowed.
const placeholder = "hidden-"

// words replaces the words of texts that are not allowed.
type words struct {
	isAllowed    func(word string) bool
	placeholders map[string]string
	last         int // last is the number of the latest placeholder.
}

// newWords returns the replacer for a trace.
func newWords(t *trace.Trace, isAllowed func(word string) bool) *words {
	w := &words{isAllowed: isAllowed, placeholders: map[string]string{}}
	// A trace that was reduced before has placeholders already, and the new ones must differ from those.
	reader := words{isAllowed: func(word string) bool {
		if _, digits, ok := strings.Cut(word, placeholder); ok {
			number, _ := strconv.Atoi(digits)
			w.last = max(w.last, number)
		}
		return true
	}}
	reader.copyOf(t, nil)
	return w
}

// keepOrderOf chooses placeholders that are sorted like the names that they replace. An exclamation mark is sorted before
// all letters and digits, so each placeholder comes directly after the last name that is allowed.
func (w *words) keepOrderOf(names map[string]bool) {
	previous := ""
	for _, name := range sorting.Sorted(maps.Keys(names)) {
		if w.isAllowed(name) {
			previous = name
		} else {
			w.placeholders[name] = previous + "!" + w.placeholderOf(name)
		}
	}
}

// in returns a text with placeholders. It keeps the counts and durations, except where they are a name or a value.
func (w *words) in(text string) string {
	return w.replace(text, func(before, word string) bool {
		return !strings.HasSuffix(before, "/") && !strings.HasSuffix(before, "=") && amountPattern().MatchString(word)
	})
}

// inRequest is like in for a client's request or its result, where any number may be a key or a value.
func (w *words) inRequest(text string) string {
	return w.replace(text, func(string, string) bool { return false })
}

// whole returns a remark if all of it is allowed, and otherwise "".
func (w *words) whole(text string) string {
	if w.in(text) != text {
		return ""
	}
	return text
}

func (w *words) replace(text string, isExempt func(before, word string) bool) string {
	var out strings.Builder
	copied := 0
	for _, at := range wordPattern().FindAllStringIndex(text, -1) {
		if word := text[at[0]:at[1]]; !w.isAllowed(word) && !isExempt(text[:at[0]], word) {
			out.WriteString(text[copied:at[0]] + w.placeholderOf(word))
			copied = at[1]
		}
	}
	return out.String() + text[copied:]
}

func (w *words) placeholderOf(word string) string {
	if w.placeholders[word] == "" {
		w.last++
		w.placeholders[word] = placeholder + strconv.Itoa(w.last)
	}
	return w.placeholders[word]
}
