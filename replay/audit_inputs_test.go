package replay_test

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/internal/testkit/testsize"
	"tabletop/replay"
	"tabletop/replay/internal/casefile"
	"tabletop/replay/report"
)

// warns matches a warning or an error in the logs of any system.
var warns = regexp.MustCompile(`"level":"(warn|error|fatal|panic)"|^[WEF]\d{4}|^(WARN|ERROR)| [WEC] \| |` +
	`"@level":"(warn|error)"| \[(WARN|ERROR)\] `)

// parts returns incomplete versions of an input such as users bring, each under a description of what it has.
func parts(all []captured, whole *replay.Import) map[string][]captured {
	logs := withoutHistory(all)
	parts := map[string][]captured{}
	if len(logs) < len(all) {
		parts["without a history"] = logs
	}
	for _, c := range logs {
		parts["warnings only"] = append(parts["warnings only"], captured{c.name, casefile.Grep(c.data, warns)})
	}
	for seed := range seeds(2) {
		random, r := rand.New(rand.NewPCG(seed, 50)), whole.Report
		left := r.Nodes[random.IntN(len(r.Nodes))]
		parts["without "+left.Name] = withoutLogsOf(all, left, r)
		at := func() time.Time {
			return time.UnixMicro(whole.Origin + random.Int64N(int64(whole.Trace.End())+5_000_000)).UTC()
		}
		ends := []time.Time{at(), at()}
		slices.SortFunc(ends, time.Time.Compare)
		how := fmt.Sprint(ends[0].Format("from 15:04:05.000"), ends[1].Format(" to 15:04:05.000"))
		for _, c := range logs {
			parts[how] = append(parts[how], linesBetween(c, ends[0], ends[1]))
		}
	}
	return parts
}

func TestAuditOfAllInputs(t *testing.T) {
	t.Parallel()
	inputs := sweptInputs(t)
	require.Greater(t, len(inputs), testsize.Choose(t, 50, 250))
	var mu sync.Mutex
	compared := map[string]int{}
	// A cleanup function runs after all parallel subtests have finished.
	t.Cleanup(func() {
		least := testsize.Choose(t, 0, 5) // In the short run's few inputs, some rules have nothing to compare.
		for _, rule := range auditRules {
			assert.GreaterOrEqual(t, compared[rule], least, "comparisons of the rule %q", rule)
		}
	})
	for _, swept := range inputs {
		t.Run(swept.name, func(t *testing.T) {
			t.Parallel()
			in := swept.input(t)
			whole, err := in.whole()
			require.NoError(t, err)
			if !hasServerLogs(t, whole.Report) {
				return
			}
			result := runAudit(whole.Report, whole.Report, in.files)
			assert.Empty(t, result.problems)
			mu.Lock()
			defer mu.Unlock()
			for rule, n := range result.compared {
				compared[rule] += n
			}
		})
	}
}

func TestAuditOfSavedTraces(t *testing.T) {
	testsize.NeedsRelease(t)
	t.Parallel()
	for _, swept := range sweptInputs(t) {
		t.Run(swept.name, func(t *testing.T) {
			t.Parallel()
			in := swept.input(t)
			whole, err := in.whole()
			require.NoError(t, err)
			if !hasServerLogs(t, whole.Report) {
				return
			}
			saved := read(t, asTraceFile(t, whole.Trace), userOptions()).Report
			assert.Equal(t, whole.Report.Incidents, saved.Incidents)
			assert.Equal(t, whole.Report.AtEnd, saved.AtEnd)
			// The events of a trace do not record how uncertain their times are, and the audit needs those bounds.
			saved.Pauses, saved.Downtimes = whole.Report.Pauses, whole.Report.Downtimes
			assert.Empty(t, audited(saved, whole.Report, in.files))
		})
	}
}

func TestAuditOfPartialInputs(t *testing.T) {
	testsize.NeedsFull(t)
	eachVariedInput(t, anyName, func(t *testing.T, in *input) {
		whole, err := in.whole()
		require.NoError(t, err)
		for how, files := range parts(in.files, whole) {
			m, _ := readPart(t, files)
			assert.Empty(t, audited(m.Report, m.Report, files), how)
		}
	})
}

// The logs of unrelated cases, given together, make several clusters of several systems.
func TestAuditOfUnrelatedLogsTogether(t *testing.T) {
	testsize.NeedsFull(t)
	t.Parallel()
	for _, names := range [][]string{
		{
			"membership/member-never-joins", "failed-start/cassandra-address-is-taken",
			"peer-error/different-cluster-ids", "quota/alarm-in-a-line-of-k3s",
			"peer-error/missing-sasl-plugin", "peer-error/tls-handshakes-time-out",
		},
		{
			"peer-error/expired-certificate", "clock/etcd-states-a-clock-difference",
			"membership/removed-member-cannot-run", "election/campaign-without-a-pre-vote",
		},
		{
			"formats/dgraph", "formats/docker-swarm",
			"formats/vault", "formats/jepsen-history",
		},
		{
			"slow-disk/one-long-sync-deposes-the-leader", "shutdown/cassandra-rolling-restart",
		},
		{
			"network/jepsen-nemesis-splits-the-cluster", "network/two-against-three",
		},
		{
			"counting/dropped-writes-are-summed", "counting/slow-operations-are-summed",
			"counting/failed-reads-that-timed-out",
		},
		{
			"identity/cassandra-logs-without-a-start", "identity/removal-of-an-unnamed-member",
			"identity/slow-disk-of-an-unnamed-member",
		},
		{
			"advice/cassandra-dead-disk", "membership/consul-leader-leaves",
			"corruption/leader-differs-from-both-followers", "vault-seal/leader-is-sealed",
		},
	} {
		var files []captured
		for _, name := range names {
			for _, file := range caseInput(t, name).files {
				files = append(files, captured{name + "/" + file.name, file.data})
			}
		}
		r := read(t, files, userOptions()).Report
		assert.Empty(t, audited(r, r, files), names)
	}
}

func TestTheAuditCatchesPlantedFaults(t *testing.T) {
	testsize.NeedsFull(t)
	t.Parallel()
	for name, c := range map[string]struct {
		caseName, want string
		plant          func(*report.Report)
	}{
		"a pause of a node that wrote": {"network/packet-loss-at-the-leader", "but wrote", func(r *report.Report) {
			r.Incidents[0].Cause.Kind = report.CausePause
		}},
		"an end without a line": {"quorum/all-members-exit", "where there is no line", func(r *report.Report) {
			s := &r.Incidents[0].Cause.Parts[0].Spans[0]
			s.Open, s.To = false, s.To[:14]+"30:00.000000000Z"
		}},
		"a wrong count": {"slow-disk/leader-is-slow-but-running", "the lines have", func(r *report.Report) {
			for i, f := range r.Findings {
				r.Findings[i].Text = strings.Replace(f.Text, " syncs", "0 syncs", 1)
			}
		}},
		"two numbers for one fact": {"crash/logs-that-begin-late", "is elsewhere", func(r *report.Report) {
			for i, n := range r.Incidents {
				r.Incidents[i].Headline = strings.Replace(n.Headline, "down for at least 10 s", "down for at least 17 s", 1)
			}
		}},
		"a time an hour late": {"quorum/two-of-three-killed", "is outside of its incident", func(r *report.Report) {
			r.Incidents[0].Headline = strings.Replace(r.Incidents[0].Headline, "At 16:", "At 17:", 1)
		}},
		"a length times ten": {"crash/consul-leader-killed", "is longer than its incident", func(r *report.Report) {
			r.Incidents[0].Headline = strings.Replace(r.Incidents[0].Headline, "13 s", "130 s", 1)
		}},
		"an inference that is not marked": {"crash/consul-leader-killed", "not marked", func(r *report.Report) {
			r.Incidents[0].Headline = strings.ReplaceAll(r.Incidents[0].Headline, " (inferred)", "")
		}},
		"a leader that is dead": {"crash/consul-leader-killed", "but was down", func(r *report.Report) {
			r.Leaders[0].HeardUntil = new("2026-12-26T16:57:31.702105000Z")
		}},
		"a quote of another line": {"maintenance/defragmentation", "is not in", func(r *report.Report) {
			r.Incidents[0].Steps[1].Quote.Line++
		}},
		"an observed line too many": {"observations/one-view-as-cluster", "observed count", func(r *report.Report) {
			r.Observations[0].Count++
		}},
		"an observation that ends late": {"observations/one-view-as-cluster", "last false", func(r *report.Report) {
			r.Observations[0].To = r.States[0].To
		}},
		"a reworded quotation": {"observations/one-view-as-cluster", "observed quote", func(r *report.Report) {
			r.Observations[0].Quote = strings.ToLower(r.Observations[0].Quote)
		}},
		"another writer": {"observations/one-view-as-cluster", "wrote no cited line", func(r *report.Report) {
			r.Observations[0].Nodes = []string{"birch"}
		}},
		"a shutdown as a crash": {"shutdown/etcd-rolling-restart", "said that it stops", func(r *report.Report) {
			r.Incidents[0].Cause.Kind, r.Incidents[0].Cause.Evidence = report.CauseCrash, report.Inferred
		}},
	} {
		t.Run(name, func(t *testing.T) {
			files := caseInput(t, c.caseName).files
			r := read(t, files, options()).Report
			require.Empty(t, audited(r, r, files))
			c.plant(&r)
			assert.Contains(t, strings.Join(audited(r, r, files), "\n"), c.want)
		})
	}
}
