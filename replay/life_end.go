package replay

import (
	"slices"

	"tabletop/engine/check"
	"tabletop/replay/text"
)

// death is what a process wrote when an error of its own ended it.
type death struct {
	words string
	at    int64 // by its own clock
	ref   ref
}

// dies takes in whether a node's process ends by itself. One that goes on has caught the error; what is only of note may be of its clearing up,
// for which Cassandra takes some seconds.
func (r *run) dies(f *fact) {
	switch {
	case f.what == text.Dies && r.died == nil:
		r.died = &death{trimmed(f.st.Text), f.raw, f.ref}
	case f.what == text.Dies, f.what == text.Boot, f.what == text.Start, f.what == text.Note, f.what == text.Stop:
	case r.died != nil && f.raw > r.died.at+tooLate && r.boots < r.died.at: // else it is of the next process
		r.died = nil
	}
}

// deaths tells of a node's processes that ended by themselves, and why.
func (j *judging) deaths(n int) {
	lives := j.cast.players[n].lives
	for i, l := range lives {
		if l.died == nil {
			continue
		}
		at, again := j.corrected(n, l.died.at), ""
		if i+1 < len(lives) {
			again = " and restarted " + span(at, j.corrected(n, lives[i+1].from)) + " later"
		}
		j.add(verdict{kind: check.FatalError, from: at, to: at, nodes: []int{n}, refs: []ref{l.died.ref},
			text: j.name(n) + " exited with an error" + again + ": " + l.died.words})
	}
}

const (
	// closesFor is how long a member of etcd takes to close: it waits a second for its connections, and before that hands on its
	// place as leader.
	closesFor = 10_000_000
	// worksOn is how long behind the line that it stops a process may write others by which it is known.
	worksOn = 2_000_000
)

// unclaimed returns, by log, when processes said that they stop of which nothing tells whose they were, as where logs were merged by
// time. One that somebody confirms soon after was his: "closed etcd server" gives an address.
func unclaimed(nodes *cast) [][]int64 {
	all := make([][]int64, len(nodes.logs))
	for i, l := range nodes.logs {
		if len(l.ids) < 2 {
			continue
		}
		var open []int64
		for k := range l.statements {
			st := &l.statements[k]
			if st.Kind != text.Stop || st.Group != "" {
				continue
			}
			if nodes.owners(i, st) == "" {
				open = append(open, st.At)
				continue
			}
			latest := max(0, len(open)-maxVoters) // more do not stop at once
			if at := slices.IndexFunc(open[latest:], func(at int64) bool { return st.At-at < closesFor }); at >= 0 {
				open = slices.Delete(open, latest+at, latest+at+1)
			}
		}
		slices.Sort(open)
		all[i] = open
	}
	return all
}

// mayHaveStopped reports whether the last words of a node's process may be among such lines. Stamps are the node's own.
func (p *player) mayHaveStopped(unclaimed [][]int64, last, next int64) bool {
	for i, stops := range unclaimed {
		at, _ := slices.BinarySearch(stops, last-worksOn)
		if _, writes := p.opens[i]; writes && at < len(stops) && stops[at] < next {
			return true
		}
	}
	return false
}
