package session

// caveats returns the lines that go beside the verdict. Those of opened logs name files and lines, those of a run events.
func (s *Session) caveats() []string {
	lines := []string{}
	if c := s.capture(); c != nil && s.traced() {
		for _, caveat := range c.Caveats {
			lines = append(lines, caveat.String())
		}
		return lines
	}
	for _, caveat := range s.run().Caveats {
		lines = append(lines, caveat.String())
	}
	return lines
}
