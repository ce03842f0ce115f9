package course_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"

	"tabletop/internal/teaching/course"
	"tabletop/scenes"
)

func FuzzTalk(f *testing.F) {
	f.Add("version 2\ncard A\n note : b\nlesson kudu-3266 stops=1-2,4 cures=read-index\n caption 4 : d\nlogs x y incident=1\n")
	f.Add("Card: A\n text : - b\n  and c\n image d.png : e\nlesson kudu-3266 stops=1 – 2, 4\n title : f\n ask 2\n")
	f.Add("version 1\ntitle Mine\nlesson hard-soft\nleson kudu-326\n")
	f.Add("version 4\nchapter A\nlesson sandbox-etcd set=member-count:5\n minutes 3\nlesson KUDU-3266 stops=6,inbox\n")
	known := scenes.Outlines()
	f.Fuzz(func(t *testing.T, text string) {
		c, err := course.Parse("own.course", []byte(text), known, func(course.Part) (int, bool, error) { return 4, false, nil })
		if c == nil {
			assert.NotEmpty(t, scenes.MistakesOf(err))
			for _, line := range scenes.ErrorLines(err) {
				assert.Regexp(t, `^own.course:\d+: [^\n]+$`, line)
			}
			return
		}
		for _, p := range c.Parts {
			assert.True(t, slices.IsSorted(p.Stops), p)
		}
	})
}
