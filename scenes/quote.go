package scenes

import (
	"errors"
	"regexp"
	"strconv"
	"strings"

	"tabletop/engine/trace"
)

// quoteSource matches the "FILE:LINE [WRITER TIME]" at the start of a line "quote".
var quoteSource = regexp.MustCompile(`^(\S+):(\d{1,9})(?:\s+(\S+)\s+(\S+))?\s*$`)

// quote reads "FILE:LINE [WRITER TIME] : TEXT". A line of a log has a writer and a time, and one of a program has neither.
func (p *parser) quote(text string) error {
	source, words, _ := strings.Cut(text, " : ")
	parts := quoteSource.FindStringSubmatch(source)
	if p.last == nil || parts == nil || strings.TrimSpace(words) == "" {
		return errors.New("want FILE:LINE [WRITER TIME] : TEXT below a stop, " +
			"as in: quote m1.log:12 M1 09:30:01.250 : *Stepping down*")
	}
	number, _ := strconv.Atoi(parts[2]) // cannot fail: the pattern allows at most nine digits
	quoted := trace.LogLine{File: parts[1], Line: number, Writer: parts[3], Stamp: parts[4]}
	for i, phrase := range strings.Split(strings.TrimSpace(words), "*") {
		if phrase != "" {
			quoted.Excerpt = append(quoted.Excerpt, trace.Phrase{Text: phrase, Deciding: i%2 == 1})
		}
	}
	p.last.quotes = append(p.last.quotes, quoted)
	return nil
}

func (s *Stop) setQuotes(of *stop) {
	if len(of.quotes) > 0 {
		s.quotes = &of.quotes
	}
}

// Quotes returns the lines of a real log that the scene quotes at the stop. Each line has only an excerpt, not its full
// text.
func (s Stop) Quotes() []trace.LogLine {
	if s.quotes == nil {
		return nil
	}
	return *s.quotes
}

// QuotesOr returns the lines that the scene quotes at the stop or, if it has none, those that were found in a recording.
func (s Stop) QuotesOr(found []trace.LogLine) []trace.LogLine {
	if s.quotes == nil {
		return found
	}
	return *s.quotes
}
