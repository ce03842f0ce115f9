package replay_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/replay"
	"tabletop/replay/capturetest"
	"tabletop/replay/formats"
	"tabletop/replay/internal/infer/cause"
	"tabletop/replay/internal/infer/pause"
)

// example is the logs that need a rule, and logs of something similar that it must leave alone.
type example struct{ needs, leaves string }

const (
	recorded  = "capturetest/_recorded/"
	publicDir = "testdata/public/"
	etcdCut   = recorded + "captures/etcd-faults/rejoin-3.7"
	etcdLink  = recorded + "captures/etcd-faults/flap-3.4"
	etcdSlow  = recorded + "captures/etcd-faults/slow-leader-3.7"
	etcdQuiet = recorded + "captures/etcd-faults/quiet-3.7"
	etcdStops = recorded + "cases/field/rolling-3.6"
	etcdKills = recorded + "cases/field/kill-two-3.5"
	kuduKill  = recorded + "trials/kudu/kill"
	kuduPause = recorded + "trials/kudu/pause"
	consulCut = recorded + "cases/hashicorp/isolate-consul"
	kudu3266  = "../scenes/recorded/kudu-3266-log"
)

var pauseExamples = map[string]example{
	"stated":           {publicDir + "drops-untold", publicDir + "start-pause-doubted"},
	"short-delay":      {"testdata/rules/short-delay", etcdSlow},
	"queued-votes":     {kudu3266, etcdCut},
	"late-timer":       {"testdata/etcd-short", etcdSlow},
	"held-up-call":     {"testdata/kudu-pauses/all", etcdSlow},
	"missed":           {kudu3266, etcdCut},
	"outlived-leader":  {"testdata/rules/outlived-leader", etcdLink},
	"old-lease":        {"testdata/etcd-resigned", etcdLink},
	"whole-cluster":    {"testdata/frozen-columns", etcdSlow},
	"woke-with-others": {"testdata/kudu-pauses/all", kuduKill},
	"hung":             {"testdata/kudu-pauses/accepted", kuduKill},
	"inactive":         {"testdata/frozen", etcdCut},
	"deadline":         {recorded + "cases/hashicorp/pause-vault", consulCut},
	"no-complaint":     {"testdata/kudu-pauses/long", kuduKill},
	"replaced-unasked": {kudu3266, consulCut},
	"accepted-late":    {recorded + "trials/kudu-operations/only-master-paused", recorded + "trials/kudu-operations/only-master-killed"},
	"answered-client":  {recorded + "captures/etcd-faults/kill-pause-3.4", kuduPause},
	"log-grew":         {"shared:cases/logs/partition-as-pause", "testdata/frozen"},
	"followed":         {"testdata/etcd-held", "testdata/frozen"},
	"filtered":         {"grep:elect|term:" + recorded + "cases/field/loss-3.6", kudu3266},
	"defragmented":     {"testdata/views/9313-all", "testdata/frozen"},
	"unread-call":      {"testdata/rules/unread-call", etcdCut},
	"startup":          {"testdata/rules/startup", publicDir + "drops-untold"},
}

var causeExamples = map[string]example{
	"stated-exit":        {publicDir + "manager-form", etcdStops},
	"stated-stop":        {publicDir + "start-boundary", etcdKills},
	"signal":             {recorded + "trials/kudu-1.18/crash-in-maintenance", kuduKill},
	"unlogged-end":       {publicDir + "handover-then-unknown", etcdKills},
	"last-error":         {"testdata/rules/last-error", etcdKills},
	"no-stop-line":       {"testdata/moved", etcdStops},
	"process-ends":       {publicDir + "manager-form", etcdCut},
	"sealed":             {"testdata/advice", consulCut},
	"paused":             {"testdata/frozen", etcdCut},
	"garbage-collection": {publicDir + "drops-untold", publicDir + "start-pause-doubted"},
	"slow-disk":          {publicDir + "ticket-not-etcd", etcdQuiet},
	"moved":              {publicDir + "restart-as-cut", consulCut},
	"absent":             {"testdata/kudu-pauses/accepted", kuduKill},
	"wiped":              {"testdata/wiped", kuduKill},
	"stop-told-by-peers": {publicDir + "peer-shutdown-as-loss", etcdCut},
	"added-early":        {publicDir + "added-before-started", "testdata/views/8149-late"},
	"network":            {publicDir + "deposed-untold-hashicorp", etcdKills},
	"silent":             {"testdata/rules/silent", kuduPause},
	"nemesis":            {"shared:cases/logs/partition-not-told/nemesis", etcdCut},
	"removed":            {"testdata/views/8123-one-m3", etcdStops},
	"certificate":        {"shared:inputs/cause-not-told", etcdCut},
	"clock-difference":   {recorded + "cases/claims/export-panic", etcdQuiet},
	"wrong-uuid":         {publicDir + "wrong-uuid", "testdata/wiped"},
	"cluster-id":         {"shared:cases/logs/stated-cause/cluster-id", etcdCut},
	"second-catalog":     {nextStepDir + "two-new-masters", recorded + "trials/kudu-operations/grow-kill"},
	"no-space":           {"testdata/views/8105-one-m1", etcdSlow},
	"corruption":         {"testdata/advice", "testdata/views/8105-one-m1"},
	"stated-failure":     {recorded + "trials/kudu/disk-full", kuduKill},
	"maintenance":        {recorded + "cases/claims/stated-cause/defragment", etcdSlow},
	"peer-error":         {publicDir + "refusal-as-unreachable", kuduKill},
	"refused":            {publicDir + "refused-peers-no-cause", etcdKills},
	"unanswered-reads":   {"testdata/views/8129-all", etcdCut},
	"late-heartbeats":    {publicDir + "late-heartbeats", etcdSlow},
	"repeated-error":     {publicDir + "master-as-tablet-server", etcdLink},
}

// exampleLogs returns the logs of a folder of the project or of shared, or the lines that grep picks from one.
func exampleLogs(t *testing.T, name string) []captured {
	if below, ok := strings.CutPrefix(name, "shared:"); ok {
		return logsOf(t, capturetest.Path(t, below))
	}
	if rest, ok := strings.CutPrefix(name, "grep:"); ok {
		pattern, dir, _ := strings.Cut(rest, ":")
		return rewritten(withoutHistory(logsOf(t, dir)), func(log []byte) []byte { return grepped(log, pattern) })
	}
	return logsOf(t, name)
}

// requireNeeded switches a rule off, which must change what is said of one example, and not of the other.
func requireNeeded(t *testing.T, e example, pauses []pause.Rule, causes []cause.Rule) {
	t.Parallel()
	require.NotEmpty(t, e.needs, "each rule has an example")
	said := func(name string, pauses []pause.Rule, causes []cause.Rule) []any {
		m, err := replay.ReadByRules(sources(exampleLogs(t, name)), formats.All(), pauses, causes)
		require.NoError(t, err)
		return []any{m.Report.Incidents, m.Report.Pauses, m.Report.Findings}
	}
	changes := func(name string) bool {
		return !assert.ObjectsAreEqual(said(name, pause.Rules(), cause.Rules()), said(name, pauses, causes))
	}
	assert.False(t, changes(e.leaves), "it must not fire on %s", e.leaves)
	assert.True(t, changes(e.needs), "it must fire on %s", e.needs)
}

func TestEachRuleFiresOnItsExampleAndNotOnALikeOne(t *testing.T) {
	t.Parallel()
	for i, rule := range pause.Rules() {
		t.Run("pause/"+rule.Name, func(t *testing.T) {
			requireNeeded(t, pauseExamples[rule.Name], slices.Delete(pause.Rules(), i, i+1), cause.Rules())
		})
	}
	for i, rule := range cause.Rules() {
		t.Run("cause/"+rule.Name, func(t *testing.T) {
			requireNeeded(t, causeExamples[rule.Name], pause.Rules(), slices.Delete(cause.Rules(), i, i+1))
		})
	}
}
