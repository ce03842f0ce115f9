package display

import (
	"tabletop/render/view"
	"tabletop/wasm/internal/protocol"
)

// References returns how the words look that refer to things in the picture.
func (d *Display) References() []protocol.Reference {
	var drawn []view.Reference
	switch p := &d.picture; {
	case !d.Learning() || !d.showsCluster():
	case p.step != nil:
		drawn = p.step.References()
	default:
		drawn = p.model.References(p.layout)
	}
	all := []protocol.Reference{}
	for _, r := range drawn {
		all = append(all, protocol.Reference{Words: r.Words, Color: r.ColorName(), Number: r.Number})
	}
	return all
}
