package scenes

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/internal/testkit/testsize"
	"tabletop/scenes/chapter"
)

func failureLessons() []string {
	return []string{"raft-commit-rule", "etcd-rejoin", "etcd-flaky-link", "raft-livelock", "etcd-slow-disk", "lease-clock"}
}

func TestAFailureLessonIsShortAsksAndNamesItsLimits(t *testing.T) {
	for _, id := range failureLessons() {
		s := find(t, id)
		assert.Contains(t, s.Notes, "Not modelled:", id)
		assert.NotEmpty(t, questionsOf(run(t, s, Options{})), id)
		for _, v := range s.Variants {
			assert.InDelta(t, 8, len(run(t, s, Options{Variant: v.ID}).Stops), 2, "%s %s: stops", id, v.ID)
		}
	}
}

// TestOtherSeedsTellTheSameStory leaves out variants with a wrong answer, which in other lessons is a race.
func TestTheWrongAnswersOfTheFailureLessonsNeedNoLuck(t *testing.T) {
	n := testsize.Seeds[uint64](10)
	for _, c := range [][2]string{
		{"keeping-copies", "default"},
		{"lease-clock", "default"}, {"lease-clock", "slow-clock"},
	} {
		tally := hunt(t, find(t, c[0]), Options{Variant: c[1]}, n)
		assert.GreaterOrEqual(t, uint64(tally.AsDocumented)*10, n*9, c)
	}
}

func TestTheFirstLessonHasNoWordOfRaft(t *testing.T) {
	s := find(t, chapter.CorePath()[0])
	for _, v := range append(s.Changes(), s.Variants[0]) {
		texts := append([]string{s.Story, v.Text}, s.Remember...)
		for _, stop := range run(t, s, Options{Variant: v.ID}).Stops {
			texts = append(texts, stop.Caption, stop.Note)
			if q := stop.Question; q != nil {
				texts = append(append(texts, q.Text, q.Because), q.Options...)
			}
		}
		assert.NotRegexp(t, `(?i)\b(raft|term|log\b|entry|commit|follow|elect|vote|node|member|cluster|stale|quorum)`,
			strings.Join(texts, "\n"))
	}
}

func TestALessonsRecordingIsOneAndTellsItsStory(t *testing.T) {
	linked := 0
	for _, s := range Outlines() {
		if s.Recording != "" {
			linked++
			logs := find(t, s.Recording)
			require.Equal(t, Recorded, logs.Kind, s.ID)
			assert.Equal(t, s.System, logs.System, s.ID)
			assert.True(t, runOrPlay(t, logs, "").AsDocumented, logs.ID)
		}
	}
	assert.Equal(t, 5, linked)
}

// Each case plays what a lesson says would happen, and counts the seeds in which it does.
func TestWhatTheFailureLessonsPredict(t *testing.T) {
	t.Parallel()
	const (
		start   = "-- script --"
		led     = "lead A\nwait 1s\nmark led\n"
		flap    = "partition A C\nwait 5s\nheal\nwait 1s\n"
		suspend = led + "suspend A\nwait 10s\ncreate-table orders masters=B,C\nwait 1s\nresume A\n" +
			"may-time-out open-table orders masters=A within=2s\nwait 3s"
	)
	for _, c := range []struct {
		scene, variant, claim string
		after, script, holds  string
		least, most           int // percent of the seeds
	}{
		{"keeping-copies", "default", "either of the other two servers has the last write",
			"mark both", "split A\nput x 3 at=B\nwait 1s\ncrash B\nheal\nwait 5s\nget x at=A\nwait 2s",
			"answered get x 3 by A", 100, 100},
		{"keeping-copies", "default", "a write is not done without a majority",
			"mark both", "split A\ncrash C\nmay-time-out put x 3 at=B\nwait 10s", "answered put x OK since both", 0, 0},
		{"raft-commit-rule", "own-term", "whoever wins has x = 1",
			"mark fourth", "wait 40s\nget x\nwait 2s", "answered get x 1 and not role E leader", 100, 100},
		{"raft-commit-rule", "default", "A does not commit the old entry, however long it waits",
			"[default] cut A C", "wait 4s", "appended C since third and cell A memory key/x absent", 100, 100},
		{"etcd-rejoin", "default", "the returning follower deposes the leader",
			start, led + "split C\nwait 3s to 10s\nheal\nwait 1s", "steps-down A since led", 100, 100},
		{"etcd-rejoin", "pre-vote", "with pre-vote it does not",
			start, led + "split C\nwait 3s to 10s\nheal\nwait 5s", "steps-down A since led", 0, 0},
		{"etcd-flaky-link", "default", "a clean cut causes no election",
			start, led + "partition A C\nwait 30s", "elections 1 since led", 0, 0},
		{"etcd-flaky-link", "default", "once B leads, the trouble is over",
			start, "lead B\nwait 1s\nmark led\n" + strings.Repeat(flap, 4), "elections 1 since led", 0, 0},
		{"etcd-flaky-link", "pre-vote", "pre-vote keeps the leader",
			start, led + strings.Repeat(flap, 4), "elections 1 since led", 0, 0},
		{"raft-livelock", "default", "the livelock lasts",
			"mark cut", "partition A C\nwait 2m", "leaderless 2m since cut and not elections 1 since cut", 100, 100},
		{"raft-livelock", "default", "it ends when the leader crashes",
			"mark cut", "partition A C\nwait 10s\ncrash A\nwait 20s", "ready leader since cut", 100, 100},
		{"raft-livelock", "check-quorum", "check-quorum deposes a leader whose followers are only slow",
			start, led + "delay A B 4s\ndelay A C 4s\ndelay A D 4s\nwait 4s", "steps-down A since led", 100, 100},
		{"etcd-slow-disk", "default", "a slow leader slows a write at any member, and keeps its place",
			start, led + "slow-disk A 500ms\nput x 1 at=C\nwait 490ms\n" +
				"expect not answered put x : not before the sync ends\nwait 3s",
			"answered put x OK and not elections 1 since led", 100, 100},
		{"etcd-slow-disk", "default", "one stalled follower does no harm",
			start, led + "stall-disk B 3s\nput x 1\nwait 50ms\nexpect answered put x OK : at once\nwait 6s",
			"steps-down A since led", 0, 0},
		{"lease-clock", "default", "with its links intact a suspended leader hears the news before the read",
			start, suspend, "wrong-answer", 0, 0},
		{"lease-clock", "read-index", "read-index needs no clock",
			start, led + "clock-rate A 1\nsplit A\nwait 10s\ncreate-table orders masters=B,C\nwait 1s\n" +
				"may-time-out open-table orders masters=A within=2s\nwait 3s",
			"wrong-answer", 0, 0},
		{"lease-clock", "default", "a clock within the margin does no harm",
			start, led + "clock-rate A 92\nsplit A\nstop ready leader since led\ncaption Elected.\n" +
				"create-table orders masters=B,C\nwait 70ms\n" +
				"may-time-out open-table orders masters=A within=2s\nwait 3s", "wrong-answer", 0, 0},
		{"challenge-lose-leader", "default", "the last hint solves it",
			"mark start", "stall-disk A 3s\nwait 0s to 2s\nput x 1\nwait 4s", "elections 1 since start", 100, 100},
		{"challenge-lose-leader", "default", "a stalled disk with nothing to write does not",
			"mark start", "stall-disk A 3s\nwait 10s", "elections 1 since start", 0, 0},
		{"challenge-lose-leader", "default", "a slow clock solves it",
			"mark start", "clock-rate A 1\nwait 10s", "elections 1 since start", 100, 100},
		{"challenge-stale-lease", "default", "the last hint solves it",
			"wait 1s", "clock-rate A 1\nwait 0s to 5s\nsplit A\nwait 1m\ncreate-table orders masters=B,C\nwait 5s\n" +
				"open-table orders masters=A\nwait 1s",
			"wrong-answer", 100, 100},
		{"challenge-stale-lease", "default", "a cut alone does not",
			"wait 1s", "mark cut\nsplit A\nstop ready leader since cut within 2m\ncaption Elected.\n" +
				"create-table orders masters=B,C\nwait 20ms\n" +
				"may-time-out open-table orders masters=A within=2s\nwait 3s", "wrong-answer", 0, 0},
	} {
		t.Run(c.scene+": "+c.claim, func(t *testing.T) {
			s := continued(t, c.scene, c.after, c.script+"\ncount "+c.holds+" : holds")
			tally := hunt(t, s, Options{Variant: c.variant}, testsize.Seeds[uint64](5))
			assert.Zero(t, tally.ExpectationsFailed)
			assert.Zero(t, tally.Refusing)
			assert.GreaterOrEqual(t, 100*tally.Counts[0].Runs, c.least*tally.Runs)
			assert.LessOrEqual(t, 100*tally.Counts[0].Runs, c.most*tally.Runs)
		})
	}
}

// etcd-flaky-link says that a link to the leader causes an election each time it returns from a long cut.
func TestEachReturnOfTheLeadersLinkDeposesIt(t *testing.T) {
	script := "lead A\nwait 1s\n"
	for i := range 4 {
		script += fmt.Sprintf("partition A C\nwait 7s\nmark healed%d\ncount role A leader : led\nheal\nwait 500ms\n"+
			"count steps-down A since healed%[1]d : deposed\n", i)
	}
	tally := hunt(t, continued(t, "etcd-flaky-link", "-- script --", script), Options{}, testsize.Seeds[uint64](5))
	for pair := range slices.Chunk(tally.Counts, 2) {
		assert.Positive(t, pair[0].Runs) // The count falls with each cut, because B becomes the leader in more runs.
		assert.Equal(t, pair[0].Runs, pair[1].Runs)
	}
}

// etcd-slow-disk says that with five times the timeout a failover takes about five times as long.
func TestALongerTimeoutSlowsAFailover(t *testing.T) {
	s := continued(t, "etcd-slow-disk", "-- script --",
		"lead A\nwait 1s to 2s\nmark crashed\ncrash A\nstop ready leader since crashed within 1m\ncaption Elected.")
	median := func(variant string) float64 {
		all := slices.Sorted(slices.Values(hunt(t, s, Options{Variant: variant}, testsize.Seeds[uint64](20)).Measures.Failovers))
		return float64(all[len(all)/2])
	}
	assert.InDelta(t, 5, median("long-timeout")/median("default"), 1)
}
