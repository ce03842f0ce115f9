package player

// Scrub jumps to a position between the previous stop (share 0) and the displayed stop (share 1). The displayed stop
// remains on display. If Scrubbed reports false, Scrub does nothing and reports false too.
func (p *Player) Scrub(share float64) bool {
	if _, ok := p.Scrubbed(); !ok {
		return false
	}
	stop := p.StopInSight()
	p.playing = false
	if share >= 1 {
		p.SeekStop(stop)
		return true
	}
	p.halt()
	p.enter(stepPosition{stop: stop, share: max(share, 0)})
	return true
}

// Scrubbed returns the player's position, from 0 to 1, within the step that leads to the displayed stop. It reports
// false before the first stop, after the displayed stop, and for a step without a plan in which no time passes.
func (p *Player) Scrubbed() (share float64, ok bool) {
	stop := p.StopInSight()
	if stop == 0 {
		return 0, false
	}
	switch _, last := p.ends(stop); {
	case p.cursor.Event() > last, p.plans == nil && p.planOf(stop).Micros() <= 0:
		return 0, false
	case p.cursor.Event() == last:
		return 1, true
	case p.step.stop == stop:
		return p.step.share, true
	}
	return p.shareOf(stop), true
}
