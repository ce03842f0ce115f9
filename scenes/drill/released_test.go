package drill_test

import (
	"crypto/sha256"
	"fmt"
	"math"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"tabletop/internal/testkit/testsize"
	"tabletop/scenes/drill"
)

// The digest is the value that this test computes at release beda305. Stored results and links rely on everything that
// goes into it.
func TestReleasedSeedsKeepTheirIncidentsScriptsAndGrades(t *testing.T) {
	testsize.NeedsFull(t)
	t.Parallel()
	// That release knew this lesson under another id.
	releasedIDs := strings.NewReplacer("raft-leader-election", "raft-election")
	digest := sha256.New()
	for i := range uint64(20_000) {
		for _, seed := range []uint64{i + 1, 1<<32 + i, 1<<53 - 1 - i, math.MaxUint64 - i} {
			in := drill.Of(seed)
			fmt.Fprintln(digest, in.System, in.Leader, in.Cause, in.Node)
		}
	}
	causes := []string{"pause", "crash", "isolated", "link", "slow-disk", "nothing", "paused-leader", "missing-report"}
	changes := []string{"restart", "network", "disk", "hand-over", "none", "read-index"}
	for seed := uint64(1); seed <= 300; seed++ {
		fmt.Fprintln(digest, drill.Of(seed).Scene(), releasedIDs.Replace(drill.Of(seed).Lesson()))
		for _, cause := range causes {
			for _, node := range []string{"", "A", "B", "C", "A-B", "A-C", "B-C"} {
				for _, change := range changes {
					answer := drill.Answer{Seed: seed, Cause: cause, Node: node, Change: change}
					result, err := drill.Grade(answer)
					trial, _ := drill.Trial(answer)
					fmt.Fprintln(digest, result.Cause, result.Node, result.Truth, err, trial)
				}
			}
		}
	}
	assert.Equal(t, "8b46cded71d10d4ad8c742100f66dd94f5ae49e9afeaef7c89b958ddbe248974", fmt.Sprintf("%x", digest.Sum(nil)))
}
