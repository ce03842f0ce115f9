package drill

import (
	"fmt"
	"strings"

	"tabletop/engine/trace"
)

// The times of an incident's script that Look and Observe rely on.
const (
	callTime trace.Time = 1_200_000 // from the start of the client's calls to the nodes until all of them have ended
	turnTime trace.Time = 1_500_000 // how long each node's messages are watched after the calls
	// tail is the end of the run, which Observe cuts off; a running node reads any message sooner than this.
	tail trace.Time = 1_000_000
)

// The ids of the two variants in the scene that Trial returns: without the learner's remedy, and with it.
const (
	Unchanged = "default"
	Changed   = "changed"
)

// Scene returns the scene file of the incident. In the set Faults its client writes before the fault and after it,
// and then calls each node.
func (in Incident) Scene() string {
	if in.set() == Lessons {
		return in.lessonScene()
	}
	// A new client asks every master who leads, so one request calls all nodes.
	calls := []string{"may-time-out open-table table-1 within=1s"}
	if in.System == etcd {
		calls = throughEach("may-time-out get %s serializable at=%s within=1s")
	}
	return in.file([]string{Unchanged, Revealed},
		in.writes("1", "1s"), []string{"wait 1s"}, in.fault(), in.writes("2", "5s"), []string{"wait 5500ms"}, calls,
		[]string{fmt.Sprintf("wait %dms", (callTime+3*turnTime+tail)/1000+1000)})
}

// Trial returns a scene file in which the answer's change is made, in the variant Changed. Incident.BadRuns says which of
// its runs are bad.
func Trial(a Answer) (string, error) {
	if err := a.check(); err != nil {
		return "", err
	}
	in := a.Incident()
	if a.Set == Lessons {
		return in.lessonTrial(a), nil
	}
	// Write through each member. A member answers only after the write has been replicated to it, so this also tests
	// that no member is left behind.
	judged := each(keys(), "bad not answered put %s OK : Bad runs")
	if in.System == kudu {
		judged = append(each(nodes(), "bad not appended %s since later : Bad runs"),
			"bad not answered create table-1 OK : Bad runs")
	}
	return in.file([]string{Unchanged, Changed},
		in.fault(), []string{"wait 4s to 6s"}, ifChanged(change(a)),
		[]string{"wait 12s", "mark later"}, // A master waits 10 s for a lost reply before it sends again.
		in.writes("1", "250ms"), []string{"wait 1s"}, judged), nil
}

// BadRuns tells the learner which runs count as bad when a remedy is tested in a drill of the set Faults.
const BadRuns = "A run is bad if, 12 s after the change, a write fails, takes over 250 ms or misses a node."

// BadRuns tells the learner which runs count as bad when a remedy for this incident is tested.
func (in Incident) BadRuns() string {
	switch {
	case in.answersStale():
		return "The fault comes again after the change. A run is bad if bob gets the wrong answer."
	case in.blocksAlter():
		return "A run is bad if the alter is not done in 5 s. A new setting holds from the run's start."
	}
	return BadRuns
}

func ifChanged(lines []string) []string { return each(lines, "["+Changed+"] %s") }

func (in Incident) file(variants []string, parts ...[]string) string {
	servers, settings := "members", "machine=idle rtt=10ms"
	if in.System == kudu {
		servers, settings = "masters", settings+" client=fresh"
	}
	lines := []string{"-- scene --", "id " + ID, "title The drill", "system " + in.System, "-- cluster --",
		servers + " A B C", "clients client", "-- variants --"}
	lines = append(lines, each(variants, "%s clean linearizable "+settings+" An incident.")...)
	lines = append(lines, "-- script --", "lead "+in.Leader, "wait 1s to 2s")
	for _, part := range parts {
		lines = append(lines, part...)
	}
	return strings.Join(lines, "\n") + "\n"
}

// writes returns the commands for one round of writes: one through each member of etcd, or a single one to Kudu's
// leader, since only the leader accepts writes.
func (in Incident) writes(number, within string) []string {
	if in.System == etcd {
		return throughEach("may-time-out put %s " + number + " at=%s within=" + within)
	}
	return []string{"may-time-out create-table table-" + number + " within=" + within}
}

// keys returns a separate key for each member of etcd. Each key is written only through its member, so that member's
// copy is never older than what a client was told.
func keys() []string { return []string{"x", "y", "z"} }

// throughEach returns one request for each member, by formatting the member's key and id into form.
func throughEach(form string) (lines []string) {
	for i, node := range nodes() {
		lines = append(lines, fmt.Sprintf(form, keys()[i], node))
	}
	return lines
}

func (in Incident) fault() []string {
	form, ok := map[Cause]string{Pause: "pause %s", Crash: "crash %s", Isolated: "split %s", Link: "partition %s",
		// At 400 ms, two syncs in a row still finish within an election timeout.
		SlowDisk: "slow-disk %s 400ms"}[in.Cause]
	if !ok {
		return nil
	}
	return []string{fmt.Sprintf(form, strings.Join(serversOf(in.Node), " "))}
}

// change returns the commands of an answer's change. The cluster refuses one that makes no sense, such as a crash of a
// crashed node.
func change(a Answer) []string {
	named := serversOf(a.Node)
	switch {
	case a.Change == Restart:
		return append(append(each(named, "crash %s"), "wait 200ms"), each(named, "restart %s")...)
	case a.Change == Network && len(named) > 1:
		return []string{"heal-link " + strings.Join(named, " ")}
	case a.Change == Network:
		return each(others(a.Node), "heal-link "+a.Node+" %s")
	case a.Change == Disk:
		return each(named, "slow-disk %s 0s")
	case a.Change == HandOver:
		return []string{"transfer-leadership " + successor(a.Node)}
	}
	return nil
}

func each(words []string, form string) (lines []string) {
	for _, word := range words {
		lines = append(lines, fmt.Sprintf(form, word))
	}
	return lines
}
