package drill

import "slices"

// The causes of the set Lessons. Two share each complaint, so that only the checks tell them apart. No id is also one
// of the set Faults: a release that knows only that set then leaves these answers out, and does not grade them wrongly.
const (
	PausedLeader  Cause = "paused-leader"
	CutOffLeader  Cause = "cut-off-leader"
	MissingReport Cause = "missing-report"
	NoMajority    Cause = "no-majority"
)

// The changes of the set Lessons that are settings of the whole cluster.
const (
	ReadIndex   = "read-index"
	CheckQuorum = "check-quorum"
	FullReports = "full-report"
)

// taughtCauses is how many of the causes have a lesson of their own. They come first, each with one seed.
const taughtCauses = 3

func tabletServers() []string { return []string{"ts-1", "ts-2", "ts-3"} }

func serverPairs() []string { return []string{"ts-1,ts-2", "ts-1,ts-3", "ts-2,ts-3"} }

// lessonIncident must stay as it is, because links and results name an incident by its seed.
func lessonIncident(seed uint64) Incident {
	causes := []Cause{MissingReport, PausedLeader, NoMajority, CutOffLeader}
	draw := drawsOf(seed)
	in := Incident{System: kudu, Cause: causes[draw(len(causes))], Leader: nodes()[draw(3)]}
	if 1 <= seed && seed <= uint64(len(causes)) {
		in.Cause = causes[seed-1]
	}
	in.Node = in.Leader
	if in.Cause == NoMajority {
		in.Node = serverPairs()[draw(3)]
	}
	return in
}

func (in Incident) answersStale() bool { return in.Cause == PausedLeader || in.Cause == CutOffLeader }

func (in Incident) blocksAlter() bool { return in.Cause == MissingReport || in.Cause == NoMajority }

func lessonCauses() []Option {
	return []Option{
		{string(PausedLeader), "A paused leader", "A master stood still, woke, and answered from its old memory."},
		{string(CutOffLeader), "A leader that was cut off", "A master ran on unheard, and answered from its old memory."},
		{string(MissingReport), "Missing soft state", "All servers run, but the leading master lacks a report."},
		{string(NoMajority), "No majority", "Two of a tablet's three servers are down."},
	}
}

func (in Incident) lessonChanges(node string) []Option {
	all := []Option{
		restartOf(node),
		{ReadIndex, "Use read index", "A leader asks a majority before it answers a read."},
		{CheckQuorum, "Use check-quorum", "A leader steps down when no majority answers it."},
		{FullReports, "Send full reports", "Tablet servers report everything to each new leader."},
		noChange(),
	}
	sendsFullReports := !in.blocksAlter() // only the early Kudu does not
	return slices.DeleteFunc(all, func(c Option) bool { return c.ID == FullReports && sendsFullReports })
}
