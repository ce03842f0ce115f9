package words

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

// A draft has these marks until it is punctuated. Unicode reserves both characters for a program's internal use, and
// withoutMarks removes them from the text of logs.
const (
	sentenceBreak = "\uFDD0"
	inferredMark  = "\uFDD1"
)

var withoutMarks = strings.NewReplacer(sentenceBreak, "\uFFFD", inferredMark, "\uFFFD").Replace

// withBreaks marks where the sentences in a piece of a pattern end.
func withBreaks(literal string) string { return strings.ReplaceAll(literal, ". ", sentenceBreak) }

// markInferred marks the first sentence of a draft as inferred. Any further sentences only explain it.
func markInferred(draft string) string {
	first, rest, hasMore := strings.Cut(draft, sentenceBreak)
	if hasMore {
		return first + inferredMark + sentenceBreak + rest
	}
	return first + inferredMark
}

// sentencesOf splits a draft into its sentences, and drops those that are empty.
func sentencesOf(draft string) []string {
	return slices.DeleteFunc(strings.Split(draft, sentenceBreak), func(s string) bool { return strings.TrimSpace(s) == "" })
}

// firstSentences returns the beginning of a draft, up to the given number of sentences.
func firstSentences(draft string, most int) string {
	all := sentencesOf(draft)
	return strings.Join(all[:min(len(all), most)], sentenceBreak)
}

// punctuate turns the marks of a draft into text. A sentence says "(inferred)" only once, after its last inferred
// clause.
func (w *Writer) punctuate(draft string) string {
	all := sentencesOf(draft)
	if len(all) > 1 {
		all[0] = strings.TrimLeft(all[0], " ")
	}
	for i, s := range all {
		s = strings.Replace(s, inferredMark, "", max(0, strings.Count(s, inferredMark)-1))
		s = strings.Replace(s, inferredMark, " (inferred)", 1)
		if i > 0 {
			s = w.capitalized(s)
		}
		if i < len(all)-1 {
			s = withFullStop(s)
		}
		all[i] = s
	}
	return strings.Join(all, " ")
}

func (w *Writer) sentence(text string) string { return withFullStop(w.capitalized(text)) }

func (w *Writer) capitalized(text string) string {
	text = strings.TrimLeft(text, " ")
	if first := firstWord(text); first == "" || w.nameBeginnings[first] {
		return text
	}
	initial, size := utf8.DecodeRuneInString(text)
	return string(unicode.ToUpper(initial)) + text[size:]
}

func withFullStop(text string) string {
	if strings.HasSuffix(text, "…") || strings.HasSuffix(text, "?") || strings.HasSuffix(text, "!") {
		return text
	}
	return strings.TrimSuffix(text, ".") + "."
}

func firstWord(text string) string {
	if end := strings.IndexAny(text, " ,:;'–"); end >= 0 {
		return text[:end]
	}
	return text
}

// brief returns as many whole sentences of a draft as fill about two lines of a terminal, and at least one. Text from
// package check arrives already punctuated, and only its first sentence is kept.
func brief(draft string) string {
	const enough, shortest, most = 220, 55, 400
	draft, _, _ = strings.Cut(draft, "\n")
	if end := strings.Index(draft, ". "); end > shortest {
		draft = draft[:end]
	}
	text := ""
	for i, s := range sentencesOf(draft) {
		if i > 0 && len(text)+len(s) > enough {
			break
		}
		text += sentenceBreak + s
	}
	text = strings.TrimPrefix(text, sentenceBreak)
	if len(text) > most {
		return strings.ToValidUTF8(text[:most], "") + "…"
	}
	return strings.TrimSuffix(text, ".")
}
