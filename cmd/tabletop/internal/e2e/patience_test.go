//go:build e2e

package e2e

import (
	"context"
	"errors"
	"fmt"
	"os"
	"runtime"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// patience is the time after which a wait counts as a hang. It is several times the longest wait on an idle machine.
const patience = 60 * time.Second

var errHangs = errors.New("no end in sight, even allowing for the machine's load")

// patiently returns the context for one wait. Its deadline is patience, measured in the core time available to one
// thread, so a busy machine slows a test down without failing it.
func patiently(parent context.Context) (context.Context, context.CancelFunc) {
	const interval = 250 * time.Millisecond
	ctx, cancel := context.WithCancelCause(parent)
	go func() {
		for left := patience; left > 0; {
			select {
			case <-ctx.Done():
				return
			case <-time.After(interval):
				load, _ := os.ReadFile("/proc/loadavg")
				left -= coreTime(interval, string(load), runtime.NumCPU())
			}
		}
		cancel(errHangs)
	}()
	return ctx, func() { cancel(nil) }
}

// coreTime returns the part of an interval for which one thread could have had a core. Only Linux reports the load;
// elsewhere it is the whole interval.
func coreTime(interval time.Duration, loadavg string, cores int) time.Duration {
	var average float64
	var runnable int
	_, _ = fmt.Sscanf(loadavg, "%f %f %f %d/", &average, &average, &average, &runnable)
	return interval * time.Duration(cores) / time.Duration(max(cores, runnable))
}

// eventually waits for a condition outside the page.
func eventually(t testing.TB, what string, holds func() bool) {
	t.Helper()
	ctx, cancel := patiently(context.Background()) // The test's own context has already ended during cleanup.
	defer cancel()
	for poll := time.Tick(20 * time.Millisecond); !holds(); <-poll {
		require.NoError(t, context.Cause(ctx), "waiting for %s", what)
	}
}

func TestPatienceGrowsWithTheLoad(t *testing.T) {
	assert.Equal(t, time.Second, coreTime(time.Second, "9.00 9.00 9.00 1/400 77\n", 2))
	assert.Equal(t, time.Second/10, coreTime(time.Second, "0.10 0.10 0.10 20/400 77\n", 2))
	assert.Equal(t, time.Second, coreTime(time.Second, "", 2))
}
