package cure

import (
	"cmp"
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/service"
	"tabletop/internal/rehearsal/recorded"
	"tabletop/internal/rehearsal/remedy"
	"tabletop/internal/rehearsal/sample"
	"tabletop/scenes/impact"
)

// Effect says whether a change to the cluster helps or hurts, compared with the unchanged cluster.
type Effect string

// These are the effects, from the best to the worst.
const (
	// Helps means that the change reduces all of the incident's main harms, and makes nothing worse.
	Helps Effect = "helps"
	// HelpsPartly means that the change reduces one of the incident's main harms, but much of that harm or of another
	// main harm remains.
	HelpsPartly Effect = "helps partly"
	// HelpsThisTime means that a longer timeout helps, but only because it outlasts this particular fault. Such a
	// change gets this effect instead of Helps or HelpsPartly.
	HelpsThisTime Effect = "helps this time"
	// Depends means that the change helps in the main simulation, but does not help, or is a trade-off, under another
	// interpretation that the logs allow.
	Depends Effect = "depends"
	// TradeOff means that the change reduces one harm and increases another, or keeps tablets from healing.
	TradeOff Effect = "trade-off"
	// TooRare means that the number of wrong answers differs, but they are too few to rule out chance.
	TooRare Effect = "too rare to tell"
	// MissesHeadline means that the change reduces only lesser harms.
	MissesHeadline Effect = "misses the main harm"
	NoChange       Effect = "no change"
	Worse          Effect = "worse"
)

func (e Effect) rank() int {
	order := []Effect{"", Helps, HelpsPartly, HelpsThisTime, Depends, TradeOff, TooRare, MissesHeadline, NoChange, Worse}
	return slices.Index(order, e)
}

func (e Effect) helps() bool { return e == Helps || e == HelpsPartly || e == HelpsThisTime }

// harms lists every kind of harm, in the order in which an explanation mentions them.
var harms = []recorded.Harms{recorded.WrongAnswers, recorded.ClusterOutage, recorded.ClientOutage, recorded.UnderReplication}

// comparison compares the cluster with a change (now) to the cluster without it (was).
type comparison struct {
	in       *recorded.Incident
	was, now Cure
	// hasFewRuns is set under an alternative interpretation of the logs, whose medians vary more by chance.
	hasFewRuns bool
}

// verdict is the result of judging a change. It has the overall effect, and says which harms the change reduces,
// increases or leaves.
type verdict struct {
	effect             Effect
	reduced, increased recorded.Harms
	remaining          recorded.Harms // remaining has the incident's main harms that largely remain with the change.
}

// judge decides the effect of the change.
func (c comparison) judge() verdict {
	var v verdict
	main := c.mainHarms()
	for _, harm := range harms {
		direction := c.direction(harm)
		switch {
		case harm == recorded.UnderReplication && main&harm == 0:
			// Adding replicas increases under-replication without hurting anyone, so it counts only as a main harm.
			continue
		case direction < 0:
			v.reduced |= harm
		case direction > 0:
			v.increased |= harm
		}
		if main&harm != 0 && (direction >= 0 || c.leavesMuch(harm)) {
			v.remaining |= harm
		}
	}
	isUnclear := c.impactOnAnswers() == impact.Unclear
	preventsHealing := c.was.Tablets.EndsShort == 0 && c.now.Tablets.EndsShort > 0
	hurts := v.increased != 0 || preventsHealing
	onlyIncreases := hurts && v.reduced == 0
	worsensMain := v.increased&main != 0 && v.reduced&main == 0
	switch {
	case onlyIncreases, worsensMain && v.reduced&recorded.WrongAnswers == 0:
		v.effect = Worse
	case hurts:
		v.effect = TradeOff
	case v.reduced&main == 0 && isUnclear:
		v.effect = TooRare
	case v.reduced == 0:
		v.effect = NoChange
	case v.reduced&main == 0:
		v.effect = MissesHeadline
	case c.now.Variant == remedy.LongerTimeout:
		v.effect = HelpsThisTime
	case v.remaining != 0:
		v.effect = HelpsPartly
	default:
		v.effect = Helps
	}
	return v
}

// impactOnAnswers compares the wrong answers. The two sides may have different numbers of runs, so both counts are
// scaled to the smaller number.
func (c comparison) impactOnAnswers() impact.Impact {
	runs := min(c.was.Runs, c.now.Runs)
	scaled := func(side Cure) int { return side.WrongAnswers * runs / max(1, side.Runs) }
	return impact.Of(scaled(c.was), scaled(c.now), runs)
}

// EndsWorse reports whether the cluster is worse off at the end of a typical run with a change (now) than without it.
func EndsWorse(was, now Cure) bool {
	return endsWithNewOutage(was, now) || endsWithFewerReplicas(was, now)
}

func endsWithNewOutage(was, now Cure) bool {
	ofCluster := now.Service.Cluster.Open && !was.Service.Cluster.Open
	ofClient := now.Service.Worst.Open && !was.Service.Worst.Open
	return ofCluster || ofClient
}

// endsWithFewerReplicas reports whether more tablets lack a replica at the end. That does not count if the change also
// ends an outage, because an unavailable tablet is worse than any number of under-replicated ones.
func endsWithFewerReplicas(was, now Cure) bool {
	endsOutage := was.Tablets.Unavailable.Open && !now.Tablets.Unavailable.Open
	return now.Tablets.EndsShort > was.Tablets.EndsShort && !endsOutage
}

// mainHarms returns the greatest harms of the incident, which a change must reduce to count as helpful. The report says
// whether they are wrong answers, an outage or missing replicas. But servers' logs do not show how long clients waited,
// so the simulation decides which outage is the greater one.
func (c comparison) mainHarms() recorded.Harms {
	const outages = recorded.ClusterOutage | recorded.ClientOutage
	main, was := c.headline(), c.was.Service
	if main&outages == 0 {
		return main
	}
	ofCluster, ofClients := was.Cluster.Length, was.Worst.Length
	// An outage of all of etcd is part of each client's, so it is weighed against the rest of an average client's.
	if c.in.KeyValue {
		ofClients = was.Average - ofCluster
	}
	switch compareTimes(ofClients, ofCluster, c.slack()) {
	case 1:
		main = main&^outages | recorded.ClientOutage
	case -1:
		main = main&^outages | recorded.ClusterOutage
	}
	// An average hides one client that waits far longer than the whole cluster is out.
	if compareTimes(was.Worst.Length, 2*ofCluster, c.slack()) > 0 {
		main |= recorded.ClientOutage
	}
	// The length of an outage without an end depends on when the run stops, so it is never the lesser harm.
	isPartOfClusterOutage := c.in.KeyValue && was.Cluster.Open
	if was.Cluster.Open {
		main |= recorded.ClusterOutage
	}
	if was.Worst.Open && !isPartOfClusterOutage {
		main |= recorded.ClientOutage
	}
	return main
}

// headline returns the harms that the report's headline names, without those that are slight in a typical run if that
// leaves any. If it names none, for example when the logs show only an election, the harms in the simulation count.
func (c comparison) headline() recorded.Harms {
	named, shown := c.in.Headline, c.shown()
	if named&recorded.UnavailableTablets != 0 {
		named = named&^recorded.UnavailableTablets | recorded.ClientOutage
	}
	// If a Kudu scene has no tablets, the failed requests were requests to the masters. The simulation counts those as
	// an outage of the whole cluster.
	if !c.in.KeyValue && !c.in.HasTablets() && named&recorded.ClientOutage != 0 {
		named = named&^recorded.ClientOutage | recorded.ClusterOutage
	}
	if c.was.Tablets.Outages > 0 {
		shown &^= recorded.UnderReplication
	}
	return cmp.Or(named&(shown|recorded.WrongAnswers), named, shown)
}

// shown returns the harms that the cluster suffers without a change.
func (c comparison) shown() (shown recorded.Harms) {
	withoutHarm := comparison{in: c.in, was: c.was}
	for _, harm := range harms {
		if withoutHarm.direction(harm) < 0 {
			shown |= harm
		}
	}
	if c.was.WrongAnswers > 0 {
		shown |= recorded.WrongAnswers
	}
	return shown
}

// direction is negative if the change clearly reduces a harm, and positive if it clearly adds to it.
func (c comparison) direction(harm recorded.Harms) int {
	direction := c.directionBeyond(harm, c.slack())
	// Members wait for a random time of up to one more election timeout before they campaign. Over a few runs, an outage
	// can be longer by that much without any change.
	if direction > 0 && c.hasFewRuns {
		return max(0, c.directionBeyond(harm, max(c.slack(), c.in.ElectionTimeout())))
	}
	return direction
}

// directionBeyond is like direction, but takes times as equal if they differ by at most slack.
func (c comparison) directionBeyond(harm recorded.Harms, slack trace.Time) int {
	was, now := c.was.Service, c.now.Service
	switch harm {
	case recorded.WrongAnswers:
		switch c.impactOnAnswers() {
		case impact.Harms:
			return 1
		case impact.Partly, impact.Helps, impact.Cures:
			return -1
		}
		return 0
	case recorded.ClusterOutage:
		return compareStretches(now.Cluster, was.Cluster, slack)
	case recorded.ClientOutage:
		worst, average := compareStretches(now.Worst, was.Worst, slack), compareTimes(now.Average, was.Average, slack)
		if worst > 0 || average > 0 {
			return 1
		}
		return min(worst, average)
	}
	atEnd := cmp.Compare(c.now.Tablets.EndsShort, c.was.Tablets.EndsShort)
	return cmp.Or(atEnd, compareTimes(c.now.Tablets.Short.Length, c.was.Tablets.Short.Length, slack))
}

// slack returns how much two outage times may differ and still count as equal. In a scene with tablets it allows for a
// whole election. That is because a tablet needs an election only if its leader happens to be on a failed server, which
// is a matter of chance.
func (c comparison) slack() trace.Time {
	if c.in.HasTablets() {
		return 2 * c.in.ElectionTimeout()
	}
	return service.SlowFrom
}

func compareTimes(now, was, slack trace.Time) int {
	const percent = 20
	if sample.Near(now, was, percent, slack) {
		return 0
	}
	return cmp.Compare(now, was)
}

// compareStretches compares two outages. One that ends counts as shorter than one that lasts until the end of the run.
func compareStretches(now, was recorded.Stretch, slack trace.Time) int {
	switch {
	case was.Open && !now.Open:
		return -1
	case now.Open && !was.Open:
		return 1
	}
	return compareTimes(now.Length, was.Length, slack)
}

// leavesMuch reports whether much of a harm remains although the change reduces it. In general "much" means more than
// half. For unavailable tablets it means that any run still has one. For under-replication it means that the median run
// ends with a replica missing.
func (c comparison) leavesMuch(harm recorded.Harms) bool {
	was, now := c.was.Service, c.now.Service
	switch {
	case harm == recorded.WrongAnswers:
		return 2*c.now.WrongAnswers*c.was.Runs > c.was.WrongAnswers*c.now.Runs
	case harm == recorded.ClusterOutage:
		return !was.Cluster.Open && 2*now.Cluster.Length > was.Cluster.Length
	case harm == recorded.UnderReplication:
		return c.now.Tablets.EndsShort > 0
	case c.was.Tablets.Outages > 0:
		return c.now.Tablets.Outages > 0
	}
	return 2*now.Average > was.Average
}
