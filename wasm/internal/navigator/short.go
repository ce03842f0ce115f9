package navigator

import (
	"slices"

	"tabletop/scenes"
	"tabletop/wasm/internal/intent"
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/screen"
)

// This file leads through Raft in five minutes. Step goes from the first stops of one lesson straight to the next lesson,
// and one closing card follows the last.

// isOnShortPath reports whether the address asks for the short path, and that leads through the open run.
func (n *Navigator) isOnShortPath() bool {
	return n.choice.Short && n.isOpen() && n.learning() && n.lessonRun().ShortPath() != nil
}

func (n *Navigator) shortPart() screen.Part {
	lessons := scenes.ShortPath()
	i := slices.Index(lessons, n.scene().ID)
	return screen.Part{Stops: n.chosenStops(), InTalk: true, HasNext: i+1 < len(lessons), HasPrevious: i > 0}
}

// crossOnShortPath goes to the opening of the next lesson (by = 1), or to the last stop of the previous one (by = -1).
func (n *Navigator) crossOnShortPath(by int) error {
	lessons := scenes.ShortPath()
	if err := n.open(intent.Opening{Scene: lessons[slices.Index(lessons, n.scene().ID)+by]}); err != nil {
		return err
	}
	n.choice.Short = true
	if by < 0 {
		return n.playInto(n.pathEnd(), false)
	}
	return nil
}

// describeShortPath returns nil unless the learner is on the short path.
func (n *Navigator) describeShortPath() *protocol.ShortPath {
	if !n.isOnShortPath() {
		return nil
	}
	out := &protocol.ShortPath{Number: 1 + slices.Index(scenes.ShortPath(), n.scene().ID)}
	for _, id := range scenes.ShortPath() {
		if sc, err := n.session.Library.Find(id); err == nil && len(sc.Remember) > 0 {
			out.Lessons = append(out.Lessons, protocol.ShortLesson{ID: id, Title: sc.Title, Point: sc.Remember[0]})
		}
	}
	return out
}
