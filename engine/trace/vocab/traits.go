package vocab

import "tabletop/engine/trace"

// TraitsOf returns the traits of a trace's system. They must not be changed.
func TraitsOf(t *trace.Trace) *trace.Traits { return TraitsIn(t.Header) }

// TraitsIn is like TraitsOf, for a trace that is still being built. A header from logs or from an old file has no
// traits, and gets the traits that its system's name implies.
func TraitsIn(h trace.Header) *trace.Traits {
	if h.Traits != nil {
		return h.Traits
	}
	switch h.System {
	case "cassandra":
		return &storedRing
	case "etcd", "hashicorp":
		return &storedRaft
	}
	return &storedCatalog
}

var (
	storedRing    = trace.Traits{Ballots: true, Ring: true}
	storedRaft    = trace.Traits{Raft: true}
	storedCatalog = trace.Traits{Raft: true, Catalog: true}
)
