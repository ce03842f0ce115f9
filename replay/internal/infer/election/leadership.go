package election

import (
	"tabletop/engine/trace"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/text"
)

// Leadership is a time in which a node believed to lead a group.
type Leadership struct {
	Node                 roster.NodeIndex
	Group                string
	Term                 uint64
	From, To             corrected.Time // to is the end of all if nobody says so
	Ended                bool
	Lost                 bool        // no line states its end: its process or its log ended
	Heard                bool        // others heard of it until its end
	Resigned             bool        // it ended because its node missed the others
	Own                  bool        // its node says so itself
	Elected, SteppedDown bool        // lines state its beginning, and its end
	First, Last          logfile.Ref // those lines
	Crash                int         // 1 + the fact by which its process ended, 0 if that did not end it
}

// Resigns reports whether a leader steps down because it has not heard from a majority for some time. It ran in that time.
func Resigns(f *timeline.Fact) bool {
	return f.Kind == text.StepsDown && f.Statement.Reason == text.ReasonNoQuorum
}

// Leaderships finds who believed to lead, when, in facts that are in the order of time.
func Leaderships(facts []timeline.Fact) (all []Leadership) {
	open := map[Replica]int{}   // 1 + leadership
	held := map[Replica][]int{} // the leaderships of a node in a group; without one those in all, since its process began
	for i := range facts {
		f := &facts[i]
		if f.InferredKind == trace.Crash || f.Ends {
			group := ""
			if f.Ends {
				group = f.Detail.Group
			}
			for _, k := range held[Replica{f.Node, group}] {
				if !all[k].Ended {
					all[k].To, all[k].Ended, all[k].Lost = f.At, true, true
					all[k].Heard = f.Detail != nil && f.Detail.Evidence != nil
					if f.InferredKind == trace.Crash {
						all[k].Crash = i + 1
					}
					delete(open, Replica{f.Node, all[k].Group})
				}
			}
			if group == "" {
				delete(held, Replica{f.Node, ""})
			}
		}
		if f.Statement == nil || f.Kind != text.RoleIs && f.Kind != text.StepsDown {
			continue
		}
		s := Replica{f.Node, f.Statement.Group}
		at := open[s] - 1
		leads := f.Kind == text.RoleIs && f.Statement.Role == trace.Leader
		switch {
		case leads && at >= 0 && (f.Statement.Term == 0 || all[at].Term == 0 || f.Statement.Term == all[at].Term):
			all[at].Term, all[at].Own = max(all[at].Term, f.Statement.Term), all[at].Own || f.Provenance != trace.Inferred
		case leads:
			held[Replica{f.Node, ""}] = append(held[Replica{f.Node, ""}], len(all))
			if s.Group != "" {
				held[s] = append(held[s], len(all))
			}
			all = append(all, Leadership{Node: f.Node, Group: f.Statement.Group, Term: f.Statement.Term, From: f.At, To: 1<<62 - 1, Own: f.Provenance != trace.Inferred,
				Elected: f.Statement.Now && f.Provenance != trace.Inferred, First: f.Ref, Last: logfile.NoLine})
			open[s] = len(all)
		case at >= 0 && (f.Kind == text.StepsDown || f.Statement.Term >= all[at].Term):
			all[at].To, all[at].Ended, all[at].Resigned = f.At, true, Resigns(f)
			all[at].Own, all[at].SteppedDown, all[at].Last = all[at].Own || f.Kind == text.StepsDown, f.Provenance != trace.Inferred, f.Ref
			delete(open, s)
		}
	}
	return all
}
