package replay_test

import (
	"bytes"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestSealsLeavesAndRegions(t *testing.T) {
	for folder, c := range map[string]caseRow{
		"vault-sealed-leader": {
			causes:  []string{"shutdown stated s1"},
			summary: []string{"because the leader s1 was sealed for 20 s"},
			words:   []string{"0 restarts", "!believed", "!paused", "!shut down"},
		},
		"vault-restart-sealed": {
			causes:  []string{"crash inferred s2"},
			summary: []string{"was down for at least 2 s", "started sealed, and the logs show no unsealing", "Run `vault status -address=URL`"},
			words:   []string{"1 restarts", "!twice", "!no restart"},
		},
		"consul-disk-full": {
			causes:  []string{"error stated 10.0.0.1"},
			summary: []string{"could not write its raft log", "no space left on device", "10.0.0.2 took over"},
			words:   []string{"!next step"},
		},
		"consul-leave": {
			causes:  []string{"maintenance stated s1"},
			summary: []string{"because s1 left the cluster (a planned operation)"},
		},
		"nomad-other-region": {
			summary: []string{"No incident: s1.eu led throughout"},
			words:   []string{"3 nodes", "!w1"},
		},
	} {
		t.Run(folder, func(t *testing.T) { c.check(t, logsOf(t, "testdata/advice/"+folder)) })
	}
}

func TestOnlyAVaultThatEndsIsShutDown(t *testing.T) {
	const raftStarts = "2026-01-10T10:02:00.000Z [INFO]  storage.raft: initial configuration"
	const restarts = "2026-01-10T10:01:59.900Z [INFO]  proxy environment: http_proxy=\"\"\n" + raftStarts
	const seals = "2026-01-10T10:01:40.000Z [INFO]  core: marked as sealed"
	for name, c := range map[string]struct {
		before, want string
		silent       bool // it writes nothing between the seal and its restart
	}{
		"it says so":                 {"==> Vault shutdown triggered\n", "was shut down in order", true},
		"its output does not say so": {"==> Vault server started!\n", "was sealed for 20 s", true},
		"it falls silent":            {"", "was shut down in order", true},
		"it goes on logging":         {"", "was sealed for 20 s", false},
	} {
		t.Run(name, func(t *testing.T) {
			files := logsOf(t, "testdata/advice/vault-sealed-leader")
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

func TestAutopilotRemovesAServerByItsID(t *testing.T) {
	const last = "2026-01-10T10:01:48.000Z [ERROR]"
	const removal = "2026-01-10T10:01:41.000Z [INFO]  agent.server.autopilot: removed server: " +
		"id=00000003-0000-0000-0000-000000000000\n"
	r := read(t, changedLogs(t, "consul-disk-full", last, removal+last), options()).Report
	assert.Len(t, r.Nodes, 3)
	assertSays(t, account(r), []string{"10.0.0.3 was removed"})
}

func TestOneLogOfASealOrALeave(t *testing.T) {
	waiting := logsOf(t, "testdata/advice/vault-restart-sealed")[1:2]
	assertSays(t, account(read(t, waiting, options()).Report), []string{"the logs show no unsealing", "Run `vault status -address=URL`"})

	peer := logsOf(t, "testdata/advice/consul-leave")[1:2]
	assertSays(t, account(read(t, peer, options()).Report), []string{"s1 left the cluster", "!shut down"})
}

func TestASealThatHoldsComesBeforeOneThatIsOver(t *testing.T) {
	const unsealed = "core: vault is unsealed\n"
	files := changedLogs(t, "vault-restart-sealed", "core: raft retry join initiated\n", unsealed+
		"2026-01-10T10:03:00.000Z [INFO]  core: marked as sealed\n")
	assert.Contains(t, read(t, files, options()).Report.Summary[0], "s2 was sealed, and the logs show no unsealing")
}
