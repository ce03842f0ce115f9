package replay_test

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/replay/formats"
	"tabletop/replay/report"
)

// ofKubernetes is more than one sample of another program's lines in glog's form, and of its etcd client.
var ofKubernetes = "Log file created at: 2031/03/04 09:00:00\nRunning on machine: oak\n" +
	strings.Repeat("I0304 09:04:51.000000       1 start.go:120] waiting for the machine to come up\n", 1000) +
	`{"level":"warn","ts":"2031-03-04T10:00:40.000Z","logger":"etcd-client","caller":"v3/retry_interceptor.go:62","msg":"retrying"}` +
	"\nF0304 10:00:41.000000       1 main.go:9] stopped leading\n"

func oneFile(text string) []captured { return []captured{{name: "all.log", data: []byte(text)}} }

// kindsAndCauses is what must not depend on how logs are handed in. Names may, as some come from the files.
func kindsAndCauses(r report.Report) (all []string) {
	for _, n := range r.Nodes {
		all = append(all, fmt.Sprint(n.Kind))
	}
	for _, n := range r.Incidents {
		all = append(all, fmt.Sprint(n.Cause.Kind, " of ", len(n.Cause.Nodes)))
	}
	slices.Sort(all)
	return all
}

func serverLogs(t *testing.T, dir string) []captured {
	isOther := func(c captured) bool { return !strings.Contains(c.name, ".log") }
	return slices.DeleteFunc(logsOf(t, dir), isOther)
}

var recordingsToJoin = []string{
	"testdata/public/masters-join", "testdata/public/election-untold", "testdata/public/split-count", "testdata/masters",
}

func TestLogsGiveTheSameAccountInOneFileOrInABundle(t *testing.T) {
	for _, dir := range recordingsToJoin {
		logs := serverLogs(t, dir)
		want := kindsAndCauses(reportOf(t, logs))
		for seed := range uint64(3) {
			rand.New(rand.NewPCG(seed, 0)).Shuffle(len(logs), func(i, k int) { logs[i], logs[k] = logs[k], logs[i] })
			var joined, tailed strings.Builder
			for _, l := range logs {
				joined.Write(l.data)
				fmt.Fprintf(&tailed, "==> %s <==\n%s\n", l.name, l.data)
			}
			bundle := "==> Last Start <==\n" + ofKubernetes + tailed.String() + "==> kube-apiserver [1a] <==\n" + ofKubernetes
			for form, text := range map[string]string{"cat": joined.String(), "tail": tailed.String(), "bundle": bundle} {
				r := reportOf(t, oneFile(text))
				assert.Equal(t, want, kindsAndCauses(r), "%s, %s, seed %d", dir, form, seed)
				assert.NotContains(t, strings.Join(r.Summary, " "), "stopped leading")
			}
		}
	}
}

func TestALineOfABundleKeepsItsNumber(t *testing.T) {
	const slow = `{"level":"warn","ts":"2031-03-04T10:00:10.000Z","caller":"wal/wal.go:805","msg":"slow fdatasync","took":"2.5s"}`
	before := "==> Last Start <==\n" + ofKubernetes + "==> etcd [0a] <==\n"
	for _, size := range []int{0, 4096} {
		o := formats.All()
		o.RegionSize = size
		r := read(t, oneFile(before+slow+"\n"), o).Report
		assert.Contains(t, strings.Join(r.Summary, " "), fmt.Sprintf("all.log:%d", strings.Count(before, "\n")+1))
	}
}

func TestOtherProgramsMakeNoNode(t *testing.T) {
	mesos := "I0304 09:04:51.000000  4100 master.cc:120] Accepted offers of an agent\n"
	for _, text := range []string{ofKubernetes, mesos} {
		r := reportOf(t, append(oneFile(text), logsOf(t, "testdata/public/master-as-tablet-server")...))
		require.Len(t, r.Nodes, 1)
		assert.EqualValues(t, "master", r.Nodes[0].Kind)
	}
}

func TestAnotherProgramsFatalLineHasItsNameAndAManifestIsNotQuoted(t *testing.T) {
	r := reportOf(t, logsOf(t, "testdata/public/foreign-fatal"))
	require.Len(t, r.GraveLines, 1)
	assert.Equal(t, "sorter", r.GraveLines[0].Program)
}

func TestAStartThatFailsUnderTheKuduToolIsRead(t *testing.T) {
	for _, l := range logsOf(t, "testdata/public/kudu-run") {
		r := reportOf(t, []captured{l})
		assert.Contains(t, r.Summary[0], "failed to start, as", l.name)
		assert.Equal(t, l.name != "not-empty.log", fmt.Sprint(r.Nodes[0].Kind) == "master", l.name)
	}
}

// The same silence without the mark is taken for a pause, which shows that the mark is what prevents it.
func TestOnlyAMarkOfOmissionKeepsASilenceFromBeingAPause(t *testing.T) {
	for mark, isMark := range map[string]bool{
		"[...]": true, "...": true, "…": true, "<snip>": true, "[... 120 lines omitted ...]": true, "": false, "\t... 12 more": false,
	} {
		logs := logsOf(t, "testdata/public/gap-as-pause")
		for i := range logs {
			logs[i].data = bytes.ReplaceAll(logs[i].data, []byte("[...]"), []byte(mark))
		}
		assert.Equal(t, !isMark, strings.Contains(strings.Join(reportOf(t, logs).Summary, " "), "paused"), "%q", mark)
	}
}
