package replay_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/check"
)

// staleStore returns the history and the log lines of a test in which the last read is stale.
func staleStore() (edn string, log []string) {
	for i, op := range []string{
		"0 :invoke :write 7", "0 :ok :write 7", "0 :invoke :write 8", "0 :ok :write 8", "1 :invoke :read nil", "1 :ok :read 7",
	} {
		f := strings.Fields(op)
		edn += fmt.Sprintf("{:process %s, :type %s, :f %s, :value %s, :time %d}\n", f[0], f[1], f[2], f[3], (i+1)*1e9)
		log = append(log, fmt.Sprintf("2024-03-05 09:00:0%d,000{GMT}\tINFO\t[jepsen worker %s] jepsen.util: %s\n",
			i+1, f[0], strings.Join(f, "\t")))
	}
	return edn, log
}

func TestTheHistoryOfAStoreDecides(t *testing.T) {
	edn, log := staleStore()
	whole := strings.Join(log, "")
	for name, log := range map[string]string{
		"whole":            whole,
		"cut off":          strings.Join(log[:4], ""),
		"damaged":          strings.Replace(whole, ":ok\t:write\t8", ":ok\t:wri", 1),
		"in another order": strings.Join([]string{log[0], log[1], log[2], log[4], log[3], log[5]}, ""),
	} {
		r := read(t, []captured{{"store/history.edn", []byte(edn)}, {"store/jepsen.log", []byte(log)}}, options()).Report
		assert.Equal(t, new(false), r.Linearizable, name)
		require.Len(t, r.Operations, 3, name)
		assert.Equal(t, "2024-03-05T09:00:05.000000000Z", r.Operations[2].Call, name)
		for _, f := range r.Files {
			assert.Empty(t, f.Error, name)
		}
	}
}

func TestOnlyCompanionsOfAStoreAreSkipped(t *testing.T) {
	edn, _ := staleStore()
	const picture, page = "\x89PNG\r\n\x1a\n\x00\x00\x00\x00", "<html></html>\n"
	r := read(t, []captured{
		{"store/history.edn", []byte(edn)},
		{"store/rate.png", []byte(picture)},
		{"store/results.edn", []byte("{:valid? false}\n")},
		{"store/independent/1/timeline.html", []byte(page)},
		{"store/elle/G1c.txt", []byte("G1c #0\n")},
		{"store/n1/db.log", []byte("of an unknown database\n")},
		{"elsewhere/rate.png", []byte(picture)},
	}, options()).Report
	var refused []string
	for _, f := range r.Files {
		if f.Error != "" {
			refused = append(refused, f.Path)
		}
	}
	assert.Equal(t, []string{"elsewhere/rate.png", "store/n1/db.log"}, refused)
	assert.Contains(t, r.Limits, "skipped 4 files that Jepsen stores beside its history, such as plots and results")
}

func TestFailedCallsWithAnErrorCountButAreNotChecked(t *testing.T) {
	var edn string
	for _, op := range []string{":invoke :write 7 nil", ":ok :write 7 nil", ":invoke :write 8 nil", ":fail :write 8 :refused",
		":invoke :cas [1,2] nil", ":fail :cas [1,2] nil", ":invoke :read nil nil", ":ok :read 8 nil"} {
		f := strings.Fields(op)
		edn += fmt.Sprintf("{:process 0, :type %s, :f %s, :value %s, :error %s}\n", f[0], f[1], f[2], f[3])
	}
	r := read(t, []captured{{"history.edn", []byte(edn)}}, options()).Report
	require.Len(t, r.Operations, 4)
	assert.Nil(t, r.Operations[2].GaveUp, "that a cas does not match is an answer")
	assert.True(t, r.Operations[1].NoEffect)
	assert.Equal(t, "refused", r.Operations[1].GaveUp.Error)
	assert.Equal(t, new(false), r.Linearizable, "the failed write cannot explain the read")
}

func TestAVerdictThatJepsensResultContradictsSaysSo(t *testing.T) {
	stale, _ := staleStore()
	sound := strings.Join(strings.SplitAfter(stale, "\n")[:4], "")
	for _, c := range []struct {
		history, result string
		differs         bool
	}{
		{stale, "{:valid? false}", false},
		{stale, "{:valid? true}", true},
		{sound, "{:valid? false}", true},
		{sound, "{:valid? :unknown}", false},
		{sound, "{:valid? false", false},
		{sound, "{:stats {:valid? false}, :workload {:valid? true}, :valid? false}", false},
		{sound, "{:linear\n {:valid? false, :op\n {:process 1, :type :ok, :f :read, :value 7}},\n :valid? false}", true},
	} {
		r := read(t, []captured{{"store/history.edn", []byte(c.history)}, {"store/results.edn", []byte(c.result)}}, options()).Report
		assert.Equal(t, new(c.history == sound), r.Linearizable, c.result)
		assert.Equal(t, c.differs, strings.Contains(fmt.Sprint(r.Caveats), "Jepsen's own result disagrees"), "%s: %v", c.result, r.Caveats)
		assert.Equal(t, c.differs, strings.Contains(fmt.Sprint(r.Summary), "Jepsen's own result disagrees"), c.result)
	}
}

func TestOfSeveralStoresOnlyThatWithAWrongAnswerDisagrees(t *testing.T) {
	stale, _ := staleStore()
	sound, valid := strings.Join(strings.SplitAfter(stale, "\n")[:4], ""), []byte("{:valid? true}")
	r := read(t, []captured{
		{"a/history.edn", []byte(stale)}, {"a/results.edn", valid},
		{"b/history.edn", []byte(sound)}, {"b/results.edn", valid},
		{"c/history.edn", []byte(strings.ReplaceAll(stale, "8", "9"))}, {"c/results.edn", []byte("{:valid? false}")},
	}, options()).Report
	require.Len(t, r.Caveats, 1)
	assert.Regexp(t, `disagrees.*\(a/results.edn:1\)$`, r.Caveats[0].String())
}

func TestOnlyMaelstromsKeysAreKnownToStartAbsent(t *testing.T) {
	const zero = "{:process 0, :type :invoke, :f :read, :value [3 nil]}\n{:process 0, :type :ok, :f :read, :value [3 0]}\n"
	for _, c := range []struct {
		files []captured
		want  bool
	}{
		{[]captured{{"run/history.edn", []byte(zero)}}, true},
		{[]captured{{"lin-kv/run/history.edn", []byte(zero)}}, false},
		{[]captured{{"run/history.edn", []byte(zero)}, {"run/node-logs/n0.log", nil}}, false},
	} {
		m := read(t, c.files, options())
		assert.Equal(t, new(c.want), m.Report.Linearizable, c.files[0].name)
		assert.Equal(t, new(c.want), check.Check(m.Trace).Linearizable, "the trace alone tells it")
	}
}
