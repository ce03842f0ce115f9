package session

import "tabletop/engine/check"

// foundHere tells the finding of the logs that a step by finding would have led here for, the alarming one first; empty for
// none.
func (s *Session) foundHere() string {
	event, at := s.player.Position()
	if s.player.Moving() || event != s.run().Trace.At(at) {
		return ""
	}
	words, rank := "", check.RankExplains+1
	for _, f := range s.found {
		if f.AtUs == at && f.Rank < rank {
			words, rank = check.Caption(f.Kind, f.Text), f.Rank
		}
	}
	return words
}
