package report

// Table is a Kudu table, with the health of its tablets over time.
type Table struct {
	Cluster int    `json:"cluster"`
	Name    string `json:"name"` // Name is empty in the entry that collects the tablets of unknown tables.
	Tablets int    `json:"tablets"`
	// AtLeast is true if the logs may not show all of the table's tablets or replicas. All counts are then lower
	// bounds.
	AtLeast bool `json:"at_least"`
	// Health lists the intervals in which any tablet was unhealthy, in order and without overlap.
	Health []TableHealth `json:"health"`
	// Unknown lists the intervals in which the health of some tablet is unknown because no log covers it, in order and
	// without overlap.
	Unknown []Interval `json:"unknown,omitempty"`
}

// Interval is a period of time. To is nil if the period lasts until the logs end.
type Interval struct {
	From string  `json:"from"`
	To   *string `json:"to"`
}

// TableHealth counts a table's unhealthy tablets in the same way as Kudu's ksck tool. A tablet without a running
// majority is unavailable. Otherwise it is under-replicated if a voter is missing or has failed.
type TableHealth struct {
	From            string  `json:"from"`
	To              *string `json:"to"` // To is nil if the logs do not show the end of the interval.
	UnderReplicated int     `json:"under_replicated"`
	Unavailable     int     `json:"unavailable"`
}

// Copy is a tablet copy, in which one tablet server fetches a replica from another.
type Copy struct {
	Tablet string  `json:"tablet"`
	Table  string  `json:"table"`
	Source string  `json:"source"` // Source is the id of the sending node, or empty if that is unknown.
	Target string  `json:"target"`
	From   string  `json:"from"`
	To     *string `json:"to"` // To is nil if the copy did not complete.
}
