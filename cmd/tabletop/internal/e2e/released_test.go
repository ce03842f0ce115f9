package e2e

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// released holds what the release d374058 wrote. These files are never written again.
const released = "testdata/d374058/"

// corrected maps the hashes of released runs that had a wrong result to today's.
var corrected = map[string]string{
	// Event 717 denied a vote as "already voted"; the voter's log was newer.
	"t1-a83b41c9909cc0569867f5bb2eeb7edc17bdb0d714d1d637d7250b00aed55eb9": "t1-0b355360e94235c2fee791352642b35eb2cdd667d06310fac77b357fcfb21f71",
}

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
			require.Contains(t, got, key, where)
			keeps(t, where+"."+key, value, got.(map[string]any)[key])
		}
	case []any:
		require.Len(t, got, len(want), where)
		for i, value := range want {
			keeps(t, fmt.Sprintf("%s[%d]", where, i), value, got.([]any)[i])
		}
	case string:
		assert.Equal(t, cmp.Or(corrected[want], want), got, where)
	default:
		assert.Equal(t, want, got, where)
	}
}

func TestReleasedFilesKeepTheirMeaning(t *testing.T) {
	t.Parallel()
	var reports map[string]any
	readJSON(t, released+"reports.json", &reports)
	require.NotEmpty(t, reports)
	for args, want := range reports {
		cmd := command(t, strings.Fields(args)...)
		cmd.Dir = released
		printed, err := cmd.Output()
		require.NoError(t, err, args)
		var got any
		require.NoError(t, json.Unmarshal(printed, &got))
		keeps(t, args, want, got)
	}
}

func TestReleasedLinksKeepTheirMeaning(t *testing.T) {
	t.Parallel()
	var links map[string]any
	readJSON(t, released+"links.json", &links)
	require.NotEmpty(t, links)
	browser, base := sharedBrowser(t), sharedServer(t)
	for _, link := range sampled(slices.Sorted(maps.Keys(links)), len(links)) {
		t.Run(link, func(t *testing.T) {
			p := openTab(t, browser, base, link, 1280, 720)
			p.ready()
			var got any
			p.run(chromedp.Evaluate(`tabletop.state()`, &got))
			keeps(t, "state", links[link], got)
			p.quiet()
		})
	}
}
