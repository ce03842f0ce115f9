// Package reference ties the words of a sentence to the things in the picture beside it. Words that refer to a thing
// have its colour, and its number if it has one, so that the sentence is the picture's legend.
//
// A sentence stays plain text everywhere. A Reference has a copy of its words, and Split finds them again. So a sentence
// that a user rewords simply loses the references that no longer fit.
package reference

import (
	"cmp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"tabletop/assets/sorting"
	"tabletop/render/draw"
)

// Reference is some words of a sentence, with the look of the thing that they refer to.
type Reference struct {
	Words  string
	Color  draw.Token // Color is the thing's solid colour.
	Number int        // Number is a message's place in an order that matters, or 0.
}

// Span is a part of a sentence. Its Reference is nil if it refers to nothing.
type Span struct {
	Text      string
	Reference *Reference
}

// Split cuts a sentence into spans. Each reference gets the first place where its words stand, and longer words choose
// first. The function withReferences of wasm/page/learn/references.js does the same.
func Split(sentence string, references []Reference) []Span {
	spans := []Span{{Text: sentence}}
	longestFirst := func(a, b Reference) int { return cmp.Compare(len(b.Words), len(a.Words)) }
	for _, r := range sorting.SortedStableFunc(slices.Values(references), longestFirst) {
		for i, span := range spans {
			start := Index(span.Text, r.Words)
			if span.Reference != nil || start < 0 {
				continue
			}
			before, after := Span{Text: span.Text[:start]}, Span{Text: span.Text[start+len(r.Words):]}
			spans = slices.Replace(spans, i, i+1, before, Span{Text: r.Words, Reference: &r}, after)
			break
		}
	}
	return slices.DeleteFunc(spans, func(s Span) bool { return s.Text == "" })
}

// Index returns the first place at which some words stand whole in a sentence, or -1. So "vote" is not found in "votes"
// or in "pre-vote".
func Index(sentence, words string) int {
	for from := 0; words != "" && from < len(sentence); from++ {
		i := strings.Index(sentence[from:], words)
		if i < 0 {
			break
		}
		from += i
		before, _ := utf8.DecodeLastRuneInString(sentence[:from])
		after, _ := utf8.DecodeRuneInString(sentence[from+len(words):])
		if !isOfWord(before) && !isOfWord(after) {
			return from
		}
	}
	return -1
}

// In reports whether some words stand whole in a sentence.
func In(sentence, words string) bool { return Index(sentence, words) >= 0 }

func isOfWord(r rune) bool { return unicode.IsLetter(r) || unicode.IsNumber(r) || r == '-' }
