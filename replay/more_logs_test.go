package replay_test

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace/chronicle"
	"tabletop/replay/report"
)

// eachSingleCluster runs a test on the servers' logs of inputs that have exactly one cluster.
func eachSingleCluster(t *testing.T, test func(t *testing.T, logs []captured, whole report.Report)) {
	eachVariedInput(t, anyName, func(t *testing.T, in *input) {
		whole, err := in.ofServers()
		require.NoError(t, err)
		if whole.Report.Clusters == 1 {
			test(t, withoutHistory(in.files), whole.Report)
		}
	})
}

// accountsFor reports whether a report has a cause of the same kind as the fault, or cites one of the fault's lines.
func accountsFor(r report.Report, fault report.Cause) bool {
	cited := func(ref report.Ref) bool { return slices.Contains(fault.Refs, ref) }
	for _, other := range faultsOf(r) {
		wiped := other.Wiped || slices.ContainsFunc(other.Parts, func(part report.Cause) bool { return part.Wiped })
		reportsTheWipe := wiped && strings.Contains(fault.Reason, "Wrong destination UUID")
		if other.Kind == fault.Kind || reportsTheWipe || slices.ContainsFunc(other.Refs, cited) {
			return true
		}
	}
	return slices.ContainsFunc(r.Findings, func(f report.Finding) bool { return slices.ContainsFunc(f.Refs, cited) })
}

func TestAddingALogRemovesNoStatedCause(t *testing.T) {
	eachSingleCluster(t, func(t *testing.T, logs []captured, whole report.Report) {
		for _, one := range logs {
			// The file may be no log at all, and then yields no fault.
			alone, _ := readPart(t, []captured{one})
			for _, fault := range faultsOf(alone.Report) {
				if fault.Evidence == report.Stated && fault.Kind != report.CauseUnknown {
					assert.True(t, accountsFor(whole, fault), "%s states %s at %v", one.name, fault.Kind, fault.Refs)
				}
			}
		}
	})
}

// onlyDownNodesWrote reports whether all of some logs belong to nodes whose processes a fault had ended.
func onlyDownNodesWrote(logs []captured, fault report.Cause, whole report.Report) bool {
	for _, node := range whole.Nodes {
		wasDown := slices.ContainsFunc(whole.Downtimes, func(d report.Downtime) bool { return d.Node == node.ID })
		if wasDown && slices.Contains(fault.Nodes, node.ID) {
			logs = withoutLogsOf(logs, node, whole)
		}
	}
	return len(logs) == 0
}

func TestACutThatHoldsAFaultIsNotCalledHealthy(t *testing.T) {
	// The margin allows for the uncertainty of when a fault began.
	const margin = 3 * time.Second
	eachSingleCluster(t, func(t *testing.T, logs []captured, whole report.Report) {
		random := rand.New(rand.NewPCG(1, 2))
		for _, n := range whole.Incidents[:min(len(whole.Incidents), 2)] {
			var from, to time.Time
			require.NoError(t, from.UnmarshalText([]byte(n.From)))
			require.NoError(t, to.UnmarshalText([]byte(n.To)))
			for range seeds(2) {
				inside := from.Add(time.Duration(random.Int64N(int64(to.Sub(from)) + 1)))
				// In half of the cuts, one log is left out.
				kept := slices.Clone(logs)
				left := random.IntN(2 * len(logs))
				if left < len(logs) {
					kept = slices.Delete(kept, left, left+1)
				}
				isUnseen := len(n.Cause.Nodes) == len(whole.Nodes) || onlyDownNodesWrote(kept, n.Cause, whole)
				if isUnseen {
					// No node logs while all are down, so a later cut would show only a cluster that starts.
					inside = from
				}
				until := inside.Add(10 * margin)
				if isUnseen && n.Cause.Spans[0].FromBound == chronicle.OrLater {
					// Nobody saw the nodes stop, so only a cut that reaches their restart is sure to hold the fault.
					until = to.Add(margin)
				}
				var cut []captured
				for _, c := range kept {
					cut = append(cut, linesBetween(c, inside.Add(-margin), until))
				}
				// The cut may hold no line at all.
				part, _ := readPart(t, cut)
				assert.NotContains(t, summaryOf(part.Report), "No incident",
					"from %s, without log %d: %s", inside.Add(-margin), left, n.Headline)
			}
		}
	})
}
