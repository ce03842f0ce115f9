package redact

import (
	"bytes"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace"
	"tabletop/internal/export/storyboard"
	"tabletop/internal/testkit/testsize"
	"tabletop/render/draw"
	"tabletop/render/slide"
	"tabletop/replay"
	"tabletop/replay/formats"
	"tabletop/replay/report"
	"tabletop/replay/source"
)

const recorded = "../../../scenes/recorded/"

func fileOf(name, text string) source.File {
	return source.File{Name: name, Size: int64(len(text)), ReaderAt: strings.NewReader(text)}
}

func importFiles(t *testing.T, files []source.File) *replay.Import {
	o := formats.All()
	o.Stops, o.ReportNames = true, true
	logs, err := replay.Read(files, o)
	require.NoError(t, err)
	return logs
}

// importLogs reads a folder of logs, after replacing the first text of each pair by the second.
func importLogs(t *testing.T, dir string, pairs ...string) *replay.Import {
	var files []source.File
	require.NoError(t, filepath.WalkDir(dir, func(path string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		content, err := os.ReadFile(path)
		files = append(files, fileOf(filepath.ToSlash(path), strings.NewReplacer(pairs...).Replace(string(content))))
		return err
	}))
	return importFiles(t, files)
}

func storyIn(logs *replay.Import) *trace.Trace {
	return storyboard.TellIncident(logs, logs.Report.MainIncident(0))
}

func stored(t *testing.T, story *trace.Trace) string {
	var text bytes.Buffer
	require.NoError(t, trace.Write(&text, story))
	return text.String()
}

func reopened(t *testing.T, story *trace.Trace) *trace.Trace {
	again, err := trace.Read(strings.NewReader(stored(t, story)))
	require.NoError(t, err)
	return again
}

// pictureAt draws a stop at a size from which Reduce takes no words.
func pictureAt(t *trace.Trace, stop int) *draw.List {
	story := slide.OfLesson("", t)
	return slide.Still{Story: &story, At: story.Behind(story.Stops[stop-1].Event)}.Bare(draw.Point{X: 1400, Y: 520})
}

func assertSamePictures(t *testing.T, story *trace.Trace, name string) {
	for i, stop := range story.Header.Lesson.Stops {
		reduced := reopened(t, Reduce(story, Shown{Stops: []int{i + 1}}))
		assert.Equal(t, stop.Caption, reduced.Header.Lesson.Stops[i].Caption)
		assert.True(t, assert.ObjectsAreEqual(pictureAt(excerpt(story), i+1), pictureAt(reduced, i+1)), "%s, stop %d", name, i+1)
	}
}

func TestThePicturesStayTheSame(t *testing.T) {
	testsize.NeedsFull(t)
	dirs, err := filepath.Glob(recorded + "*-*")
	require.NoError(t, err)
	require.NoError(t, filepath.WalkDir("../../testkit/capturetest", func(path string, entry fs.DirEntry, err error) error {
		if err == nil && entry.Name() == "truth.ndjson" {
			dirs = append(dirs, filepath.Dir(path))
		}
		return err
	}))
	incidents := 0
	for _, dir := range testsize.Share(dirs, 4) {
		logs := importLogs(t, dir)
		if main := logs.Report.MainIncident(0); main >= 0 {
			assertSamePictures(t, storyboard.TellIncident(logs, main), dir)
			incidents++
		}
	}
	assert.Greater(t, incidents, 3)
}

func TestANameThatAPictureShortensStays(t *testing.T) {
	story := storyIn(importLogs(t, recorded+"example-lost-tablets", "orders", "orders_of_all_customers_in_the_northern_region"))
	assertSamePictures(t, story, "long names")
}

func TestOnlyWhatTheStopsShowStays(t *testing.T) {
	story := storyIn(importLogs(t, recorded+"kudu-3266-recorded", "table-3", "payroll", `"c7"`, `"billing"`, "table-2", "4711"))
	whole, first := stored(t, story), stored(t, Reduce(story, Shown{Stops: []int{1}}))
	for _, text := range []string{
		"payroll", "billing", "127.0.0.21", "8326fd6e78e84f4bb9efad9554a558a6", // a table, a client, an address and an id
		"is paused for", "Becoming Leader", "clients.ndjson", // a sentence, a line and a file of other stops
		"12 wrong answers", "There was no running leader", // the summary, and another incident
	} {
		assert.True(t, strings.Contains(whole, text), text)
		assert.False(t, strings.Contains(first, text), text)
	}
	assert.True(t, strings.Contains(first, "table/4711"), "the first picture shows this table")

	all := Reduce(story, Shown{Account: true})
	assert.True(t, strings.Contains(stored(t, all), "payroll"))
	assert.False(t, strings.Contains(stored(t, all), "billing"), "no stop names this client")
	assert.Equal(t, report.ReadAccount(story.Header.Lesson.Account).Others, report.ReadAccount(all.Header.Lesson.Account).Others)
	assert.True(t, whole == stored(t, story), "the original is not changed")
}

func TestReducingAgainKeepsTheNodesApart(t *testing.T) {
	once := Reduce(storyIn(importLogs(t, recorded+"kudu-3266-recorded")), Shown{})
	twice := reopened(t, Reduce(once, Shown{Stops: []int{1}}))
	ids := map[string]bool{}
	for _, n := range twice.Nodes() {
		ids[n.ID] = true
	}
	assert.Len(t, ids, len(once.Nodes()))
	assert.Equal(t, pictureAt(once, 1), pictureAt(twice, 1))
}

func TestNumbersStayOnlyAsAmounts(t *testing.T) {
	w := newWords(excerpt(storyIn(importLogs(t, recorded+"kudu-3266-recorded"))), func(word string) bool { return word == "put" })
	assert.Equal(t, "3 250ms hidden-1/hidden-2 hidden-3=hidden-4 hidden-5:", w.in("3 250ms table/4711 key=5 10.0.0.7:7051:"))
	assert.Equal(t, "put hidden-2 = hidden-4", w.inRequest("put 4711 = 5"))
}

func TestALoggedErrorLeavesWithItsStop(t *testing.T) {
	story := storyIn(importLogs(t, recorded+"kudu-3266-recorded"))
	lesson := story.Header.Lesson
	line, account := lesson.Stops[1].Lines()[0], report.ReadAccount(lesson.Account)
	account.Parts[0].Error, account.Parts[0].ErrorRefs = "disk on fire", []report.Ref{{File: "/home/ana/" + line.File, Line: line.Line}}
	lesson.Account = account.Stored()

	saved := reopened(t, Reduce(story, Shown{Account: true}))
	assert.Contains(t, string(saved.Header.Lesson.Account), "disk on fire")
	assert.NotContains(t, string(saved.Header.Lesson.Account), "/home/ana")
	dropped := saved.Header.Lesson.Stops[1]
	saved.Header.Lesson.Stops = slices.Delete(saved.Header.Lesson.Stops, 1, 2)
	assert.NotContains(t, string(AfterDropping(saved, []trace.Stop{dropped}).Header.Lesson.Account), "disk on fire")
}

// elections returns the logs of three members of etcd that elect another leader every 20 seconds.
func elections(count int) (files []source.File) {
	ids, logs := []string{"1a2b3c4d5e6f7081", "2b3c4d5e6f708192", "3c4d5e6f708192a3"}, make([]strings.Builder, 3)
	for term := 2; term < count+2; term++ {
		at, winner := time.Date(2026, 1, 1, 0, 0, 20*term, 0, time.UTC), term%3
		log := func(member int, format string, args ...any) {
			at = at.Add(time.Millisecond)
			fmt.Fprintf(&logs[member], `{"level":"info","ts":%q,"logger":"raft","caller":"etcdserver/zap_raft.go:77","msg":%q}`+"\n",
				at.Format("2006-01-02T15:04:05.000000Z"), fmt.Sprintf(format, args...))
		}
		log(winner, "%s is starting a new election at term %d", ids[winner], term-1)
		log(winner, "%s became candidate at term %d", ids[winner], term)
		for _, voter := range []int{(winner + 1) % 3, (winner + 2) % 3} {
			log(winner, "%s [logterm: 1, index: 9] sent MsgVote request to %s at term %d", ids[winner], ids[voter], term)
			log(voter, "%s became follower at term %d", ids[voter], term)
			log(voter, "%s [logterm: 1, index: 9, vote: 0] cast MsgVote for %s [logterm: 1, index: 9] at term %d", ids[voter], ids[winner], term)
			log(winner, "%s received MsgVoteResp from %s at term %d", ids[winner], ids[voter], term)
		}
		log(winner, "%s became leader at term %d", ids[winner], term)
		for member, id := range ids {
			log(member, "raft.node: %s elected leader %s at term %d", id, ids[winner], term)
		}
	}
	for i := range logs {
		files = append(files, fileOf(fmt.Sprintf("m%d.log", i), logs[i].String()))
	}
	return files
}

func TestALongIncidentKeepsItsStopsWithFewEvents(t *testing.T) {
	testsize.NeedsFull(t)
	story := storyIn(importFiles(t, elections(6000)))
	require.Greater(t, len(excerpt(story).Events), mostEvents)
	reduced := reopened(t, Reduce(story, Shown{Account: true}))
	assert.Less(t, len(reduced.Events), mostEvents/10)
	require.Len(t, reduced.Header.Lesson.Stops, len(story.Header.Lesson.Stops))
	for i, stop := range story.Header.Lesson.Stops {
		assert.Equal(t, stop.Caption, reduced.Header.Lesson.Stops[i].Caption)
		assert.True(t, assert.ObjectsAreEqual(pictureAt(story, i+1), pictureAt(reduced, i+1)), "stop %d", i+1)
	}
}
