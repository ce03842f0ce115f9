package replay_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/replay"
	"tabletop/replay/capturetest"
)

func TestConsulAndVaultUnderFaults(t *testing.T) {
	for folder, c := range map[string]caseRow{
		"isolate-consul": {[]string{"partition inferred s3"}, []string{"the leader s3 was cut off from the others for about 20 s", "lost its place as leader to s2"}, []string{"!paused"}},
		"kill-consul":    {[]string{"crash inferred s1"}, []string{"the leader s1 crashed", "there was no leader"}, []string{"1 restarts"}},
		"quiet-consul":   {nil, []string{"No incident: s3 led throughout"}, []string{"3 nodes in 1 clusters, 0 restarts", "!finding "}},
		"pause-vault":    {[]string{"pause inferred s1"}, []string{"the leader s1 was paused", "s1 in term 3, s3 in term 4"}, []string{"!cut off"}},
		"partial-vault":  {[]string{"link inferred s1 s2"}, []string{"the link between s1 and s2 failed for about 25 s", "s1 remained leader", "pre-elections for term 4"}, nil},
		"stop-vault":     {[]string{"shutdown stated s1"}, []string{"s1 was shut down in order", "handed its place as leader to s2"}, []string{"!crash", "!elected again"}},
	} {
		t.Run(folder, func(t *testing.T) { c.check(t, logsOf(t, capturetest.Path(t, "cases/hashicorp/"+folder))) })
	}
}

// One made-up loss of a quorum, in the forms that no recording has.
func TestTheFormsOfHashicorpsLogs(t *testing.T) {
	const sentences = `2018/03/01 10:00:00 [INFO] raft: Node at 192.0.2.1:8300 [Candidate] entering Candidate state in term 4
2018/03/01 10:00:00 [INFO] raft: Election won. Tally: 2
2018/03/01 10:00:00 [INFO] raft: Node at 192.0.2.1:8300 [Leader] entering Leader state
2018/03/01 10:00:00 [INFO] raft: pipelining replication to peer {Voter 192.0.2.2:8300 192.0.2.2:8300}
2018/03/01 10:00:00 [INFO] raft: pipelining replication to peer {Voter 192.0.2.3:8300 192.0.2.3:8300}
2018/03/01 10:00:09 [INFO] serf: EventMemberJoin: web7 192.0.2.77
2018/03/01 10:00:30 [INFO] serf: EventMemberFailed: web7 192.0.2.77
`
	const lost = `2018/03/01 10:05:02 [WARN] raft: Failed to contact 192.0.2.2:8300 in 2.5s
2018/03/01 10:05:02 [WARN] raft: Failed to contact 192.0.2.3:8300 in 2.5s
2018/03/01 10:05:02 [WARN] raft: Failed to contact quorum of nodes, stepping down
2018/03/01 10:05:02 [INFO] raft: Node at 192.0.2.1:8300 [Follower] entering Follower state (Leader: "")
2018/03/01 10:05:09 [WARN] raft: Heartbeat timeout from "" reached, starting election
2018/03/01 10:05:09 [INFO] raft: Node at 192.0.2.1:8300 [Candidate] entering Candidate state in term 5
2018/03/01 10:05:18 [WARN] raft: Election timeout reached, restarting election
2018/03/01 10:05:18 [INFO] raft: Node at 192.0.2.1:8300 [Candidate] entering Candidate state in term 6
`
	for name, form := range map[string]*strings.Replacer{
		"a file":    strings.NewReplacer(),
		"a journal": strings.NewReplacer("2018/03/01", "Mar 01 10:00:00 oak consul[7]:     2018/03/01"),
		"Nomad":     strings.NewReplacer("2018/03/01 ", "    2018-03-01T", " [INFO] raft", ".000Z [INFO ] nomad.raft", " [WARN] raft", ".000Z [WARN ] nomad.raft", " [INFO] serf", ".000Z [INFO ] nomad: serf"),
	} {
		t.Run(name, func(t *testing.T) {
			healthy := read(t, []captured{{"a.log", []byte(form.Replace(sentences))}}, options()).Report
			assert.Equal(t, "hashicorp-raft", healthy.Files[0].Dialect)
			assert.Len(t, healthy.Nodes, 3, "an agent that is no server is no node")
			assert.Empty(t, healthy.Incidents)
			require.Len(t, healthy.Leaders, 1)
			assert.EqualValues(t, 4, healthy.Leaders[0].Term)

			r := read(t, []captured{{"a.log", []byte(form.Replace(sentences + lost))}}, options()).Report
			require.Len(t, r.Incidents, 1)
			assert.Contains(t, r.Incidents[0].Headline, "no leader from 10:05:02")
		})
	}
}

func TestAnotherProgramThatLogsInHashicorpsFormIsRefused(t *testing.T) {
	const log = "2025-05-06T10:00:00.000Z [INFO]  provider: configuring client: retries=3\n"
	m, err := replay.Read(sources([]captured{{"a.log", []byte(log)}}), options())
	require.ErrorIs(t, err, replay.ErrNothing)
	for _, words := range []string{"Its first line is: 2025-05-06T10:00:00.000Z [INFO]", "Kudu, etcd or Cassandra", "Vault", "Jepsen"} {
		assert.Contains(t, m.Report.Files[0].Error, words)
	}
}
