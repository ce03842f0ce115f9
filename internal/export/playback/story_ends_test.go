package playback_test

import (
	"bytes"
	"cmp"
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace/chronicle"
	"tabletop/internal/testkit/testsize"
)

// This file holds the end of each story, and its lost majorities, against what really happened.

func timeIn(c *story, stop storyStop) time.Time {
	return time.UnixMicro(c.Began() + int64(stop.At))
}

// unfinished returns the nodes that a story leaves stopped or paused without a word of their return, although they were
// back well before the logs were collected. The second result counts the faults that the story shows.
func (all truth) unfinished(c *story) (names []string, faults int) {
	last := c.Stops[len(c.Stops)-1]
	collected := slices.IndexFunc(all, func(d action) bool { return d.Kind == "collect" || d.Kind == "teardown" })
	if collected < 0 {
		collected = len(all) - 1
	}
	for i, node := range c.Nodes {
		isAway := func(stop storyStop) bool {
			k := c.Moment(stop.At).State(chronicle.NodeRef(i + 1)).Condition
			return k.HasEnded() || k == chronicle.Paused
		}
		if slices.ContainsFunc(c.Stops, isAway) {
			faults++
		}
		returns := func(d action) bool {
			isInLogs := d.At.After(timeIn(c, last).Add(-dating)) && d.At.Before(all[collected].At.Add(-dating))
			isBack := (d.Kind == "start" || d.Kind == "resume") && !all.holds(killed, d.Node, d.At.Add(dating))
			return d.Node == node.Name && isInLogs && isBack
		}
		if isAway(last) && slices.ContainsFunc(all, returns) && !strings.Contains(last.Note, node.Name+" is back") {
			names = append(names, node.Name)
		}
	}
	return names, faults
}

// writesOf returns a function that reports whether the recorded clients could write at some time.
func writesOf(t *testing.T, dir string) func(at time.Time) bool {
	type entry struct {
		Kind, Node, What   string
		OK                 bool
		At                 time.Time `json:"ts"`
		Begin, Time, Began time.Time
	}
	var all []entry
	for _, name := range []string{truthFile, "clients.ndjson"} {
		text, _ := os.ReadFile(filepath.Join(dir, name)) // Not every recording has a history.
		for line := range bytes.Lines(text) {
			var e entry
			if json.Unmarshal(line, &e) == nil && (e.Kind == "serving" || strings.HasPrefix(e.What, "put ")) {
				all = append(all, e)
			}
		}
	}
	done := truth(truthOf(t, dir))
	return func(at time.Time) bool {
		serves := map[string]bool{}
		for _, e := range all {
			if e.OK && e.Begin.After(at) && e.Time.Before(at.Add(time.Second/2)) {
				return true
			}
			// A put that hangs is noticed only when it times out.
			if e.Kind == "serving" && (e.At.Before(at) || !e.OK && cmp.Or(e.Began, e.At).Before(at.Add(dating))) {
				serves[e.Node] = e.OK && !done.holds(stopped, e.Node, at)
			}
		}
		for _, ok := range serves {
			if ok {
				return true
			}
		}
		return false
	}
}

// lostMajorities returns the stops at which most members are drawn as away, and how many of them the clients contradict.
func lostMajorities(c *story, couldWrite func(time.Time) bool) (all, contradicted []string) {
	for _, stop := range c.Stops {
		now := c.Moment(stop.At)
		if c.System != chronicle.Raft || !now.LacksMajority() && now.Outage(chronicle.NoMajority) == nil {
			continue
		}
		if all = append(all, stop.Caption); couldWrite(timeIn(c, stop)) {
			contradicted = append(contradicted, stop.Caption)
		}
	}
	return all, contradicted
}

func TestAStoryFollowsItsFaultsToTheirEndsAndLosesNoMajorityThatClientsHad(t *testing.T) {
	testsize.NeedsRelease(t)
	faults, majorities := 0, 0
	for _, dir := range recordings(t) {
		done, couldWrite := truth(truthOf(t, dir)), writesOf(t, dir)
		for _, c := range storiesOf(t, dir) {
			unfinished, shown := done.unfinished(c)
			assert.Empty(t, unfinished, "%s: %s", dir, c.Stops[len(c.Stops)-1].Caption)
			lost, contradicted := lostMajorities(c, couldWrite)
			assert.Empty(t, contradicted, dir)
			faults, majorities = faults+shown, majorities+len(lost)
		}
	}
	t.Logf("%d faults, and %d stops without a majority", faults, majorities)
	assert.Greater(t, faults, 100)
	assert.Greater(t, majorities, 10)
}

func TestTheChecksOfEndsAndMajoritiesCatchWhatIsFalse(t *testing.T) {
	const endsEarly, keptMajority = judged + "15244", judged + "15101-again"
	c := storiesOf(t, endsEarly)[0]
	c.Stops = c.Stops[:len(c.Stops)-2]
	unfinished, _ := truth(truthOf(t, endsEarly)).unfinished(c)
	assert.Equal(t, []string{"t2"}, unfinished)

	c = storiesOf(t, keptMajority)[0]
	require.Equal(t, "m3", c.Nodes[2].Name)
	c.Nodes[2].Periods = []chronicle.Period{{Condition: chronicle.CutOff}}
	_, contradicted := lostMajorities(c, writesOf(t, keptMajority))
	assert.NotEmpty(t, contradicted, "m3 is drawn as cut off while m1 and m5 are down")
}
