package playback_test

import (
	"path/filepath"
	"regexp"
	"slices"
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
)

// This file holds each stop of a story against what was really being done to the recorded cluster at that time.

// A fault is something that was done to a node, with the actions that begin and end it.
type fault struct{ begins, ends []string }

var (
	killed  = fault{[]string{"kill", "stop", "exit", "teardown", "gave-up", "restart"}, []string{"start"}}
	paused  = fault{[]string{"pause"}, []string{"resume", "start"}}
	cut     = fault{[]string{"cut", "loss"}, []string{"heal"}}
	slowed  = fault{[]string{"slow-disk"}, []string{"disk-normal"}}
	stopped = fault{[]string{"kill", "exit", "teardown", "pause"}, []string{"start", "restart", "resume"}}
)

// The logs date a fault only roughly. They may show its end much later than it was, since TCP backs off before it retries,
// and a process needs time to start.
const (
	dating     = 2500 * time.Millisecond
	recovering = 16 * time.Second
)

type truth []action

func (d action) hits(name string) bool {
	named := slices.Concat(d.Nodes, d.Between, d.Side, d.Others, slices.Concat(d.Links...), []string{d.Node})
	return slices.Contains(named, name) || len(named) == 1 && d.Node == ""
}

// holds reports whether a node has a fault at an instant.
func (all truth) holds(f fault, name string, at time.Time) bool {
	open := map[int]bool{}
	for _, d := range all {
		switch {
		case !d.hits(name) || d.At.After(at):
		case slices.Contains(f.begins, d.Kind):
			open[d.Cut] = true
		case slices.Contains(f.ends, d.Kind) && d.Cut == 0:
			clear(open)
		case slices.Contains(f.ends, d.Kind):
			delete(open, d.Cut)
		}
	}
	return len(open) > 0
}

// during reports whether a node has one of some faults at any time in a span.
func (all truth) during(name string, from, to time.Time, faults ...fault) bool {
	return slices.ContainsFunc(faults, func(f fault) bool {
		begins := func(d action) bool {
			return d.hits(name) && slices.Contains(f.begins, d.Kind) && d.At.After(from) && !d.At.After(to)
		}
		return all.holds(f, name, from) || slices.ContainsFunc(all, begins)
	})
}

// faultsBehind has the faults that can put a node into a condition.
var faultsBehind = map[chronicle.Condition][]fault{
	chronicle.Crashed:  {killed},
	chronicle.Stopped:  {killed},
	chronicle.Down:     {killed},
	chronicle.Paused:   {paused},
	chronicle.Silent:   {killed, paused, cut},
	chronicle.CutOff:   {cut},
	chronicle.SlowDisk: {slowed},
}

// allows reports whether a node may be said or drawn to be in a condition at an instant.
func (all truth) allows(name string, k chronicle.Condition, at time.Time) bool {
	if !slices.ContainsFunc(all, func(d action) bool { return d.Node == name }) {
		return true // The truth knows this node by another name, or not at all.
	}
	// Kudu's tool for adding a master runs it for a moment, before the recorder first starts it.
	hasStarted := func(d action) bool { return d.Node == name && d.Kind == "start" && d.At.Before(at.Add(-dating)) }
	if k.HasEnded() && !slices.ContainsFunc(all, hasStarted) {
		return true
	}
	if k == chronicle.Runs {
		startsThen := func(d action) bool { return d.Kind == "start" && d.Node == name && d.At.Sub(at).Abs() < dating }
		if slices.ContainsFunc(all, startsThen) { // It may exit again at once.
			return true
		}
		return !all.holds(stopped, name, at.Add(-dating)) || !all.holds(stopped, name, at.Add(dating))
	}
	faults, isChecked := faultsBehind[k]
	return !isChecked || all.during(name, at.Add(-recovering), at.Add(dating), faults...)
}

const names = `((?:[\w.-]+, )*[\w.-]+(?: and [\w.-]+)?) `

// assertions has the words by which a caption says that nodes are in a condition.
var assertions = map[chronicle.Condition]*regexp.Regexp{
	chronicle.Crashed:  regexp.MustCompile(names + `(?:ha(?:s|ve) (?:crashed|shut down)|went down)`),
	chronicle.Paused:   regexp.MustCompile(names + `(?:is|are) paused`),
	chronicle.Silent:   regexp.MustCompile(names + `(?:ha(?:s|ve) stopped answering|do(?:es)? not answer)`),
	chronicle.CutOff:   regexp.MustCompile(`link between ` + names + `fails|` + names + `(?:is|are) cut`),
	chronicle.SlowDisk: regexp.MustCompile(names + `(?:ha(?:s a|ve) slow disk|(?:is|are) slow)`),
	chronicle.Runs: regexp.MustCompile(names +
		`(?:leads|is elected|runs?\b|starts? again|wakes?\b|asks for votes|cannot reach|marks?\b|campaigns|ha(?:s|ve) (?:sent|registered))`),
}

// falsehoods returns what a stop says or draws that the truth contradicts, and how many statements it has checked.
func (all truth) falsehoods(c *story, stop storyStop) (found []string, checked int) {
	now, at := c.Moment(stop.At), time.UnixMicro(c.Began()+int64(stop.At))
	check := func(how, name string, k chronicle.Condition) {
		if checked++; !all.allows(name, k, at) {
			found = append(found, name+" is "+how+" as "+string(k)+" at "+at.UTC().Format(time.StampMilli)+": "+stop.Caption)
		}
	}
	for i, node := range c.Nodes {
		check("drawn", node.Name, now.State(chronicle.NodeRef(i+1)).Condition)
	}
	for _, link := range now.Present(c.Cuts) {
		check("drawn", c.Node(link.A).Name, chronicle.CutOff)
	}
	for k, words := range assertions {
		for _, match := range words.FindAllStringSubmatch(stop.Caption, -1) {
			for _, name := range strings.Fields(strings.ReplaceAll(strings.Join(match[1:], " "), ",", "")) {
				check("told", name, k)
			}
		}
	}
	if leader := now.Leader(); leader != 0 {
		// The recorder asks who leads only now and then, so only a report of the same moment counts.
		namesOther := func(d action) bool {
			return d.Kind == "leader" && d.Node != c.Node(leader).Name && d.At.Sub(at).Abs() < 50*time.Millisecond
		}
		if checked++; slices.ContainsFunc(all, namesOther) {
			found = append(found, "another node leads: "+stop.Caption)
		}
	}
	return found, checked
}

// story is the picture of an incident, with the words of each stop.
type story struct {
	*chronicle.Chronicle
	Stops []storyStop
}

type storyStop struct {
	chronicle.Stop
	Caption, Note string
}

func storyOf(t *testing.T, n report.Incident) *story {
	pictures := chronicle.Decode(n.Picture)
	require.Len(t, pictures, 1, n.Headline)
	require.Len(t, pictures[0].Stops, len(n.Stops), n.Headline)
	told := &story{Chronicle: pictures[0]}
	for i, stop := range n.Stops {
		told.Stops = append(told.Stops, storyStop{Stop: pictures[0].Stops[i], Caption: stop.Caption, Note: stop.Note})
	}
	return told
}

func storiesOf(t *testing.T, dir string) (all []*story) {
	o := formats.All()
	o.Stops, o.ReportNames = true, true
	m, err := replay.Read(filesBelow(t, dir), o)
	require.NoError(t, err)
	for _, n := range m.Report.Incidents {
		all = append(all, storyOf(t, n))
	}
	return all
}

func TestEveryStopOfAStoryIsTrueAtItsTime(t *testing.T) {
	testsize.NeedsRelease(t)
	stories, short, checked := 0, 0, 0
	for _, dir := range recordings(t) {
		t.Run(filepath.Base(dir), func(t *testing.T) {
			done := truth(truthOf(t, dir))
			for _, c := range storiesOf(t, dir) {
				if stories++; len(c.Stops) < 5 {
					short++
				}
				assert.LessOrEqual(t, len(c.Stops), 8)
				assert.Equal(t, trace.PhaseBefore, c.Stops[0].Phase)
				assert.Equal(t, trace.PhaseEnd, c.Stops[len(c.Stops)-1].Phase)
				for i, stop := range c.Stops {
					found, count := done.falsehoods(c, stop)
					checked += count
					assert.Empty(t, found)
					assert.NotRegexp(t, `^$|[{}]|  | [,.:]|\.\.$`, stop.Caption)
					assert.True(t, i == 0 || stop.At > c.Stops[i-1].At, stop.Caption)
					for _, e := range stop.Events {
						assert.LessOrEqual(t, c.Events[e].At, stop.At, "a line from the future: %s", stop.Caption)
					}
				}
			}
		})
	}
	t.Logf("%d stories, %d of them with fewer than five stops; %d statements", stories, short, checked)
	assert.Greater(t, checked, 4000)
	assert.Less(t, short, stories/20)
}

func TestTheCheckOfStoriesCatchesWhatIsFalse(t *testing.T) {
	const dir = "../../testkit/capturetest/_recorded/trials/judged/13102"
	c, done := storiesOf(t, dir)[0], truth(truthOf(t, dir))
	first, last := c.Stops[0], c.Stops[len(c.Stops)-1]
	found, _ := done.falsehoods(c, last)
	require.Empty(t, found)

	first.Caption = "m3 has crashed or been killed."
	found, _ = done.falsehoods(c, first)
	assert.Len(t, found, 1, "a caption tells the future")

	frozen := slices.IndexFunc(c.Nodes, func(n chronicle.Node) bool { return n.Name == "m2" })
	c.Nodes[frozen].Periods = []chronicle.Period{{Condition: chronicle.Runs}}
	found, _ = done.falsehoods(c, last)
	assert.Len(t, found, 1, "a frozen member is drawn as healthy")
}

// A node logs that a handoff has finished "partially" when it has failed.
func TestNoHintsCrossACutLink(t *testing.T) {
	const dir = "../../testkit/capturetest/_recorded/trials/cassandra/link"
	done, delivered := truth(truthOf(t, dir)), 0
	for _, c := range storiesOf(t, dir) {
		for _, e := range c.Events {
			if e.Kind == chronicle.Hints {
				delivered++
				assert.False(t, done.holds(cut, c.Node(e.To).Name, time.UnixMicro(c.Began()+int64(e.At))), e.Line.Stamp)
			}
		}
	}
	assert.Positive(t, delivered)
}
