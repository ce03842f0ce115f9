package course

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"tabletop/assets/sorting"
)

// This file reads the parts with logs in a file of version 3 or earlier. Their numbers count stops that incidents no longer
// have, and nothing says which stop of the story such a number meant.

// turnCaptionsIntoCards makes a card of each caption of a part, so that none stands under a picture for which it was not
// written. The story follows only if the part chose no stops, because it could show what the author has left out.
func (r *courseReader) turnCaptionsIntoCards(p *Part) {
	p.Stops, r.isRenumbered = nil, false
	for stop := 1; stop <= r.stopsOfStory; stop++ {
		p.Stops = append(p.Stops, stop)
	}
	if !p.NamesStops {
		return
	}
	captions, notes := p.Captions, p.Notes
	p.Captions, p.Notes, p.NamesStops = nil, nil, false
	captioned := stopsOf(captions)
	for _, stop := range captioned {
		p.Leading = append(p.Leading, TitleCard{Heading: captions[strconv.Itoa(stop)], Caption: p.Titles[""]})
	}
	if p.OnlyCards && p.Leading == nil {
		p.Leading = []TitleCard{{Heading: p.Heading()}} // The part stays, so that the later ones keep their numbers.
	}
	for _, stop := range stopsOf(notes) {
		note := notes[strconv.Itoa(stop)]
		card, hasCaption := slices.BinarySearch(captioned, stop)
		if !hasCaption { // The speaker reads it when they were about to reach that stop.
			card, note = max(0, card-1), fmt.Sprintf("Stop %d: %s", stop, note)
		}
		if p.Leading == nil {
			p.Notes = map[string]string{"1": addParagraph(p.Notes["1"], note)}
		} else {
			p.Leading[card].Note = addParagraph(p.Leading[card].Note, note)
		}
	}
	r.warnAt(p.Line, fmt.Sprintf("the stops of logs have new numbers, so it is not known which pictures this part meant. %s "+
		"To get the pictures back, pick the stops again on the page, and make the file \"version %d\". "+
		"Then check the stops of its lessons too, which that version numbers as the page does",
		describeCards(p, len(captioned)), planVersion))
}

func describeCards(p *Part, captions int) string {
	switch {
	case captions == 0 && p.OnlyCards:
		return "It is now a card with its title, and has none of the logs."
	case captions == 0:
		return "It plays the whole story, with your notes at the first stop."
	case p.OnlyCards:
		return "It now shows your captions as cards, and has none of the logs."
	}
	return "It now shows your captions as cards, and then the whole story."
}

// stopsOf returns the numbers of the stops that have a text, in ascending order.
func stopsOf(texts map[string]string) (stops []int) {
	for key := range texts {
		stop, _ := strconv.Atoi(key) // The keys were made from numbers.
		stops = append(stops, stop)
	}
	sorting.Sort(stops)
	return stops
}

func addParagraph(text, paragraph string) string { return strings.TrimSpace(text + "\n\n" + paragraph) }
