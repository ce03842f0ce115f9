package scenes

import (
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"tabletop/engine"
	"tabletop/engine/trace"
	"tabletop/internal/testkit/testsize"
)

// What was shown before a fault by hand stays as it was: a crash or a pause at a stop changes nothing of it nor of those before.
func TestFaultLeavesWhatCameBefore(t *testing.T) {
	// The script looks at these stops only at the end of a wait, so a fault after their last event still comes before them.
	late := map[string]int{"kudu-1374": 3, "first-start": 1, "kudu-1353-stuck-alter": 5, "kudu-3266-test": 9}
	for _, s := range Catalogue() {
		if s.Kind == Recorded || s.Sandbox || s.IsDrill() {
			continue
		}
		t.Run(s.ID, func(t *testing.T) {
			testsize.NeedsFullExcept(t, "kudu-3266", "paxos-promises")
			original, compared := run(t, s, Options{}), 0
			isNamed := func(stop Stop) bool { return stop.Added } // A run may lack these.
			original.Stops = slices.DeleteFunc(original.Stops, isNamed)
			for i, stop := range original.Stops {
				if !stop.Occurred || i+1 == late[s.ID] || !testsize.IsRelease() && i%3 != 0 {
					continue
				}
				for n := range 3 {
					node := original.Trace.Node(trace.NodeID(n + 1)).Name
					for _, fault := range []string{"crash", "pause"} {
						if fault == "pause" && n != i%3 {
							continue
						}
						command, err := engine.ParseCommand(fault + " " + node)
						require.NoError(t, err)
						got, err := s.Run(Options{Acts: []engine.Act{{After: stop.Event, Command: command}}})
						if err != nil {
							continue // it is down already
						}
						compared++
						got.Stops = slices.DeleteFunc(got.Stops, isNamed)
						for k, before := range original.Stops[:i+1] {
							require.Equal(t, before.Caption, got.Stops[k].Caption, "stop %d", k+1)
							require.Equal(t, fmt.Sprint(before.Occurred, before.Event), fmt.Sprint(got.Stops[k].Occurred, got.Stops[k].Event),
								"stop %d, %q, with %s %s at stop %d", k+1, before.Caption, fault, node, i+1)
						}
					}
				}
			}
			require.Positive(t, compared)
		})
	}
}
