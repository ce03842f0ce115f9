package check

import (
	"slices"

	"tabletop/engine/trace"
)

// Monitor checks a simulated run repeatedly while the run grows, and reads each event only once. It judges the clients'
// answers anew each time, because a later answer can change what an earlier one means.
type Monitor struct {
	finder     finder
	operations trace.OperationLog
	history    []trace.Operation // history holds the operations that the last Check judged.
}

// Interim is the result of checking a run that may not be over yet.
type Interim struct {
	Findings []Finding
	Outcome  Outcome // Outcome is the outcome that the run would have if it ended now.
	// OutcomeSoFar is like Outcome, but does not count an operation that is still under way as timed out.
	OutcomeSoFar Outcome
	Operations   int
	// Checkable is how many of the operations the linearizability check can interpret.
	Checkable int
}

// NewMonitor returns a monitor that has read nothing.
func NewMonitor() *Monitor { return &Monitor{finder: newFinder(oneClock, throughout)} }

// Check returns the interim result, with the same findings as the function Findings. The trace must extend the one from
// the previous call.
func (m *Monitor) Check(t *trace.Trace) Interim {
	operations := m.operations.Read(t)
	m.history = m.history[:0]
	for i := range operations {
		// Leave out a Kudu workload's writes to tablets, which are most of the operations. The linearizability check
		// cannot interpret them, and their timeouts do not count towards the outcome.
		if operations[i].Tablet == 0 {
			m.history = append(m.history, operations[i])
		}
	}
	all := [][]trace.Operation{m.history}
	out := Interim{Findings: m.finder.findings(t, all), Operations: len(operations), Checkable: countCheckable(all)}
	if slices.ContainsFunc(out.Findings, func(f Finding) bool { return Contradicts(f.Kind) }) {
		out.Outcome, out.OutcomeSoFar = Anomaly, Anomaly
		return out
	}
	out.Outcome, out.OutcomeSoFar = unlessAnomaly(m.history), Clean
	if out.Outcome == Timeout {
		for i, o := range m.history {
			m.history[i].MayTimeOut = o.MayTimeOut || o.Open()
		}
		out.OutcomeSoFar = unlessAnomaly(m.history)
	}
	return out
}

// Linearizable returns what Report.Linearizable would be for the trace that was checked last. It can be slow for a long
// history.
func (m *Monitor) Linearizable() *bool {
	verdict, _ := checkHistories([][]trace.Operation{m.history})
	return verdict
}
