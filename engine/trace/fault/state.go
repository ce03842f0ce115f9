package fault

import (
	"slices"

	"tabletop/engine/trace"
)

// FaultyLink is a link with one effect, and the command that caused it.
type FaultyLink struct {
	Link
	Verb  *Verb
	Value string
	Since trace.EventID
}

// State follows the commands of a trace, and knows which links are faulty. The zero value is a healthy network.
type State struct {
	Faulty []FaultyLink // Faulty is in the order of the commands that caused the faults.
}

// Read applies the text of the next Command event. It ignores commands that do not change the network.
func (s *State) Read(text string, event trace.EventID, all []trace.Node) {
	command, ok := ParseLinkCommand(text)
	if !ok {
		return
	}
	change := command.Change(all)
	if change.HealsAll {
		s.Faulty = nil
	}
	for _, link := range change.Links {
		f := FaultyLink{Link: link, Verb: command.Verb, Value: command.Value, Since: event}
		switch {
		case change.Ends:
			s.end(link, change.Effect)
		case change.Effect == Cuts:
			s.addCut(f)
		case change.Effect == Filters: // Filters on one link add up, so the earlier ones stay.
			s.Faulty = append(s.Faulty, f)
		default: // A new value replaces the old one.
			s.end(link, change.Effect)
			s.Faulty = append(s.Faulty, f)
		}
	}
}

// end removes an effect from a link. If the link is one direction of a two-way fault, the fault stays on the other
// direction.
func (s *State) end(link Link, effect Effect) {
	kept := s.Faulty[:0]
	for _, f := range s.Faulty {
		matches := effect == AnyEffect || effect == f.Verb.Effect
		endsForth := matches && link.carries(f.From, f.To)
		endsBack := matches && link.carries(f.To, f.From)
		staysBack := f.BothWays && !endsBack
		switch {
		case !endsForth:
			f.BothWays = staysBack
			kept = append(kept, f)
		case staysBack:
			f.Link = Link{From: f.To, To: f.From}
			kept = append(kept, f)
		}
	}
	s.Faulty = kept
}

// addCut adds a cut to the faulty links. Cuts made by different verbs are listed separately, because each verb is drawn
// differently. Two one-way cuts in opposite directions merge into one two-way cut. A repeated cut keeps its original
// Since.
func (s *State) addCut(cut FaultyLink) {
	for i, old := range s.Faulty {
		if old.Verb.Effect != Cuts {
			continue
		}
		// "isolate A" and "isolate B" both cut the link between A and B, but count as two separate cuts.
		sameOrigin := old.Verb == cut.Verb && (old.From == cut.From || !cut.Verb.AroundNodes())
		covered := old.carries(cut.From, cut.To) && (old.BothWays || !cut.BothWays)
		if sameOrigin && covered {
			return
		}
		if opposite := (Link{From: cut.To, To: cut.From}); !cut.BothWays && old.Link == opposite {
			cut.BothWays = true
			s.Faulty = slices.Delete(s.Faulty, i, i+1)
			break
		}
	}
	s.Faulty = append(s.Faulty, cut)
}

// Blocked reports whether the direction from one node to another is cut or clogged.
func (s *State) Blocked(from, to trace.NodeID) bool {
	return slices.ContainsFunc(s.Faulty, func(f FaultyLink) bool {
		return (f.Verb.Effect == Cuts || f.Verb.Effect == Clogs) && f.carries(from, to)
	})
}
