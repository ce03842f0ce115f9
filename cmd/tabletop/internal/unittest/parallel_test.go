package unittest

import (
	"errors"
	"runtime"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"tabletop/cmd/tabletop/internal/parallel"
)

func TestInOrderFinishesInOrderAndTakesFewJobsAhead(t *testing.T) {
	const cores, failing = 4, 50
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(cores))
	full, secondHasRun := errors.New("the disk is full"), make(chan struct{})
	var finished []int
	err := parallel.InOrder(func(yield func(func() func() error) bool) {
		for i := 0; ; i++ {
			require.LessOrEqual(t, i-len(finished), 2*cores)
			job := func() func() error {
				switch i {
				case 0:
					<-secondHasRun
				case 1:
					close(secondHasRun)
				}
				return func() error {
					if i == failing {
						return full
					}
					finished = append(finished, i)
					return nil
				}
			}
			if !yield(job) {
				return
			}
		}
	})
	require.ErrorIs(t, err, full)
	require.Len(t, finished, failing)
	require.True(t, slices.IsSorted(finished))
}
