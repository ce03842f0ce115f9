package narration

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine"
	"tabletop/engine/trace"
	"tabletop/internal/testkit/testsize"
	"tabletop/scenes"
	"tabletop/wasm/internal/inspect"
	"tabletop/wasm/internal/live"
	"tabletop/wasm/internal/protocol"
)

// sandbox is a live run with its narrator.
type sandbox struct {
	*Narrator
	t testing.TB
}

// findScene returns a built-in scene, or the tests' own if the name is that of a file.
func findScene(name string) (*scenes.Scene, error) {
	if !strings.HasSuffix(name, ".scene") {
		return scenes.Find(name)
	}
	text, err := os.ReadFile("../testdata/" + name)
	if err != nil {
		return nil, err
	}
	return scenes.Parse(name, text)
}

func openSandbox(t testing.TB, id string, settings ...string) sandbox {
	scene, err := findScene(id)
	require.NoError(t, err)
	var options scenes.Options
	for _, setting := range settings {
		key, value, _ := strings.Cut(setting, "=")
		options.Settings = append(options.Settings, trace.Setting{Key: key, Value: value})
	}
	script, err := scene.Run(options)
	require.NoError(t, err)
	run, err := live.Replay(script, script.Journal)
	require.NoError(t, err)
	run.Reach(script.End)
	return sandbox{Narrator: New(run, Options{First: trace.EventID(len(run.Events()))}), t: t}
}

// try gives a command, or waits for a duration.
func (s sandbox) try(line string) error {
	if duration, err := trace.ParseDuration(line); err == nil {
		s.runTo(s.trace.End() + duration)
		return nil
	}
	command, err := engine.ParseCommand(line)
	require.NoError(s.t, err)
	defer s.CatchUp()
	return s.run.Do(command)
}

func (s sandbox) play(lines ...string) {
	for _, line := range lines {
		require.NoError(s.t, s.try(line), line)
	}
}

func (s sandbox) runTo(at trace.Time) {
	s.run.Reach(engine.Position{At: at})
	s.CatchUp()
}

func (s sandbox) presentTimer() *protocol.Timer { return s.TimerAt(s.step.last, s.trace.End()) }

// transcript returns what a viewer reads, with the second line indented and a star before each new trouble. It leaves
// out news that lasts less than a frame.
func (s sandbox) transcript() string {
	const frame = 16_000
	var out strings.Builder
	var headline, aside string
	var troubles []string
	for i, b := range s.bulletins {
		at, news := s.trace.TimeOf(b.since), s.NewsAt(b.since, nil)
		if news == nil || i+1 < len(s.bulletins) && s.trace.TimeOf(s.bulletins[i+1].since)-at < frame {
			continue
		}
		if news.Main.Text != headline {
			headline, aside = news.Main.Text, ""
			fmt.Fprintf(&out, "%6.1f %s\n", float64(at)/1e6, headline)
		}
		if news.Aside != nil && news.Aside.Text != aside {
			aside = news.Aside.Text
			fmt.Fprintf(&out, "%6.1f     %s\n", float64(at)/1e6, aside)
		}
		before := troubles
		troubles = nil
		for _, t := range s.TroublesAt(b.since) {
			line := strings.TrimSuffix(fmt.Sprintf("%s %s [%s]", t.Text, t.Outlook, t.Repair), " []")
			troubles = append(troubles, line)
			if !slices.Contains(before, line) {
				fmt.Fprintf(&out, "%6.1f   * %s\n", float64(at)/1e6, line)
			}
		}
	}
	return out.String()
}

// Each case opens a sandbox with some settings, and gives commands. Rewrite with -rewrite.
func TestTranscripts(t *testing.T) {
	datadriven.RunTest(t, "testdata/transcripts.txt", func(t *testing.T, d *datadriven.TestData) string {
		var settings []string
		for _, arg := range d.CmdArgs {
			settings = append(settings, arg.String())
		}
		s := openSandbox(t, d.Cmd, settings...)
		s.play(strings.Split(d.Input, "\n")...)
		return s.transcript()
	})
}

func TestRoutineTrafficIsNotToldButTheUsersOwnRequestIs(t *testing.T) {
	for id, c := range map[string]struct {
		before  []string
		request string
	}{
		"kudu-live":    {request: "write orders 1"},
		"sandbox-etcd": {before: []string{"lead A", "2s", "workload x", "30s"}, request: "put y 1"},
	} {
		s := openSandbox(t, id)
		s.play(c.before...)
		told := func() []int {
			counts := []int{len(s.bulletins), len(s.changes), len(s.slowed)}
			if id == "kudu-live" {
				counts = append(counts, len(s.highlights))
			}
			return counts
		}
		before := told()
		s.play("30s")
		assert.Equal(t, before, told(), id)
		s.play(c.request, "1s")
		for i, count := range told() {
			assert.Greater(t, count, before[i], id)
		}
	}
}

func TestAFailoverAndARepairTakeFewStepsAndLittleSlowMotion(t *testing.T) {
	for _, script := range [][]string{
		{"crash ts-2", "310s"},
		{"pause ts-2", "30s"},
		{"crash M1", "30s"},
		{"crash M1", "crash M2", "50s"},
		{"split M2", "50s", "heal", "crash M2", "restart M2", "5s"},
	} {
		s := openSandbox(t, "kudu-live")
		changes, slowed := len(s.changes), len(s.slowed)
		s.play(script...)
		assert.LessOrEqual(t, len(s.changes)-changes, 12, script)
		assert.LessOrEqual(t, len(s.slowed)-slowed, 12, script)
	}
}

func TestTheHighlightsHaveTabletElectionsAndCopies(t *testing.T) {
	s := openSandbox(t, "kudu-live", "considered-failed=10s")
	before := len(s.Highlights())
	s.play("crash ts-2", "20s")
	var captions []string
	for _, h := range s.Highlights()[before:] {
		captions = append(captions, h.Caption)
	}
	assert.Regexp(t, `crashes.*now leads tablet 2.*copies tablet 1.*healthy again`, strings.Join(captions, " "))
	assert.LessOrEqual(t, len(captions), 12, captions)
}

// Lessons change members, rewrite disks and run old versions. The random moves in the sandboxes' tests do none of that.
func TestEveryLessonsRunCanBeTold(t *testing.T) {
	for _, outline := range scenes.Outlines() {
		isDrill := strings.HasPrefix(outline.ID, "drill") // A drill's run hides the cluster, and cannot be taken over.
		isSimulatedLesson := !isDrill && outline.Kind != scenes.Recorded && !outline.Sandbox
		if !isSimulatedLesson || !testsize.Takes(outline.ID, 3) {
			continue
		}
		t.Run(outline.ID, func(t *testing.T) {
			told := sandbox{Narrator: New(openSandbox(t, outline.ID).run, Options{}), t: t}.transcript()
			t.Log("\n" + told)
			assert.NotEmpty(t, told)
			assert.NotRegexp(t, `%!|[a-z]  | [.,]|tablet 0`, told, "a name is missing")
		})
	}
}

func BenchmarkReadingTenMinutes(b *testing.B) {
	s := openSandbox(b, "kudu-live")
	s.play("crash ts-2", "10m")
	for b.Loop() {
		New(s.run, s.options)
	}
	b.ReportMetric(float64(len(s.trace.Events)), "events")
}

func BenchmarkDraggingBack(b *testing.B) {
	s := openSandbox(b, "kudu-live")
	s.play("crash ts-2", "10m")
	for i := 0; b.Loop(); i++ {
		s.NewsAt(s.step.last-trace.EventID(i*997%len(s.trace.Events)), nil)
	}
}

func TestAStepTellsGossipAsABelief(t *testing.T) {
	s := openSandbox(t, "quiet-ring.scene")
	s.play("3s", "split node2", "30s")
	var steps []string
	for _, change := range s.changes {
		steps = append(steps, inspect.Happened(s.trace, change.Event))
	}
	assert.Contains(t, steps, "node4 now believes that node2 is down.")
}

func TestASpareNodeAddsNoNumberedStop(t *testing.T) {
	s := openSandbox(t, "quiet-ring.scene")
	require.NoError(t, s.try("crash node1"))
	require.Len(t, s.Highlights(), 1)
}
