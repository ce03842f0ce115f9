package site

import (
	"flag"
	"os"
	"regexp"
	"runtime"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

var rewrite = flag.Bool("rewrite", false, "rewrite the launcher's parts of the front page")

func TestTheLaunchersLessonsAndPicturesAreTheCommands(t *testing.T) {
	var page Page
	front, err := page.front(page.lessonList(), "", articleFolder)
	require.NoError(t, err)
	require.Contains(t, front.Lessons, "data-earlier-stops", "the page converts stored progress with the list")
	require.Contains(t, front.Example, "<svg")
	for name, want := range map[string]string{"lessons.html": front.Lessons, "example.html": front.Example} {
		file := "../../../start/front/" + name
		if *rewrite {
			require.NoError(t, os.WriteFile(file, []byte(want), 0o644))
		}
		stored, err := os.ReadFile(file)
		require.NoError(t, err)
		got := string(stored)
		if name == "example.html" && runtime.GOARCH != "amd64" { // Other processors round coordinates differently.
			numbers := regexp.MustCompile(`-?[\d.]+`)
			want, got = numbers.ReplaceAllString(want, "0"), numbers.ReplaceAllString(got, "0")
		}
		assert.True(t, want == got, "%s is stale: run go test ./cmd/tabletop/internal/site -run Launcher -rewrite", name)
	}
}
