package report

// Table is a table of Kudu, and how its tablets fared.
type Table struct {
	Cluster int    `json:"cluster"`
	Name    string `json:"name"` // empty for all tablets whose table is not known
	Tablets int    `json:"tablets"`
	// AtLeast says that the logs may not tell of all its tablets or replicas. Then all its counts are lower bounds.
	AtLeast bool `json:"at_least"`
	// Health has the times in which a tablet was not healthy, in order and without overlap.
	Health []TableHealth `json:"health"`
	// Unknown has the times in which no log would have shown it if one of its tablets suffered, likewise.
	Unknown []Interval `json:"unknown,omitempty"`
}

// Interval is a time. To is nil if it lasts until the logs end.
type Interval struct {
	From string  `json:"from"`
	To   *string `json:"to"`
}

// TableHealth counts a table's tablets as ksck does. One without a running majority is unavailable, and otherwise it is
// under-replicated if a voter is missing or has failed.
type TableHealth struct {
	From            string  `json:"from"`
	To              *string `json:"to"` // nil where the logs show no end
	UnderReplicated int     `json:"under_replicated"`
	Unavailable     int     `json:"unavailable"`
}

// Copy is a tablet server's fetching a replica from another.
type Copy struct {
	Tablet string  `json:"tablet"`
	Table  string  `json:"table"`
	Source string  `json:"source"` // the id of a node, empty if it is not known
	Target string  `json:"target"`
	From   string  `json:"from"`
	To     *string `json:"to"` // nil if it did not complete
}
