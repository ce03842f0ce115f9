package navigator

import (
	"errors"

	"tabletop/wasm/internal/protocol"
)

var errGivenUp = errors.New("opening the link was cancelled")

// AskSlowly is like Ask for an intent that may simulate for seconds, but only prepares it. GoOn then does the work. Any other
// intent of the user's cancels it, and so does GiveUp.
func (n *Navigator) AskSlowly(source []byte) {
	slicer := n.Page.Library.Slicer
	slicer.Begin(func() {
		n.slowReply = n.Ask(source)
		if slicer.IsGivenUp() { // The user knows why, so the state has no error.
			n.err = ""
		}
	})
	n.slowReply = protocol.Reply{Error: errGivenUp.Error(), Cancelled: true} // It stays if the work never begins.
}

// GoOn works on the intent that AskSlowly has prepared, while there is time.
func (n *Navigator) GoOn(hasTime func() bool) protocol.Underway {
	slicer := n.Page.Library.Slicer
	if reached := slicer.Advance(hasTime); slicer.IsBusy() {
		return protocol.Underway{ReachedUs: reached}
	}
	return protocol.Underway{Reply: &n.slowReply}
}

// GiveUp cancels the intent that AskSlowly has prepared, which then changes nothing.
func (n *Navigator) GiveUp() { n.Page.Library.Slicer.GiveUp() }
