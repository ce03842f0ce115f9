package kudu

import (
	"fmt"
	"slices"

	"tabletop/engine/catalog"
	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// Maintenance mode is a row of the sys catalog (KUDU-2069). Tablet servers do not know about it: a tablet's leader
// reports a silent replica as usual, and the master ignores the report.
//
// In the model, the operator's request is not a message. It waits in roster.unstoredStates until a leading master has
// stored it, as if the operator repeated the command until it succeeded.

func (s *System) enterMaintenance(server *TabletServer, _ trace.EventID) error {
	if s.isMeantToBeInMaintenance(server.name) {
		return fmt.Errorf("%s is in maintenance mode already", server.name)
	}
	s.requestState(catalog.ServerState{Server: server.name, Maintenance: true})
	return nil
}

func (s *System) exitMaintenance(server *TabletServer, _ trace.EventID) error {
	if !s.isMeantToBeInMaintenance(server.name) {
		return fmt.Errorf("%s is not in maintenance mode", server.name)
	}
	s.requestState(catalog.ServerState{Server: server.name})
	return nil
}

// isMeantToBeInMaintenance reports whether the operator's last request put a server into maintenance mode, even if no
// master has stored that request yet.
func (s *System) isMeantToBeInMaintenance(server string) bool {
	for _, state := range slices.Backward(s.roster.unstoredStates) {
		if state.Server == server {
			return state.Maintenance
		}
	}
	return slices.Contains(s.newestRows().States, catalog.ServerState{Server: server, Maintenance: true})
}

func (s *System) requestState(state catalog.ServerState) {
	s.roster.unstoredStates = append(s.roster.unstoredStates, &state)
	for _, m := range s.masters {
		if m.process.State() == trace.Running && m.serves() {
			m.because(trace.NoEvent)
			m.storeStates()
			m.settle()
		}
	}
}

// storeStates writes the operator's requests to the catalog. If that fails, the next leader's background task tries again.
func (m *Master) storeStates() {
	if m.storingStates || len(m.roster.unstoredStates) == 0 {
		return
	}
	m.storingStates = true
	var requests []*catalog.ServerState
	plan := func() (w catalog.Write) {
		requests = slices.Clone(m.roster.unstoredStates)
		for _, state := range requests {
			w.States = append(w.States, *state)
		}
		return w
	}
	m.write(plan, func(status catalog.Status, w catalog.Write) {
		m.storingStates = false
		if status != catalog.OK {
			return
		}
		isStored := func(state *catalog.ServerState) bool { return slices.Contains(requests, state) }
		m.roster.unstoredStates = slices.DeleteFunc(m.roster.unstoredStates, isStored)
		if slices.ContainsFunc(w.States, func(state catalog.ServerState) bool { return !state.Maintenance }) {
			m.askForFullReports()
		}
		m.storeStates()
	})
}

// askForFullReports makes every tablet server send a full report, which is needed when a maintenance ends. Tablet
// leaders report only changes, so they would never repeat a failure that the master has ignored.
func (m *Master) askForFullReports() {
	for _, d := range m.servers {
		d.owesFullReport = true
	}
}

// available returns the servers that may get new replicas.
func (m *Master) available() []*descriptor {
	return slices.DeleteFunc(m.alive(), func(d *descriptor) bool { return m.image.InMaintenance(d.server) })
}

func (m *Master) showStates(states []catalog.ServerState) {
	for _, state := range states {
		key := vocab.ServerState.Key(state.Server)
		if state.Maintenance {
			m.record.SetCell(m.id, m.group, trace.Disk, key, vocab.InMaintenance)
		} else {
			m.record.RemoveCell(m.id, m.group, trace.Disk, key)
		}
	}
}

// stateChange names the log entry that stores a server's state.
func stateChange(state catalog.ServerState) string {
	if state.Maintenance {
		return state.Server + " enters maintenance"
	}
	return state.Server + " leaves maintenance"
}
