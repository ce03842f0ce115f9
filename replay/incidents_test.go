package replay_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/internal/testkit/testsize"
	"tabletop/replay/report"
)

// Calls to a follower time out, and the follower never misses its leader. Only the client history can distinguish a
// pause from a bad link.
func TestAFollowerThatAnswersNobodyWasPaused(t *testing.T) {
	const s = 1_000_000
	knows := func(i int) string {
		return zap(0, "starting an etcd server", fmt.Sprintf(`,"name":"m%d"`, i)) + zap(1, member(i)+" became follower at term 1") +
			zap(s+9, fmt.Sprintf("raft.node: %s elected leader %s at term 2", member(i), member(0)))
	}
	leader := knows(0) + zap(s+10, member(0)+" became leader at term 2")
	for _, at := range []int64{35 * s, 40 * s} {
		leader += zapAt("warn", at, "prober detected unhealthy status",
			fmt.Sprintf(`,"remote-peer-id":%q,"error":"read tcp 192.0.2.1:2380: i/o timeout"`, member(1)))
	}
	ends := zap(90*s, "saved snapshot")
	logs := []captured{{"m0.log", []byte(leader + ends)}, {"m1.log", []byte(knows(1) + ends)}, {"m2.log", []byte(knows(2) + ends)}}
	alone := read(t, logs, options()).Report
	require.Len(t, alone.Incidents, 1, alone.Summary)
	assert.Equal(t, report.CauseUnknown, alone.Incidents[0].Cause.Kind)

	var history string
	began, _ := time.Parse(time.RFC3339Nano, *alone.Files[0].First)
	stamp := func(second int) string { return began.Add(time.Duration(second) * time.Second).Format(time.RFC3339) }
	for _, o := range []struct {
		begin, end int
		how        string
	}{
		{20, 20, `"ok":true`},
		{27, 35, `"ok":false,"error":"timeout"`},
		{35, 42, `"ok":false,"error":"timeout"`},
		{45, 45, `"ok":true`},
	} {
		history += fmt.Sprintf(`{"op":"client","node":"m1","what":"write k = 1","begin":%q,"time":%q,%s}`+"\n",
			stamp(o.begin), stamp(o.end), o.how)
	}
	r := read(t, append(logs, captured{"clients.ndjson", []byte(history)}), options()).Report
	require.Len(t, r.Incidents, 1, r.Summary)
	assert.Equal(t, report.CausePause, r.Incidents[0].Cause.Kind, r.Summary)
	assert.Equal(t, []string{member(1)}, r.Incidents[0].Cause.Nodes)
}

func TestUnexplainedAnswersComeBeforeTimeouts(t *testing.T) {
	var history string
	for _, op := range []string{
		"0 :invoke :write 1", "0 :ok :write 1", "1 :invoke :write 2", "1 :info :write :timed-out",
		"2 :invoke :read nil", "2 :ok :read 2", "3 :invoke :write 3", "3 :ok :write 3", "2 :invoke :read nil", "2 :ok :read 2",
	} {
		history += "INFO  jepsen.util - " + strings.Replace(op, " ", "\t", 3) + "\n"
	}
	r := read(t, []captured{{"jepsen.log", []byte(history)}}, options()).Report
	require.NotEmpty(t, r.Incidents)
	assert.Contains(t, r.Summary[0], "not linearizable")
}

func TestAConnectionToANodeThatShutsDownIsNoReturn(t *testing.T) {
	r := judged(t, cassandraNode(0)+busy(1, 90*second)+
		learns(90*second, "Gossiper.java", "Marked /127.0.0.2:7000 as shutdown")+
		learns(90*second+1, "Gossiper.java", "InetAddress /127.0.0.2:7000 is now DOWN")+
		gossiped(92*second, "Messaging-EventLoop-3-1", "OutboundConnection.java",
			"/127.0.0.1:7000(/127.0.0.1:40000)->/127.0.0.2:7000-URGENT_MESSAGES-0a0b0c0d successfully connected, "+
				"version = 12, framing = CRC, encryption = unencrypted")+
		busy(93*second, 120*second))
	require.Len(t, r.Incidents, 1)
	assert.True(t, r.Incidents[0].Cause.Spans[0].Open, r.Summary)
}

func TestATabletServerThatRegistersIsBack(t *testing.T) {
	line := func(level string, second int, file, words string) string {
		return fmt.Sprintf("%s20261121 12:01:%02d.000000 1 %s:1] %s\n", level, second, file, words)
	}
	server := uuid(5) + " (127.0.0.25:7050)"
	log := leads(0, masters, uuid(0), 1) + line("I", 1, "ts_manager.cc", "Registered new tserver with Master: "+server)
	for second := 2; second < 20; second++ {
		log += line("I", second, "catalog_manager.cc", "Loading table metadata")
	}
	for second := 20; second < 25; second++ {
		log += line("W", second, "proxy.cc", "Call had error, refreshing address and retrying"+
			": Network error: Client connection negotiation failed: "+
			"client connection to 127.0.0.25:7050: connect: Connection refused (error 111)")
	}
	assert.Contains(t, judged(t, log[:strings.Index(log, "\nW")+1]).Summary[0], "logged no error in these lines")
	r := judged(t, log+line("I", 26, "ts_manager.cc", "Re-registered known tserver with Master: "+server))
	require.Len(t, r.Incidents, 1)
	assert.Contains(t, r.Incidents[0].Because, "T1 stopped answering.")
	assert.False(t, r.Incidents[0].Cause.Spans[0].Open)
}

func TestAnIncidentHasWhatARehearsalNeeds(t *testing.T) {
	r := recordedInput(t, "replay/testdata/incidents/overlap-3.7").report(t)
	require.Len(t, r.Incidents[0].Cause.Parts, 2)
	link, disk := r.Incidents[0].Cause.Parts[0], r.Incidents[0].Cause.Parts[1]
	require.Len(t, link.Links, 1)
	assert.ElementsMatch(t, link.Nodes, link.Links[0][:])
	assert.InDelta(t, 1_500_000, int64(disk.SyncUS), 50_000)
	assert.Contains(t, r.Summary[0], r.Incidents[r.MainIncident(0)].Headline)
	failed := 0
	for _, n := range r.Incidents {
		failed += n.FailedOperations
		assert.NotEmpty(t, n.Cause.Refs, n.Headline)
		isOfClients := func(s report.Step) bool { return s.Kind == report.StepClients && len(s.Refs) > 0 }
		assert.True(t, slices.ContainsFunc(n.Steps, isOfClients), n.Headline)
	}
	assert.Contains(t, r.Summary[2], fmt.Sprintf("%d of %d client operations failed", failed, len(r.Operations)),
		"each belongs to one incident")
}

func TestEachFailedOperationBelongsToOneIncident(t *testing.T) {
	testsize.NeedsFull(t)
	total := 0
	for _, name := range []string{"defrag-3.5", "kill-two-3.5", "loss-3.6", "quota-3.5", "rolling-3.6"} {
		r := recordedInput(t, "cases/field/"+name).report(t)
		inIncidents, failed := 0, 0
		for _, n := range r.Incidents {
			inIncidents += n.FailedOperations
		}
		for _, o := range r.Operations {
			if o.GaveUp != nil {
				failed++
			}
		}
		assert.Equal(t, failed, inIncidents, name)
		total += failed
	}
	assert.Positive(t, total)
}
