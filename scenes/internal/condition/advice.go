package condition

import (
	"fmt"
	"slices"
	"strings"
)

// adviceFor returns the advice for a condition that begins with no keyword. It prefers a condition that parses and has the
// same words, such as "role A leader" for "leader A" or "A is leader".
func adviceFor(words []string, scope Scope) string {
	var keywords []string
	for _, k := range kinds {
		keywords = append(keywords, k.Name)
	}
	anyKeyword := "want one that begins with " + strings.Join(keywords, ", ")
	words = slices.DeleteFunc(slices.Clone(words), func(word string) bool { return word == "is" })
	if len(words) < 2 { // The proofreader corrects a mistyped keyword from this list.
		return anyKeyword
	}
	swapped := slices.Concat([]string{words[1], words[0]}, words[2:])
	tries := [][]string{swapped}
	for _, keyword := range []string{Role, Process} {
		tries = append(tries, slices.Concat([]string{keyword}, swapped), slices.Concat([]string{keyword}, words))
	}
	for _, try := range tries {
		if !slices.Contains(keywords, try[0]) {
			continue
		}
		if _, err := Parse(strings.Join(try, " "), scope); err == nil {
			return fmt.Sprintf("did you mean %q?", strings.Join(try, " "))
		}
	}
	return anyKeyword
}
