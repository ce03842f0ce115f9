package replayprint

import (
	"regexp"
	"slices"
	"strings"
)

// printed remembers the output so far, so that the full report says nothing twice. It ignores line breaks and the
// brief's references, which stand in the middle of wrapped sentences.
type printed struct{ letters string }

var layout = regexp.MustCompile(`(?m)  (?:[\d:]+ in )?\S+:[\d,]+$|[\s│.]`)

func (p *printed) add(text string) { p.letters += strings.ToLower(layout.ReplaceAllString(text, "")) }

func (p *printed) has(text string) bool {
	return strings.Contains(p.letters, strings.ToLower(layout.ReplaceAllString(text, "")))
}

// citedAtEnd matches the references or the link with which a line of the summary ends.
var citedAtEnd = regexp.MustCompile(` \([^()]*(?::\d|://)[^()]*\)\.?$`)

// preface matches what a sentence of the summary has before the words that the brief has too.
var preface = regexp.MustCompile(`^(?:Usual next step:|The error was:|When the logs end[^,]*,|` +
	`(?:At|By|From) [\d: -]+(?:UTC|\(UTC assumed\))?,?)`)

// news returns the sentences of a line of the summary that have not been printed yet.
func (p *printed) news(line string) string {
	cited := citedAtEnd.FindString(line)
	sentences := slices.DeleteFunc(strings.SplitAfter(strings.TrimSuffix(line, cited), ". "), func(sentence string) bool {
		return p.has(preface.ReplaceAllString(sentence, ""))
	})
	if len(sentences) == 0 {
		return ""
	}
	return strings.TrimSpace(strings.Join(sentences, "")) + cited
}
