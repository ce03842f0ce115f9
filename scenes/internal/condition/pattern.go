package condition

import "strings"

// Matches reports whether a text fits a pattern, in which * stands for any characters.
func Matches(pattern, text string) bool {
	first, _, wild := strings.Cut(pattern, "*")
	rest, ok := strings.CutPrefix(text, first)
	if !ok || !wild {
		return ok && rest == ""
	}
	parts := strings.Split(pattern, "*")
	last := parts[len(parts)-1]
	for _, part := range parts[1 : len(parts)-1] {
		_, after, ok := strings.Cut(rest, part)
		if !ok {
			return false
		}
		rest = after
	}
	return strings.HasSuffix(rest, last)
}

// begins reports whether an operation's text begins with some words, which may be a pattern.
func begins(text, words string) bool {
	if strings.Contains(words, "*") {
		return Matches(words, text) || Matches(words+" *", text)
	}
	return text == words || strings.HasPrefix(text, words) && text[len(words)] == ' '
}
