package vocab

import "tabletop/engine/trace"

// KeyRange is the range of keys that a tablet holds, from From up to but not including To. Only a tablet that holds
// every key in its range has this annotation, so a tablet of a hash bucket has none.
type KeyRange struct {
	Tablet   string
	From, To int64
}

// StoredRows lists the keys of the rows that a replica has applied, in order. The list is no longer updated once the
// replica has more than MostStoredRows rows.
type StoredRows struct{ Keys []int64 }

// MostStoredRows limits the length of StoredRows. A picture cannot list that many rows of one tablet anyway.
const MostStoredRows = 8

// SilentReplica says that a tablet's leader has had no answer from a server since Since, and will report that server's
// replica as failed at Deadline.
type SilentReplica struct {
	Server          trace.NodeID
	Since, Deadline trace.Time
}

// CreatedBy is the id of the request that created a table, which a master with a result cache stores with that table.
type CreatedBy struct{ Table, Request string }
