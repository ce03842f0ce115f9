package navigator

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/internal/testkit/testsize"
	"tabletop/render/draw"
	"tabletop/scenes"
	"tabletop/wasm/internal/output"
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/runs"
)

func (v viewer) narration() (captions []string) {
	for _, stop := range v.Session().Data().Stops {
		if stop.Line != 0 {
			captions = append(captions, stop.Caption)
		}
	}
	if r, isLive := v.Session().Run.(*runs.Live); isLive {
		for _, moment := range r.Moments() {
			if !moment.Opens || len(captions) == 0 {
				captions = append(captions, strings.Join(strings.Fields(moment.Caption), " "))
			}
		}
	}
	return captions
}

// savedLesson saves the run and opens the file, which has to be a lesson with the same trace.
func (v viewer) savedLesson() viewer {
	v.t.Helper()
	text := output.SceneFile(v.Session())
	again := open(v.t, script{Files: []protocol.File{{Name: "saved.scene", Text: text}}})
	require.False(v.t, again.Session().Tree.Scene.Sandbox, text)
	require.Empty(v.t, again.Session().Data().Deviations(), text)
	require.Equal(v.t, v.State().TraceHash, again.State().TraceHash)
	return again
}

func TestASavedSandboxPlaysAsALesson(t *testing.T) {
	for id, commands := range map[string][]string{
		"sandbox":        {"5s", "split A", "create-table t", "40s", "heal", "pause leader", "5s"},
		"kudu-live":      {"5s", "create-table t", "2s", "crash leader", "5s", "scan t", "2s"},
		"sandbox-etcd":   {"3s", "put x 1", "1s", "crash leader", "3s", "get x", "1s"},
		"cassandra-live": {"1s", "insert 0 blue", "1s", "crash node2", "30s"},
	} {
		t.Run(id, func(t *testing.T) {
			v := open(t, script{Scene: id})
			v.script(commands...)
			again := v.savedLesson()
			require.Equal(t, v.narration(), again.narration())
			for _, caption := range v.narration()[1:] { // The first stop is the opening picture.
				again.do(script{Type: "step"})
				assert.Equal(t, caption, again.ShortState().Caption)
			}
			assert.Equal(t, v.narration(), again.savedLesson().narration(), "saved once more")
			assert.NotContains(t, output.SceneText(v.Session()), "\nstop ", "other seeds would wait for the stops of this one")
		})
	}
}

func TestASavedStopFailsWhenItsCaptionIsNoLongerTrue(t *testing.T) {
	v := open(t, script{Scene: "sandbox-etcd"})
	v.script("3s", "put x 1", "1s", "get x", "1s")
	edited, err := scenes.Parse("saved.scene", []byte(strings.Replace(output.SceneFile(v.Session()), "\nput x 1", "\nput x 2", 1)))
	require.NoError(t, err)
	run, err := edited.Run(scenes.Options{})
	require.NoError(t, err)
	assert.False(t, run.Stops[len(run.Stops)-1].Occurred)
}

func TestASavedLessonKeepsItsStops(t *testing.T) {
	t.Parallel()
	for _, sc := range scenes.Catalogue() {
		if sc.Sandbox || sc.IsDrill() || sc.Kind == scenes.Recorded {
			continue
		}
		t.Run(sc.ID, func(t *testing.T) {
			testsize.NeedsFullExcept(t, "kudu-3266", "paxos-promises")
			v := open(t, script{Scene: sc.ID, Variant: sc.Variants[len(sc.Variants)-1].ID})
			assert.Equal(t, v.narration(), v.savedLesson().narration())

			v = open(t, script{Scene: sc.ID})
			v.do(script{Type: "seek", Step: new(min(3, sc.Steps()))})
			v.script("annotate taken over", "3s")
			assert.Equal(t, v.narration(), v.savedLesson().narration())
		})
	}
}

func TestAUsersTextStaysTextInASavedScene(t *testing.T) {
	v := open(t, script{Scene: "sandbox-etcd"})
	v.script("3s", "annotate {leader} {{ } and <b>\n-- notes --\nwithin 1s {")
	for _, word := range []string{"and", "within", "to", "by", "since"} {
		v.script("put "+word+" "+word, "1s", "get "+word, "1s")
	}
	assert.Contains(t, strings.Join(v.narration(), " "), "{leader}")
	assert.Equal(t, v.narration(), v.savedLesson().narration())
}

func TestALongNarrationEndsAtTheLimitOfAFile(t *testing.T) {
	testsize.NeedsFull(t)
	v := open(t, script{Scene: "sandbox-etcd"})
	v.script("3s")
	v.script(slices.Repeat([]string{"put x 1", "20ms"}, 450)...)
	assert.Contains(t, output.SceneSource(v.savedLesson().Session()), "# Later moments have no stops")
}

func TestASavedSceneCanGoOnAsASandbox(t *testing.T) {
	v := openSandbox(t, nil)
	v.script("5s", "crash A", "5s")
	text := strings.Replace(output.SceneFile(v.Session()), "# mode", "mode", 1)
	again := open(t, script{Files: []protocol.File{{Name: "saved.scene", Text: text}}})
	v.script("restart A", "1s")
	again.script("restart A", "1s")
	assert.Equal(t, v.State().TraceHash, again.State().TraceHash)
}

// missingSubjects returns what the captions of a saved lesson are about, and their pictures lack.
func (v viewer) missingSubjects() (missing []string) {
	node, figure := regexp.MustCompile(`\b(?:ts-\d|M\d|node\d|[ABC])\b`), regexp.MustCompile(`\d (m?s|failed)|✗`)
	key, healthy := regexp.MustCompile(`^Client ask\w+ .* key (\d)`), regexp.MustCompile(`[Tt]ablets? (\d).* healthy again`)
	dropped := regexp.MustCompile(`drops “(.*?)”`)
	v.do(script{Type: "learn", On: true})
	v.Arrange(draw.Point{X: 1280, Y: 468}, draw.Rect{}, 0)
	for i, position := range v.Session().Data().Path() {
		stop := v.Session().Data().Stops[position-1]
		v.stop(i + 1)
		frameOf(v.Navigator)
		var drawn []string
		for _, op := range v.pictureOnStage().List.Ops {
			drawn = append(drawn, op.String)
		}
		picture := strings.Join(slices.Compact(drawn), " | ")
		m, _, _ := v.Session().Display.OnStage()
		check := func(holds bool, what string) {
			if !holds {
				missing = append(missing, fmt.Sprintf("%q lacks %s: %s", stop.Caption, what, picture))
			}
		}
		if strings.Contains(stop.Caption, "stopped for") || m.Focus.Diagram == query.TimelineDiagram {
			check(figure.MatchString(picture), "the timeline")
			continue
		}
		check(strings.Contains(picture, node.FindString(stop.Caption)), "its node")
		for _, what := range undrawnClaims(stop, picture, m.Cursor.Trace()) {
			check(false, what)
		}
		if words := dropped.FindStringSubmatch(stop.Caption); words != nil && m.Focus.Diagram == query.LogDiagram {
			check(strings.Contains(picture, words[1]), "the dropped entry")
		}
		check(!strings.Contains(stop.Caption, " no quorum ") || !slices.Contains(drawn, "a quorum"), "the lack of a quorum")
		if words := key.FindStringSubmatch(stop.Caption); words != nil {
			call := m.Cursor.Event()
			for events := m.Cursor.Trace().Events; events[call].Kind != trace.Invoke && events[call].Kind != trace.Return; {
				call--
			}
			check(m.Focus.Tablet == words[1] && !vocab.FromWorkload(m.Cursor.Trace(), call), "its request")
		}
		if words := healthy.FindStringSubmatch(stop.Caption); words != nil {
			isThatTablet := func(h *query.TabletHistory) bool { return strconv.Itoa(h.Number) == words[1] }
			tablets := m.State().AllTablets().All
			status, _ := tablets[slices.IndexFunc(tablets, isThatTablet)].At(m.Cursor.Event())
			check(status.Health == query.Healthy, "a healthy tablet")
		}
		for _, subject := range stop.Focus().Subjects {
			check(subject.Phrase == "" || refersTo(v.Session().Display.References(), subject.Phrase), "“"+subject.Phrase+"”")
		}
	}
	return missing
}

var (
	missedEntries = regexp.MustCompile(`the (\d+) entries that it missed`)
	storedValue   = regexp.MustCompile(`set (x) to (\w+), and it is stored`)
	higherBallot  = regexp.MustCompile(`[Ii]ts (ballot \d+) is higher`)
	countsAsDown  = regexp.MustCompile(`^(node\d) has stopped hearing`)
)

// undrawnClaims returns what a caption names and its picture lacks, and the highlights that the caption does not explain.
func undrawnClaims(stop scenes.Stop, picture string, t *trace.Trace) (all []string) {
	for _, s := range stop.Focus().Subjects {
		isOfNode := s.Kind == query.NodeSubject || s.Kind == query.CellSubject
		if isOfNode && !strings.Contains(stop.Caption, t.Node(s.Node).Name) {
			all = append(all, "a reason to highlight "+t.Node(s.Node).Name)
		}
	}
	if words := missedEntries.FindStringSubmatch(stop.Caption); words != nil && !strings.Contains(picture, "“"+words[1]+" ") {
		all = append(all, "the missed entries")
	}
	if words := countsAsDown.FindStringSubmatch(stop.Caption); words != nil {
		if !strings.Contains(picture, words[1]+" counts it as down") && !strings.Contains(picture, words[1]+" thinks: down") {
			all = append(all, "the belief")
		}
	}
	if words := storedValue.FindStringSubmatch(stop.Caption); words != nil && !strings.Contains(picture, words[1]+" = "+words[2]+" is") {
		all = append(all, "the client's own answer")
	}
	if words := higherBallot.FindStringSubmatch(stop.Caption); words != nil && !strings.Contains(picture, words[1]) {
		all = append(all, "the ballot")
	}
	if strings.Contains(stop.Caption, " had kept ") && !strings.Contains(picture, "| hints") {
		all = append(all, "the delivery of the hints")
	}
	isAnswer := func(s query.Subject) bool { return s.Kind == query.AnswerSubject }
	if strings.Contains(stop.Caption, "was told of a timeout") && !slices.ContainsFunc(stop.Focus().Subjects, isAnswer) {
		all = append(all, "the answer")
	}
	return all
}

func TestATrainersSessionIsSavedWithWhatEachStopNames(t *testing.T) {
	for scene, c := range map[string]struct {
		moves []string
		story string
	}{
		"sandbox-etcd": {
			[]string{"3241189us", "workload x steady within=5s", "1665400us", "crash A", "8376721us", "restart A", "4786ms", "split B", "8s"},
			`(?s)900 ms, but single requests waited up to 5 s.*A catches up.*The run ends here.* \d+ failed.$`,
		},
		"kudu-live": {
			[]string{"4s", "crash ts-1", "6s", "pause ts-2", "2200ms", "restart ts-1", "resume ts-2", "67ms", "split M1",
				"create-table table-1 replicas=3", "4s"},
			`Tablet 1 has a majority again, now that ts-1 is back and ts-2 is awake again`,
		},
		"cassandra-live": {
			[]string{"6s", "crash node3", "4335ms", "pause node4", "6s", "insert 0 blue commit=quorum", "7s", "split node4", "2s",
				"insert 0 green at=node1 commit=quorum", "insert 0 yellow at=node2 commit=quorum", "1300ms"},
			`(?s)no quorum.*The cards now show key 0.*counts it as down.*The run ends here.* \d+ failed`,
		},
	} {
		t.Run(scene, func(t *testing.T) {
			v := viewer{inLearn(t, scene), t}
			v.script(c.moves...)
			saved := v.savedLesson()
			assert.Regexp(t, c.story, strings.Join(saved.narration(), "\n"))
			assert.Empty(t, saved.missingSubjects())
		})
	}
}

func TestEveryStopOfASavedSceneHasItsSubjectInItsPicture(t *testing.T) {
	testsize.NeedsFull(t)
	for scene, opening := range map[string][]string{
		"kudu-live":      {"crash ts-2", "305s"},
		"sandbox-etcd":   slices.Concat(steadyEtcd, []string{"pause A", "8s", "resume A", "1s"}),
		"cassandra-live": {"crash node2 node3", "3s", "insert 0 red", "4s", "restart node2 node3", "12s"},
	} {
		for seed := range testsize.Seeds[uint64](2) {
			v, random := viewer{inLearn(t, scene), t}, rand.New(rand.NewPCG(seed, 2))
			if seed == 0 || scene == "sandbox-etcd" {
				v.script(opening...)
			}
			for range 8 {
				v.randomMove(random)
				v.wait(trace.Time(random.Int64N(12e6)))
			}
			saved := v.savedLesson()
			assert.Equal(t, v.narration(), saved.narration(), "%s, seed %d", scene, seed)
			for _, missing := range saved.missingSubjects() {
				t.Errorf("%s, seed %d: %s", scene, seed, missing)
			}
		}
	}
}

func TestASavedSceneOpensOnTheClusterBeforeTheFirstAction(t *testing.T) {
	v := viewer{inLearn(t, "kudu-live"), t}
	v.script("2s", "crash ts-2", "3s")
	saved := v.savedLesson()
	saved.do(script{Type: "learn", On: true})
	m, _, _ := saved.Session().Display.OnStage()
	require.Len(t, m.State().AllTablets().All, 3)
	for _, tablet := range m.State().AllTablets().All {
		status, exists := tablet.At(m.Cursor.Event())
		assert.True(t, exists && status.Health == query.Healthy)
	}
	saved.do(script{Type: "next"})
	assert.Contains(t, saved.ShortState().Caption, "ts-2 crashes")
}
