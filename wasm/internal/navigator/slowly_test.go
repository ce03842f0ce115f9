package navigator

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace"
)

var longLinks = []string{
	"#scene=sandbox-etcd&at=130s",
	"#scene=sandbox-etcd&do=3s workload x&do=40s crash A&do=90s restart A&until=130s",
}

func askSlowlyFor(n *Navigator, address string) {
	n.AskSlowly(fmt.Appendf(nil, `{"type":"address","text":%q}`, address))
}

func TestALinkThatIsOpenedInSlicesOpensTheSameRun(t *testing.T) {
	for _, address := range longLinks {
		n := learning(t, "kudu-3266&at=3")
		askSlowlyFor(n, address)
		var reached []trace.Time
		progress := n.GoOn(noTime)
		for ; progress.Reply == nil; progress = n.GoOn(noTime) {
			require.Equal(t, "kudu-3266", n.ShortState().Scene)
			reached = append(reached, progress.ReachedUs)
		}
		assert.Empty(t, progress.Reply.Error)
		assert.Greater(t, len(reached), 5)
		assert.IsNonDecreasing(t, reached)
		atOnce := visit(t, desktop, address)
		assert.Equal(t, atOnce.Place().String(), n.Place().String())
		assert.Equal(t, atOnce.State().TraceHash, n.State().TraceHash)
	}
}

func TestALinkThatIsCancelledChangesNothing(t *testing.T) {
	for _, address := range longLinks {
		for _, slices := range []int{0, 3} {
			n := learning(t, "sandbox-etcd&do=3s crash B&until=5s")
			before := n.Place().String()
			askSlowlyFor(n, address)
			for range slices {
				require.Nil(t, n.GoOn(noTime).Reply)
			}
			n.GiveUp()
			assert.Contains(t, n.GoOn(noTime).Reply.Error, "cancelled")
			assert.Equal(t, before, n.Place().String())
			assert.Empty(t, n.State().Error)

			mustDo(t, n, script{Type: "seek", AtUs: new(trace.Time(60e6))})
			assert.EqualValues(t, 60e6, n.State().AtUs, "the open run goes on")
		}
	}
}

func TestAnotherIntentCancelsALinkThatIsBeingOpened(t *testing.T) {
	n := learning(t, "kudu-3266&at=3")
	askSlowlyFor(n, longLinks[0])
	require.Nil(t, n.GoOn(noTime).Reply)
	mustDo(t, n, script{Type: "seek", Step: new(4)})
	assert.Contains(t, n.GoOn(noTime).Reply.Error, "cancelled")
	assert.Equal(t, 4, n.State().Step)
}
