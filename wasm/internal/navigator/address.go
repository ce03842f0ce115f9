package navigator

import (
	"maps"
	"slices"

	"tabletop/wasm/internal/address"
	"tabletop/wasm/internal/intent"
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/screen"
)

// Address returns the address that restores everything that is shown.
func (n *Navigator) Address() address.Address {
	a := address.Address{Open: n.session.Opening(), Screen: n.shown, Answers: n.answers, Choice: n.choice}
	a.Answers.Guesses = n.guessesByNumber()
	if n.hand.wanted != "" { // The stage will show that position in a moment.
		a.Screen, a.Answers.Handle = n.draggedScreen(), n.hand.wanted
	}
	// A knob or a cure shows another run. Name the lesson's own run, so that Back finds it after a reload.
	if n.trial != nil {
		a.Open = n.trial.opening
	}
	if n.shown.Kind.OfRun() {
		a.Seek = n.session.Position()
	}
	return n.byPartAlone(a)
}

// guessesByNumber returns the learner's guesses keyed by stop number instead of by position.
func (n *Navigator) guessesByNumber() map[int]int {
	if len(n.answers.Guesses) == 0 {
		return n.answers.Guesses
	}
	guesses := map[int]int{}
	for position, option := range n.answers.Guesses {
		if number := n.lessonRun().Number(position); number > 0 {
			guesses[number] = option
		}
	}
	return guesses
}

// SharedAddress returns the address for somebody else, who is to make their own guesses.
func (n *Navigator) SharedAddress() address.Address {
	a := n.Address()
	a.Answers = screen.Answers{Checks: n.answers.Checks, Handle: a.Answers.Handle}
	// These screens exist only once the earlier questions are answered.
	if n.shown.Kind.AsksDrill() && n.shown.Kind != screen.DrillCause {
		a.Answers.Drill = n.answers.Drill
	}
	return a
}

// StopAddress returns the address of the last reached stop, without the viewer's choice of diagram or answers.
func (n *Navigator) StopAddress() address.Address {
	a := address.Address{Open: n.session.Opening(), Screen: n.shown, Choice: n.choice}
	a.Open.Show = ""
	a.Seek = n.session.LinkToStop(n.session.Status().Stop)
	if n.session.Attempt() != nil {
		a.Seek = n.session.Position()
	}
	return n.byPartAlone(a)
}

// byPartAlone removes the run from an address if a course's title card or one of its incidents from logs is shown.
// Those have no scene to name, and are opened by their part's number in the course.
func (n *Navigator) byPartAlone(a address.Address) address.Address {
	switch {
	case n.shown.Kind == screen.Card:
		return address.Address{Choice: a.Choice}
	case n.part().Logs != "":
		a.Open = intent.Opening{}
	}
	return a
}

// Link reads an address. The page fetches the files that it names, opens its run, and then sends the intent "address".
func Link(fragment string) protocol.Link {
	a, problems := address.Parse(fragment)
	// The cure screen compares a variant with the default variant, so open the default one. But if the address has
	// commands of the user's, keep its variant, because they belong to that variant's run.
	if a.Screen.Kind == screen.Cure && a.Screen.Variant == a.Open.Variant && len(a.Open.Acts) == 0 {
		a.Open.Variant = ""
	}
	placed := a.Seek != nil || a.Screen != screen.Screen{} || a.Choice.Part > 0 && a.Open.Scene == ""
	return protocol.Link{Open: a.Open.Encode(), Placed: placed, Problems: problems}
}

// goToAddress takes the answers of an address, and goes to its screen and place in the open run.
func (n *Navigator) goToAddress(fragment string) error {
	a, _ := address.Parse(fragment) // Link has already reported the problems.
	if a.Screen.Kind == screen.Front || a.Screen.Kind == screen.Results {
		return n.show(a.Screen, false)
	}
	if err := n.takeChoice(&a); err != nil || n.shown.Kind == screen.Card {
		return err
	}
	if n.outline().Has(screen.Incident) && a.Screen.Kind == "" {
		a.Screen.Kind = screen.Incident
	}
	if cluster := a.Open.Variant; a.Open.Scene == "" && cluster != "" && cluster != n.session.Run().Variant.ID {
		if err := n.setVariant(cluster); err != nil {
			return err
		}
	}
	// The lesson may have changed since the link was made. Its position is worth showing even if the answers no longer
	// fit.
	if err := n.takeAnswers(a.Answers); err != nil {
		n.answers = screen.Answers{}
		defer func() { n.reply.Notice = "the answers in this address are left out: " + err.Error() }()
	}
	if a.Screen.Kind != screen.Incident && a.Screen.Kind != screen.Watch {
		a.Screen.Incident = 0
	}
	if a.Screen.Kind == screen.Changes && !n.outline().Has(screen.Changes) {
		a.Screen = n.changesOrOnlyOne()
	}
	if a.Screen.Kind != "" {
		if err := n.show(a.Screen, false); err != nil {
			return err
		}
	}
	if a.Seek != nil {
		return n.seek(a.Seek, false)
	}
	if a.Open.Until == "" {
		return n.awaitFirstLeader()
	}
	return nil
}

// takeAnswers stores the answers of an address, after checking them as it would check clicks.
func (n *Navigator) takeAnswers(a screen.Answers) error {
	// The variant that is now the lesson's default may once have been one of its fixes. If an old link names it as
	// tried or chosen, ignore that.
	isOpening := func(variant string) bool { return variant == n.scene().Opens && variant == n.scene().DefaultVariant }
	a.Tried = slices.DeleteFunc(a.Tried, isOpening)
	if isOpening(a.Chosen) {
		a.Chosen = ""
	}
	n.answers = screen.Answers{Chosen: a.Chosen}
	if k := n.scene().Knob; k != nil && a.Handle != "" {
		if _, err := k.Position(a.Handle); err != nil {
			return err
		}
		n.answers.Handle = a.Handle
	}
	for _, stop := range slices.Sorted(maps.Keys(a.Guesses)) {
		position, err := n.session.Run().Position(stop)
		if err == nil {
			err = n.guess(position, a.Guesses[stop])
		}
		if err != nil {
			return err
		}
	}
	if a.Chosen != "" {
		a.Tried = append(a.Tried, a.Chosen)
	}
	for _, variant := range a.Tried {
		if err := n.checkChange(variant); err != nil {
			return err
		}
		n.noteTried(variant)
	}
	for _, stop := range a.Checks {
		if err := n.noteCheck(stop); err != nil {
			return err
		}
	}
	return n.takeDrillAnswer(a.Drill)
}
