package course

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
)

// This file reads the parts with logs in a file of version 3 or earlier. Their numbers count stops that incidents no longer
// have, and nothing says which stop of the story such a number meant.

// showWholeStory lets a part show all stops of its incident. The texts for single stops move to its opening, so that none
// stands under a picture for which it was not written.
func (r *courseReader) showWholeStory(p *Part) {
	captions, notes := ofSingleStops(p.Captions), ofSingleStops(p.Notes)
	picksStops := p.Stops != nil || captions+notes != ""
	p.Stops = nil
	if picksStops {
		p.Unpicked = fmt.Sprintf("%s:%d: the stops of logs have new numbers, so pick them again on the page, and make the file "+
			"\"version %d\". Until then this part shows all stops, and cannot be handed out", r.file, p.Line, planVersion)
		r.course.Warnings = append(r.course.Warnings, p.Unpicked)
	}
	if captions+notes != "" {
		if captions != "" {
			captions = paragraphs("These captions were written for stops that now have other numbers.", captions)
		}
		p.Captions = map[string]string{"0": paragraphs(p.Captions["0"], captions)}
		if notes != "" {
			p.Notes = map[string]string{"0": paragraphs(p.Notes["0"], notes)}
		}
		p.Stops = []int{0}
	}
	for stop := 1; stop <= r.stopsOfStory; stop++ {
		p.Stops = append(p.Stops, stop)
	}
	r.stopsOfStory = 0
}

// ofSingleStops joins the texts that are not for a part's opening, each after the number of its stop.
func ofSingleStops(texts map[string]string) string {
	number := func(stop string) int {
		n, _ := strconv.Atoi(stop)
		return n
	}
	var all []string
	for _, stop := range slices.SortedFunc(maps.Keys(texts), func(a, b string) int { return cmp.Compare(number(a), number(b)) }) {
		if number(stop) > 0 {
			all = append(all, fmt.Sprintf("Stop %s: %s", stop, texts[stop]))
		}
	}
	return paragraphs(all...)
}

func paragraphs(texts ...string) string {
	return strings.Join(slices.DeleteFunc(texts, func(text string) bool { return text == "" }), "\n\n")
}
