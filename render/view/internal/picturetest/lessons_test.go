package picturetest

import (
	"bytes"
	"cmp"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"

	"tabletop/engine/trace"
	"tabletop/internal/export/storyboard"
	"tabletop/internal/testkit/testsize"
	"tabletop/render/slide"
	"tabletop/render/view"
	"tabletop/replay"
	"tabletop/replay/formats"
	"tabletop/replay/source"
	"tabletop/scenes"
)

// lesson is a played scene, with the frames that tests have drawn of its stops.
type lesson struct {
	storyboard.Lesson
	frames     map[frameKey]*picture
	frameModel *view.Model // frameModel draws all of frames, so that the trace is indexed only once.

}

func play(sc *scenes.Scene, o scenes.Options) (*lesson, error) {
	l, err := storyboard.Play(sc, o)
	if err != nil {
		return nil, err
	}
	return &lesson{Lesson: *l}, nil
}

// playedLessons has every lesson that playOnce has played. No test of this package runs in parallel.
var playedLessons = map[string]*lesson{}

// playOnce plays a scene, or returns the earlier result for the same text and options.
func playOnce(t testing.TB, sc *scenes.Scene, o scenes.Options) *lesson {
	t.Helper()
	o.Variant = cmp.Or(o.Variant, sc.DefaultVariant)
	key := fmt.Sprintf("%+v\n%s", o, sc.Text)
	if playedLessons[key] == nil {
		l, err := play(sc, o)
		require.NoError(t, err)
		playedLessons[key] = l
	}
	return playedLessons[key]
}

// catalogue has the built-in scenes, parsed once.
var catalogue = sync.OnceValue(scenes.Catalogue)

var oneLessonOfEachPicture = []string{
	"keeping-copies", "raft-leader-election", "raft-partition", "kudu-3266", "kudu-tablets", "kudu-1353-stuck-alter",
	"paxos-promises", "cassandra-echo-race", "kudu-3266-log",
}

// sceneNamed returns a built-in scene. A name such as "testdata/map" is a file of this package, for a picture that authors
// can ask for but no lesson shows.
func sceneNamed(t testing.TB, id string) *scenes.Scene {
	t.Helper()
	if strings.Contains(id, "testdata/") {
		text, err := os.ReadFile(id + ".scene")
		require.NoError(t, err)
		sc, err := scenes.Parse(id+".scene", text)
		require.NoError(t, err)
		return sc
	}
	i := slices.IndexFunc(catalogue(), func(sc *scenes.Scene) bool { return sc.ID == id })
	require.GreaterOrEqual(t, i, 0, "there is no scene %s", id)
	return catalogue()[i]
}

// allLessons returns every variant of every built-in scene.
func allLessons(t *testing.T) (all []*lesson) {
	for _, sc := range catalogue() {
		if testsize.IsShort(t) && !slices.Contains(oneLessonOfEachPicture, sc.ID) {
			continue
		}
		for _, v := range testsize.Sample(t, sc.Variants, 1) {
			all = append(all, playOnce(t, sc, scenes.Options{Variant: v.ID}))
		}
	}
	return all
}

// lessonNamed returns the default variant of a scene.
func lessonNamed(t testing.TB, id string) *lesson {
	return playOnce(t, sceneNamed(t, id), scenes.Options{})
}

// importLogs imports all files below a folder.
func importLogs(t testing.TB, dir string) *replay.Import {
	var files []source.File
	err := filepath.WalkDir(dir, func(path string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		content, err := os.ReadFile(path)
		file := source.File{Name: filepath.ToSlash(path), Size: int64(len(content)), ReaderAt: bytes.NewReader(content)}
		files = append(files, file)
		return err
	})
	require.NoError(t, err)
	o := formats.All()
	o.Stops, o.ReportNames = true, true
	logs, err := replay.Read(files, o)
	require.NoError(t, err)
	return logs
}

// lessonOfTrace returns a lesson without stops for an imported trace.
func lessonOfTrace(id string, t *trace.Trace) *lesson {
	run := &scenes.Run{Scene: &scenes.Scene{ID: id}}
	return &lesson{Lesson: storyboard.Lesson{Run: run, Story: slide.Story{Trace: t}}}
}

// storyOf returns an incident as a lesson.
func storyOf(id string, logs *replay.Import, incident int) *lesson {
	l := lessonOfTrace(fmt.Sprint(id, ", incident ", incident+1), storyboard.TellIncident(logs, incident))
	l.Story = slide.OfLesson(id, l.Story.Trace)
	return l
}

func (l *lesson) name() string { return l.Run.Scene.ID + " " + l.Run.Variant.ID }

func (l *lesson) model() *view.Model {
	t := l.Story.Trace
	return &view.Model{
		Cursor: t.Cursor(), Group: t.MainGroup(), Illegal: l.Story.Illegal,
		Wall: t.Header.Origin.Known, ActiveClientsOnly: !l.Run.Scene.Sandbox,
	}
}

func seek(m *view.Model, e trace.EventID) {
	m.Cursor.Seek(e)
	m.At = m.Cursor.Trace().TimeOf(e)
}

// stopSaying returns the number of the first stop whose caption contains a phrase, counted from 1. That stop must have
// happened.
func (l *lesson) stopSaying(t testing.TB, phrase string) int {
	t.Helper()
	for i, stop := range l.Story.Stops {
		if strings.Contains(stop.Caption, phrase) {
			require.Empty(t, stop.Instead, stop.Caption)
			return i + 1
		}
	}
	require.Failf(t, "no such stop", "no stop of %s says %q", l.name(), phrase)
	return 0
}

// toStop moves a model to stop n, counted from 1, and returns the model.
func (l *lesson) toStop(m *view.Model, n int) *view.Model {
	stops := l.Story.Stops
	m.Focus, m.About, m.Since = l.Story.Shown[n-1], &stops[n-1].Event, nil
	if n > 1 {
		m.Since = &stops[n-2].Event
	}
	seek(m, stops[n-1].Event)
	m.Settle()
	return m
}

// rangeMovement has the tests of Cassandra in which a node joins the ring.
const rangeMovement = "../../../../scenes/testdata/cassandra/range-movement"
