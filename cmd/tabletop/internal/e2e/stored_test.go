//go:build e2e

package e2e

import (
	"cmp"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/scenes/chapter"
)

func readText(t *testing.T, file string) string {
	t.Helper()
	text, err := os.ReadFile(file)
	require.NoError(t, err)
	return string(text)
}

func TestStoredFilesKeepTheirStops(t *testing.T) {
	t.Parallel()
	eachStored(t, "*/*/stops.json", func(t *testing.T, dir string) {
		var files map[string][]any
		readJSON(t, dir+"stops.json", &files)
		require.NotEmpty(t, files)
		keepsStops(t, dir, files)
	})
}

// eachStored runs a subtest for the folder of each stored file that matches a pattern. The folder ends with a slash.
func eachStored(t *testing.T, pattern string, test func(t *testing.T, dir string)) {
	files, err := filepath.Glob("testdata/" + pattern)
	require.NoError(t, err)
	require.NotEmpty(t, files)
	for _, file := range files {
		dir := filepath.ToSlash(filepath.Dir(file)) + "/"
		t.Run(strings.TrimPrefix(dir, "testdata/"), func(t *testing.T) {
			t.Parallel()
			test(t, dir)
		})
	}
}

// keepsStops opens files of a release in the page, and compares the state at each stop.
func keepsStops(t *testing.T, dir string, files map[string][]any) {
	p := learner(t, "#scene=keeping-copies", 1280, 720)
	for name, stops := range files {
		text := readText(t, dir+name)
		require.Empty(t, p.do(fmt.Sprintf(`{type: "open", files: [{name: %q, text: %q}]}`, name, text)))
		if p.is(`tabletop.state().screen === "incident"`) {
			require.Empty(t, p.do(`{type: "next"}`))
		}
		for i, want := range stops {
			require.Empty(t, p.do(fmt.Sprintf(`{type: "seek", step: %d}`, i+1)))
			var got any
			p.run(evaluate(`tabletop.state()`, &got))
			keeps(t, name, want, got)
		}
	}
	p.quiet()
}

func TestStoredStoriesKeepTheirStopsAndEdits(t *testing.T) {
	t.Parallel()
	eachStored(t, "*/*/stories.json", keepsStories)
}

func keepsStories(t *testing.T, dir string) {
	var files map[string][]any
	readJSON(t, dir+"stories.json", &files)
	require.NotEmpty(t, files)
	p := learner(t, "#scene=keeping-copies", 1280, 720)
	for name, stops := range files {
		require.NotEmpty(t, stops)
		require.Empty(t, p.give(name, readText(t, dir+name)))
		for i, want := range stops {
			if i > 0 || p.is(`tabletop.state().screen === "incident"`) {
				require.Empty(t, p.do(`{type: "next"}`))
			}
			var got any
			p.run(evaluate(`tabletop.state()`, &got))
			keeps(t, name, want, got)
		}
	}
	p.quiet()
}

// corrected maps each hash or time that an earlier release stored wrongly to the value that is expected now.
var corrected = map[string]string{
	// A tablet is unavailable until it has a leader again. The release ended its outage when it had a majority.
	"2026-12-30T11:03:49.943581000Z": "2026-12-30T11:03:50.100553000Z",
	// In the release, maintenance mode was a list that tablets' leaders read. Masters now store it in the catalog,
	// which adds events.
	"t1-d8ad24c53a63ecbe5e9c0e895c9898050df0a6a2accfede34f923535f5832c8b": "t1-6265c95ea47cbd69f07d4e7deb311914a3b92a3abf075e1af7132181253787cf",
	"t1-e8be57112689b90f02a4fd3955cb15a63344cb3845f088d0ee1362daa6b23db5": "t1-2d003531a75f6e775eaad5e9c7b26264e6ca6701ef455cadc435d5e01bca7eef",
	"t1-a37fd9d4adbd67255d0fd08bdcaf034c965499f8d1f61d6cf154ae0aa58a48ee": "t1-027c78d1dd6976ab0dcbea992d86d47c7d65a314b17dd68ee02e3c6d8d0a9b03",
}

// releasedNumber is the value that a release gave to a field.
type releasedNumber struct {
	field string
	value float64
}

// recounted has today's event counts and last stops' times for the corrected runs.
var recounted = map[releasedNumber]float64{
	{"events", 9694}: 9700, {"at_us", 73774185}: 73774828,
	{"events", 22327}: 22354, {"at_us", 73761496}: 73762809,
	{"events", 12291}: 12318, {"at_us", 73773485}: 73773434,
}

// reworded maps the released texts of one question about a race to today's. Its options keep their order, so old
// guesses keep their grades.
var reworded = map[string]string{
	"The client now opens table-1. What is it told first?": "The client now opens table-1. " +
		"Can it be told that there is no such table?",
	"A answers: there is no table-1.":   "Yes, if A reads the question first.",
	"A leader answers: table-1 exists.": "No, it is told that table-1 exists.",
}

// renamed lists the nodes that a release named with letters, and that are now named by their addresses.
var renamed = map[string]string{
	"testdata/histories/d374058/: replay logs --json.nodes[3].name": "127.0.0.21",
	"testdata/histories/d374058/: replay logs --json.nodes[4].name": "127.0.0.22",
}

// resentenced has the parts of sentences that have been worded anew since a release.
var resentenced = strings.NewReplacer(
	"; this ends the old election", ". This ends the old election",
	"passed without a leader", "had no winner",
)

// namesCurrentLesson matches the fields that name the successor of a retired lesson.
var namesCurrentLesson = regexp.MustCompile(`\.(lessons\[\d+\]|findings\[\d+\]\.scene)$`)

// numberOfQuestion matches the stop of a class's question, which is now the number on the page. The text tells the question.
var numberOfQuestion = regexp.MustCompile(`: class .*\.questions\[\d+\]\.stop$`)

func readJSON(t *testing.T, file string, into any) {
	t.Helper()
	text, err := os.ReadFile(file)
	require.NoError(t, err)
	require.NoError(t, json.Unmarshal(text, into))
}

// keeps asserts that got has every value of want. Objects may have gained fields.
func keeps(t *testing.T, where string, want, got any) {
	t.Helper()
	switch want := want.(type) {
	case map[string]any:
		require.IsType(t, want, got, where)
		for key, value := range want {
			if key == "about" && strings.Contains(where, ".steps[") { // The loader has turned it into the picture of the step's stop.
				continue
			}
			require.Contains(t, got, key, where)
			keeps(t, where+"."+key, value, got.(map[string]any)[key])
		}
	case []any:
		require.Len(t, got, len(want), where)
		if strings.HasSuffix(where, ".steps") && strings.Contains(where, "--json.incidents[") { // They are now in order of time.
			byTime := func(a, b any) int {
				return cmp.Compare(fmt.Sprint(a.(map[string]any)["at"]), fmt.Sprint(b.(map[string]any)["at"]))
			}
			slices.SortStableFunc(want, byTime)
			slices.SortStableFunc(got.([]any), byTime)
		}
		for i, value := range want {
			keeps(t, fmt.Sprintf("%s[%d]", where, i), value, got.([]any)[i])
		}
	case string:
		if strings.Contains(where, "/beda305/") { // The other releases have this question in their own scene files.
			want = cmp.Or(reworded[want], want)
		}
		if namesCurrentLesson.MatchString(where) && !strings.HasPrefix(where, "testdata/traces/") { // A trace keeps its report.
			want = cmp.Or(chapter.Successor(want), want)
		}
		assert.Equal(t, cmp.Or(corrected[want], renamed[where], resentenced.Replace(want)), got, where)
	case float64:
		if numberOfQuestion.MatchString(where) {
			return
		}
		field := where[strings.LastIndex(where, ".")+1:]
		assert.Equal(t, cmp.Or(recounted[releasedNumber{field, want}], want), got, where)
	default:
		assert.Equal(t, want, got, where)
	}
}

func TestStoredFilesKeepTheirMeaning(t *testing.T) {
	t.Parallel()
	eachStored(t, "*/*/reports.json", func(t *testing.T, dir string) {
		var reports map[string]any
		readJSON(t, dir+"reports.json", &reports)
		require.NotEmpty(t, reports)
		for args, want := range reports {
			cmd := command(t, strings.Fields(args)...)
			cmd.Dir = dir
			printed, err := cmd.Output()
			require.NoError(t, err, args)
			var got any
			require.NoError(t, json.Unmarshal(printed, &got))
			keeps(t, dir+": "+args, want, got)
		}
	})
}
