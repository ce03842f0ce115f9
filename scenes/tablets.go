package scenes

import (
	"fmt"
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
)

// tabletsAre is the condition on the health of the worst tablet, or that one is being copied.
const tabletsAre = "tablets"

const copying = "copying"

func (p *parser) tabletsAre(c *condition, words []string) error {
	if p.recorded() {
		return fmt.Errorf("%s: a recorded scene cannot ask for it", c.kind)
	}
	known := []string{query.Healthy.String(), query.UnderReplicated.String(), query.Unavailable.String(), copying}
	if len(words) != 1 || !slices.Contains(known, words[0]) {
		return c.malformed()
	}
	c.want = words[0]
	return nil
}

// tabletsNow returns the health of the worst tablet, and whether one is being copied.
func (r *runner) tabletsNow() (worst query.Health, copied bool) {
	t := r.cluster.Record().Snapshot(r.cluster.Now())
	for _, tablet := range r.tablets.Read(t).All {
		status, _ := tablet.At(trace.EventID(len(t.Events)))
		worst = max(worst, status.Health)
		copied = copied || slices.ContainsFunc(status.Replicas, func(r query.TabletReplica) bool {
			return r.Status == query.ReplicaCopying
		})
	}
	return worst, copied
}

func (r *runner) tabletsMeet(c condition) bool {
	worst, copied := r.tabletsNow()
	return c.want == worst.String() || c.want == copying && copied
}

func (r *runner) insteadOfTablets(c condition) string {
	worst, copied := r.tabletsNow()
	switch {
	case c.want == copying && copied:
		return "a tablet is being copied"
	case c.want == copying:
		return "no tablet is being copied"
	case worst == query.Healthy:
		return "all tablets are healthy"
	}
	return "the worst tablet is " + worst.String()
}
