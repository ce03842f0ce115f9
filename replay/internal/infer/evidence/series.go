package evidence

import (
	"cmp"
	"slices"
	"sort"

	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/text"
)

// Series is some facts with statements, in the order of time.
type Series []*timeline.Fact

func (s Series) place(at corrected.Time) int {
	return sort.Search(len(s), func(i int) bool { return s[i].At >= at })
}

// From returns the facts at a moment and after it.
func (s Series) From(at corrected.Time) Series { return s[s.place(at):] }

// After returns the facts after a moment.
func (s Series) After(at corrected.Time) Series { return s[s.place(at+1):] }

// Until returns the facts at a moment and before it.
func (s Series) Until(at corrected.Time) Series { return s[:s.place(at+1)] }

// Before returns the facts before a moment.
func (s Series) Before(at corrected.Time) Series { return s[:s.place(at)] }

// Within returns the facts from one moment until another.
func (s Series) Within(from, to corrected.Time) Series { return s.From(from).Until(to) }

// First returns nil if there are none.
func (s Series) First() *timeline.Fact {
	if len(s) == 0 {
		return nil
	}
	return s[0]
}

// Last returns nil if there are none.
func (s Series) Last() *timeline.Fact { return s[max(0, len(s)-1):].First() }

// Find returns the first fact that is wanted, nil if none is.
func (s Series) Find(wanted func(*timeline.Fact) bool) *timeline.Fact {
	if i := slices.IndexFunc(s, wanted); i >= 0 {
		return s[i]
	}
	return nil
}

// Lines returns where the facts are stated.
func (s Series) Lines() (all []logfile.Ref) {
	for _, f := range s {
		all = append(all, f.Ref)
	}
	return all
}

// Telling returns the lines that a claim about a series rests on: the longest, the first few, and the first of each template.
func (s Series) Telling() []logfile.Ref {
	const few = 10
	all, seen := []logfile.Ref{s.Longest().Ref}, map[uint16]bool{}
	for i, f := range s {
		if i < few || !seen[f.Statement.Warning] {
			seen[f.Statement.Warning], all = true, append(all, f.Ref)
		}
	}
	return all
}

// Longest returns the first fact that states the longest time.
func (s Series) Longest() *timeline.Fact {
	return slices.MaxFunc(s, func(a, b *timeline.Fact) int { return cmp.Compare(a.Statement.Length, b.Statement.Length) })
}

// Lengths returns the times that the facts state.
func (s Series) Lengths() (all []int64) {
	for _, f := range s {
		all = append(all, f.Statement.Length)
	}
	return all
}

// Began returns when the first of those times began.
func (s Series) Began() corrected.Time {
	return slices.MinFunc(s, func(a, b *timeline.Fact) int { return cmp.Compare(a.Began(), b.Began()) }).Began()
}

// Extent returns the time from the first fact to the last.
func (s Series) Extent() claim.Length { return claim.Exactly(s.Last().At.Sub(s[0].At)) }

// Split cuts a series between the neighbours that are apart.
func (s Series) Split(apart func(before, next *timeline.Fact) bool) (all []Series) {
	for len(s) > 0 {
		end := 1
		for end < len(s) && !apart(s[end-1], s[end]) {
			end++
		}
		all, s = append(all, s[:end:end]), s[end:]
	}
	return all
}

// Filter selects facts. A record indexes them when it is first asked with a filter, so make each one once.
type Filter struct{ keeps func(*timeline.Fact) bool }

// Where returns a filter.
func Where(keeps func(*timeline.Fact) bool) *Filter { return &Filter{keeps} }

// OfKind returns a filter for some kinds of statements.
func OfKind(kinds ...text.Kind) *Filter {
	return Where(func(f *timeline.Fact) bool { return slices.Contains(kinds, f.Kind) })
}

// scope is who stated facts, about whom, or in which cluster. What does not matter is None.
type scope struct {
	by, about roster.NodeIndex
	cluster   int
}

func (r *Record) selected(only *Filter, s scope) Series {
	index, ok := r.filtered[only]
	if !ok {
		index = map[scope]Series{}
		for i := range r.Facts {
			f := &r.Facts[i]
			if f.Statement == nil || !only.keeps(f) {
				continue
			}
			scopes := []scope{{f.Node, roster.None, 0}, {roster.None, roster.None, r.Node(f.Node).Cluster}, {roster.None, f.Peer, 0}, {f.Node, f.Peer, 0}}
			if !isAboutPeer(f) {
				scopes = scopes[:2]
			}
			for _, s := range scopes {
				index[s] = append(index[s], f)
			}
		}
		r.filtered[only] = index
	}
	return index[s]
}

func isAboutPeer(f *timeline.Fact) bool {
	return f.Peer != roster.None && f.Peer != f.Node && !f.Misleading
}

// Own returns all facts of a node.
func (r *Record) Own(n roster.NodeIndex) Series { return r.nodes[n].own }

// About returns all that others state of a node.
func (r *Record) About(n roster.NodeIndex) Series { return r.nodes[n].about }

// Stated returns some facts of a node.
func (r *Record) Stated(n roster.NodeIndex, only *Filter) Series {
	return r.selected(only, scope{n, roster.None, 0})
}

// Reported returns some of what one node states of another. If by is None, it is what any node does.
func (r *Record) Reported(by, about roster.NodeIndex, only *Filter) Series {
	return r.selected(only, scope{by, about, 0})
}

// InCluster returns some facts of all nodes of a node's cluster.
func (r *Record) InCluster(n roster.NodeIndex, only *Filter) Series {
	return r.selected(only, scope{roster.None, roster.None, r.Node(n).Cluster})
}
