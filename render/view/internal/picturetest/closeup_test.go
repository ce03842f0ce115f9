package picturetest

import (
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"

	"tabletop/engine/trace/query"
	"tabletop/scenes"
)

func closeUpOf(f query.Focus) string {
	if !f.CloseUp {
		return ""
	}
	return fmt.Sprint(slices.Sorted(slices.Values(f.Nodes)))
}

func TestALessonChangesItsCloseUpAtMostTwice(t *testing.T) {
	for _, l := range listedLessons(t) {
		var closeUps []string
		for _, focus := range l.Story.Shown {
			closeUps = append(closeUps, closeUpOf(focus))
		}
		assert.LessOrEqual(t, len(slices.Compact(closeUps)), 3, l.name())
	}
}

func TestACloseUpDrawsWhatTheCaptionDependsOn(t *testing.T) {
	for _, c := range []struct {
		scene, variant string
		stop           int
		has, lacks     string
	}{
		{"soft-state", "default", 4, "live servers: 0 known", "ts-1 is alive"},
		{"soft-state", "default", 7, "ts-3 is alive", "lost"},
		{"kudu-1353-stuck-alter", "default", 9, "still registered, from term 1", "send alter"},
		{"kudu-1353-stuck-alter", "followers-read", 7, "ts-1 leads", "empty"},
		{"kudu-1374", "before", 6, "unknown", "send alter"},
		{"kudu-422-masters", "default", 5, "tablets", "voters (2 needed)"},
		{"kudu-422-masters", "default", 6, "voters (2 needed)", "memory"},
		{"create-through-failover", "default", 7, "then it guesses", "then M2 said"},
		{"create-through-failover", "result-cache", 6, "M2 said", "unknown"},
	} {
		l := playOnce(t, sceneNamed(t, c.scene), scenes.Options{Variant: c.variant})
		words := l.frame(c.stop, desktop).words()
		assert.Contains(t, words, c.has, c)
		assert.NotContains(t, words, c.lacks, c)
	}
}
