package session

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/wasm/internal/narration"
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/runs"
)

// This file stops the clock of a live run while it would take away a sentence that the viewer has had no time to read.

// reading is what the viewer reads while a live run plays. All times are of the wall clock, in microseconds.
type reading struct {
	sentences []readSentence
	edition   int // the narrator's edition that has those sentences
	hasBegun  bool
	heldUntil int64
}

type readSentence struct {
	text   string
	readBy int64
}

// givesTimeToRead reports whether the rule applies. A viewer who has raised the speed does not want to wait.
func (tr *Transport) givesTimeToRead() bool {
	return tr.Data().Narrator != nil && tr.Learning() && tr.Player.Playing() && tr.Player.Speed() <= 1
}

// waitsForReader reports whether the clock is stopped for a sentence.
func (tr *Transport) waitsForReader(now int64) bool {
	if !tr.givesTimeToRead() {
		tr.reading = reading{}
		return false
	}
	if narrator, here := tr.Data().Narrator, tr.Player.Cursor().Event(); !tr.reading.hasBegun {
		tr.reading.turnTo(narrator.PlayedNewsAt(here, nil), narrator.Edition(here), now)
	}
	return now < tr.reading.heldUntil
}

// turnTo begins the time of each new sentence.
func (r *reading) turnTo(news *protocol.News, edition int, now int64) {
	var all []readSentence
	for _, text := range narration.Sentences(news) {
		sentence := readSentence{text: text, readBy: now + narration.ReadingMicros(text)}
		isSame := func(old readSentence) bool {
			return narration.Keeps(&protocol.News{Main: protocol.Sentence{Text: old.text}}, text)
		}
		if i := slices.IndexFunc(r.sentences, isSame); i >= 0 {
			sentence.readBy = r.sentences[i].readBy
		}
		all = append(all, sentence)
	}
	r.sentences, r.edition, r.hasBegun = all, edition, true
}

// mayGoOnTo reports whether the picture can go on to an event without taking a sentence away too early. If not, it stops
// the clock until that sentence has been read.
func (tr *Transport) mayGoOnTo(event trace.EventID, now int64) bool {
	narrator := tr.Data().Narrator
	if !tr.givesTimeToRead() || narrator.Edition(event) == tr.reading.edition {
		return true
	}
	if ahead := tr.Trace().TimeOf(event) + narration.Lookahead; tr.Trace().End() < ahead && !tr.InChallenge() {
		tr.Grow(func(r *runs.Live) bool { return r.RunToTime(ahead) })
		narrator = tr.Data().Narrator
	}
	news := narrator.PlayedNewsAt(event, nil)
	for _, sentence := range tr.reading.sentences {
		if !narration.Keeps(news, sentence.text) {
			tr.reading.heldUntil = max(tr.reading.heldUntil, sentence.readBy)
		}
	}
	if now < tr.reading.heldUntil {
		return false
	}
	tr.reading.turnTo(news, narrator.Edition(event), now)
	return true
}
