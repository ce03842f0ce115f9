package scenes

import (
	"runtime"
	"testing"

	"github.com/stretchr/testify/assert"

	"tabletop/internal/testkit/testsize"
)

// A run that copies or reads its whole trace after each event shows here, however fast the machine is.
// The test is not parallel, because the runtime counts the allocations of the whole process.
func TestARunAllocatesInProportionToItsEvents(t *testing.T) {
	const (
		mostEvents    = 100_000
		bytesPerEvent = 2 << 10
		bytesForSetup = 512 << 10
	)
	for _, s := range testsize.Sample(t, Catalogue(), 4) {
		if s.Kind == Recorded {
			continue
		}
		var all []Options
		for _, v := range s.Variants {
			all = append(all, Options{Variant: v.ID})
		}
		if k := s.Knob; k != nil {
			all = append(all, k.Options(k.Values[0]), k.Options(k.Values[len(k.Values)-1]))
		}
		for _, o := range all {
			var before, after runtime.MemStats
			runtime.ReadMemStats(&before)
			events := len(run(t, s, o).Trace.Events)
			runtime.ReadMemStats(&after)

			perEvent := (int64(after.TotalAlloc-before.TotalAlloc) - bytesForSetup) / int64(max(1, events))
			t.Logf("%s %s: %d events, %d bytes each", s.ID, o.Variant, events, perEvent)
			assert.LessOrEqual(t, events, mostEvents, "events of %s %+v", s.ID, o)
			assert.LessOrEqual(t, perEvent, int64(bytesPerEvent), "bytes per event of %s %+v", s.ID, o)
		}
	}
}
