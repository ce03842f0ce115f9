package replay_test

import (
	"bytes"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace"
	"tabletop/engine/trace/chronicle"
	"tabletop/replay"
)

// The same made-up loss of a quorum is written in the log formats that no recording covers.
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
		"Nomad": strings.NewReplacer(
			"2018/03/01 ", "    2018-03-01T",
			" [INFO] raft", ".000Z [INFO ] nomad.raft",
			" [WARN] raft", ".000Z [WARN ] nomad.raft",
			" [INFO] serf", ".000Z [INFO ] nomad: serf",
		),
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
			assert.Contains(t, r.Incidents[0].Harm, "no leader from 10:05:02")
		})
	}
}

// Raft logs no term when a candidate becomes a follower, although a later term is the usual reason.
func TestACandidateThatFollowsDoesNotKeepItsTerm(t *testing.T) {
	const campaign = `2026-03-04T10:00:08.000Z [INFO]  agent.server.raft: entering candidate state: node="Node at 192.0.2.3:8300 [Candidate]" term=3
`
	const follows = `2026-03-04T10:00:13.000Z [INFO]  agent.server.raft: entering follower state: follower="Node at 192.0.2.3:8300 [Follower]" leader=
`
	termIsKnown := func(log string) bool {
		m := read(t, oneFile(log), options())
		c := m.Trace.Cursor()
		c.Seek(trace.EventID(len(m.Trace.Events) - 1))
		return c.Node(1).In(m.Trace.MainGroup()).Term.Known()
	}
	assert.True(t, termIsKnown(campaign))
	assert.False(t, termIsKnown(campaign+follows))
}

func TestAnotherProgramThatLogsInHashicorpsFormIsRefused(t *testing.T) {
	const log = "2025-05-06T10:00:00.000Z [INFO]  provider: configuring client: retries=3\n"
	m, err := replay.Read(sources([]captured{{"a.log", []byte(log)}}), options())
	require.ErrorIs(t, err, replay.ErrNothing)
	for _, words := range []string{"Its first line is: 2025-05-06T10:00:00.000Z [INFO]", "Kudu, etcd or Cassandra", "Vault", "Jepsen"} {
		assert.Contains(t, m.Report.Files[0].Error, words)
	}
}

func TestABannerInAJournalDoesNotTakeTheYearAway(t *testing.T) {
	const log = `May 06 10:00:00 oak consul[7]: bootstrap_expect > 0: expecting 3 servers
May 06 10:00:01 oak consul[7]: 2025-05-06T10:00:01.000Z [INFO]  agent.server.raft: ` +
		`entering candidate state: node="Node at 192.0.2.1:8300 [Candidate]" term=2
May 06 10:00:01 oak consul[7]: 2025-05-06T10:00:01.100Z [INFO]  agent.server.raft: ` +
		`entering leader state: leader="Node at 192.0.2.1:8300 [Leader]"
`
	r := read(t, []captured{{"a.log", []byte(log)}}, options()).Report
	assert.Empty(t, r.Incidents)
	assert.NotContains(t, fmt.Sprintf("%+v", r), "have no year")
}

func TestAPeerThatWasLostLongBeforeTheLogIsNamed(t *testing.T) {
	var log []byte
	for s := range 5 {
		log = fmt.Appendf(log, "2018/03/01 10:01:4%d [DEBUG] raft: Failed to contact 192.0.2.2:4647 in 90h0m%d.5s\n", s, s)
	}
	assert.Regexp(t, `a got no answer in time from 192.0.2.2`,
		read(t, []captured{{"a.log", log}}, options()).Report.Summary[0])
}

func TestOnlyAVaultThatEndsIsShutDown(t *testing.T) {
	const raftStarts = "2026-01-10T10:02:00.000Z [INFO]  storage.raft: initial configuration"
	const restarts = "2026-01-10T10:01:59.900Z [INFO]  proxy environment: http_proxy=\"\"\n" + raftStarts
	const seals = "2026-01-10T10:01:40.000Z [INFO]  core: marked as sealed"
	for name, c := range map[string]struct {
		before, want string
		// silent is set if the server writes nothing between the seal and its restart.
		silent bool
	}{
		"it says so":                 {"==> Vault shutdown triggered\n", "was shut down cleanly", true},
		"its output does not say so": {"==> Vault server started!\n", "was sealed for 20 s", true},
		"it falls silent":            {"", "was shut down cleanly", true},
		"it goes on logging":         {"", "was sealed for 20 s", false},
	} {
		t.Run(name, func(t *testing.T) {
			files := caseInput(t, "vault-seal/leader-is-sealed").logs()
			var log []byte
			for line := range bytes.Lines(files[0].data) {
				if !c.silent || !bytes.Contains(line, []byte("[ERROR]")) {
					log = append(log, line...)
				}
			}
			log = bytes.Replace(log, []byte("10:01:56.000"), []byte("10:01:53.000"), 1)
			log = bytes.Replace(log, []byte(raftStarts), []byte(restarts), 1)
			files[0].data = bytes.Replace(log, []byte(seals), []byte(c.before+seals), 1)

			r := read(t, files, options()).Report
			require.Len(t, r.Incidents, 1)
			assert.Contains(t, r.Incidents[0].Headline, c.want)
			assert.Len(t, r.Restarts, 1)
		})
	}
}

func TestAKilledLeaderDoesNotLeadOnInTheTable(t *testing.T) {
	const killed = "2026-12-26T16:57:27.649"
	r := recordedInput(t, "cases/hashicorp/kill-consul").report(t)
	assert.Less(t, *r.Leaders[0].Until(), killed)
	assert.Equal(t, chronicle.OrEarlier, r.Incidents[0].Cause.Spans[0].FromBound)
}
