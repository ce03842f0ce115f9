package replay_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/replay/capturetest"
	"tabletop/replay/report"
)

// causes writes each incident's cause as its kind, how it is known, and the names of its nodes.
func causes(r report.Report) (all []string) {
	for _, n := range r.Incidents {
		names := slices.Clone(n.Cause.Nodes)
		for _, p := range r.Nodes {
			if i := slices.Index(names, p.ID); i >= 0 {
				names[i] = p.Name
			}
		}
		slices.Sort(names)
		all = append(all, strings.TrimSpace(fmt.Sprint(n.Cause.Kind, " ", n.Cause.Evidence, " ", strings.Join(names, " "))))
	}
	return all
}

// A text that begins with ! must not be in the answer.
func TestIncidentsOfMadeUpLogs(t *testing.T) {
	for path, c := range map[string]struct {
		causes   []string
		headline string
		words    []string
	}{
		"phantom-leader/five": {[]string{"partition inferred m4 m5"}, "m1 was elected again",
			[]string{"a1 leads 2", "a1 leads 7", "!d4 leads", "!leads 5", "made m1 step down as leader of term 2", "!made m4 step down"}},
		"partition-as-pause/five": {[]string{"partition inferred m4 m5"}, "m4 and m5 against m1, m2 and m3", []string{"!paused"}},
		"join-never-ends":         {nil, "These logs show no fault", []string{"joined the ring in 6.1 s", "!had not finished"}},
		"partition-not-told/nemesis": {[]string{"partition stated n1 n2"},
			"1 client operation timed out, because the nemesis split n1 and n2 from n3, n4 and n5 for 7 s", nil},
		"partition-not-told/two-and-three":   {[]string{"partition inferred m1 m2"}, "m2 and the leader m1 against m3, m4 and m5", []string{"!more like it"}},
		"event-not-told/leader-lost-to-disk": {[]string{"slow-disk stated m1"}, "m1 lost its place as leader to A at 09:00:33 (UTC assumed), because the disk of the leader m1 took 12.1 s", nil},
		"event-not-told/rolling-restart": {[]string{"shutdown stated A", "shutdown stated B", "shutdown stated C"},
			"A, B and C were shut down in order and restarted, one after the other", []string{"what clients saw is unknown", "!nothing failed", "!Seen as down"}},
		"stated-cause/kudu-negotiation":               {[]string{"error stated ts1"}, "unable to find SASL plugin", nil},
		"stated-cause/cluster-id":                     {[]string{"error stated m1 m2"}, "cluster id", []string{"!cut off"}},
		"stated-cause/cannot-publish":                 {[]string{"unknown inferred m1"}, "could not join", nil},
		"message-cut":                                 {[]string{"error stated ts1"}, "Clock considered unsynchronized", nil},
		"../../inputs/cause-not-told/certificate.log": {[]string{"error stated A"}, "certificate has expired", nil},
		"../../inputs/cause-not-told/removed.log":     {[]string{"error stated A"}, "it was removed from the cluster", nil},
		"../../inputs/unnamed-writer/ring":            {[]string{"pause stated 192.0.2.1"}, "paused for 24 s by a garbage collection", nil},
	} {
		t.Run(path, func(t *testing.T) {
			r := importAll(t, "cases/logs/"+path, func(string) bool { return true }).Report
			requireSoundIncidents(t, r)
			assert.Equal(t, c.causes, causes(r))
			assert.Contains(t, r.Summary[0], c.headline)
			assertSays(t, gist(r), c.words)
		})
	}
}

// What was done stands in each recording's README and groundtruth.ndjson.
func TestIncidentsOfEachSystem(t *testing.T) {
	for path, want := range map[string][]string{
		"testdata/etcd-accidents":  {"pause inferred m3", "shutdown stated m1", "crash inferred m2", "pause inferred m1 m2", "partition inferred m1"},
		"testdata/masters":         {"partition inferred m3", "pause inferred m1", "crash inferred m3"},
		"testdata/ring":            {"pause stated B", "pause stated D E", "crash inferred C"},
		"testdata/frozen":          {"pause inferred e1", "pause inferred e3", "pause inferred e2 e3", "pause inferred e1 e2 e3"},
		"testdata/first-start":     nil,
		"captures/kudu/run2-ddl":   {"crash inferred m3", "pause inferred m2", "crash inferred m1", "crash inferred m2", "pause inferred t1", "crash inferred t2"},
		"captures/etcd/run3-debug": {"pause inferred m2", "pause inferred m1", "crash inferred m1"},
	} {
		t.Run(path, func(t *testing.T) {
			if strings.HasPrefix(path, "captures") {
				path = capturetest.Path(t, path)
			}
			r := read(t, capturedBelow(t, path), options()).Report
			requireSoundIncidents(t, r)
			assert.Equal(t, want, causes(r))
		})
	}
}

func TestAnIncidentHasWhatARehearsalNeeds(t *testing.T) {
	r := read(t, slices.DeleteFunc(capturedBelow(t, "testdata/incidents/overlap-3.7"), func(c captured) bool { return c.name == "truth.ndjson" }), options()).Report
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
		assert.Equal(t, report.StepClients, n.Steps[len(n.Steps)-1].Kind, n.Headline)
		assert.NotEmpty(t, n.Steps[len(n.Steps)-1].Refs, n.Headline)
	}
	assert.Contains(t, r.Summary[2], fmt.Sprintf("%d of %d client operations failed", failed, len(r.Operations)), "each belongs to one incident")
}

func TestKindsOfCutsOfTheNemesis(t *testing.T) {
	const (
		bridge = `{"n1" #{"n4" "n5"}, "n2" #{"n4" "n5"}, "n4" #{"n1" "n2"}, "n5" #{"n1" "n2"}}`
		one    = `{"n3" #{"n1" "n2" "n4" "n5"}, "n1" #{"n3"}, "n2" #{"n3"}, "n4" #{"n3"}, "n5" #{"n3"}}`
	)
	lines := jepsenMaps("write 1 > ok 1")
	for _, grudge := range []string{bridge, one} {
		lines += "{:process :nemesis, :type :info, :f :start, :value [:isolated " + grudge + "]}\n{:process :nemesis, :type :info, :f :stop, :value :network-healed}\n"
	}
	r := read(t, []captured{{"history.edn", []byte(lines)}}, options()).Report
	assert.Equal(t, []string{"link stated n1 n2 n4 n5", "partition stated n3"}, causes(r))
}
