package compare_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/internal/teaching/compare"
	"tabletop/internal/testkit/testsize"
	"tabletop/scenes"
)

// effect is how a figure moves with a change.
type effect string

const (
	lower  effect = "lower"
	same   effect = "same"
	higher effect = "higher"
)

// effectOn classifies the change of a figure. Two figures count as different only if they differ by more than a tenth.
func effectOn(original, changed int64) effect {
	switch {
	case 10*changed < 9*original:
		return lower
	case 9*changed > 10*original:
		return higher
	}
	return same
}

// effectOnBadRuns is lower only for a cure, which leaves none. A change that does not help leaves at least half.
func effectOnBadRuns(original, changed int) effect {
	switch {
	case changed == 0 && original > 0:
		return lower
	case changed > 2*original:
		return higher
	case 2*changed >= original:
		return same
	}
	return "neither cured nor the same"
}

// claims has, for each change of a built-in scene, what its sentences say: of its bad runs, and then of each of its
// measures and prices. An empty effect claims nothing.
func claims() map[string][]effect {
	return map[string][]effect{
		"keeping-copies ask-majority":            {lower},
		"etcd-add-member learner":                {lower},
		"raft-partition check-quorum":            {same, lower},
		"kudu-3266 retry":                        {same},
		"kudu-3266 read-index":                   {lower, higher},
		"kudu-3266 clock-lease":                  {lower},
		"kudu-3266 check-quorum":                 {same},
		"kudu-3266 no-prevote":                   {same},
		"kudu-3266-test retry":                   {""}, // too few runs go wrong to show an effect
		"lease-clock pause":                      {lower},
		"lease-clock slow-clock":                 {same},
		"lease-clock read-index":                 {lower, higher},
		"raft-commit-rule own-term":              {lower},
		"etcd-rejoin pre-vote":                   {lower, lower},
		"etcd-flaky-link pre-vote":               {lower, lower},
		"raft-livelock check-quorum":             {lower, lower},
		"etcd-slow-disk long-timeout":            {lower, higher},
		"kudu-1353-stuck-alter full-report":      {lower},
		"kudu-1353-stuck-alter hard-state":       {lower},
		"kudu-1353-stuck-alter no-missed-report": {same},
		"kudu-1353-stuck-alter persist-tservers": {same},
		"kudu-1353-stuck-alter shipped":          {lower, higher},
		"kudu-1353-stuck-alter followers-read":   {lower, higher},
		"kudu-1374 after":                        {lower, lower},
		"first-start one-down":                   {same, higher},
		"failover today":                         {lower, lower},
		"kudu-422-masters two-masters":           {higher},
		"create-through-failover today":          {higher},
		"create-through-failover result-cache":   {same},
		"wrong-master-write crash":               {higher},
		"recover-dead-master copy":               {""},
		"cassandra-two-rings checked":            {lower, higher},
		"cassandra-echo-race wait":               {lower},
		"cassandra-echo-race retry":              {lower},
		"cassandra-echo-race longer-timeouts":    {same},
		"cassandra-echo-race known-ring":         {lower},
	}
}

func TestEachChangeDiffersAsItsSentencesSay(t *testing.T) {
	for _, sc := range scenes.Catalogue() {
		if sc.Kind == scenes.Recorded || sc.Sandbox || len(sc.Changes()) == 0 {
			continue
		}
		t.Run(sc.ID, func(t *testing.T) {
			testsize.NeedsFullExcept(t, "keeping-copies", "cassandra-echo-race", "etcd-slow-disk")
			t.Parallel()
			o, _ := compare.Setup(sc, scenes.Options{})
			before, original := count(t, sc, o, seeds(compare.PairRuns)), run(t, sc, scenes.Options{})
			_, reason := original.Reason()
			assert.NotEmpty(t, reason)
			for _, v := range sc.Changes() {
				o.Variant = v.ID
				after, want := count(t, sc, o, len(before)), claims()[sc.ID+" "+v.ID]
				pair := compare.NewPair(original, run(t, sc, scenes.Options{Variant: v.ID}))
				_, reason := pair.Changed.Run.Reason()
				assert.NotEmpty(t, reason, v.ID)
				assert.LessOrEqual(t, len([]rune(reason)), 110, reason)
				assert.NotContains(t, reason, "–")

				prices, sentences := pair.Prices(before, after)
				t.Logf("%s: %d and %d bad. %s", v.ID, before.Bad(), after.Bad(), sentences)
				got := []effect{effectOnBadRuns(before.Bad(), after.Bad())}
				for _, p := range prices {
					got = append(got, effectOn(p.Original, p.Changed))
					assert.True(t, p.IsMeasure || p.Changed > p.Original, "%s: a price is higher: %s", v.ID, sentences)
					assert.Contains(t, sentences, p.Cost.Figure(p.Changed))
				}
				assert.Len(t, prices, len(v.Quantities), v.ID)
				if !assert.Len(t, want, len(got), v.ID) {
					continue
				}
				for i := range want {
					assert.Contains(t, []effect{got[i], ""}, want[i], "%s, figure %d: %s", v.ID, i, sentences)
				}
			}
		})
	}
}

func TestChangesShareTheirBaselineAndTimesTheirScale(t *testing.T) {
	sc := find(t, "kudu-1353-stuck-alter")
	before, original := count(t, sc, scenes.Options{}, 24), run(t, sc, scenes.Options{})
	var baselines []int64
	for _, id := range []string{"followers-read", "shipped"} {
		o := scenes.Options{Variant: id}
		pair, after := compare.NewPair(original, run(t, sc, o)), count(t, sc, o, 24)
		prices, _ := pair.Prices(before, after)
		baselines = append(baselines, prices[len(prices)-1].Original)

		prices, sentences := pair.Prices(before, after[:5])
		assert.Empty(t, prices, "five runs do not tell")
		assert.Equal(t, pair.Changed.Run.Variant.Assumes, sentences)
	}
	assert.Equal(t, baselines[0], baselines[1])

	among := []compare.Price{{Cost: compare.Read, Original: 10, Changed: 20},
		{Cost: compare.MarkedTime, Original: 900, Changed: 30},
		{Cost: compare.Messages, Original: 2000, Changed: 3000}}
	assert.Equal(t, []int64{900, 900, 3000}, []int64{among[0].Scale(among), among[1].Scale(among), among[2].Scale(among)})
}

func TestATimeThatEndsWithGivingUpSaysSo(t *testing.T) {
	changes := map[string]string{"kudu-1374": "after", "raft-livelock": "check-quorum"}
	for id, variant := range changes {
		sc, o := find(t, id), scenes.Options{Variant: variant}
		pair := compare.NewPair(run(t, sc, scenes.Options{}), run(t, sc, o))
		_, sentences := pair.Prices(count(t, sc, scenes.Options{}, 24), count(t, sc, o, 24))
		assert.Regexp(t, `s instead of \d+ s \(the client gives up\)\.`, sentences, id)
		assert.Empty(t, pair.Parting(), "runs are never said to have been the same")
	}
}

func ownScene(variantLines string) (*scenes.Scene, error) {
	return scenes.Parse("own.scene", fmt.Appendf(nil, `-- scene --
id own
title Own
system etcd
-- cluster --
members A B C
clients alice
-- variants --
default clean linearizable Near.
far clean linearizable rtt=100ms Far apart.
%s
-- script --
lead A
wait 1s
mark asked
put x 1 at=A
stop answered put x OK
  caption x is written.
mark told
[far] mark late
`, variantLines))
}

func TestAChangeThatNamesNothingGetsItsCountsAndNoVerdict(t *testing.T) {
	for lines, want := range map[string]string{
		"": `^$`,
		"price far time asked to told : The write takes": `^The price: the write takes a median of ` +
			`\d+ ms instead of [\d.]+ [mµ]s\.$`,
		"measure far write\nassumes far It needs a cable.": `^A write takes a median of ` +
			`\d+ ms instead of [\d.]+ [mµ]s\. It needs a cable\.$`,
	} {
		sc, err := ownScene(lines)
		require.NoError(t, err)
		far := scenes.Options{Variant: "far"}
		pair := compare.NewPair(run(t, sc, scenes.Options{}), run(t, sc, far))
		before, after := count(t, sc, scenes.Options{}, 24), count(t, sc, far, 24)
		_, sentences := pair.Prices(before, after)
		assert.Regexp(t, want, sentences)
		assert.Equal(t, "The change: Far apart.", pair.Sentence(), "a caption may be false of the changed run")
		assert.Empty(t, pair.Parting())
		badName, share := compare.Heading(sc, "far", after, before)
		assert.Equal(t, "Wrong answers: none in 24 runs", badName+": "+share)
	}
}

func TestMistakesInMeasuresAreReported(t *testing.T) {
	for lines, want := range map[string]string{
		"price far speed":                        "want read, quickest-read",
		"price far time asked to told":           "time MARK to MARK : LABEL",
		"price default read":                     "other than the first",
		"price far time asked to late : It ends": `there is no mark "late" in the variant default`,
		"price far messages told to asked":       "the mark told is not before asked",
		strings.Repeat("price far read\n", 3):    "at most 2",
		"aside near":                             "want variants above",
	} {
		_, err := ownScene(lines)
		assert.ErrorContains(t, err, want, lines)
	}
}
