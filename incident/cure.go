package incident

import (
	"cmp"
	"fmt"
	"slices"

	"tabletop/engine/trace"
	faults "tabletop/engine/trace/fault"
	"tabletop/engine/trace/query"
	"tabletop/incident/internal/etcdconf"
	"tabletop/scenes/impact"
)

// The variants that are more than a setting, so that the script has lines for them.
const (
	asRecorded  = "default"
	readIndex   = "read-index"
	fasterDisk  = "faster-disk"
	otherMember = "other-member"
)

const longerTimeout, clockLease = "longer-timeout", "clock-lease"

// goodSync is what etcd's documentation asks of a disk.
const goodSync = 10_000

// variant is the cluster with one change.
type variant struct {
	id, settings, text       string
	change, flag, cost       string // for the table
	link                     string // to the system's procedure, where no flag does it
	changesMasters           bool   // that procedure adds or replaces one
	byChance                 bool   // it leaves the placement of replicas to chance, so it needs more runs
	moreMasters, moreServers int    // that it adds
	price                    string // the quantity that the scene measures for it, empty for none
	bears                    bool   // on the incident's cause, so that the table has it
}

// variants returns the cluster as it was, and the known cures.
func (in *Incident) variants() []variant {
	all := []variant{{id: asRecorded, text: "The incident, simulated without a cure.", change: "as recorded", bears: true}}
	all = append(all, in.readCures()...)
	all = append(all, in.electionCures()...)
	all = append(all, in.operatorCures()...)
	if in.hasVerb(slowDisk) {
		all = append(all, variant{id: fasterDisk, text: "The slow disk takes " + trace.Duration(goodSync) + " for a sync.",
			change: "syncs of " + trace.Duration(goodSync), cost: "a faster disk, or one for etcd's log alone", bears: true})
	}
	if in.KeyValue && in.refuge() != "" && slices.ContainsFunc(in.Workloads, func(l Workload) bool { return in.touched(l.At) }) {
		all = append(all, variant{id: otherMember, text: "Clients move to a member without a fault, " + trace.Duration(in.moveAfter()) + " after the first one.",
			change: "clients move to a healthy member", cost: "clients need all endpoints, and a health check", bears: true})
	}
	return all
}

func (in *Incident) readCures() []variant {
	wrong := in.Recording.WrongAnswers || in.expectsWrongAnswer()
	if !in.KeyValue && !in.Recording.History { // the assumed client asks a leader that was replaced
		wrong = in.Recording.LeaderChanged && in.stallsLeader() && !in.hasTablets()
	}
	index := variant{id: readIndex, settings: "read=read-index", text: "A leader asks a majority before it answers a read.",
		change: "confirm each read with a majority", cost: "a round trip for each read; needs a change of code",
		price: "quickest-read", bears: wrong}
	if in.KeyValue {
		index.settings, index.change = "", "only linearizable reads"
		index.flag, index.cost = "etcdctl get KEY --consistency=l", "a round trip to a majority for each read"
		if in.Read == readIndex {
			index.text = "Every read is confirmed by a majority, as in the default variant."
		}
		return []variant{index}
	}
	return []variant{index, {id: clockLease, settings: "read=clock-lease", text: "A leader answers reads only while it holds a lease.",
		change: "answer reads only under a lease", cost: "relies on clocks; needs a change of code", bears: wrong}}
}

func (in *Incident) electionCures() []variant {
	network := slices.ContainsFunc(in.Causes, func(c Cause) bool {
		row := faults.Named(c.Verb)
		return row != nil && row.Effect == faults.Cuts && !row.Ends
	})
	all := []variant{{id: "no-prevote", settings: "prevote=false", text: "Without pre-vote, which the cluster had: what did it prevent?"}}
	if !in.PreVote {
		all[0] = in.preVoteCure()
		all[0].bears = (network || in.hasVerb(faults.Pause, slowDisk)) && in.touchesMembers()
	}
	if !in.CheckQuorum {
		all = append(all, variant{id: "check-quorum", settings: "check-quorum=true", text: "A leader that hears from no majority steps down.",
			change: "a leader without a majority steps down", cost: "needs a change of code", bears: network && !in.KeyValue})
	}
	elected, was := in.Recording.Elections > 0, in.electionTimeout()
	if v, ok := in.timeoutCure(longerTimeout, "five times as long", 5*was); ok {
		v.bears, v.price = elected && !in.onlyStops(), "failover"
		if !in.KeyValue && !in.Etcd {
			v.bears = elected && in.stallsLeader() && !in.outlasts(5*was)
		}
		all = append(all, v)
	}
	if v, ok := in.timeoutCure("shorter-timeout", "half as long", was/2); ok && in.KeyValue {
		v.bears = elected && !in.hasVerb(faults.Partition, slowDisk, handOver) && slices.ContainsFunc(in.Causes, Cause.hitsLeader)
		all = append(all, v)
	}
	return all
}

func (in *Incident) preVoteCure() variant {
	v := variant{id: "pre-vote", settings: "prevote=true", text: "A node asks whether it could win before it raises its term.",
		change: "pre-vote", cost: "one more round trip in each election"}
	switch version := in.Stated.Version; {
	case !in.KeyValue: // Kudu does not start with an experimental flag that is not unlocked
		v.flag = "--unlock_experimental_flags --raft_enable_pre_election=true"
		v.cost += "; the flags belong on every master"
	case version.Before(preVoteSince()):
		v.cost = fmt.Sprintf("etcd %s has none: upgrade to %s, which has it on by default, or to %s and turn it on", version, preVoteByDefault(), preVoteSince())
	default:
		v.flag = "--pre-vote=true"
	}
	return v
}

// timeoutCure returns the variant with another election timeout, false if the system or the engine would not start with it.
func (in *Incident) timeoutCure(id, how string, timeout trace.Time) (variant, bool) {
	v, was := variant{id: id}, in.electionTimeout()
	var remark string
	if in.KeyValue {
		old := etcdconf.Timers{Heartbeat: in.Heartbeat, Election: was}
		t := old.WithElection(timeout)
		if timeout = t.Election; !t.Valid() || t.Heartbeat < shortestHeartbeat {
			return v, false
		}
		if v.settings, v.flag = "election-timeout="+duration(timeout), t.Flags(); t.Heartbeat != old.Heartbeat {
			v.settings += " heartbeat-interval=" + duration(t.Heartbeat)
		}
		if t.ShortestLease() > old.ShortestLease() {
			remark = "; the shortest lease grows from " + trace.Duration(old.ShortestLease()) + " to " + trace.Duration(t.ShortestLease())
		}
	} else { // Kudu's timeout is a number of heartbeat intervals
		v.settings = "heartbeat-interval=" + duration(in.Heartbeat*timeout/was)
		v.flag = fmt.Sprintf("--raft_heartbeat_interval_ms=%d", cmp.Or(in.Stated.Heartbeat, in.Heartbeat)*timeout/was/1000)
		remark = "; the flag belongs on every master"
	}
	v.text, v.change = "The election timeout is "+how+": "+trace.Duration(timeout)+".", "election timeout "+trace.Duration(timeout)
	v.cost = "a stall of " + trace.Duration(timeout) + " can start an election"
	if timeout > was {
		v.cost = "at best only outlasts this fault: a longer one brings the failure back; a crash takes " + how + " to notice"
	}
	v.cost += remark
	return v, true
}

func (in *Incident) hasVerb(verbs ...string) bool {
	return slices.ContainsFunc(in.Causes, func(c Cause) bool { return slices.Contains(verbs, c.Verb) })
}

// outlasts reports whether the leaders were paused, and each time for longer than a timeout.
func (in *Incident) outlasts(timeout trace.Time) bool {
	pauses := slices.DeleteFunc(in.absences(in.Members), func(a absence) bool { return a.Verb != faults.Pause || !a.hitsLeader() })
	return len(pauses) > 0 && !slices.ContainsFunc(pauses, func(a absence) bool { return a.until-a.At <= timeout })
}

// onlyStops reports whether all faults end processes, which waiting longer cannot cure.
func (in *Incident) onlyStops() bool {
	return !slices.ContainsFunc(in.Causes, func(c Cause) bool {
		return c.Client == "" && !undoes(c.Verb) && c.Verb != faults.Crash && c.Verb != handOver
	})
}

// Cure is a row of the table of what would have helped. The first row is the cluster as it was. All figures are simulated.
type Cure struct {
	Variant string // of the scene
	Change  string
	Flag    string // of the real system, if it has one
	Link    string // to the system's procedure, where no flag does it
	Cost    string
	Runs    int
	// LeaderLost and WrongAnswers count runs: those with an election, won or still due, and those with a wrong answer. The others are medians.
	LeaderLost, WrongAnswers int
	Elections, Failed        int
	Slow                     int // requests that failed or took over a second; counted for assumed clients only
	Leaderless               trace.Time
	EndsLeaderless           bool
	Tablets                  TabletFigures
	Effect                   Effect // empty in the first row
}

// TabletFigures are what Kudu's tablets suffered in the runs of a cure.
type TabletFigures struct {
	Outages int // runs in which any tablet was unavailable
	// Fewest and Most are how many were in one run.
	Fewest, Most int
	// The longest that a tablet was so, in the median run.
	Unavailable, Short Stretch
	// The times of all tablets together, in the mean run. A cure is judged by these.
	UnavailableTime, ShortTime trace.Time
}

func tabletFigures(runs []Observed) TabletFigures {
	f := TabletFigures{
		Fewest:      len(runs[0].Tablets),
		Unavailable: typicalStretch(runs, func(o Observed) Stretch { return o.longest(query.Unavailable) }),
		Short:       typicalStretch(runs, func(o Observed) Stretch { return o.longest(query.UnderReplicated) }),
	}
	for _, o := range runs {
		unavailable := len(o.tabletsThatWere(query.Unavailable))
		f.Fewest, f.Most = min(f.Fewest, unavailable), max(f.Most, unavailable)
		f.Outages += min(unavailable, 1)
		f.UnavailableTime += o.tabletTime(query.Unavailable) / trace.Time(len(runs))
		f.ShortTime += o.tabletTime(query.UnderReplicated) / trace.Time(len(runs))
	}
	return f
}

// Effect is what a change does, compared with the cluster as it was.
type Effect string

// The effects.
const (
	Helps    Effect = "helps"
	Worse    Effect = "worse"
	TradeOff Effect = "trade-off" // it helps, but more requests fail or are slow, or there is no leader for longer
	NoChange Effect = "no change"
	// HelpsThisTime is Helps of a change that only outlasts the recorded fault.
	HelpsThisTime Effect = "helps this time"
	// HelpsPartly says that tablets are unavailable less, but that some still are in some runs.
	HelpsPartly Effect = "helps partly"
	// TooRare says that the change has another number of wrong answers, but that they are too few to rule out chance.
	TooRare Effect = "too rare to tell"
)

func (in *Incident) newCure(v variant, runs []Observed) Cure {
	return Cure{Variant: v.id, Change: v.change, Flag: v.flag, Link: v.link, Cost: v.cost, Runs: len(runs),
		Tablets: tabletFigures(runs), EndsLeaderless: in.typicalWithoutLeader(runs).Open,
		LeaderLost: countRuns(runs, func(o Observed) bool { return o.neededElections() > 0 }), WrongAnswers: countRuns(runs, wrongAnswers),
		Elections: typical(runs, Observed.neededElections), Failed: typical(runs, Observed.failures), Leaderless: typical(runs, leaderless),
		Slow: typical(runs, func(o Observed) int { return o.Slow })}
}

// against judges a cure by the first of these that differs clearly: wrong answers, unavailable tablets, failed requests, time without a
// leader, elections, and where no tablet was unavailable the under-replicated ones.
func (c Cure) against(was Cure) Effect {
	change := func(now, before, percent, slack int) int {
		if near(now, before, percent, slack) {
			return 0
		}
		return cmp.Compare(now, before)
	}
	wrong := 0
	switch impact.Of(was.WrongAnswers, c.WrongAnswers, was.Runs) {
	case impact.Unclear:
		return TooRare
	case impact.None:
		return NoChange
	case impact.Harms:
		return Worse
	case impact.Partly, impact.Helps, impact.Cures:
		wrong = -1
	}
	failed, leaderless := change(c.Failed, was.Failed, 20, 1), change(int(c.Leaderless/1000), int(was.Leaderless/1000), 30, 300)
	milliseconds := func(d trace.Time) int { return int(d / 1000) }
	unavailable, short := change(milliseconds(c.Tablets.UnavailableTime), milliseconds(was.Tablets.UnavailableTime), 20, 300), 0
	if was.Tablets.Outages == 0 {
		short = change(milliseconds(c.Tablets.ShortTime), milliseconds(was.Tablets.ShortTime), 20, 300)
	}
	elections := change(c.Elections, was.Elections, 34, 0)
	if slices.Contains(ofOperators, c.Variant) {
		elections = 0
	}
	first := cmp.Or(wrong, unavailable, failed, leaderless, elections, short)
	if first < 0 && (change(c.Failed, was.Failed, 10, 1) > 0 || change(c.Slow, was.Slow, 20, 1) > 0 || leaderless > 0) {
		return TradeOff
	}
	if first < 0 && c.Tablets.Outages > 0 {
		return HelpsPartly
	}
	if first < 0 && c.Variant == longerTimeout {
		return HelpsThisTime
	}
	return [...]Effect{Helps, NoChange, Worse}[1+first]
}
