package kudu

import (
	"fmt"
	"slices"

	"tabletop/engine/catalog"
	"tabletop/engine/kudu/internal/tserver"
	"tabletop/engine/trace"
)

// Maintenance mode is a row of the sys catalog (KUDU-2069). Tablet servers do not know about it: a tablet's leader
// reports a silent replica as usual, and the master ignores the report.
//
// In the model, the operator's request is not a message. It waits in Roster.UnstoredStates until a leading master has
// stored it, as if the operator repeated the command until it succeeded.

func (s *System) enterMaintenance(server *tserver.TabletServer, _ trace.EventID) error {
	if s.isMeantToBeInMaintenance(server.Name) {
		return fmt.Errorf("%s is in maintenance mode already", server.Name)
	}
	s.requestState(catalog.ServerState{Server: server.Name, Maintenance: true})
	return nil
}

func (s *System) exitMaintenance(server *tserver.TabletServer, _ trace.EventID) error {
	if !s.isMeantToBeInMaintenance(server.Name) {
		return fmt.Errorf("%s is not in maintenance mode", server.Name)
	}
	s.requestState(catalog.ServerState{Server: server.Name})
	return nil
}

// isMeantToBeInMaintenance reports whether the operator's last request put a server into maintenance mode, even if no
// master has stored that request yet.
func (s *System) isMeantToBeInMaintenance(server string) bool {
	for _, state := range slices.Backward(s.roster.UnstoredStates) {
		if state.Server == server {
			return state.Maintenance
		}
	}
	return slices.Contains(s.newestRows().States, catalog.ServerState{Server: server, Maintenance: true})
}

func (s *System) requestState(state catalog.ServerState) {
	s.roster.UnstoredStates = append(s.roster.UnstoredStates, &state)
	for _, m := range s.masters {
		m.StoreRequestedStates()
	}
}
