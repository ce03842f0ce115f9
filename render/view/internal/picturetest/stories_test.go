package picturetest

import (
	"io/fs"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/internal/picturecheck"
	"tabletop/internal/shortrun"
	"tabletop/render/draw"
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
	frames, arrows := 0, 0
	for _, dir := range shortrun.Sample(recordings(t), 6) {
		logs := importLogs(t, dir)
		for i := range logs.Report.Incidents {
			for _, l := range []*lesson{storyOf(dir, logs, i, false), storyOf(dir+" by number", logs, i, true)} {
				for stop := 1; stop <= len(l.Story.Stops); stop++ {
					for _, stage := range []draw.Point{storyDesktop, storyPhone} {
						p := l.frame(stop, stage)
						l.assertNone(t, stop, stage, p.Flaws(), p.crossed(), p.Cramped(picturecheck.Margin))
						frames, arrows = frames+1, arrows+len(p.Arrows())
					}
				}
			}
		}
	}
	t.Logf("%d frames with %d arrows", frames, arrows)
	assert.Greater(t, arrows, frames/5)
}
