package playback_test

import (
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace"
	"tabletop/engine/trace/chronicle"
	"tabletop/internal/testkit/testsize"
	"tabletop/replay"
	"tabletop/replay/formats"
	"tabletop/replay/report"
	"tabletop/replay/source"
)

// This file holds the brief, the chart and the story of each incident against each other.

// telling is all that is shown of one incident.
type telling struct {
	*story
	incident report.Incident
	chart    *report.Chart
	problems []string
}

func tellingOf(t *testing.T, r *report.Report, index int) *telling {
	return &telling{story: storyOf(t, r.Incidents[index]), incident: r.Incidents[index], chart: r.Account(index).Chart}
}

func (c *telling) expect(holds bool, stop storyStop, format string, values ...any) {
	if !holds {
		c.problems = append(c.problems, fmt.Sprintf(format, values...)+": "+stop.Caption)
	}
}

func (c *telling) disagreements() []string {
	c.problems = nil
	for _, stop := range c.Stops {
		c.compareChart(stop)
		c.compareCaption(stop)
		c.compareSubject(stop)
	}
	c.compareCauses()
	c.compareHarm()
	return c.problems
}

// barAt returns the bar that a lane has at a stop, unless the chart is too coarse to tell it from its neighbours.
func (c *telling) barAt(lane report.Lane, stop storyStop) (bar report.Bar, isClear bool) {
	from, _ := time.Parse(time.RFC3339Nano, c.chart.From)
	to, _ := time.Parse(time.RFC3339Nano, c.chart.To)
	place := int(report.ChartWidth * timeIn(c.story, stop).Sub(from).Seconds() / to.Sub(from).Seconds())
	for _, b := range lane.Bars {
		if b.From <= place+1 && place-1 < b.To {
			return b, b.From < place && place+1 < b.To
		}
	}
	return report.Bar{}, 0 < place && place < report.ChartWidth-1
}

func (c *telling) compareChart(stop storyStop) {
	if c.chart == nil {
		return
	}
	now := c.Moment(stop.At)
	for _, lane := range c.chart.Lanes {
		bar, isClear := c.barAt(lane, stop)
		n := chronicle.NodeRef(1 + slices.IndexFunc(c.Nodes, func(n chronicle.Node) bool { return n.Name == lane.Name }))
		switch {
		case !isClear:
		case bar.Look == chronicle.Look(chronicle.NoLeader):
			c.expect(now.Leader() == 0, stop, "the chart has no leader")
		case bar.Look == chronicle.Look(chronicle.Unavailable):
			c.expect(now.TabletCounts().Unavailable > 0, stop, "the chart has unavailable tablets")
		case bar.Look == chronicle.Look(chronicle.UnderReplicated):
			c.expect(now.TabletCounts().Suffer(), stop, "the chart has under-replicated tablets")
		case n == 0, bar.Look == chronicle.Look(chronicle.KnowsNoLeader):
		case bar.Look == chronicle.Leads:
			c.expect(now.State(n).Leads, stop, "%s leads in the chart", lane.Name)
		case now.State(n).Condition.IsAway() && now.State(n).Condition != chronicle.Starting:
			c.expect(bar.Look == now.State(n).Condition.Look(), stop, "%s is %q in the chart", lane.Name, bar.Look)
		case bar.Look == chronicle.Crashed.Look(), bar.Look == chronicle.Paused.Look(), bar.Look == chronicle.CutOff.Look():
			c.expect(false, stop, "%s is %q only in the chart", lane.Name, bar.Look)
		}
	}
}

var (
	countsTablets = regexp.MustCompile(`(\d+) of (\d+) tablets (?:is|are) (unavailable|under-replicated)`)
	lacksLeader   = regexp.MustCompile(`ha(?:s|ve) no (?:running |lasting )?leader( for [^.]*(?:\.\d[^.]*)*)?`)
	namesLeader   = regexp.MustCompile(`([\w.-]+) (?:is elected leader|leads term)`)
)

func (c *telling) compareCaption(stop storyStop) {
	now := c.Moment(stop.At)
	for _, m := range countsTablets.FindAllStringSubmatch(stop.Caption, -1) {
		counts := now.TabletCounts()
		drawn := map[string]int{"unavailable": counts.Unavailable, "under-replicated": counts.UnderReplicated}[m[3]]
		c.expect(m[1] == strconv.Itoa(drawn) && m[2] == strconv.Itoa(counts.Total), stop, "the picture counts %+v", counts)
	}
	c.expect(!lacksLeader.MatchString(stop.Caption) || now.Leader() == 0, stop, "the picture has a leader")
	for _, n := range c.All() {
		name, state := c.Node(n).Name, now.State(n)
		for k, words := range assertions {
			for _, m := range words.FindAllStringSubmatch(stop.Caption, -1) {
				isSaid := slices.Contains(strings.Fields(strings.ReplaceAll(m[len(m)-1], ",", "")), name)
				isDrawn := state.Condition == k || k == chronicle.Crashed && state.Condition.IsAway() ||
					k == chronicle.Runs && !state.Condition.HasEnded() && state.Condition != chronicle.Paused
				c.expect(!isSaid || isDrawn || strings.Contains(stop.Caption, "link between"), stop, "%s is drawn as %s", name, state.Condition)
			}
		}
		for _, m := range namesLeader.FindAllStringSubmatch(stop.Caption, -1) {
			c.expect(m[1] != name || state.Leads, stop, "%s does not lead in the picture", name)
		}
	}
}

func (c *telling) isNamed(n chronicle.NodeRef, stop storyStop) bool {
	return n != 0 && regexp.MustCompile(`(^|\W)`+regexp.QuoteMeta(c.Node(n).Name)+`(\W|$)`).MatchString(stop.Caption)
}

// compareSubject checks that a stop names a node that it points at, and that its lines are by or about such a node.
func (c *telling) compareSubject(stop storyStop) {
	isNamed := func(n chronicle.NodeRef) bool { return c.isNamed(n, stop) }
	namesAny := slices.ContainsFunc(c.All(), isNamed)
	c.expect(len(stop.Nodes) == 0 || !namesAny || slices.ContainsFunc(stop.Nodes, isNamed), stop, "it points at %s", c.Names(stop.Nodes))
	for _, i := range stop.Events {
		e := c.Events[i]
		isOfSubject := slices.ContainsFunc([]chronicle.NodeRef{e.From, e.To}, func(n chronicle.NodeRef) bool {
			return isNamed(n) || slices.Contains(stop.Nodes, n)
		})
		c.expect(isOfSubject || !namesAny || e.Kind.IsOfClient(), stop, "its line is a %s from node %d", e.Kind, e.From)
	}
}

// compareCauses checks that each node of the brief's cause has a lane, and a stop or a note.
func (c *telling) compareCauses() {
	const mostLanes = 7
	for _, node := range c.incident.States.Nodes {
		hasLane := c.chart == nil || slices.ContainsFunc(c.chart.Lanes, func(l report.Lane) bool { return l.Name == node.Name })
		isTold := slices.ContainsFunc(c.Stops[:len(c.Stops)-1], func(s storyStop) bool { return strings.Contains(s.Caption+s.Note, node.Name) })
		onlyLogsError := node.Intervals[0].Trouble == report.CauseError // It may be one of many that a faulty node refuses.
		if !hasLane && len(c.incident.States.Nodes) <= mostLanes || !isTold && !onlyLogsError {
			c.problems = append(c.problems, fmt.Sprintf("%s has a lane: %t, and a stop: %t: %s", node.Name, hasLane, isTold, c.incident.Because))
		}
	}
	firstOf := func(phase trace.Phase) int {
		return slices.IndexFunc(c.Stops, func(s storyStop) bool { return s.Phase == phase })
	}
	if fault, harm := firstOf(trace.PhaseFault), firstOf(trace.PhaseHarm); 0 <= harm && harm < fault && c.incident.Logged == "" {
		c.expect(len(c.Stops[harm].Nodes) > 0, c.Stops[harm], "a harm comes before every fault")
	}
}

var (
	sufferedTablets = regexp.MustCompile(`^(\d+ of \d+) tablets were unavailable`)
	timeLeaderless  = regexp.MustCompile(`there was no (?:running |lasting )?leader( for (?:about |at least |at most )?[\d.]+ m?s)`)
)

// compareHarm checks that a story which tells of the brief's harm has the brief's figures.
func (c *telling) compareHarm() {
	told := toldIn(c.story)
	if m := sufferedTablets.FindStringSubmatch(c.incident.Harm); m != nil &&
		!strings.Contains(told, m[1]) && !strings.Contains(told, "At least "+strings.Fields(m[1])[0]+" tablets") {
		c.problems = append(c.problems, "no stop counts "+m[1]+" tablets: "+told)
	}
	m := timeLeaderless.FindStringSubmatch(strings.ToLower(c.incident.Harm))
	if m != nil && lacksLeader.MatchString(told) && !strings.Contains(told, strings.TrimPrefix(m[1], " for")) {
		c.problems = append(c.problems, "no stop has no leader"+m[1]+": "+told)
	}
}

func reportOf(t *testing.T, files []source.File) *report.Report {
	o := formats.All()
	o.Stops, o.ReportNames = true, true
	m, err := replay.Read(files, o)
	require.NoError(t, err)
	return &m.Report
}

// withEachLogLeftOut returns the reports on all files, and on all but those of one node, by the name of that node.
func withEachLogLeftOut(t *testing.T, files []source.File) map[string]*report.Report {
	whole := reportOf(t, files)
	all := map[string]*report.Report{"nothing": whole}
	for _, n := range whole.Nodes {
		others := slices.DeleteFunc(slices.Clone(files), func(f source.File) bool {
			return slices.ContainsFunc(whole.Files, func(read report.File) bool {
				return read.Path == f.Name && slices.Equal(read.Nodes, []string{n.ID})
			})
		})
		hasLog := func(f report.File) bool { return len(f.Nodes) > 0 && !slices.Contains(f.Nodes, n.ID) && f.System != "" }
		if len(others) < len(files) && slices.ContainsFunc(whole.Files, hasLog) {
			all[n.Name] = reportOf(t, others)
		}
	}
	return all
}

func TestTheBriefTheChartAndThePictureAgreeAtEveryStop(t *testing.T) {
	for _, dir := range testsize.Choose(t, []string{judged + "pair-cut"}, testsize.Share(recordings(t), 5)) {
		t.Run(filepath.Base(dir), func(t *testing.T) {
			t.Parallel()
			for leftOut, r := range withEachLogLeftOut(t, filesBelow(t, dir)) {
				for i, n := range r.Incidents {
					if len(n.Picture) > 0 {
						assert.Empty(t, tellingOf(t, r, i).disagreements(), "%s without %s, incident %d", dir, leftOut, i+1)
					}
				}
			}
		})
	}
}

func TestTheCheckOfAgreementCatchesPlantedFaults(t *testing.T) {
	r := reportOf(t, filesBelow(t, judged+"15307-again"))
	harm := func(c *telling) *storyStop {
		return &c.Stops[slices.IndexFunc(c.Stops, func(s storyStop) bool { return strings.Contains(s.Caption, "are unavailable") })]
	}
	for want, plant := range map[string]func(*telling){
		"the picture counts": func(c *telling) { harm(c).Caption = "16 of 16 tablets are under-replicated." },
		"is drawn as runs": func(c *telling) {
			c.Node(c.Stops[1].Nodes[0]).Periods = []chronicle.Period{{Condition: chronicle.Runs}}
		},
		"the chart has":     func(c *telling) { c.Tablets = nil },
		"it points at":      func(c *telling) { c.Stops[1].Nodes = []chronicle.NodeRef{1} },
		"has a lane: false": func(c *telling) { c.chart.Lanes = nil },
		"no stop counts":    func(c *telling) { c.incident.Harm = "3 of 11 tablets were unavailable" },
	} {
		c := tellingOf(t, r, r.MainIncident(0))
		require.Empty(t, c.disagreements())
		plant(c)
		assert.Contains(t, strings.Join(c.disagreements(), "\n"), want)
	}
}
