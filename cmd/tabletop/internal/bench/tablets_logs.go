package bench

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	"tabletop/assets/sorting"
	"tabletop/replay/source"
)

// tabletLogs generates the logs of a large Kudu cluster in which two tablet servers are killed and restarted. The lines
// have the format of Kudu 1.17.
type tabletLogs struct {
	lines [][]timedLine // The lines of each server.
	// unavailable and underReplicated count the tablets in those states while the two killed servers are down.
	unavailable, underReplicated int
}

type timedLine struct {
	at   time.Duration
	text string
}

const (
	tabletsInTable = 100
	killedAt       = 10 * time.Minute
	backAt         = killedAt + 20*time.Second
)

func serverID(server int) string { return fmt.Sprintf("%032x", 0xabc000+server) }

func serverHost(server int) string { return fmt.Sprintf("10.0.%d.%d", server/200, 1+server%200) }

func killed(server int) bool { return server < 2 }

func newTabletLogs(servers, tablets int) *tabletLogs {
	l, random := &tabletLogs{lines: make([][]timedLine, servers)}, rand.New(rand.NewPCG(1, 2))
	for server := range servers {
		l.start(server, 0)
		l.add(server, backAt+time.Minute, "I", "tablet_service.cc:1428", "Tablet server has 0 leaders and 0 scanners")
		if killed(server) {
			l.start(server, backAt)
		}
	}
	for i := range tablets {
		t := madeUpTablet{
			id:      fmt.Sprintf("%016x%016x", random.Uint64(), random.Uint64()),
			table:   fmt.Sprint("table_", i/tabletsInTable),
			servers: random.Perm(servers)[:3],
		}
		l.create(t, time.Second+time.Duration(i)*10*time.Millisecond)
		l.logOutage(t)
	}
	return l
}

// madeUpTablet is a generated tablet. The first of its servers is the leader.
type madeUpTablet struct {
	id, table string
	servers   []int
}

func (t madeUpTablet) prefix(server int) string { return "T " + t.id + " P " + serverID(server) }

func (t madeUpTablet) config() string {
	text := "opid_index: -1 OBSOLETE_local: false"
	for _, s := range t.servers {
		text += fmt.Sprintf(` peers { permanent_uuid: "%s" member_type: VOTER last_known_addr { host: "%s" port: 7050 } }`,
			serverID(s), serverHost(s))
	}
	return text
}

func (l *tabletLogs) add(server int, at time.Duration, level, site, message string) {
	stamp := time.Date(2026, 1, 5, 9, 0, 0, 0, time.UTC).Add(at).Format("20060102 15:04:05.000000")
	thread := 1000 + server
	l.lines[server] = append(l.lines[server], timedLine{at, fmt.Sprintf("%s%s %d %s] %s\n", level, stamp, thread, site, message)})
}

func (l *tabletLogs) start(server int, at time.Duration) {
	l.add(server, at, "I", "tablet_server_runner.cc:78", "Tablet server non-default flags:\nTablet server version:\nkudu 1.17.1")
	l.add(server, at+time.Millisecond, "I", "fs_manager.cc:528", "Opened local filesystem: /data\nuuid: \""+serverID(server)+`"`)
	l.add(server, at+2*time.Millisecond, "I", "rpc_server.cc:302", "RPC server started. Bound to: "+serverHost(server)+":7050")
}

func (l *tabletLogs) raft(t madeUpTablet, server int, at time.Duration, state, message string) {
	l.add(server, at, "I", "raft_consensus.cc:348", t.prefix(server)+" ["+state+"]: "+message)
}

func (l *tabletLogs) open(t madeUpTablet, server int, at time.Duration, state string) {
	l.add(server, at, "I", "tablet_bootstrap.cc:493", t.prefix(server)+": Bootstrap starting.")
	l.raft(t, server, at+1000, state, "Replica starting. Triggering 0 pending ops. Active config: "+t.config())
	l.raft(t, server, at+2000, state, "Becoming Follower/Learner. State: Replica: "+serverID(server))
}

func (l *tabletLogs) create(t madeUpTablet, at time.Duration) {
	const flushes = 26 // This many flushes per replica bring a tablet to about a hundred lines.
	leader, elected := t.servers[0], at+5*time.Millisecond
	for _, s := range t.servers {
		l.add(s, at, "I", "tablet_service.cc:1466", fmt.Sprintf(
			"Processing CreateTablet for tablet %s (DEFAULT_TABLE table=%s [id=%032x]), partition=HASH", t.id, t.table, 1))
		l.open(t, s, at+time.Millisecond, "term 0 FOLLOWER")
		l.raft(t, s, elected+time.Millisecond, "term 0 FOLLOWER", "Advancing to term 1")
		for i := range flushes {
			l.add(s, at+time.Duration(i+1)*17*time.Second, "I", "maintenance_manager.cc:419",
				"P "+serverID(s)+": Scheduling FlushMRSOp("+t.id+"): perf score=0.033")
		}
	}
	l.raft(t, leader, elected, "term 0 FOLLOWER", "Starting leader election (no leader contacted us within the election timeout)")
	for _, s := range t.servers[1:] {
		l.raft(t, s, elected+2*time.Millisecond, "term 1 FOLLOWER",
			"Leader election vote request: Granting yes vote for candidate "+serverID(leader)+" in term 1.")
	}
	l.raft(t, leader, elected+3*time.Millisecond, "term 1 FOLLOWER", "Leader election won for term 1")
	l.raft(t, leader, elected+4*time.Millisecond, "term 1 LEADER", "Becoming Leader. State: Replica: "+serverID(leader))
}

// logOutage writes what a tablet's servers log during the outage. It also counts the tablet if it is under-replicated
// or unavailable.
func (l *tabletLogs) logOutage(t madeUpTablet) {
	lost := slices.DeleteFunc(slices.Clone(t.servers), func(s int) bool { return !killed(s) })
	switch len(lost) {
	case 1:
		l.underReplicated++
	case 2:
		l.unavailable++
	}
	for _, s := range lost {
		l.open(t, s, backAt+100*time.Millisecond, "term 1 FOLLOWER")
		for at := killedAt; at < backAt && !killed(t.servers[0]); at += 2500 * time.Millisecond {
			l.add(t.servers[0], at, "W", "consensus_peers.cc:485", fmt.Sprintf(
				"%s -> Peer %s (%s:7050): Couldn't send request to peer %[2]s. Status: Network error: Connection refused (error 111).",
				t.prefix(t.servers[0]), serverID(s), serverHost(s)))
		}
	}
}

// files returns the logs, and how many lines they have.
func (l *tabletLogs) files() (all []source.File, count int) {
	for server, lines := range l.lines {
		sorting.SortStableFunc(lines, func(a, b timedLine) int { return int(a.at - b.at) })
		var text []byte
		for _, line := range lines {
			text = append(text, line.text...)
		}
		count += len(lines)
		all = append(all, source.File{Name: fmt.Sprintf("ts%d.log", server), Size: int64(len(text)), ReaderAt: bytes.NewReader(text)})
	}
	return all, count
}
