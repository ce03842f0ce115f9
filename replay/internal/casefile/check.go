package casefile

import (
	"errors"
	"maps"
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"tabletop/assets/sorting"
	"tabletop/replay/report"
)

// phrase is a piece of text that a part of the report must have, or must not have.
type phrase struct {
	Line
	part      string
	forbidden bool
}

var quotedWhole = regexp.MustCompile("^[\"'`“].*[\"'`”]$")

// occursIn reports whether a sentence has the phrase. A forbidden phrase also matches with a capital first letter,
// because replay puts the same clause at the start of one sentence and in the middle of another.
func (p phrase) occursIn(sentence string) bool {
	first, size := utf8.DecodeRuneInString(p.Value)
	capitalized := string(unicode.ToUpper(first)) + p.Value[size:]
	if p.forbidden && strings.Contains(sentence, capitalized) {
		return true
	}
	return strings.Contains(sentence, p.Value)
}

// parsePhrase reads a key such as "says" or "summary never says".
func parsePhrase(line Line) (p phrase, ok bool) {
	rest, says := strings.CutSuffix(" "+line.Key, " says")
	rest, forbidden := strings.CutSuffix(rest, " never")
	p = phrase{Line: line, part: strings.TrimSpace(rest), forbidden: forbidden}
	if p.part == "" {
		p.part = wholeReport
	}
	return p, says && parts[p.part] != nil
}

func (c *Case) addPhrase(line Line) error {
	p, ok := parsePhrase(line)
	if !ok {
		return line.Errorf(`unknown key %q: want "says" or "never says", alone or after one of: %s`,
			line.Key, strings.Join(sorting.Sorted(maps.Keys(parts)), ", "))
	}
	// No report has such text, so a forbidden phrase with either mistake would always pass.
	if quotedWhole.MatchString(line.Value) {
		return line.Errorf("write the phrase without quotation marks around it")
	}
	if strings.Contains(line.Value, " # ") {
		return line.Errorf("a comment needs a line of its own")
	}
	c.phrases = append(c.phrases, p)
	return nil
}

// Check returns an error that lists every expectation that the report does not meet. It ignores the wording section.
func (c *Case) Check(r *report.Report) error {
	return errors.Join(c.checkResults(r), c.checkPhrases(r))
}

func (c *Case) checkResults(r *report.Report) error {
	var failures []error
	for _, key := range sorting.Sorted(maps.Keys(c.results)) {
		lines := c.results[key]
		want := each(lines, func(l Line) string { return l.Value })
		got := results[key](r)
		if len(got) == 0 {
			got = []string{"none"}
		}
		if !slices.Equal(want, got) {
			prefix := key + ": "
			failures = append(failures, lines[0].Errorf("the case expects%s\nbut replay finds%s",
				indented(prefix, want), indented(prefix, got)))
		}
	}
	return errors.Join(failures...)
}

func (c *Case) checkPhrases(r *report.Report) error {
	var failures []error
	laterStops := strings.Join(playback(r), "\n")
	for _, p := range c.phrases {
		sentences := parts[p.part](r)
		found := slices.IndexFunc(sentences, p.occursIn)
		switch {
		case p.forbidden && found >= 0:
			failures = append(failures, p.Errorf("the %s must never say %q, but says:\n    %s", p.part, p.Value, sentences[found]))
		case p.forbidden:
			continue
		case found < 0:
			failures = append(failures, p.Errorf("the %s does not say %q. It says:%s", p.part, p.Value, indented("", sentences)))
		case p.part == playbackPart:
			_, after, inOrder := strings.Cut(laterStops, p.Value)
			if !inOrder {
				failures = append(failures, p.Errorf("the playback says %q too early:%s", p.Value, indented("", sentences)))
				continue
			}
			laterStops = after
		}
	}
	return errors.Join(failures...)
}

func indented(prefix string, lines []string) string {
	return strings.Join(each(lines, func(line string) string { return "\n    " + prefix + line }), "")
}

func each[T any](items []T, describe func(T) string) (all []string) {
	for _, item := range items {
		all = append(all, describe(item))
	}
	return all
}
