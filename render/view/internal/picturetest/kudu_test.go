package picturetest

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/internal/testkit/testsize"
	"tabletop/render/view"
)

func stageWords(m *view.Model) string { return strings.Join(pictureOf(m, desktop).words(), "|") }

func TestAnElectionShowsWhoVotedAndHowManyAreNeeded(t *testing.T) {
	const after = "\nwait 8s\nstop process ts-1 running"
	for script, want := range map[string][]string{
		"crash M1\ncrash M2" + after:                           {"No leader: 1 vote, 2 needed", "votes for itself", "no answer"},
		"crash M2\nwipe M2\nrestart M2\ncrash M1" + after:      {"No leader: 1 vote, 2 needed", "has no vote", "empty"},
		"crash M1\nstop ready leader within 10s\npoint leader": {"is elected: 2 votes, 2 needed", "no answer"},
	} {
		pictureOf(afterScript(t, script), desktop).assertSays(t, want, script)
	}
	assert.NotRegexp(t, "vote|needed|No leader", stageWords(afterScript(t, "crash M2"+after)), "the leader has its majority")
}

func TestEveryElectedMasterHasAMajorityOfBallots(t *testing.T) {
	elections := 0
	for _, l := range allLessons(t) {
		m, tr := l.model(), l.Story.Trace
		if m.Wall || l.Run.Scene.System != "kudu" || l.Run.Scene.Omitted()&query.OmitCatalog != 0 {
			continue
		}
		for id, e := range tr.Events {
			if e.Kind == trace.Elected && e.Group == m.Group {
				seek(m, trace.EventID(id))
				m.About = new(trace.EventID(id))
				assert.Regexp(t, `is elected:.\d+ votes?,.\d+.needed|elected:.\d+ of \d+ votes`, stageWords(m), "%s, event %d", l.name(), id)
				elections++
			}
		}
	}
	assert.Greater(t, elections, testsize.Choose(t, 3, 100))
}

func TestLogsShowALostMajorityOnlyOnceItIsLost(t *testing.T) {
	l := recording(t, "../../../../internal/testkit/capturetest/_recorded/trials/kudu-operations/master-wiped-kill")
	m := l.model()
	m.AllMessages = true // This leaves out the chart, which tells what is to come.
	assert.NotRegexp(t, "vote|No leader|empty", stageWords(l.toStop(m, 1)))
	restarted := stageWords(l.toStop(m, 4))
	assert.Regexp(t, `empty disk`, restarted)
	assert.NotContains(t, restarted, "No leader")
	m.AllMessages = false
	assert.Regexp(t, `no vote, inferred.*down, inferred.*no leader`, stageWords(l.toStop(m, 7)))
}

func TestAClientShowsTheLocationsThatItKeeps(t *testing.T) {
	const down = "crash M1\ncrash M2\ncrash M3\n"
	knows := stageWords(afterScript(t,
		"write-row orders\nwait 1s\n"+down+"write-row orders\nstop answered write orders OK within 5s"))
	assert.Regexp(t, `Client\|(its cache\|)?1\|ts-\d\|2\|ts-\d\|3\|ts-\d\|1 row written`, knows)
	neverAsked := stageWords(afterScript(t, down+"may-time-out write-row orders\nstop answered write orders TimedOut within 60s"))
	assert.NotContains(t, neverAsked, "its cache")
	assert.Contains(t, neverAsked, "no master found")
}

func TestACopyOfATabletTravelsLikeAReport(t *testing.T) {
	l := lessonNamed(t, "kudu-server-dies")
	before, during := l.toStop(l.model(), 4), l.toStop(l.model(), 5)
	assert.NotContains(t, stageWords(before), "|copying|")
	assert.Contains(t, stageWords(during), "|copying|", "the grid marks the new replica instead")
	before.Focus.View, during.Focus.View = "", ""
	assert.NotContains(t, stageWords(before), "|copy|")
	assert.Regexp(t, `\|copy\|#\d`, stageWords(during))
}

// At every stop, each master's memory must show all tables and servers that the engine has in that memory.
func TestNothingLeavesAMemoryButInTheEngine(t *testing.T) {
	compared := 0
	for _, id := range []string{"kudu-3266", "soft-state", "testdata/two-maps", "testdata/map"} {
		l := lessonNamed(t, id)
		m, tr := l.model(), l.Story.Trace
		for stop := 1; stop <= len(l.Story.Stops); stop++ {
			l.toStop(m, stop)
			for _, master := range m.State().NodesOf(trace.Master) {
				m.Selected = master // Only a selected master lists its whole memory.
				if m.Focus.CloseUp {
					m.Opened = master
				}
				p := pictureOf(m, desktop)
				want := m.State().Tables(master, trace.Memory)
				for cell := range query.Cells(tr, m.Cursor.Node(master), trace.Memory, vocab.Server) {
					want = append(want, cell.Name)
				}
				pointing := *m
				pointing.Focus.Subjects = []query.Subject{{Kind: query.ShelfSubject, Node: master, Shelf: trace.Memory}}
				marks := pointing.Marked(p.Layout)
				require.Len(t, marks, 1)
				drawn := strings.Fields(p.wordsIn(marks[0].Box))
				missing := slices.DeleteFunc(slices.Clone(want), func(name string) bool { return slices.Contains(drawn, name) })
				assert.Empty(t, missing, "%s, stop %d, %s", id, stop, tr.Node(master).Name)
				compared += len(want)
			}
		}
	}
	assert.Greater(t, compared, 100)
}
