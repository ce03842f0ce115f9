package drill

import (
	"slices"
	"strings"
)

// lessonScene returns the scene file of an incident in the set Lessons: the fault, the failing request, a test write,
// and spare time for the stops of the checks.
func (in Incident) lessonScene() string {
	return in.lessonFile(Revealed, "",
		in.lessonFault(),
		in.failingRequest(),
		[]string{"wait 7s"}, // A master waits 10 s for a lost reply before it sends again.
		[]string{"may-time-out write orders 1 by=alice within=2s", "wait 12s"})
}

// lessonTrial returns the scene file that tries the answer's change. A changed setting applies from the start. A
// restart happens while the fault lasts or, for a fault that has ended by the time of the complaint, before the fault
// is repeated.
func (in Incident) lessonTrial(a Answer) string {
	setting := map[string]string{
		ReadIndex:   "read=read-index",
		CheckQuorum: "check-quorum=true",
		FullReports: "full-report=new-leader",
	}[a.Change]
	restart := change(a)
	if in.blocksAlter() {
		judged := []string{"bad not answered alter * OK : Bad runs"}
		return in.lessonFile(Changed, setting, in.lessonFault(), ifChanged(restart), in.failingRequest(), judged)
	}
	if restart != nil {
		restart = append(restart, "wait 5s", "lead "+in.Leader, "wait 3s")
	}
	judged := []string{"bad answered open invoices NotFound : Bad runs"}
	return in.lessonFile(Changed, setting, ifChanged(restart), in.lessonFault(), in.failingRequest(), judged)
}

// lessonFile returns a scene file with two variants, whose script is the given parts. The second variant has the given
// id and, optionally, one more setting.
func (in Incident) lessonFile(variant, setting string, parts ...[]string) string {
	setup := " anomaly not-linearizable machine=idle client=connected "
	if in.blocksAlter() {
		setup = " clean linearizable machine=idle client=connected version=0.7 "
	}
	head := []string{
		"-- scene --", "id " + LessonsID, "title The Kudu drill", "system " + in.System,
		"-- cluster --", "masters A B C", "servers " + strings.Join(tabletServers(), " "), "clients alice bob",
		"-- variants --", Unchanged + setup + "An incident.", variant + setup + setting + " An incident.",
		"-- script --", "lead " + in.Leader, "wait 3s to 4s",
	}
	return strings.Join(append(head, slices.Concat(parts...)...), "\n") + "\n"
}

// lessonFault returns the script lines that create the table "orders" and cause the fault. The client bob stays
// connected to the master that it has asked.
func (in Incident) lessonFault() []string {
	table := []string{"create-table orders by=alice", "wait 4s", "open-table orders by=bob", "wait 1s"}
	switch in.Cause {
	case PausedLeader:
		return append(table, "pause "+in.Node)
	case CutOffLeader:
		return append(table, each(others(in.Node), "partition "+in.Node+" %s")...)
	case NoMajority:
		return append(table, each(serversOf(in.Node), "crash %s")...)
	}
	away := []string{"transfer-leadership " + successor(in.Node), "wait 4s"}
	back := []string{"transfer-leadership " + in.Node, "wait 1s"}
	return slices.Concat(away, table, back)
}

// failingRequest returns the script lines that lead to the request that the complaint is about. By that request, the
// fault has lasted longer than countedTime.
func (in Incident) failingRequest() []string {
	if in.blocksAlter() {
		return []string{"wait 11s", "may-time-out alter-table orders add-column note STRING by=alice within=5s", "wait 6s"}
	}
	faultEnds := "heal"
	if in.Cause == PausedLeader {
		faultEnds = "resume " + in.Node + " first=bob"
	}
	return []string{
		"wait 12s",
		"create-table invoices by=alice masters=" + strings.Join(others(in.Node), ","),
		"wait 4s",
		"may-time-out open-table invoices by=bob within=5s",
		"wait 200ms",
		faultEnds,
		"wait 5s",
	}
}
