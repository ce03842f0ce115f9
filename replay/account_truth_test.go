package replay_test

import (
	"bytes"
	"encoding/json"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace/chronicle"
	"tabletop/internal/testkit/testsize"
	"tabletop/replay/report"
)

// This file holds a report's states, bounds and steps against what was done to the recorded cluster.

// deed is a line of truth.ndjson.
type deed struct {
	TS         time.Time
	Kind, Node string
}

type truthJudge struct {
	t *testing.T
	report.Report
	deeds []deed
	names map[string]string // This maps a node's ID to its name.
}

var (
	endsProcess = []string{"kill", "stop", "exit", "teardown", "gave-up"}
	stopsNode   = slices.Concat(endsProcess, []string{"pause"})
	anyFault    = slices.Concat(stopsNode, []string{"cut", "loss", "slow-disk"})
)

// timingSlack allows for the time that a signal or a firewall rule needs to take effect.
const timingSlack = 500 * time.Millisecond

func instant(stamp string) time.Time {
	at, _ := time.Parse(time.RFC3339Nano, stamp)
	return at
}

// latest returns the last deed of some kinds up to a time. An empty name stands for any node.
func (j truthJudge) latest(name string, until time.Time, kinds ...string) (last deed) {
	for _, d := range j.deeds {
		concerns := name == "" || d.Node == "" || d.Node == name
		if concerns && !d.TS.After(until) && slices.Contains(kinds, d.Kind) {
			last = d
		}
	}
	return last
}

func (j truthJudge) runs(name string, at time.Time) bool {
	return !slices.Contains(stopsNode, j.latest(name, at, append(slices.Clone(stopsNode), "start", "restart", "resume")...).Kind)
}

func (j truthJudge) states(states report.States) {
	var led report.StateInterval
	var leaders []report.StateInterval
	var linkIsDrawn, linkLasts bool
	for _, node := range states.Nodes {
		for _, i := range node.Intervals {
			from := instant(i.From).Add(timingSlack + time.Duration(i.FromBoundUS)*time.Microsecond)
			isDated := i.FromBound != chronicle.OrLater && from.Add(2*time.Second).Before(instant(i.To))
			isOfNetwork := i.State == report.StateCutOff || i.Trouble == report.CauseLink
			linkIsDrawn, linkLasts = linkIsDrawn || isOfNetwork, linkLasts || isOfNetwork && i.Open
			switch {
			case isDated && i.Inferred && (i.State == report.StateDown || i.State == report.StateHung):
				assert.False(j.t, j.runs(node.Name, from), "%s is drawn as %s from %s, but ran", node.Name, i.State, i.From)
			case isOfNetwork:
				assert.NotZero(j.t, j.latest("", instant(i.To), "cut", "loss"), "%s has a bad link at %s", node.Name, i.From)
			case i.State == report.StateLeading:
				leaders = append(leaders, i)
			}
		}
	}
	if linkIsDrawn && j.latest("", instant(states.To), "cut", "heal").Kind == "cut" {
		assert.True(j.t, linkLasts, "the chart ends a cut that was never healed")
	}
	slices.SortFunc(leaders, func(a, b report.StateInterval) int { return strings.Compare(a.From, b.From) })
	for _, next := range leaders {
		if instant(led.To).Sub(instant(next.From)) > timingSlack/5 {
			hindrance := j.latest("", instant(next.From), "cut", "loss", "pause", "slow-disk")
			assert.NotZero(j.t, hindrance, "two nodes lead at %s, although the first could hear of the second", next.From)
		}
		led = next
	}
}

var statedBound = regexp.MustCompile(`(no (?:lasting |running )?leader for |down for )?` +
	`(?:about [\d.]+ m?s and )?at (least|most) ([\d.]+) (m?s)\b`)

// bounds checks each "at least" against the longest that its subject can have lasted, and each "at most" against the
// duration of the fault.
func (j truthJudge) bounds(n report.Incident) {
	from, to := instant(n.From), instant(n.To)
	began := j.latest("", from.Add(timingSlack), anyFault...).TS
	for _, m := range statedBound.FindAllStringSubmatch(n.Headline+n.Harm+n.Because, -1) {
		stated, err := time.ParseDuration(m[3] + m[4])
		require.NoError(j.t, err)
		switch {
		case m[2] == "most" && m[1] == "no lasting leader for ":
			assert.GreaterOrEqual(j.t, stated+timingSlack, j.longestWithoutLeader(n), m[0])
		case m[2] == "most" && m[1] == "no running leader for ": // The truth has the pause, and not the election within it.
		case m[2] == "most":
			assert.GreaterOrEqual(j.t, stated+timingSlack, j.shortestFault(from, to), m[0])
		case strings.HasSuffix(m[1], "leader for "):
			assert.LessOrEqual(j.t, stated-timingSlack, j.longestWithoutLeader(n), m[0])
		case !began.IsZero():
			assert.LessOrEqual(j.t, stated-timingSlack, to.Sub(began), m[0])
		}
	}
}

// shortestFault returns how long the last fault lasted that ended within some time, or 0 if none did.
func (j truthJudge) shortestFault(from, to time.Time) time.Duration {
	end := j.latest("", to, "heal", "start", "resume")
	begin := j.latest("", end.TS, anyFault...)
	if end.TS.Before(from) || begin.TS.IsZero() {
		return 0
	}
	for _, d := range j.deeds {
		if d.Kind == end.Kind && d.TS.After(begin.TS) {
			return d.TS.Sub(begin.TS)
		}
	}
	return 0
}

// longestWithoutLeader counts each outage of an incident only from when its last leader stepped down or was stopped.
func (j truthJudge) longestWithoutLeader(n report.Incident) (longest time.Duration) {
	for _, o := range j.StatesOf(n.Cluster).Outages {
		if o.Kind != chronicle.NoLeader || o.To < n.From || o.From > n.To {
			continue
		}
		from := instant(o.From)
		for _, l := range j.Leaders {
			if strings.Trim(l.Group, "0") != "" || l.From > o.From {
				continue
			}
			from = instant(o.From)
			if !l.ToKnown && j.runs(j.names[l.Node], from) {
				from = j.latest(j.names[l.Node], instant(o.To), stopsNode...).TS
			}
		}
		longest = max(longest, instant(o.To).Sub(from))
	}
	return longest
}

func (j truthJudge) downtime(d report.Downtime) {
	start := j.latest(j.names[d.Node], instant(d.To), "start")
	end := j.latest(j.names[d.Node], start.TS, stopsNode...)
	if end.Kind != "kill" && end.Kind != "exit" || j.latest(end.Node, start.TS, "pause", "resume").Kind == "pause" {
		return
	}
	// A node is down until its first line, which comes a little after its process was started.
	// A member of etcd that hangs in its shutdown is killed some time after its last line.
	if j.latest(end.Node, end.TS, "start", "stop").Kind == "stop" {
		return
	}
	assert.LessOrEqual(j.t, time.Duration(d.AtLeastUS)*time.Microsecond, instant(d.To).Sub(end.TS)+timingSlack, d)
	if d.AtMostUS > 0 {
		assert.GreaterOrEqual(j.t, time.Duration(d.AtMostUS)*time.Microsecond, start.TS.Sub(end.TS)-timingSlack, d)
	}
}

var (
	tellsOfElection   = regexp.MustCompile(`leader in term|handed over to`)
	countsUnavailable = regexp.MustCompile(`^(\d+) of (\d+) tablets are unavailable`)
)

func (j truthJudge) steps(n report.Incident) {
	steps := n.Steps
	assert.True(j.t, slices.IsSortedFunc(steps, func(a, b report.Step) int { return strings.Compare(a.At, b.At) }), n.Headline)
	for _, s := range steps {
		at := instant(s.At).Add(timingSlack / 10)
		isOwn := s.At >= n.From // A story also tells of the incidents just before its own.
		if tellsOfElection.MatchString(s.Text) && isOwn && n.Cause.Kind == report.CauseShutdown && n.Cause.Parts == nil {
			stopped := j.latest(j.names[n.Cause.Nodes[0]], instant(n.From).Add(timingSlack), "stop")
			assert.False(j.t, at.Before(stopped.TS), "%q comes before its cause", s.Text)
		}
		anyRuns := slices.ContainsFunc(j.Nodes, func(node report.Node) bool { return j.runs(node.Name, at.Add(timingSlack)) })
		if m := countsUnavailable.FindStringSubmatch(s.Text); m != nil && !anyRuns {
			assert.Equal(j.t, m[2], m[1], "%q, although no node runs", s.Text)
		}
	}
}

func TestRecordedFaultsBearOutTheAccounts(t *testing.T) {
	testsize.NeedsFull(t)
	t.Parallel()
	judged := 0
	for _, name := range sweptRecordings(t) {
		lines, err := os.ReadFile(recordingFolder(name) + "/truth.ndjson")
		if err != nil {
			continue
		}
		judged++
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			j := truthJudge{t: t, Report: recordedInput(t, name).report(t), names: map[string]string{}}
			for line := range bytes.Lines(lines) {
				j.deeds = append(j.deeds, deed{})
				require.NoError(t, json.Unmarshal(line, &j.deeds[len(j.deeds)-1]))
			}
			for _, n := range j.Nodes {
				j.names[n.ID] = n.Name
			}
			j.states(j.States[0])
			for _, n := range j.Incidents {
				j.bounds(n)
				j.steps(n)
			}
			for _, d := range j.Downtimes {
				j.downtime(d)
			}
			if j.latest("", instant(j.States[0].To), "cut").Kind != "" {
				assert.NotContains(t, j.Summary[0], "No incident")
			}
		})
	}
	require.Greater(t, judged, 70)
}
