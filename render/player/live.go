package player

import "tabletop/engine/trace"

// Grow replaces the current branch by a longer one with the same beginning. Playback and animations continue.
func (p *Player) Grow(b Branch) {
	event := p.cursor.Event()
	*p.branch(), p.cursor = b, b.Trace.Cursor()
	p.cursor.Seek(event)
}

// Switch enters a branch and forgets all others, so that their traces can be freed.
func (p *Player) Switch(b Branch) {
	p.EnterBranch(p.AddBranch(b))
	p.branches, p.current = []Branch{b}, 0
}

func (p *Player) advanceLive(elapsed int64) {
	p.exact += float64(min(elapsed, longestFrame)) * p.Speed()
	at := trace.Time(p.exact)
	if at > p.end() {
		p.branch().Extend(at)
	}
	if at > p.end() {
		at, p.playing = p.end(), false
	}
	p.show(p.branch().Trace.At(at), at)
}

// HasNext reports whether the current branch has a place ahead at which a step of the current unit would end.
func (p *Player) HasNext() bool {
	_, _, ok := p.next(p.unit)
	return ok
}

// Ends reports whether an event of kind k ends a step of this unit. It applies to the units event, message and role
// change.
func (u Unit) Ends(k trace.Kind) bool { return u.holds(k) }
