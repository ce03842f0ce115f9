package scenes

import (
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/internal/testkit/testsize"
)

// continued returns a lesson in which the script is replaced after the first line with the given text.
func continued(t *testing.T, id, line, script string) *Scene {
	head, _, found := strings.Cut(string(read(id+".scene")), "\n"+line+"\n")
	require.True(t, found, "%s has no line %q", id, line)
	// The marks that these lines use may have been cut off.
	head = regexp.MustCompile(`(?m)^(measure|price) .*$`).ReplaceAllString(head, "")
	s, err := Parse(id, []byte(head+"\n"+line+"\n"+script+"\n"))
	require.NoError(t, err)
	return s
}

// Each case plays what a lesson says would happen, and counts the seeds in which it does.
func TestWhatTheLessonsPredict(t *testing.T) {
	for _, c := range []struct {
		scene, variant, claim string
		after, script, holds  string
		percent               uint64 // the minimum percentage of the seeds
	}{
		{"raft-leader-election", "default", "one node nearly always goes first",
			"-- script --", "wait 4500ms", "cell leader disk term 1", 95},
		{"raft-leader-election", "pre-vote", "a node that was cut off deposes nobody",
			"-- script --", "lead A\nwait 1s\nmark cut\nsplit C\nwait 8s\nheal\nwait 10s",
			"role A leader and not steps-down A since cut", 100},
		{"raft-partition", "default", "an entry that reaches a follower in time is committed after a timeout",
			"mark split", "delay A B 400ms\npartition A C\nmay-time-out create-table drafts by=near masters=A within=700ms\n" +
				"wait 1s\nheal\nwait 10s",
			"answered create drafts TimedOut and cell C disk table/drafts *", 100},
		{"kudu-1353-stuck-alter", "default", "the alter stays stuck while nothing changes",
			"alter-table orders rename-to purchases within=15s", "wait 2m", "cell M1 table/purchases *ALTERING", 100},
		{"kudu-1353-stuck-alter", "default", "a report ends it",
			"alter-table orders rename-to purchases within=15s",
			"wait 20s\ncrash ts-1\nrestart ts-1\ncrash ts-2\nrestart ts-2\ncrash ts-3\nrestart ts-3\nwait 1m",
			"cell M1 table/purchases * and not cell M1 table/purchases *ALTERING", 100},
		{"kudu-1353-stuck-alter", "shipped", "after a crash between the alter and its task, a full report reveals the old version",
			"mark asked", "restart M2\nwait 3s\nfail-tasks M1\nalter-table orders rename-to purchases\nwait 200ms\n" +
				"crash M1\nwait 25s",
			"answered rename orders purchases OK and not answered rename orders purchases OK by M1", 100},
		{"failover", "today", "today a new leader places a table right after its election",
			"mark paused", "pause M1\nwait for ready leader since paused\ncreate-table early\nwait 1s", "answered create early OK", 100},
		{"kudu-1374", "before", "no deadline is long enough",
			"mark killed", "crash first\nheal\nwait 5m", "cell leader disk table/orders *ALTERING", 100},
		{"create-through-failover", "default", "a tablet of which no server was told is replaced after 30 s",
			"mark asked", "fail-tasks M1\ncreate-table orders within=90s\nwait 2s\ncrash M1\nwait 27s\n" +
				"expect not answered create orders : not before\nwait 15s", "answered create orders OK", 100},
		{"create-through-failover", "other-schema", "a client that asks again takes another's equal table for its own",
			"heal", "wait 4s\ncreate-table orders by=other\nwait 3s\nresume client\nwait 40s",
			"answered create orders OK to client and answered create orders OK to other", 100},
		{"alter-delete-through-failover", "default", "the old leader would say that the deleted table exists",
			"let second = leader", "isolate second\ndelete-table orders\nwait 25s\n" +
				"heal-link second client\npartition leader client\nopen-table orders\nwait 25s",
			"answered delete orders OK and answered open orders OK by second", 100},
		{"one-to-three", "default", "two masters must both run",
			"add-master M2", "wait 5s\ncrash M2\nmay-time-out create-table more within=10s\nwait 11s",
			"answered add-master M2 OK and not cell M1 disk table/more *", 100},
		{"one-to-three", "default", "before the tablet servers restart, only the first master can place a table",
			"add-master M3", "wait 5s\ncrash M1\nmay-time-out create-table more within=15s\nwait 16s",
			"ready leader and not answered create more OK", 100},
	} {
		t.Run(c.scene+": "+c.claim, func(t *testing.T) {
			s := continued(t, c.scene, c.after, c.script+"\ncount "+c.holds+" : holds")
			n := testsize.Seeds[uint64](5)
			tally := hunt(t, s, Options{Variant: c.variant}, n)
			assert.Zero(t, tally.ExpectationsFailed)
			assert.Zero(t, tally.Refusing)
			holds := tally.Counts[len(tally.Counts)-1].Runs
			assert.GreaterOrEqual(t, uint64(holds)*100, n*c.percent, "%d of %d seeds", holds, n)
		})
	}
}

// kudu-3266 says that without pre-vote the term after the pause passes without a leader.
func TestWithoutPreVoteKuduBurnsATerm(t *testing.T) {
	tally := hunt(t, find(t, "kudu-3266"), Options{Variant: "no-prevote"}, testsize.Seeds[uint64](20))
	assert.Len(t, tally.Measures.BurntFailovers, tally.Runs)
}

// recover-dead-master names the share: one run of twenty.
func TestARecoveredMasterIsStaleInOneRunOfTwenty(t *testing.T) {
	testsize.NeedsFull(t)
	s := find(t, "recover-dead-master")
	tally := hunt(t, s, Options{}, testsize.Seeds[uint64](100))
	assert.InDelta(t, 0.05, float64(tally.Anomalies)/float64(tally.Runs), 0.03)
}
