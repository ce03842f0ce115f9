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
		"8105-one-m1": {"until the NOSPACE alarm was disarmed"},
		"8123-one-m3": {"removed from the cluster", "and m3 is down"},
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

func TestTheLongestTimeWithoutServiceComesFirst(t *testing.T) {
	for view, want := range map[string]string{
		"8123-all": "there was no leader from 11:05:06", // and not an election of a second
		"8105-all": "refused writes for 28.23 s",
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
	assert.Len(t, unidentified("9202-late"), 2)
	assert.Empty(t, unidentified("8149-late"))
}
