package picturetest

import (
	"cmp"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace"
	"tabletop/internal/export/postmortem"
	"tabletop/internal/export/storyboard"
	"tabletop/internal/testkit/picturecheck"
	"tabletop/internal/testkit/testsize"
	"tabletop/render/draw"
	"tabletop/render/slide"
	"tabletop/render/view"
)

// These are the sizes of a story's stage in windows of 1280×720 and 390×664. The log lines stand below it.
var (
	storyDesktop = draw.Point{X: 1280, Y: 444}
	storyPhone   = draw.Point{X: 390, Y: 346}
)

// recordings returns the folders of all recordings that have a truth, and those of the recorded lessons.
func recordings(t *testing.T) (all []string) {
	require.NoError(t, filepath.WalkDir("../../../../replay", func(path string, entry fs.DirEntry, err error) error {
		if err == nil && entry.Name() == "truth.ndjson" {
			all = append(all, filepath.Dir(path))
		}
		return err
	}))
	return append(all, recorded+"kudu-3266-recorded", recorded+"kudu-1353-recorded", recorded+"example-lost-tablets")
}

const recorded = "../../../../scenes/recorded/"

func TestEveryStopOfEveryStoryIsClear(t *testing.T) {
	testsize.NeedsFull(t)
	frames, arrows := 0, 0
	for _, dir := range recordings(t) {
		logs := importLogs(t, dir)
		for i := range logs.Report.Incidents {
			l := storyOf(dir, logs, i)
			for stop := 1; stop <= len(l.Story.Stops); stop++ {
				for _, stage := range []draw.Point{storyDesktop, storyPhone} {
					p := l.frame(stop, stage)
					l.assertNone(t, stop, stage, p.Flaws(), p.crossed(), p.Cramped(picturecheck.Margin))
					frames, arrows = frames+1, arrows+len(p.Arrows())
				}
			}
		}
	}
	t.Logf("%d frames with %d arrows", frames, arrows)
	assert.Greater(t, arrows, frames/5)
}

// storyIn returns the story of a recording's main incident.
func storyIn(t *testing.T, dir string) *lesson {
	logs := importLogs(t, dir)
	return storyOf(dir, logs, logs.Report.MainIncident(0))
}

// cardOf returns the words on a node's card.
func (l *lesson) cardOf(t *testing.T, p *picture, name string) string {
	i := slices.IndexFunc(p.Places, func(place view.Place) bool { return l.Story.Trace.Node(place.Node).Name == name })
	require.GreaterOrEqual(t, i, 0, name)
	cards := p.Cards()
	return p.wordsIn(cards[slices.IndexFunc(cards, func(card draw.Rect) bool { return card.Contains(p.Places[i].At) })])
}

func TestAStoryShowsWhatEachMasterRemembers(t *testing.T) {
	l := storyIn(t, recorded+"kudu-3266-recorded")
	for _, c := range []struct{ caption, master, has, lacks string }{
		{"Before the incident", "m1", "first table-0 table-1 table-2", "table-3"},
		{"Before the incident", "m2", "term 7", "Memory"},
		{"is paused", "m1", "paused, inferred leads term 7 Memory first", "stale"},
		{"is elected", "m1", "stale", "no table"},
		{"is acknowledged", "m1", "table-2 no table-3", "crashed"},
		{"is acknowledged", "m2", "table-2 table-3", "no table"},
		{"a wrong answer", "m1", "stale when asked", "leads"},
		{"a wrong answer", "m1", "no table-3", "paused"},
		{"is over", "m1", "table-2", "no table"},
	} {
		card := l.cardOf(t, l.frame(l.stopSaying(t, c.caption), storyDesktop), c.master)
		assert.Contains(t, card, c.has, c.caption)
		assert.NotContains(t, card, c.lacks, c.caption)
	}
	wrong := l.stopSaying(t, "a wrong answer")
	l.frame(wrong, storyDesktop).assertSays(t, []string{"table-3 is created", "sender inferred", "there is no table-3"})
	assert.Contains(t, l.cardOf(t, l.frame(wrong, storyPhone), "m1"), "no table-3")
	assert.NotContains(t, l.frame(1, storyDesktop).words(), "Client", "it is idle")
}

func TestAMasterIsSeenToLoadItsCatalog(t *testing.T) {
	l := storyIn(t, recorded+"kudu-3266-recorded")
	elected := l.stopSaying(t, "is elected")
	step := view.NewStep(*l.toStop(l.model(), elected-1), *l.toStop(l.model(), elected), storyDesktop, "")
	var seen []string
	const frame = 250_000
	for micros := int64(0); micros < step.Micros(); micros += frame {
		seen = append(seen, l.cardOf(t, pictureOf(new(step.Model(micros)), storyDesktop), "m2"))
	}
	assert.Regexp(t, `^m2 term 7\|.*(leads term 8 Memory loading\|m2 ){3}.*first table-0`, strings.Join(seen, "|"))
}

// The wall runs halfway between the members, so a cross near the receiver would lie beyond it.
func TestAVoteRequestOfACutOffMemberEndsAtTheWall(t *testing.T) {
	l := storyIn(t, "../../../../internal/testkit/capturetest/_recorded/trials/judged/12106-cured")
	p := l.frame(l.stopSaying(t, "m1 is cut off"), storyDesktop)
	places := map[string]draw.Point{}
	for _, place := range p.Places {
		places[l.Story.Trace.Node(place.Node).Name] = place.At
	}
	const crossRadius = 8
	cross := slices.IndexFunc(p.Ops, func(op draw.Op) bool { return op.Radius == crossRadius && op.At.X > 0 })
	require.GreaterOrEqual(t, cross, 0)
	assert.InDelta(t, (places["m1"].Y+places["m3"].Y)/2, p.Ops[cross].At.Y, 2)
}

func TestDetailsKeepsTheNodesOfAStory(t *testing.T) {
	const trials = "../../../../internal/testkit/capturetest/_recorded/trials/"
	for _, dir := range []string{recorded + "kudu-3266-recorded", recorded + "example-lost-tablets", trials + "judged/pair-cut"} {
		l := storyIn(t, dir)
		for stop := 1; stop <= len(l.Story.Stops); stop++ {
			m := l.toStop(l.model(), stop)
			m.AllMessages = true
			story, details := l.frame(stop, storyDesktop), pictureOf(m, storyDesktop)
			assert.Equal(t, story.servers(), details.servers(), "%s, stop %d", l.name(), stop)
			assert.ElementsMatch(t, story.troubles(), details.troubles(), "%s, stop %d", l.name(), stop)
		}
	}
}

// servers returns the nodes other than clients, from top to bottom and from left to right.
func (p *picture) servers() (all []trace.NodeID) {
	places := slices.DeleteFunc(slices.Clone(p.Places), func(place view.Place) bool { return place.Kind == trace.Client })
	slices.SortStableFunc(places, func(a, b view.Place) int { return cmp.Or(cmp.Compare(a.Kind, b.Kind), cmp.Compare(a.At.Y, b.At.Y)) })
	for _, place := range places {
		all = append(all, place.Node)
	}
	return all
}

// troubles returns the tags that say what is wrong with a node or is inferred about it.
func (p *picture) troubles() []string {
	return slices.DeleteFunc(p.words(), func(words string) bool { return words != "stale" && !strings.HasSuffix(words, ", inferred") })
}

// A post-mortem of an earlier release may have numbered stops. Those date a crash at the node's last line, and the
// chronicle when the others missed the node.
func TestANumberedStopShowsTheCrashThatItTells(t *testing.T) {
	logs := importLogs(t, recorded+"example-lost-tablets")
	played := storyboard.TellIncident(logs, logs.Report.MainIncident(0))
	for id, e := range played.Events {
		if e.Kind == trace.Crash {
			played.Header.Lesson.Stops[1].Event = trace.EventID(id)
		}
	}
	l := lessonOfTrace("numbered", played)
	l.Story = slide.OfLesson("", played)
	m := l.toStop(l.model(), l.stopSaying(t, "t1 and t3 went down"))
	assert.Len(t, pictureOf(m, storyDesktop).troubles(), 2)
	m.About = nil
	assert.Empty(t, pictureOf(m, storyDesktop).troubles(), "the chronicle has yet to show it")
}

func TestAPostMortemOfTheFirstChroniclesKeepsItsChart(t *testing.T) {
	page, err := os.ReadFile("../../../../cmd/tabletop/internal/e2e/testdata/post-mortems/8fa35f7e/post-mortem.html")
	require.NoError(t, err)
	text, err := postmortem.Trace(string(page))
	require.NoError(t, err)
	stored, err := trace.Read(strings.NewReader(text))
	require.NoError(t, err)

	l := lessonOfTrace("post-mortem", stored)
	l.Story = slide.OfLesson("", stored)
	assert.Regexp(t, `^Cluster m1 leads no leader m2 down m3 down `, strings.Join(l.frame(1, storyDesktop).words(), " "))
	for stop := range l.Story.Stops {
		l.assertNone(t, stop+1, storyDesktop, l.frame(stop+1, storyDesktop).Flaws())
	}
}

// FuzzChronicle draws and plays a trace whose chronicle somebody has edited.
func FuzzChronicle(f *testing.F) {
	logs := importLogs(f, recorded+"kudu-1353-recorded")
	l := storyOf("edited", logs, logs.Report.MainIncident(0))
	original := string(l.Story.Trace.Header.Chronicles)
	for _, edit := range [][2]string{
		{"", ""}, {`"tablet_server":true,`, ""}, {`"has_log"`, `"tablet_server"`}, {`"from":`, `"x":`}, {`"to":`, `"x":`},
		{`"at_us":`, `"at_us":-`}, {`"from_us":`, `"from_us":9`}, {`"kind":"`, `"kind":"wrong-answer","x":"`}, {`"chart"`, `"x"`},
	} {
		f.Add(strings.ReplaceAll(original, edit[0], edit[1]))
	}
	f.Fuzz(func(t *testing.T, text string) {
		edited := *l.Story.Trace
		edited.Header.Chronicles = []byte(text)
		shown := &lesson{Lesson: l.Lesson}
		shown.Story.Trace = &edited
		for stop := 2; stop <= len(l.Story.Stops); stop++ {
			step := view.NewStep(*shown.toStop(shown.model(), stop-1), *shown.toStop(shown.model(), stop), storyPhone, "")
			var list draw.List
			step.Draw(&list, step.Micros()/2)
			require.NotEmpty(t, list.Ops)
		}
	})
}
