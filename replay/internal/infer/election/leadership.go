package election

import (
	"tabletop/engine/trace"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/text"
)

// Leadership is an interval in which a node believed that it was the leader of a Raft group.
type Leadership struct {
	Node                 roster.NodeIndex
	Group                string
	Term                 uint64
	From, To             corrected.Time // To is far in the future unless Ended is set.
	Ended                bool
	Lost                 bool        // Lost means that no step-down was logged: the process or the evidence just ended.
	Heard                bool        // Heard means that the end was inferred from when other nodes last heard the leader.
	Resigned             bool        // Resigned means that the leader stepped down because it had lost its quorum.
	Own                  bool        // Own means that the leader's own log shows the leadership.
	Elected, SteppedDown bool        // These say whether the election and the step-down were logged.
	First, Last          logfile.Ref // First and Last are the lines that began and ended the leadership.
	Crash                int         // Crash is the 1-based index of the crash fact that ended the leadership, or 0.
}

// Resigns reports whether a fact says that a leader stepped down because a majority stopped answering it. The leader itself
// must have been running to notice that.
//
//	<node> stepped down to follower since quorum is not active
func Resigns(f *timeline.Fact) bool {
	return f.Kind == text.StepsDown && f.Statement.Reason == text.ReasonNoQuorum
}

// Leaderships returns every interval in which a node believed that it led a Raft group. The facts must be sorted by
// time.
func Leaderships(facts []timeline.Fact) (all []Leadership) {
	// open maps each replica that is currently leading to its leadership, as an index into the result plus one.
	open := map[Replica]int{}
	// held lists each replica's leaderships, as indexes into the result. The entry with an empty group name lists the
	// node's leaderships in all Raft groups, because a crash ends them all.
	held := map[Replica][]int{}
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
		aboutRole := f.Kind == text.RoleIs || f.Kind == text.StepsDown
		if f.Statement == nil || !aboutRole {
			continue
		}
		s := Replica{f.Node, f.Statement.Group}
		at := open[s] - 1
		leads, logged := statesLeaderRole(f), f.Provenance != trace.Inferred
		switch {
		case leads && at >= 0 && mayBeSameTerm(f.Statement.Term, all[at].Term):
			all[at].Term = max(all[at].Term, f.Statement.Term)
			all[at].Own = all[at].Own || logged
		case leads:
			held[Replica{f.Node, ""}] = append(held[Replica{f.Node, ""}], len(all))
			if s.Group != "" {
				held[s] = append(held[s], len(all))
			}
			all = append(all, Leadership{
				Node: f.Node, Group: f.Statement.Group, Term: f.Statement.Term, From: f.At, To: 1<<62 - 1,
				Own: logged, Elected: f.Statement.Now && logged, First: f.Ref, Last: logfile.NoLine,
			})
			open[s] = len(all)
		case at < 0: // The node was not leading, so there is no leadership to end.
		case f.Kind == text.StepsDown || f.Statement.Term >= all[at].Term:
			all[at].To, all[at].Ended, all[at].Resigned = f.At, true, Resigns(f)
			all[at].Own = all[at].Own || f.Kind == text.StepsDown
			all[at].SteppedDown, all[at].Last = logged, f.Ref
			delete(open, s)
		}
	}
	return all
}

// mayBeSameTerm reports whether two terms are equal or either is unknown, which is written as 0.
func mayBeSameTerm(a, b uint64) bool { return a == 0 || b == 0 || a == b }
