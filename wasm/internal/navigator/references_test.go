package navigator

import (
	"bytes"
	"fmt"
	"io/fs"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/internal/testkit/capturetest"
	"tabletop/internal/testkit/testsize"
	"tabletop/render/draw"
	"tabletop/render/reference"
	"tabletop/replay/source"
	"tabletop/scenes"
	"tabletop/wasm/internal/output"
	"tabletop/wasm/internal/protocol"
)

func TestWhatASentenceNamesIsDrawnAfterItsCause(t *testing.T) {
	testsize.NeedsFull(t)
	t.Run("lessons", func(t *testing.T) {
		for _, sc := range scenes.Catalogue() {
			isExercise := sc.Sandbox || sc.IsDrill() || sc.Challenge != nil
			isLesson := !sc.Unlisted && !isExercise && sc.Kind != scenes.Recorded
			if !isLesson {
				continue
			}
			s := inLearn(t, sc.ID)
			assert.Empty(t, unseenInStops(t, s), sc.ID)
			assert.NotEmpty(t, phrasesOfStops(s), sc.ID)
		}
	})
	t.Run("the reload that empties a master's map", func(t *testing.T) {
		testsize.NeedsFull(t)
		s := inLearn(t, "kudu-1353-stuck-alter")
		mustDo(t, s, script{Type: "open", Scene: "kudu-1353-stuck-alter", Variant: "no-missed-report"})
		require.Equal(t, "no-missed-report", s.Session().Data().Run.Variant.ID)
		assert.Empty(t, unseenInStops(t, s))
	})
	t.Run("sandboxes", func(t *testing.T) {
		checked := 0
		for _, scene := range []string{"kudu-live", "sandbox-etcd", "sandbox", "cassandra-live"} {
			for seed := range testsize.Seeds[uint64](2) {
				unseen, count := unseenInSandbox(t, scene, seed)
				assert.Empty(t, unseen, "%s, seed %d", scene, seed)
				checked += count
			}
		}
		assert.Positive(t, checked)
	})
	t.Run("incidents", func(t *testing.T) {
		recordings := []string{
			"trials/judged/heartbeats-failover", "trials/judged/cut-then-kill-again", "trials/kudu/failover", "trials/kudu/kill",
			"trials/kudu-cuts/leader-cut", "trials/kudu-cuts/master-link", "trials/kudu-cuts/heartbeats-cut",
			"recovery/kudu/only-master",
			"captures/etcd-faults/partial-3.4", "captures/etcd-faults/kill-pause-3.4", "trials/cassandra/pause",
		}
		for _, recording := range recordings {
			assert.Empty(t, unseenInStops(t, watchingRecording(t, recording)), recording)
		}
	})
}

// The test above checks only the words that are bound. These sentences name things that must be drawn, so they must be bound.
func TestSentencesThatWentWrongAreBound(t *testing.T) {
	testsize.NeedsFull(t)
	for scene, phrases := range map[string][]string{
		"cassandra-echo-race":   {"reply", "sells the bicycle", "out of date"},
		"kudu-3266":             {"heartbeats", "their timeouts", "the question"},
		"kudu-1353-stuck-alter": {"a report", "the map"},
	} {
		assert.Subset(t, phrasesOfStops(inLearn(t, scene)), phrases, scene)
	}
}

func TestTheStopsOfKudusLogsShowWhatTheySay(t *testing.T) {
	testsize.NeedsFull(t)
	wordsAt := func(recording, caption string) []string {
		s := watchingRecording(t, recording)
		i := slices.IndexFunc(s.Lesson().Stops, func(stop protocol.Stop) bool { return strings.HasPrefix(stop.Caption, caption) })
		require.NotEqual(t, -1, i, caption)
		seekPosition(t, s, i+1)
		return drawnTexts(s)
	}
	assert.Contains(t, wordsAt("trials/kudu-cuts/heartbeats-cut", "t3 could not reach m3"), "cut, inferred")
	assert.Contains(t, wordsAt("trials/kudu-cuts/leader-isolated", "The leader m2 is cut off"), "orders", "it keeps its memory")
	assert.NotContains(t, wordsAt("trials/kudu-cuts/leader-isolated", "m1 is elected"), "candidate", "m3 has voted for m1")
}

func TestTheCheckOfSentencesNoticesWhatIsWrong(t *testing.T) {
	text := sceneText(t, "kudu-1353-stuck-alter")
	for _, c := range []struct{ old, wrong, want string }{
		{`"the alter" message M1 any alter schema since changing`, `"the alter" message M3 any alter schema`, "“the alter” is never drawn"},
		{`"gives up" answer`, `"gives in" answer`, "“gives in” is in no sentence"},
		// This server reports only after another one has filled in the leader.
		{`"a report" message third M1 report since late`, `"a report" message ts-1 M1 report since late`, "before its cause"},
	} {
		require.Contains(t, text, c.old)
		s := inLearn(t, "soft-state")
		file := protocol.File{Name: "own.scene", Text: strings.Replace(text, c.old, c.wrong, 1)}
		mustDo(t, s, script{Type: "open", Files: []protocol.File{file}})
		assert.Contains(t, strings.Join(unseenInStops(t, s), "\n"), c.want)
		if testsize.IsShort(t) {
			break
		}
	}
}

func sceneText(t *testing.T, id string) string { return output.SceneSource(inLearn(t, id).Session()) }

func phrasesOfStops(s *Navigator) (phrases []string) {
	for _, stop := range s.Session().Data().Run.Stops {
		for _, subject := range slices.Concat(stop.Focus().Subjects, stop.Focus().Played) {
			if subject.Phrase != "" {
				phrases = append(phrases, subject.Phrase)
			}
		}
	}
	return phrases
}

func refersTo(references []protocol.Reference, phrase string) bool {
	return slices.ContainsFunc(references, func(r protocol.Reference) bool { return r.Words == phrase })
}

// unseenInStops plays every step of the open run, and returns a complaint for each word that the viewer cannot follow.
func unseenInStops(t *testing.T, s *Navigator) (complaints []string) {
	for i, stop := range s.Session().Data().Run.Stops {
		complain := func(format string, args ...any) {
			complaints = append(complaints, fmt.Sprintf("stop %d: ", i+1)+fmt.Sprintf(format, args...))
		}
		startStepTo(t, s, i+1)
		during, focus := s.Session().Display.References(), stop.Focus()
		for _, early := range valuesBeforeTheirCauses(s, focus) {
			complain("“%s” appears before its cause", early)
		}
		atStop := s.Session().Display.References()
		for k, subject := range slices.Concat(focus.Subjects, focus.Played) {
			switch passes := k >= len(focus.Subjects); {
			case subject.Phrase == "":
			case !reference.In(stop.Caption+"\n"+stop.Watch+"\n"+stop.Note, subject.Phrase):
				complain("“%s” is in no sentence", subject.Phrase)
			case passes && !refersTo(during, subject.Phrase), !passes && !refersTo(atStop, subject.Phrase):
				complain("“%s” is never drawn", subject.Phrase)
			}
		}
	}
	return complaints
}

// valuesBeforeTheirCauses plays the step that has begun to its end. It returns the phrases of the values that a message
// has changed before any of the messages was drawn that the stop shows arriving at the same node.
func valuesBeforeTheirCauses(s *Navigator, focus query.Focus) (phrases []string) {
	t, subjects := s.Session().Trace(), slices.Concat(focus.Subjects, focus.Played)
	from := s.Session().Player.Cursor().Event()
	awaitsCause := map[trace.NodeID]bool{}
	for _, subject := range subjects {
		if subject.Kind == query.MessageSubject && subject.Event > from && subject.Phrase != "" {
			awaitsCause[subject.Peer] = true
		}
	}
	first := valuesOf(s, subjects)
	for now := int64(1); s.isMoving(); now += filmMicros {
		s.Tick(now)
		m, layout, _ := s.Session().Display.OnStage()
		for _, drawn := range m.References(layout) {
			for _, subject := range subjects {
				if subject.Kind == query.MessageSubject && subject.Phrase == drawn.Words {
					delete(awaitsCause, subject.Peer)
				}
			}
		}
		for i, value := range valuesOf(s, subjects) {
			isByMessage := value.Source > from && query.MessageOf(t, value.Source) != trace.NoEvent
			if awaitsCause[subjects[i].Node] && isByMessage && value.Text != first[i].Text {
				phrases = append(phrases, subjects[i].Phrase)
				delete(awaitsCause, subjects[i].Node)
			}
		}
	}
	return phrases
}

// valuesOf returns for each subject the cell that the picture has for it, or else the zero value.
func valuesOf(s *Navigator, subjects []query.Subject) []trace.Cell {
	m, _, _ := s.Session().Display.OnStage()
	values := make([]trace.Cell, len(subjects))
	for i, subject := range subjects {
		if subject.Kind != query.CellSubject || subject.Phrase == "" {
			continue
		}
		for _, cell := range m.Cursor.Node(subject.Node).Cells {
			drawn := query.Subject{Kind: query.CellSubject, Node: subject.Node, Shelf: cell.Shelf, Name: s.Session().Trace().Text(cell.Key)}
			if subject.Includes(drawn) && s.Session().Trace().Text(cell.Text) != vocab.Unknown { // An unknown value is drawn as an empty slot.
				values[i] = cell
			}
		}
	}
	return values
}

// unseenInSandbox makes random moves in a playing sandbox. It returns a complaint for each word of the narration that
// refers to nothing, and how many it has checked.
func unseenInSandbox(t *testing.T, scene string, seed uint64) (complaints []string, checked int) {
	const moves, framesOfMove, frame = 8, 60, 250_000
	v, random := viewer{inLearn(t, scene), t}, rand.New(rand.NewPCG(seed, 2))
	v.wait(5_000_000)
	now := int64(1)
	for range moves {
		v.randomMove(random)
		for range framesOfMove {
			now += frame
			v.Tick(now)
			frameOf(v.Navigator)
			state := v.ShortState()
			if state.News == nil || v.Session().Transport.Frame().Leg != nil {
				continue
			}
			text := state.News.Main.Text
			if state.News.Aside != nil {
				text += "\n" + state.News.Aside.Text
			}
			m, _, _ := v.Session().Display.OnStage()
			for _, subject := range m.Focus.Subjects {
				checked++
				complaint := fmt.Sprintf("“%s” in %q", subject.Phrase, text)
				isSeen := reference.In(text, subject.Phrase) && refersTo(v.Session().Display.References(), subject.Phrase)
				if !isSeen && !slices.Contains(complaints, complaint) {
					complaints = append(complaints, complaint)
				}
			}
		}
	}
	return complaints, checked
}

// randomMove takes an action from the menu of a node, as the page does.
func (v viewer) randomMove(random *rand.Rand) {
	nodes := v.ShortState().Nodes
	if offered := v.Session().Menus().Common(nodes[random.IntN(len(nodes))].ID); len(offered) > 0 {
		// A refused action is part of the game.
		_ = v.try(script{Type: "act", Text: offered[random.IntN(len(offered))].Command, Animate: true})
	}
	v.do(script{Type: "play"})
}

// watchingRecording returns a session that plays the main incident of a recording.
func watchingRecording(t *testing.T, recording string) *Navigator {
	var files []source.File
	err := filepath.WalkDir(capturetest.Path(t, recording), func(path string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		content, err := os.ReadFile(path)
		files = append(files, source.File{Name: filepath.ToSlash(path), Size: int64(len(content)), ReaderAt: bytes.NewReader(content)})
		return err
	})
	require.NoError(t, err)
	s := emptyInDetails()
	s.Arrange(draw.Point{X: 1280, Y: 468}, draw.Rect{}, 0)
	mustDo(t, s, script{Type: "learn", On: true}, script{Type: "open", Logs: importFiles(t, files).giveTo(t, s)})
	require.NoError(t, watch(s, s.View().Incident))
	return s
}
