package replay_test

import (
	"bytes"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/replay/formats"
)

// ofKubernetes is more than one sample of another program's lines in glog's form, and of its etcd client.
var ofKubernetes = "Log file created at: 2031/03/04 09:00:00\nRunning on machine: oak\n" +
	strings.Repeat("I0304 09:04:51.000000       1 start.go:120] waiting for the machine to come up\n", 1000) +
	`{"level":"warn","ts":"2031-03-04T10:00:40.000Z","logger":"etcd-client","caller":"v3/retry_interceptor.go:62","msg":"retrying"}` +
	"\nF0304 10:00:41.000000       1 main.go:9] stopped leading\n"

func oneFile(text string) []captured { return []captured{{name: "all.log", data: []byte(text)}} }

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
		"[...]": true, "...": true, "…": true, "<snip>": true, "[... 120 lines omitted ...]": true,
		"--": true, "--- 8< ---": true, "-- cut --": true, "# skipped some lines": true,
		"--log_dir=/srv/removed": false, "----------": false, "": false, "\t... 12 more": false,
	} {
		logs := logsOf(t, "testdata/public/gap-as-pause")
		for i := range logs {
			logs[i].data = bytes.ReplaceAll(logs[i].data, []byte("term=21"), []byte("term=9")) // skipped terms are a sign too
			logs[i].data = bytes.ReplaceAll(logs[i].data, []byte("[...]"), []byte(mark))
		}
		assert.Equal(t, !isMark, strings.Contains(strings.Join(reportOf(t, logs).Summary, " "), "paused"), "%q", mark)
	}
}
