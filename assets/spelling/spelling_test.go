package spelling

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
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
		line := UnknownScene(typed, valid)
		assert.Contains(t, line, "the nearest are "+first, typed)
		assert.Equal(t, 2, strings.Count(line, ", "), typed)
	}
	assert.Less(t, len(UnknownScene(strings.Repeat("x", 1<<20), valid)), 160)
	assert.Contains(t, UnknownScene("", valid[:1]), "drill")
}

func TestIndexPrefersTheSameCase(t *testing.T) {
	valid := []string{"mine", "Mine", "drill"}
	assert.Equal(t, 1, Index(valid, "Mine"))
	assert.Equal(t, 2, Index(valid, "DRILL"))
	assert.Equal(t, -1, Index(valid, "dril"))
}
