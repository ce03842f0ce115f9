package replay_test

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/replay/report"
)

// eachWholeInput runs a test on the logs of each audited folder that has one cluster.
func eachWholeInput(t *testing.T, test func(t *testing.T, logs []captured, whole report.Report)) {
	t.Parallel()
	for _, dir := range auditedFolders(t) {
		if !isVaried(dir) {
			continue
		}
		t.Run(dir, func(t *testing.T) {
			t.Parallel()
			in := inputOf(t, dir)
			whole, err := in.ofServers()
			if hasServers(t, dir, whole, err) && whole.Report.Clusters == 1 {
				test(t, withoutHistory(in.files), whole.Report)
			}
		})
	}
}

// tells reports whether a report has a cause of the same kind, or cites a line of it.
func tells(r report.Report, fault report.Cause) bool {
	cited := func(ref report.Ref) bool { return slices.Contains(fault.Refs, ref) }
	for _, other := range faultsOf(r) {
		wiped := other.Wiped || slices.ContainsFunc(other.Parts, func(part report.Cause) bool { return part.Wiped })
		tellsTheWipe := wiped && strings.Contains(fault.Reason, "Wrong destination UUID")
		if other.Kind == fault.Kind || tellsTheWipe || slices.ContainsFunc(other.Refs, cited) {
			return true
		}
	}
	return slices.ContainsFunc(r.Findings, func(f report.Finding) bool { return slices.ContainsFunc(f.Refs, cited) })
}

func TestAddingALogRemovesNoStatedCause(t *testing.T) {
	eachWholeInput(t, func(t *testing.T, logs []captured, whole report.Report) {
		for _, one := range logs {
			alone, _ := readPart(t, []captured{one}) // a file may be no log
			for _, fault := range faultsOf(alone.Report) {
				if fault.Evidence == report.Stated && fault.Kind != report.CauseUnknown {
					assert.True(t, tells(whole, fault), "%s states %s at %v", one.name, fault.Kind, fault.Refs)
				}
			}
		}
	})
}

func TestACutThatHoldsAFaultIsNotCalledHealthy(t *testing.T) {
	const margin = 3 * time.Second // for the uncertainty of a fault's beginning
	eachWholeInput(t, func(t *testing.T, logs []captured, whole report.Report) {
		random := rand.New(rand.NewPCG(1, 2))
		for _, n := range whole.Incidents[:min(len(whole.Incidents), 2)] {
			var from, to time.Time
			require.NoError(t, from.UnmarshalText([]byte(n.From)))
			require.NoError(t, to.UnmarshalText([]byte(n.To)))
			for range seeds(2) {
				inside := from.Add(time.Duration(random.Int64N(int64(to.Sub(from)) + 1)))
				if len(n.Cause.Nodes) == len(whole.Nodes) {
					inside = from // nobody logs while all are down, so a later cut would hold only a cluster that starts
				}
				left := random.IntN(2 * len(logs)) // in half of the cuts a log is missing too
				var cut []captured
				for i, c := range logs {
					if i != left {
						cut = append(cut, linesBetween(c, inside.Add(-margin), inside.Add(10*margin)))
					}
				}
				part, _ := readPart(t, cut) // a cut may have no line
				assert.NotContains(t, strings.Join(part.Report.Summary, "\n"), "No incident",
					"from %s, without log %d: %s", inside.Add(-margin), left, n.Headline)
			}
		}
	})
}
