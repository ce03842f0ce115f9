package vocab

import "tabletop/engine/trace"

// TraitsOf returns the traits of a trace's system. They must not be changed.
func TraitsOf(t *trace.Trace) *trace.Traits { return TraitsIn(t.Header) }

// TraitsIn is TraitsOf for a trace that is still being built. A header without traits, of logs or of a file from before there
// were any, means what its system's name has always meant.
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
