package numeric

import (
	"sort"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestFingerFindsWhatBinarySearchDoesFromAnywhere(t *testing.T) {
	for n := range 40 {
		for answer := range n + 1 {
			for from := range n + 3 {
				reached := func(i int) bool {
					require.True(t, i >= 0 && i < n)
					return i >= answer
				}
				f := Finger(from)
				require.Equal(t, sort.Search(n, reached), f.Search(n, reached), "n %d, from %d", n, from)
			}
		}
	}
}
