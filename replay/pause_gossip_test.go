package replay_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"tabletop/replay/report"
)

const (
	statedPause = "Not marking nodes down due to local pause of %d000000ns > 5000000000ns"
	second      = 1000 // the stamps of these logs are in milliseconds
)

// busy is what a node writes that is never silent for long.
func busy(from, to int) (log string) {
	for at := from; at < to; at += 300 {
		log += gossiped(at, "main", "ColumnFamilyStore.java", fmt.Sprintf("Initializing system.t%d", at))
	}
	return log
}

// learns is a line in which gossip tells a node something.
func learns(at int, file, words string) string { return gossiped(at, "GossipStage:1", file, words) }

func judged(t *testing.T, logs ...string) report.Report {
	t.Helper()
	var all []captured
	for i, log := range logs {
		all = append(all, captured{fmt.Sprintf("n%d.log", i+1), []byte(log)})
	}
	return read(t, all, options()).Report
}

// `nodetool disablegossip` and `nodetool assassinate` let gossip stand still for as long as they last, and Cassandra takes that for a
// pause. The first announces a shutdown as well, from which the node comes back without a restart.
func TestWhatAnAdministratorDoesIsNoPause(t *testing.T) {
	for why, c := range map[string]struct{ begin, end string }{
		"An operator had stopped its gossip": {gossiped(20*second, "RMI", "StorageService.java", "Stopping gossip by operator request") +
			gossiped(20*second+1, "RMI", "Gossiper.java", "Announcing shutdown"), gossiped(40*second, "RMI", "StorageService.java", "Starting gossip by operator request")},
		"removing a node by force": {learns(20*second, "Gossiper.java", "Assassinating /127.0.0.9:7000 via gossip"),
			learns(40*second-1, "Gossiper.java", "Finished assassinating /127.0.0.9:7000")},
	} {
		log := cassandraNode(0) + learns(10*second, "Gossiper.java", "InetAddress /127.0.0.2:7000 is now UP") + busy(10*second, 20*second) + c.begin +
			c.end + gossiped(40*second+5, "GossipTasks:1", "FailureDetector.java", fmt.Sprintf(statedPause, 20*second)) + busy(40*second+300, 50*second)
		killed := gossiped(60*second, "main", "CassandraDaemon.java", "JVM vendor/version: x")
		r := judged(t, log+killed)
		require.Empty(t, r.Pauses, why)
		require.Len(t, texts(r, "false-pause"), 1, why)
		require.Contains(t, texts(r, "false-pause")[0], why)
		require.Len(t, r.Restarts, 1)
		require.True(t, r.Restarts[0].Abrupt, "that it stops was taken back")
	}
}

// A node that has restarted says of all its peers that they have. Only the log of a peer can tell that it has not.
func TestRestartsAreDeniedByLogsAlone(t *testing.T) {
	first := cassandraNode(0) + learns(10*second, "Gossiper.java", "InetAddress /127.0.0.2:7000 is now UP") + busy(10*second, 20*second) +
		gossiped(30*second, "main", "CassandraDaemon.java", "JVM vendor/version: x") +
		learns(40*second, "Gossiper.java", "Node /127.0.0.2:7000 has restarted, now UP") + busy(40*second, 45*second)
	require.Empty(t, texts(judged(t, first), "false-restart"))
	require.Len(t, texts(judged(t, first, cassandraNode(1)+busy(0, 45*second)), "false-restart"), 1)
}

// A container leaves the log of its last process alone. That there was one before, others tell.
func TestTheProcessBeforeTheOnlyLog(t *testing.T) {
	other := cassandraNode(0) + learns(10*second, "Gossiper.java", "InetAddress /127.0.0.2:7000 is now UP") + busy(10*second, 70*second) +
		learns(70*second, "Gossiper.java", "Node /127.0.0.2:7000 has restarted, now UP")
	last := gossiped(60*second, "main", "CassandraDaemon.java", "JVM vendor/version: x") +
		gossiped(60*second, "main", "Config.java", "Node configuration:[allocate_tokens=null; listen_address=127.0.0.2; storage_port=7000]") + busy(60*second, 75*second)
	r := judged(t, other, last)
	require.Len(t, r.Restarts, 1)
	require.True(t, r.Restarts[0].Unheard)
	require.Equal(t, "2026-11-21T12:01:00.000000000Z", r.Restarts[0].At)
}

// A node that has left the ring may go; one that is replaced was down until then.
func TestWhoLeavesTheRingIsNotDown(t *testing.T) {
	up := cassandraNode(0) + learns(10*second, "Gossiper.java", "InetAddress /127.0.0.2:7000 is now UP") + busy(10*second, 20*second)
	down := learns(25*second, "Gossiper.java", "InetAddress /127.0.0.2:7000 is now DOWN")
	require.Len(t, texts(judged(t, up+down+busy(25*second, 60*second)), "peer-view"), 1)
	again := gossiped(22*second, "main", "CassandraDaemon.java", "JVM vendor/version: x")
	for _, says := range []string{"Node /127.0.0.2:7000 state left, tokens [1]", "Removing tokens [1] for /127.0.0.2:7000"} {
		left := learns(20*second, "StorageService.java", says)
		require.Empty(t, texts(judged(t, up+left+down+busy(25*second, 60*second)), "peer-view"))
		require.Empty(t, texts(judged(t, up+left+again+down+busy(25*second, 60*second)), "peer-view"), "its next process learns of it from gossip")
	}
	replaced := learns(50*second, "StorageService.java", "Node /127.0.0.3:7000 will complete replacement of /127.0.0.2:7000 for tokens [1]")
	require.Equal(t, []string{"A saw B as down until C took its place"}, texts(judged(t, up+down+replaced+busy(50*second, 60*second)), "peer-view"))
}

// Logs that were cut may begin with the line in which a node states its pause.
func TestALogThatBeginsWithAPause(t *testing.T) {
	other := cassandraNode(0) + busy(0, 60*second)
	r := judged(t, other, gossiped(40*second, "GossipTasks:1", "FailureDetector.java", fmt.Sprintf(statedPause, 20*second))+
		learns(40*second+5, "InboundConnectionInitiator.java", "/127.0.0.1:7000(/127.0.0.1:40692)->/127.0.0.2:7000-URGENT_MESSAGES-36b600cd messaging connection established, version = 12, framing = CRC, encryption = unencrypted")+
		busy(41*second, 60*second))
	require.Len(t, r.Pauses, 1)
	require.Equal(t, "stated", r.Pauses[0].Evidence)
}

// That a node is still held to be down long after it is known to have restarted is no consequence of its orderly stop.
func TestAStaleViewOfANodeThatIsBack(t *testing.T) {
	log := func(end int) string {
		return cassandraNode(0) + learns(10*second, "Gossiper.java", "InetAddress /127.0.0.2:7000 is now UP") + busy(10*second, 20*second) +
			learns(20*second, "Gossiper.java", "Marked /127.0.0.2:7000 as shutdown") + busy(20*second, 40*second) +
			learns(40*second, "Gossiper.java", "Node /127.0.0.2:7000 has restarted, now UP") + busy(40*second, end)
	}
	for end, routine := range map[int]bool{50 * second: true, 90 * second: false} {
		r := judged(t, log(end))
		require.Len(t, texts(r, "peer-view"), 1)
		for _, f := range r.Findings {
			require.Equal(t, routine, f.Routine, f.Text)
		}
	}
}

// A node that was too busy to look at its peers before it was paused states the time of a second round too much.
func TestAPauseThatIsOverstatedByTwoRounds(t *testing.T) {
	for stated, pauses := range map[int]int{10_430: 1, 12_000: 0} {
		log := cassandraNode(0) + learns(5*second, "Gossiper.java", "InetAddress /127.0.0.2:7000 is now UP") + busy(5*second, 20*second+1)
		woke := 19_800 + 9_330 // behind the last of those lines
		r := judged(t, log+gossiped(woke, "GossipTasks:1", "FailureDetector.java", fmt.Sprintf(statedPause, stated))+busy(woke+300, woke+5*second))
		require.Len(t, r.Pauses, pauses, "%d ms", stated)
	}
}

// A whole cluster that was stopped comes back, and each log begins with that. Whoever was up first says of the others that they have
// restarted, and they say it of it: its own log shows that it went on with its old disk. Without that it may have been new.
func TestLogsThatBeginWithARestart(t *testing.T) {
	starts := func(at, node int, saved string) string {
		return gossiped(at, "main", "CassandraDaemon.java", "JVM vendor/version: x") +
			gossiped(at+1, "main", "InboundConnectionInitiator.java", fmt.Sprintf("Listening on address: (/127.0.0.%d:7000), nic: lo", node)) +
			saved
	}
	restarted := func(at, node int) string {
		return learns(at, "Gossiper.java", fmt.Sprintf("Node /127.0.0.%d:7000 has restarted, now UP", node))
	}
	saved := gossiped(5*second, "main", "StorageService.java", "Using saved tokens [1]")
	for _, c := range []struct {
		saved string
		false int
	}{{saved, 0}, {"", 1}} {
		r := judged(t, starts(0, 1, c.saved)+restarted(50*second, 2), starts(40*second, 2, "")+restarted(50*second+1, 1))
		require.Empty(t, r.Restarts, "no line dates a process before the logs")
		require.Len(t, texts(r, "false-restart"), c.false)
	}
}

// A log that was rotated begins with the start of a process. When the one before it ended, those tell who marked it down.
func TestAKillBeforeALogBegins(t *testing.T) {
	other := cassandraNode(0) + learns(10*second, "Gossiper.java", "InetAddress /127.0.0.2:7000 is now DOWN") +
		learns(40*second, "Gossiper.java", "InetAddress /127.0.0.2:7000 is now UP")
	last := gossiped(30*second, "main", "CassandraDaemon.java", "JVM vendor/version: x") +
		gossiped(30*second+1, "main", "InboundConnectionInitiator.java", "Listening on address: (/127.0.0.2:7000), nic: lo") +
		gossiped(32*second, "main", "StorageService.java", "Using saved tokens [1]")
	r := judged(t, other, last)
	require.Len(t, r.Restarts, 1)
	require.True(t, r.Restarts[0].Unheard)
	require.Equal(t, []string{"A saw B as down for 30 s, until 10 s after B restarted"}, texts(r, "peer-view"))
}

// A node of Cassandra that cannot be reached while it starts campaigns for nothing, as a member of etcd would: its silence is no pause.
func TestSlowStartIsNoPause(t *testing.T) {
	missing := func(i int) string {
		return cassandraNode(i) + learns(5*second, "Gossiper.java", "InetAddress /127.0.0.3:7000 is now UP") + busy(5*second, 30*second) +
			gossiped(30*second, "Messaging-EventLoop-3-2", "NoSpamLogger.java",
				fmt.Sprintf("/127.0.0.%d:7000->/127.0.0.3:7000-URGENT_MESSAGES-[no-channel] failed to connect", i+1)) + busy(30*second+1, 60*second)
	}
	r := judged(t, missing(0), missing(1), cassandraNode(2)+busy(0, 20*second)+busy(41*second, 60*second))
	require.Len(t, r.Nodes, 3)
	require.Empty(t, r.Pauses)
}
