package replay_test

import (
	"bytes"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/replay/capturetest"
)

// part returns some logs of a shared case, with the lines that fit a pattern.
func part(t *testing.T, folder, pattern string, names ...string) []captured {
	fits := regexp.MustCompile(pattern)
	all := slices.DeleteFunc(logsOf(t, capturetest.Path(t, "cases/"+folder)), func(c captured) bool {
		return !strings.HasSuffix(c.name, ".log") || len(names) > 0 && !slices.Contains(names, c.name)
	})
	require.NotEmpty(t, all)
	for i, c := range all {
		all[i].data = bytes.Join(slices.DeleteFunc(slices.Collect(bytes.Lines(c.data)), func(line []byte) bool { return !fits.Match(line) }), nil)
	}
	return all
}

// A text that begins with ! must not be in the answer.
func TestAPartOfTheLogsSaysNothingFalse(t *testing.T) {
	const warnings = `\[(WARN|ERROR)|level":"(warn|error)`
	for name, c := range map[string]struct {
		folder, pattern string
		logs, words     []string
	}{
		"the new leader has no log":       {"hashicorp/isolate-consul", "", []string{"s1.log", "s3.log"}, []string{"no leader for at most 10.62 s", "!show no end"}},
		"only the old leader's log":       {"hashicorp/isolate-consul", "", []string{"s3.log"}, []string{"knew of no leader for at most 17.59 s"}},
		"no line names the winner":        {"hashicorp/kill-consul", "raft", nil, []string{"s2 leads 4", "a crash or a shutdown would fit"}},
		"Vault begins and is joined":      {"hashicorp/partial-vault", "raft", nil, []string{"0 restarts", "!crash", "!elected again"}},
		"the shutdown is filtered out":    {"hashicorp/stop-vault", "raft", nil, []string{"1 restarts", "At 17:00:34", "probably stopped on purpose", "!crashed"}},
		"no pre-vote is decided":          {"hashicorp/pause-vault", "", []string{"s2.log"}, []string{"!went back"}},
		"a handover in JSON":              {"hashicorp/stop-vault", "", nil, []string{"3 nodes", "!dual-leader", "!stale-leader"}},
		"warnings of a join and a stop":   {"hashicorp/stop-vault", warnings, nil, []string{"At 17:00:34", "!At 17:00:11"}},
		"warnings of a join and a cut":    {"hashicorp/partial-vault", warnings, nil, []string{"At 16:58:35", "!At 16:58:12"}},
		"warnings of a kill":              {"hashicorp/kill-consul", warnings, nil, []string{"did not answer", "!ever ran"}},
		"another member raised the alarm": {"field/quota-3.5", "", []string{"m2.log"}, []string{"the database of m1 reached its quota", "!No incident"}},
		"peers stop in order":             {"field/rolling-3.6", "", []string{"m1.log"}, []string{"m3 was probably stopped on purpose", "may have crashed or been shut down", "!a bad link"}},
	} {
		t.Run(name, func(t *testing.T) {
			r := read(t, part(t, c.folder, c.pattern, c.logs...), options()).Report
			requireSoundIncidents(t, r)
			assertSays(t, gist(r), c.words)
		})
	}
}

func TestALeaderThatIsOnlyMissedDoesNotLeadToTheEnd(t *testing.T) {
	r := read(t, part(t, "hashicorp/pause-vault", "", "s2.log"), options()).Report
	require.Len(t, r.Leaders, 1)
	assert.NotEmpty(t, r.Leaders[0].To)
}

func TestABannerInAJournalDoesNotTakeTheYearAway(t *testing.T) {
	const log = `May 06 10:00:00 oak consul[7]: bootstrap_expect > 0: expecting 3 servers
May 06 10:00:01 oak consul[7]: 2025-05-06T10:00:01.000Z [INFO]  agent.server.raft: entering candidate state: node="Node at 192.0.2.1:8300 [Candidate]" term=2
May 06 10:00:01 oak consul[7]: 2025-05-06T10:00:01.100Z [INFO]  agent.server.raft: entering leader state: leader="Node at 192.0.2.1:8300 [Leader]"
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
	assert.Regexp(t, `^By 10:01:05 .* messages between a and 192.0.2.2 were lost`, read(t, []captured{{"a.log", log}}, options()).Report.Summary[0])
}
