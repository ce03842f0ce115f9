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
func (s *Session) givesTimeToRead() bool {
	return s.run.Data().Narrator != nil && s.Display.Learning() && s.player.Playing() && s.player.Speed() <= 1
}

// waitsForReader reports whether the clock is stopped for a sentence.
func (s *Session) waitsForReader(now int64) bool {
	if !s.givesTimeToRead() {
		s.reading = reading{}
		return false
	}
	if narrator, here := s.run.Data().Narrator, s.player.Cursor().Event(); !s.reading.hasBegun {
		s.reading.turnTo(narrator.PlayedNewsAt(here, nil), narrator.Edition(here), now)
	}
	return now < s.reading.heldUntil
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
func (s *Session) mayGoOnTo(event trace.EventID, now int64) bool {
	narrator := s.run.Data().Narrator
	if !s.givesTimeToRead() || narrator.Edition(event) == s.reading.edition {
		return true
	}
	if ahead := s.Trace().TimeOf(event) + narration.Lookahead; s.Trace().End() < ahead && !s.inChallenge() {
		s.grow(func(r *runs.Live) bool { return r.RunToTime(ahead) })
		narrator = s.run.Data().Narrator
	}
	news := narrator.PlayedNewsAt(event, nil)
	for _, sentence := range s.reading.sentences {
		if !narration.Keeps(news, sentence.text) {
			s.reading.heldUntil = max(s.reading.heldUntil, sentence.readBy)
		}
	}
	if now < s.reading.heldUntil {
		return false
	}
	s.reading.turnTo(news, narrator.Edition(event), now)
	return true
}
