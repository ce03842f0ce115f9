package scenes

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestMistakesInARaceOrAName(t *testing.T) {
	source := string(read("cassandra-echo-race.scene"))
	for _, c := range [][3]string{
		{"race  The ring is updated", "race", "race: want TEXT"},
		{"outcome bad", "outcome", "want good or bad"},
		{"outcome bad", "racer", "there are two above"},
		{"racer noted node1 node4 is up since second", "racer lease-ends nobody", "nobody"},
		{"since    echo", "since    nowhere", "with a mark above"},
		{"danger  node4 counts as down, and would not be asked", "danger", "danger: want TEXT"},
		{"  seed     12", "  seed     0", "want a whole number from 1"},
		{"retry echo=natural", "retry", "want VARIANT KEY=VALUE"},
		{"retry echo=natural", "v9 echo=natural", `unknown variant "v9"`},
		{"retry echo=natural", "default echo=natural", "the knob's own variant"},
		{"retry echo=natural", "retry echo=never", `unknown value "never"`},
		{"-- cluster --", "name value v1=1\n-- cluster --", "want value WORD : WORD"},
		{"-- cluster --", "name colour v1=1 : red\n-- cluster --", "want value WORD : WORD"},
	} {
		require.Contains(t, source, c[0])
		_, err := Parse("x.scene", []byte(strings.Replace(source, c[0], c[1], 1)))
		assert.ErrorContains(t, err, c[2])
	}
}

func TestALeaseEndsLaterByTheTimeThatItsClockHasMissed(t *testing.T) {
	sc := find(t, "lease-clock")
	ends := func(stop string) int64 {
		o := sc.Knob.Options(stop)
		o.Details = true
		race, found := run(t, sc, o).KnobRace()
		require.True(t, found)
		return int64(race.Racers[1].At - race.Began)
	}
	assert.InDelta(t, 1_100_000, ends("0s"), 250_000, "the lease of 1.35 s was renewed at most a heartbeat before")
	assert.InDelta(t, 1_000_000, ends("1s")-ends("0s"), 1000)
}

func TestNamesAndRaceLinesLeaveTheRunAlone(t *testing.T) {
	for _, sc := range []*Scene{find(t, "cassandra-echo-race"), cassandraCase(t, "real-test")} {
		var plain strings.Builder
		for line := range strings.Lines(sc.Text) {
			if !strings.HasPrefix(line, "name ") && !strings.Contains(line, "] outcome ") && !strings.Contains(line, "] racer ") {
				plain.WriteString(line)
			}
		}
		require.NotEqual(t, sc.Text, plain.String(), sc.ID)
		bare, err := Parse("x.scene", []byte(plain.String()))
		require.NoError(t, err)
		assert.Equal(t, run(t, sc, Options{}).Hash, run(t, bare, Options{}).Hash, sc.ID)
	}
}

func TestALoneRacerIsWarnedOf(t *testing.T) {
	source := string(read("soft-state.scene"))
	assert.Empty(t, run(t, find(t, "soft-state"), Options{}).Warnings)
	lone, err := Parse("x.scene", []byte(strings.Replace(source, "racer received", "# racer received", 1)))
	require.NoError(t, err)
	warnings := run(t, lone, Options{}).Warnings
	require.Len(t, warnings, 1)
	assert.Contains(t, warnings[0].Text, "needs a second `racer`")
}
