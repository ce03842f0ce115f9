package drill

import "slices"

// The faults behind the drills of the set Lessons. Each complaint that opens a drill fits two of them, so the learner
// has to look at the evidence. The ids differ from those of the set Faults, so that an older release ignores these
// answers instead of grading them wrongly.
const (
	PausedLeader  Cause = "paused-leader"
	CutOffLeader  Cause = "cut-off-leader"
	MissingReport Cause = "missing-report"
	NoMajority    Cause = "no-majority"
)

// The ids of the remedies that change a setting of the whole cluster. Only drills of the set Lessons offer them.
const (
	ReadIndex   = "read-index"
	CheckQuorum = "check-quorum"
	FullReports = "full-report"
)

// taughtCauses is how many of the causes have a lesson of their own. The seeds from 1 to taughtCauses choose those
// causes, one each.
const taughtCauses = 3

func tabletServers() []string { return []string{"ts-1", "ts-2", "ts-3"} }

func serverPairs() []string { return []string{"ts-1,ts-2", "ts-1,ts-3", "ts-2,ts-3"} }

// lessonIncident returns the incident of a seed in the set Lessons. The mapping must not change, because stored links
// and results identify an incident by its seed.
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
	// Offer full reports as a remedy only where they are missing. The incidents in which an alter is blocked run an
	// early version of Kudu that sends none; the others already have them.
	sendsFullReports := !in.blocksAlter()
	return slices.DeleteFunc(all, func(c Option) bool { return c.ID == FullReports && sendsFullReports })
}
