package condition

import "strings"

// Matches reports whether a text fits a pattern, in which * stands for any characters and \* for a star.
func Matches(pattern, text string) bool {
	// Most texts are ruled out by their beginning, which needs no allocation.
	special := strings.IndexAny(pattern, `\*`)
	if special < 0 || !strings.HasPrefix(text, pattern[:special]) {
		return pattern == text
	}
	parts := literalParts(pattern)
	rest, ok := strings.CutPrefix(text, parts[0])
	if !ok || len(parts) == 1 {
		return ok && rest == ""
	}
	for _, part := range parts[1 : len(parts)-1] {
		_, after, ok := strings.Cut(rest, part)
		if !ok {
			return false
		}
		rest = after
	}
	return strings.HasSuffix(rest, parts[len(parts)-1])
}

// literalParts returns the texts before, between and after the wildcards of a pattern.
func literalParts(pattern string) []string {
	pieces := strings.Split(pattern, "*")
	parts := pieces[:1]
	for _, piece := range pieces[1:] {
		last := &parts[len(parts)-1]
		if before, isEscaped := strings.CutSuffix(*last, `\`); isEscaped {
			*last = before + "*" + piece
		} else {
			parts = append(parts, piece)
		}
	}
	return parts
}

// CouldMatch reports whether a pattern can match a known name. A known name that ends in * represents all names with
// that prefix.
func CouldMatch(pattern, known string) bool {
	beginning, isOpen := strings.CutSuffix(known, "*")
	if !isOpen {
		return Matches(pattern, known)
	}
	parts := literalParts(pattern)
	hasWildcard := len(parts) > 1
	return strings.HasPrefix(parts[0], beginning) || hasWildcard && strings.HasPrefix(beginning, parts[0])
}

// begins reports whether an operation's text begins with some words, which may be a pattern.
func begins(text, words string) bool {
	if strings.Contains(words, "*") {
		return Matches(words, text) || Matches(words+" *", text)
	}
	return text == words || strings.HasPrefix(text, words) && text[len(words)] == ' '
}
