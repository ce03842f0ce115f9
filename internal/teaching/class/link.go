// Package class reads the links in which learners send their results, and makes a table of them. It trusts no link: it
// reruns the solutions of challenges, regrades the drills, and marks everything else as self-reported.
//
//	table := class.New(scenes.Catalogue())
//	err := table.Read("chat.txt", file)
//	err = table.Report().WriteCSV(out)
package class

import (
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"unicode"
	"unicode/utf8"

	"tabletop/scenes/drill"
)

// Version is the version of the link format that this release writes and reads.
const Version = 1

// marker precedes the version and the content in a link, as in #result=1.eyJuYW1lIjoi…
const marker = "#result="

// The limits of a link. A link for the whole course, with long solutions, is below a tenth of mostLinkBytes.
const (
	mostLinkBytes = 128 << 10
	mostNameRunes = 80
	mostItems     = 500 // the maximum length of each list in a Result
)

// Result is what a link holds.
type Result struct {
	Name      string         `json:"name"`
	Done      []string       `json:"done"` // the ids of the finished lessons
	Guesses   []Guess        `json:"guesses"`
	Solutions []Solution     `json:"solutions"`
	Drills    []drill.Answer `json:"drills"`
}

// identifiedResult is a Result with the ids that the page adds.
type identifiedResult struct {
	Result
	Guesses []Choice `json:"guesses"`
	// Browser is a random id that the page stores with the results, so that learners without a name can be told apart.
	// Releases up to dfda7545 wrote none.
	Browser string `json:"browser"`
}

// Guess is the option, counted from 0, that a learner chose at a stop's question before first seeing the answer.
type Guess struct {
	Scene  string `json:"scene"`
	Stop   int    `json:"stop"`
	Option int    `json:"option"`
}

// Solution is a learner's run of a challenge. Do and Until have the same format as the fields "do" and "until" in the
// page's address.
type Solution struct {
	Scene string   `json:"scene"`
	Seed  uint64   `json:"seed"`
	Do    []string `json:"do"`
	Until string   `json:"until"`
}

// Fragment returns the end of a link that carries the result, from the # on. The link identifies each guess only by its
// stop and option numbers, without the ids that a Choice has.
func (r Result) Fragment() string {
	text, _ := json.Marshal(r) // cannot fail: a Result has only strings and numbers
	return fmt.Sprintf("%s%d.%s", marker, Version, base64.RawURLEncoding.EncodeToString(text))
}

// resultsPage ends the address of the page on which a learner finds the link. Some learners send that address instead.
const resultsPage = "#results"

func decode(link string) (r identifiedResult, err error) {
	if strings.HasSuffix(link, resultsPage) {
		return r, errors.New("this address has no results: ask for the link that “Copy the link” gives on that page")
	}
	content, hasMarker := strings.CutPrefix(link, marker)
	version, data, _ := strings.Cut(content, ".")
	isNumber := len(version) > 0 && len(version) < 4 && strings.Trim(version, "0123456789") == ""
	switch {
	case len(content) > mostLinkBytes:
		return r, fmt.Errorf("the link is longer than %d kB", mostLinkBytes>>10)
	case isNumber && version != fmt.Sprint(Version):
		return r, fmt.Errorf("the link has version %s: this release reads version %d", version, Version)
	}
	text, err := base64.RawURLEncoding.DecodeString(data)
	damaged := errors.New("the link is cut off or damaged: ask for it again")
	if !hasMarker || version != fmt.Sprint(Version) || err != nil || !strings.HasPrefix(string(text), "{") {
		return r, damaged
	}
	if err := json.Unmarshal(text, &r); err != nil {
		return r, damaged
	}
	switch {
	case max(len(r.Done), len(r.Guesses), len(r.Solutions), len(r.Drills)) > mostItems:
		return r, fmt.Errorf("the link lists more than %d lessons, guesses, solutions or drills", mostItems)
	case utf8.RuneCountInString(r.Name) > mostNameRunes:
		return r, fmt.Errorf("the name has more than %d characters", mostNameRunes)
	}
	r.Name = strings.TrimSpace(strings.Map(printable, r.Name))
	return r, nil
}

// printable replaces a character by a space if it could move a terminal's cursor or reverse the direction of the text
// after a name.
func printable(r rune) rune {
	if unicode.IsControl(r) || unicode.In(r, unicode.Bidi_Control, unicode.Zl, unicode.Zp) {
		return ' '
	}
	return r
}
