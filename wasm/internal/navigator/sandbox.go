package navigator

import (
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/screen"
)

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

func (n *Navigator) awaitFirstLeader() error {
	return n.session.Apply(false, func() error {
		n.session.AwaitFirstLeader()
		return nil
	})
}

// enterSandboxSlide plays a sandbox as a slide of a talk. Those that the page's switch offers begin with a workload, as
// they do there, so that the first fault has a visible cost. Any other begins as its author has set it up.
func (n *Navigator) enterSandboxSlide() error {
	sc := n.scene()
	isOnSwitch := sc.Sandbox && !sc.InCourse() && !sc.Unlisted && sc.Chapter != ""
	if isOnSwitch && n.sandboxes[n.sandboxKey()] == nil {
		if err := n.awaitFirstLeader(); err != nil {
			return err
		}
		for _, request := range n.session.Menus().Requests("", "") {
			if request.Verb != "workload" {
				continue
			}
			if err := n.session.Do(protocol.Intent{Type: "act", Text: request.Command}); err != nil {
				return err
			}
		}
	}
	return n.resumeSandbox()
}
