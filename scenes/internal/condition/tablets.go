package condition

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
)

const copying = "copying"

func isCopy(r query.TabletReplica) bool { return r.Status == query.ReplicaCopying }

// tabletsNow returns the health of the least healthy tablet, and whether any replica is being copied.
func (j *Judge) tabletsNow() (worst query.Health, copied bool) {
	tablets, known := j.tablets.Read(j.Run.Trace()), &j.health
	since := tablets.LastChange(j.last())
	if known.tablets == len(tablets.All) && known.since == since {
		return known.worst, known.copied
	}
	for _, tablet := range tablets.All {
		status, _ := tablet.At(j.last())
		worst = max(worst, status.Health)
		copied = copied || slices.ContainsFunc(status.Replicas, isCopy)
	}
	*known = health{tablets: len(tablets.All), since: since, worst: worst, copied: copied}
	return worst, copied
}

// tabletsWere reports whether any tablet has been in the wanted state at some time since the condition's mark. The
// state "healthy" is the exception: all tablets must have been healthy the whole time.
func (j *Judge) tabletsWere(c *Condition) bool {
	switch c.Want {
	case query.Healthy.String():
		return !j.anyTabletWas(c, func(s query.TabletStatus) bool { return s.Health > query.Healthy })
	case copying:
		return j.anyTabletWas(c, func(s query.TabletStatus) bool { return slices.ContainsFunc(s.Replicas, isCopy) })
	}
	return j.anyTabletWas(c, func(s query.TabletStatus) bool { return s.Health.String() == c.Want })
}

func (j *Judge) anyTabletWas(c *Condition, fits func(query.TabletStatus) bool) bool {
	t := j.Run.Trace()
	marked := t.At(j.Run.Mark(c.Mark))
	for _, tablet := range j.tablets.Read(t).All {
		statuses := tablet.Statuses
		if c.AcrossCuts {
			statuses = tablet.AcrossCuts(t)
		}
		for _, status := range slices.Backward(statuses) {
			if status.Since <= j.last() && fits(status) {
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
	wantsLastingHealth := c.Mark != "" && c.Want == query.Healthy.String()
	switch {
	case wantsLastingHealth && j.tabletsWere(c):
		return "all tablets have stayed healthy"
	case wantsLastingHealth:
		return "a tablet has not stayed healthy"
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

// health is the last result of tabletsNow. It holds until a tablet is added or changes.
type health struct {
	tablets int
	since   trace.EventID
	worst   query.Health
	copied  bool
}
