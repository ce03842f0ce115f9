package scenes

import (
	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
)

// show is a stop's line that says what to look at, for some variants or for all.
type show struct {
	variants []string
	query.Show
}

func (p *parser) show(l line, text string) error {
	if p.last == nil {
		return p.errorf(l.at, "show: there is no stop above it")
	}
	s, err := query.ParseShow(text)
	for _, node := range s.Nodes {
		if err == nil {
			err = p.known(node)
		}
	}
	if err != nil {
		return p.errorf(l.at, "show: %s", err)
	}
	p.last.shows = append(p.last.shows, show{l.variants, s})
	return nil
}

// focus returns the node that a stop is about and what it shows. The last show line for the variant counts; one that names no node
// is about the node of the stop's conditions.
func (s *Scene) focus(at *stop, variant string, resolve func(string) (trace.NodeID, error)) (trace.NodeID, query.Focus) {
	var f query.Focus
	for _, shown := range at.shows {
		if (line{variants: shown.variants}).in(variant) {
			f = shown.Resolve(func(name string) trace.NodeID {
				id, _ := resolve(name) // 0 if nobody has the role now
				return id
			})
		}
	}
	if len(f.Nodes) > 0 {
		return f.Nodes[0], f
	}
	about := s.about(at.conditions, resolve)
	if about != 0 {
		f.Nodes = []trace.NodeID{about}
	}
	return about, f
}
