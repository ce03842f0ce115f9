package replay_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestMisleadingLinesOfEtcd(t *testing.T) {
	for view, want := range map[string][]string{
		"8184-all":    {"no node is known to be down"}, // a prober repeats an old refusal
		"8149-late":   {"6 nodes", "!were lost"},       // a new learner starts, and a removed member's log does not name it
		"8149-one-m6": {"192.0.2.1 was probably stopped on purpose"},
		"8105-one-m1": {"refused writes for 2"},
		"8123-one-m3": {"removed from the cluster", "!m3 is down"},
		"8129-all":    {"Reads timed out at m2 from 11:11:51", "reads still time out at m2"},
		"8149-all":    {"A rolling restart: m1, m3, m4, m5 and m6", "m2 has been removed", "!m2 is down"},
		"9202-late":   {"3 nodes", "m1 leads", "m2 was cut off", "!was no leader", "m2 was shut down", "!were lost"},
		"9308-one-m3": {"!lost their connections"}, // the streams that a member finds closed as it wakes
		"9326-one-m1": {"it is unknown who leads"}, // the only log is of a member that has stopped
		"9330-all":    {"m2 was told to stop", "m4 and m5 are still cut off", "m1 leads"},
		"9342-all":    {"m3 has been removed", "!m3 is down"}, // etcd 3.4's text names no member where it has caught up
		"9369-all":    {"the link between m1 and m2 still fails"},
		"9372-early":  {"lost its quorum", "When m1 and m3 were shut down"}, // the logs end in the outage
		"9372-one-m3": {"was elected again by 01:45:34; these logs do not show the cause"},
		"9345-late":   {"3 nodes"},                   // of two, nothing is said but that they connected
		"9355-all":    {"!while other links worked"}, // one link is back before the other
		"9311-late":   {"3 nodes"},                   // all log the alarm of one, and none says who it is
		"9313-all":    {"m2 defragmented its database", "!paused"},
		"9314-late":   {"3 nodes in 1 clusters", "the cluster refused writes for 13.5"},
		"8128-late":   {"m1 stopped running", "m2 crashed or was killed"},
	} {
		t.Run(view, func(t *testing.T) {
			r := reportOf(t, logsOf(t, "testdata/views/"+view))
			said := []string{gist(r), r.AtEnd[0].Text}
			for _, n := range r.Incidents {
				said = append(said, n.Headline)
			}
			assertSays(t, strings.Join(said, "\n"), want)
		})
	}
}

func TestALeaderIsNotCarriedAcrossItsOnlyWitnessesDowntime(t *testing.T) {
	r := reportOf(t, logsOf(t, "testdata/views/8123-one-m2"))
	last := r.Leaders[len(r.Leaders)-1]
	require.NotNil(t, last.Until())
	assert.Less(t, *last.Until(), "2026-12-30T11:05:06") // it stepped down then
}

func TestALeaderWithoutALogLeadsOnlyUntilItsFollowersGiveItUp(t *testing.T) {
	r := reportOf(t, logsOf(t, "testdata/views/9326-one-m5"))
	last := r.Leaders[len(r.Leaders)-1]
	require.NotNil(t, last.Until())
	assert.Less(t, *last.Until(), "2026-12-31T01:22:49.3") // it stepped down then
}

func TestTheLongestTimeWithoutServiceComesFirst(t *testing.T) {
	for view, want := range map[string]string{
		"8123-all": "There was no leader from 11:05:06", // and not an election of a second
		"8105-all": "refused writes for 28.99 s",
		"9355-all": "m1 lost its place as leader", // and not the crash of a follower
		"9373-all": "m3 exited with an error",
	} {
		assert.Contains(t, reportOf(t, logsOf(t, "testdata/views/"+view)).Summary[0], want)
	}
}

func TestAWriterThatMayBeListedTwiceIsMarked(t *testing.T) {
	unidentified := func(view string) (names []string) {
		for _, n := range reportOf(t, logsOf(t, "testdata/views/"+view)).Nodes {
			if n.Unidentified {
				names = append(names, n.Name)
			}
		}
		return names
	}
	assert.Len(t, unidentified("9308-without-m3"), 1)
	assert.Empty(t, unidentified("8149-late"))
}
