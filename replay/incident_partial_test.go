package replay_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/replay/report"
)

// A part of a cluster's logs gets a headline that claims no more than that part shows.
func TestHeadlinesOfPartialLogs(t *testing.T) {
	const s = 1_000_000
	a, b := member(0), member(1)
	knows := func(i int, at int64, leader string, term int) string {
		return zap(at, fmt.Sprintf("raft.node: %s elected leader %s at term %d", member(i), leader, term))
	}
	leads := func(i int, at int64, term int) string {
		return zap(at, fmt.Sprintf("%s became leader at term %d", member(i), term)) + knows(i, at+1, member(i), term)
	}
	starts := func(i int, at int64) string {
		return zap(at, "starting an etcd server", fmt.Sprintf(`,"name":"m%d"`, i)) + zap(at+1, member(i)+" became follower at term 1")
	}
	misses := func(i int, at int64, message, why string) string {
		return zapAt("warn", at, message, fmt.Sprintf(`,"local-member-id":%q,"remote-peer-id":%q,"peer-id":%[2]q,"error":%q`, member(i), a, why))
	}
	closed := func(i int, at int64) string {
		return misses(i, at, "lost TCP streaming connection with remote peer", "EOF") +
			misses(i, at+1000, "peer became inactive (message send to peer failed)", "failed to read "+a+" on stream Message (unexpected EOF)")
	}
	refused := func(i int, at int64) string {
		return misses(i, at, "prober detected unhealthy status", "dial tcp 192.0.2.1:2380: connect: connection refused")
	}
	for name, c := range map[string]struct {
		logs      []string
		want, not string
	}{
		"a bystander": {[]string{knows(1, s, a, 2)}, "These few lines show A as leader", "healthy"},
		"a lost leader": {[]string{leads(0, s, 2), knows(1, s+9, a, 2) + zap(30*s, "raft.node: "+b+" lost leader "+a+" at term 2")},
			"No finding", "No incident"},
		"a leader of an older term": {[]string{zap(s, b+" [term: 9] ignored a MsgApp message with lower term from "+a+" [term: 8]")}, "No finding", "No incident"},
		"a higher term":             {[]string{zap(s, a+" [term: 7] received a MsgAppResp message with higher term from "+b+" [term: 9]")}, "No finding", "No incident"},
		"a crash just before the end": {[]string{
			starts(0, 0) + leads(0, s, 2),
			starts(1, 0) + knows(1, s+9, a, 2) + closed(1, 90*s) + refused(1, 90*s+500_000) + leads(1, 91*s, 3),
			starts(2, 0) + knows(2, s+9, a, 2) + closed(2, 90*s) + refused(2, 90*s+500_000) + knows(2, 91*s+9, b, 3)},
			"the leader m0 crashed", "No incident"},
		"a silent process": {[]string{starts(0, 0) + leads(0, s, 2) + strings.Replace(starts(0, 90*s), "term 1", "term 2", 1) + knows(0, 90*s+200_000, b, 3)},
			"m0 lost its place as leader to A by 12:01:30 UTC, because the leader m0 crashed or was killed and was down for at most 89 s (inferred)", "At 12"},
		"two silent processes": {[]string{starts(0, 0) + leads(0, s, 2) + starts(0, 90*s), starts(1, 0) + knows(1, s+9, a, 2) + starts(1, 90*s)},
			"were down for at most", "about"},
		"a peer without a log": {[]string{knows(1, s, a, 2) + closed(1, 20*s) + refused(1, 25*s) + refused(1, 30*s) + refused(1, 35*s)},
			"and the logs do not show it back (the cause is unknown", "did not come back"},
		"a leader without a log": {[]string{newRaft(1) + follows(1, s) + standsInVain(1, 100*s)},
			"messages between B and the leader A were lost for at least 5 s (the cause is unknown", "no running leader"},
	} {
		t.Run(name, func(t *testing.T) {
			var logs []captured
			for i, log := range c.logs {
				logs = append(logs, captured{fmt.Sprintf("n%d.log", i), []byte(log)})
			}
			r := read(t, logs, options()).Report
			assert.Contains(t, r.Summary[0], c.want)
			assert.NotContains(t, strings.Join(r.Summary, "\n"), c.not)
		})
	}
}

// Calls to a follower time out, and it does not miss its leader. Only its clients can tell a pause from a bad link.
func TestAFollowerThatAnswersNobodyWasPaused(t *testing.T) {
	const s = 1_000_000
	knows := func(i int) string {
		return zap(0, "starting an etcd server", fmt.Sprintf(`,"name":"m%d"`, i)) + zap(1, member(i)+" became follower at term 1") +
			zap(s+9, fmt.Sprintf("raft.node: %s elected leader %s at term 2", member(i), member(0)))
	}
	leader := knows(0) + zap(s+10, member(0)+" became leader at term 2")
	for _, at := range []int64{35 * s, 40 * s} {
		leader += zapAt("warn", at, "prober detected unhealthy status", fmt.Sprintf(`,"remote-peer-id":%q,"error":"read tcp 192.0.2.1:2380: i/o timeout"`, member(1)))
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
	}{{20, 20, `"ok":true`}, {27, 35, `"ok":false,"error":"timeout"`}, {35, 42, `"ok":false,"error":"timeout"`}, {45, 45, `"ok":true`}} {
		history += fmt.Sprintf(`{"op":"client","node":"m1","what":"write k = 1","begin":%q,"time":%q,%s}`+"\n", stamp(o.begin), stamp(o.end), o.how)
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
			"/127.0.0.1:7000(/127.0.0.1:40000)->/127.0.0.2:7000-URGENT_MESSAGES-0a0b0c0d successfully connected, version = 12, framing = CRC, encryption = unencrypted")+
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
			": Network error: Client connection negotiation failed: client connection to 127.0.0.25:7050: connect: Connection refused (error 111)")
	}
	assert.Contains(t, judged(t, log[:strings.Index(log, "\nW")+1]).Summary[0], "These logs show no fault")
	r := judged(t, log+line("I", 26, "ts_manager.cc", "Re-registered known tserver with Master: "+server))
	require.Len(t, r.Incidents, 1)
	assert.Contains(t, r.Summary[0], "others lost their connections to T1 for at least 6 s")
}
