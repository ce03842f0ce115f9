package catalog

import "slices"

// ServerState is a row of the sys catalog that an operator sets for a tablet server: SysTServerStateEntryPB.
type ServerState struct {
	Server      string `json:"server"`
	Maintenance bool   `json:"maintenance"`
}

// putStates returns the rows after a write of some of them.
func putStates(rows, written []ServerState) []ServerState {
	for _, state := range written {
		rows = put(rows, state, func(row ServerState) bool { return row.Server == state.Server })
	}
	return rows
}

// InMaintenance reports whether a tablet server is in maintenance mode. Such a server gets no new replicas, and those
// that it has are not replaced while it is away.
func (i *Image) InMaintenance(server string) bool {
	return slices.Contains(i.states, ServerState{Server: server, Maintenance: true})
}
