package replayprint

import (
	"io"
	"iter"

	"tabletop/cmd/tabletop/internal/escape"
	"tabletop/engine/trace"
)

// These are the limits on printed lines of one kind. More lines would add nothing, and would hide the other kinds.
const (
	mostAlike = 20
	// mostExplained applies to findings that only explain a log line, such as the pause that Cassandra logs after each start.
	mostExplained = 3
)

// lineKind identifies a kind of line in the report, of which only the first few are printed. Its fields supply the
// words for the count of the rest, as in "and 3 more leaders of masters".
type lineKind struct {
	noun  string // The singular name of one line, such as "leader".
	scope string // What follows the noun, such as " of masters". It may be empty.
}

// quota allows the first few lines of each kind, and counts the rest.
type quota[K comparable] struct {
	most  int
	kinds []K // The kinds in the order of their first appearance.
	count map[K]int
}

func newQuota[K comparable](most int) *quota[K] { return &quota[K]{most: most, count: map[K]int{}} }

// allows counts one more line of a kind, and reports whether that line may be printed.
func (q *quota[K]) allows(kind K) bool {
	q.count[kind]++
	if q.count[kind] == 1 {
		q.kinds = append(q.kinds, kind)
	}
	return q.count[kind] <= q.most
}

// omitted yields each kind that exceeded the limit, with the number of lines that were not allowed.
func (q *quota[K]) omitted() iter.Seq2[K, int] {
	return func(yield func(K, int) bool) {
		for _, kind := range q.kinds {
			if n := q.count[kind] - q.most; n > 0 && !yield(kind, n) {
				return
			}
		}
	}
}

// writeOmitted prints how many lines of each kind a quota left out.
func writeOmitted(w io.Writer, q *quota[lineKind]) {
	for kind, n := range q.omitted() {
		escape.Fprintf(w, "  and %s%s; --json has all\n", trace.Counted(n, "more "+kind.noun), kind.scope)
	}
}
