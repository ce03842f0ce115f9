package navigator

import "tabletop/wasm/internal/screen"

// sandboxKey identifies a sandbox whose run is kept. Two slides of a talk have runs of their own.
type sandboxKey struct {
	sceneText string
	part      int
}

func (n *Navigator) sandboxKey() sandboxKey {
	return sandboxKey{sceneText: n.scene().Text, part: n.choice.Part}
}

// keepSandbox remembers the run of a sandbox that is about to be left.
func (n *Navigator) keepSandbox() {
	if kept := n.session.KeepSandbox(); kept != nil && n.shown.Kind == screen.Live {
		n.sandboxes[n.sandboxKey()] = kept
	}
}

// resumeSandbox plays a sandbox that has just been opened, from where it was left.
func (n *Navigator) resumeSandbox() error {
	return n.session.Apply(false, func() error {
		n.session.ResumeSandbox(n.sandboxes[n.sandboxKey()])
		return nil
	})
}
