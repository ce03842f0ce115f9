package assets_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"tabletop/assets/spelling"
)

func TestUnknownSceneOffersTheNearestThree(t *testing.T) {
	valid := []string{"drill", "kudu-1374", "kudu-3266-test", "kudu-3266", "soft-state", "lease-clock", "failover"}
	for typed, first := range map[string]string{
		"kudu-326":  "kudu-3266, kudu-3266-test",
		"3266":      "kudu-3266, kudu-3266-test",
		"KUDU3266":  "kudu-3266",
		"softstate": "soft-state",
		"fail-over": "failover",
		"dril":      "drill",
	} {
		line := spelling.UnknownScene(typed, valid)
		assert.Contains(t, line, "the nearest are "+first, typed)
		assert.Equal(t, 2, strings.Count(line, ", "), typed)
	}
	assert.Less(t, len(spelling.UnknownScene(strings.Repeat("x", 1<<20), valid)), 160)
	assert.Contains(t, spelling.UnknownScene("", valid[:1]), "drill")
}

func TestIndexPrefersTheSameCase(t *testing.T) {
	valid := []string{"mine", "Mine", "drill"}
	assert.Equal(t, 1, spelling.Index(valid, "Mine"))
	assert.Equal(t, 2, spelling.Index(valid, "DRILL"))
	assert.Equal(t, -1, spelling.Index(valid, "dril"))
}
