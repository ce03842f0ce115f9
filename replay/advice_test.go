package replay_test

import (
	"bytes"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestAdviceAccusesNoHealthyMember(t *testing.T) {
	cassandra := caseRow{
		causes:  []string{"error stated B"},
		summary: []string{"Run `nodetool status KEYSPACE`", "keep a copy", "nodetool repair --full", "gc_grace_seconds", "delete nothing"},
	}
	for folder, c := range map[string]caseRow{
		"etcd-leader-corrupt": {
			causes:  []string{"error stated m1"},
			summary: []string{"the data of m1 differs from that of m2 and m3, which agree", "Keep a copy"},
		},
		"etcd-compaction-hash": {
			causes:  []string{"error stated m3"},
			summary: []string{"the data of m3 differs from that of the majority"},
		},
		"etcd-compaction-hash-3.5": {
			causes:  []string{"error stated m3"},
			summary: []string{"the data of m3 differs from that of m1", "an alarm can name a healthy member"},
		},
		"etcd-3.6-disarmed": {
			causes:  []string{"error stated m1"},
			summary: []string{"does not log when an alarm ends", "Run `etcdctl alarm list "},
			words:   []string{"!refuses writes"},
		},
		"cassandra-dead-disk":       cassandra,
		"cassandra-corrupt-sstable": cassandra,
	} {
		t.Run(folder, func(t *testing.T) { c.check(t, logsOf(t, "testdata/advice/"+folder)) })
	}
}

// changedLogs returns the logs of a case with the first match in the leader's log replaced.
func changedLogs(t *testing.T, folder, from, to string) []captured {
	var files []captured
	changed := false
	for _, file := range logsOf(t, "testdata/advice/"+folder) {
		changed = changed || bytes.Contains(file.data, []byte(from))
		files = append(files, captured{file.name, bytes.Replace(file.data, []byte(from), []byte(to), 1)})
	}
	require.True(t, changed)
	return files
}

func TestWithoutAMajorityNobodyIsSingledOut(t *testing.T) {
	threeHashes := changedLogs(t, "etcd-leader-corrupt", `"follower-hash":222`, `"follower-hash":333`)
	caseRow{
		causes:  []string{"error stated m1 m2 m3"},
		summary: []string{"no majority shown to agree"},
	}.check(t, threeHashes)

	noQuorum := changedLogs(t, "etcd-compaction-hash", `"quorum-exist":true`, `"quorum-exist":false`)
	assertSays(t, account(read(t, noQuorum, options()).Report), []string{"a corruption alarm", "!differs from that of"})
}

func TestTheCompactionCheckCanNameTheLeader(t *testing.T) {
	files := changedLogs(t, "etcd-compaction-hash", `"peer-ids":"c3c3c3c3c3c3c3c3"`, `"peer-ids":"a1a1a1a1a1a1a1a1"`)
	caseRow{
		causes:  []string{"error stated m1"},
		summary: []string{"the data of m1 differs from that of the majority"},
	}.check(t, files)
}

func TestADecommissionIsNoIncident(t *testing.T) {
	r := read(t, logsOf(t, "testdata/advice/decommission"), options()).Report
	require.Empty(t, r.Incidents)
	assertSays(t, account(r), []string{"left the ring", "!had not finished"})
}
