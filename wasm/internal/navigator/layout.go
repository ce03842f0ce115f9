package navigator

import (
	"fmt"

	"tabletop/wasm/internal/screen"
)

// setAside is the screen that was left when the viewer switched to Details. Switching back restores it, unless they
// moved on in between.
type setAside struct {
	shown screen.Screen
	trial *trial
}

// learning reports whether the Learn layout is in effect. The viewer's choice decides, unless the screen or the run has
// only one layout.
func (n *Navigator) learning() bool {
	switch {
	case !n.isOpen():
	case n.shown.Kind.NeedsLearn():
		return true
	case n.needsDetails():
		return false
	}
	return !n.layout.Details
}

func (n *Navigator) needsDetails() bool {
	status := n.session.Status()
	return status.Kind == screen.Trace || status.Beside || status.Rehearsal
}

// chooseLearn applies the viewer's choice between Learn and Details.
func (n *Navigator) chooseLearn(learn bool) error {
	n.layout.Details = !learn
	lacksDetails := n.shown.Kind != screen.Card && n.shown.Kind.NeedsLearn()
	switch {
	case learn && n.aside != nil:
		n.trial = n.aside.trial
		return n.show(n.aside.shown, false)
	case !learn && n.isOpen() && lacksDetails:
		aside := &setAside{shown: n.shown, trial: n.trial}
		n.showRunAlone()
		n.aside = aside
	}
	return nil
}

// chooseLayout sets the layout "present" or "embed", or the normal one if name is empty. With inDeck, another page
// surrounds this one.
func (n *Navigator) chooseLayout(name string, inDeck bool) error {
	if name != "" && name != "present" && name != "embed" {
		return fmt.Errorf("layout %.40q: present, embed or nothing is expected", name)
	}
	n.layout.Present = name == "present"
	n.layout.Embed = name == "embed"
	n.layout.Deck = name != "" && inDeck
	if n.shown.Kind == screen.Front && !n.outline().Has(screen.Front) {
		n.showRunAlone()
		if len(n.packed.Parts) > 0 {
			return n.enter(1, false)
		}
	}
	n.updateChoice()
	return nil
}
