package condition

import (
	"slices"

	"tabletop/engine/trace/query"
)

const copying = "copying"

// tabletsNow returns the health of the worst tablet, and whether one is being copied.
func (j *Judge) tabletsNow() (worst query.Health, copied bool) {
	isCopy := func(r query.TabletReplica) bool { return r.Status == query.ReplicaCopying }
	for _, tablet := range j.tablets.Read(j.Run.Trace()).All {
		status, _ := tablet.At(j.last())
		worst = max(worst, status.Health)
		copied = copied || slices.ContainsFunc(status.Replicas, isCopy)
	}
	return worst, copied
}

// tabletsWere reports whether any tablet has had the wanted health since the condition's mark.
func (j *Judge) tabletsWere(c *Condition) bool {
	t := j.Run.Trace()
	marked := t.At(j.Run.Mark(c.Mark))
	for _, tablet := range j.tablets.Read(t).All {
		for _, status := range slices.Backward(tablet.Statuses) {
			if status.Since <= j.last() && status.Health.String() == c.Want {
				return true
			}
			if status.Since <= marked {
				break
			}
		}
	}
	return false
}

func (j *Judge) tabletsAre(c *Condition) bool {
	if c.Mark != "" {
		return j.tabletsWere(c)
	}
	worst, copied := j.tabletsNow()
	return c.Want == worst.String() || c.Want == copying && copied
}

func (j *Judge) insteadOfTablets(c *Condition) string {
	worst, copied := j.tabletsNow()
	switch {
	case c.Mark != "" && j.tabletsWere(c):
		return "a tablet has been " + c.Want
	case c.Mark != "":
		return "no tablet has been " + c.Want
	case c.Want == copying && copied:
		return "a tablet is being copied"
	case c.Want == copying:
		return "no tablet is being copied"
	case worst == query.Healthy:
		return "all tablets are healthy"
	}
	return "the worst tablet is " + worst.String()
}
