package replay

import (
	"cmp"
	"slices"

	"tabletop/engine/trace"
	"tabletop/replay/history"
	"tabletop/replay/text"
)

// fact is a statement that knows whose it is, or something inferred from others. There may be as many as lines.
type fact struct {
	at   int64 // by the corrected clock, microseconds since 1970
	raw  int64 // by the node's own
	node int   // player
	peer int   // player, -1 for none
	st   *text.Statement
	ref  ref
	// answers is the message that a vote answers, or that arrives.
	answers  *message
	unstated *unstated // for some of the facts without a statement
	what     text.Kind
	prov     trace.Provenance
	infer    trace.Kind // what is inferred, for facts without a statement
	first    bool       // goes before what the node states at the same time
	ends     bool       // what is known of the node's roles ends here
	wiped    bool       // a crash: the node came back as another, without what was on its disk
}

// unstated is what a fact without a statement tells beside what is inferred.
type unstated struct {
	words string
	group string             // the only one whose role ends, empty for all
	op    *history.Operation // called or returned
	told  *testimony         // what others told of a leader until then
	paxos *paxosCall         // sent or read
}

// none is the player that is nobody.
const none = -1

// copied is what the copies of a line in several files of a node have in common.
type copied struct {
	node int
	at   int64
	key  uint64
	kind text.Kind
}

// blur is how much later a fact may have been, as its line's stamp has whole seconds.
func (f *fact) blur() int64 {
	if f.st == nil {
		return 0
	}
	return f.st.Blur
}

func (f *fact) copied() copied { return copied{f.node, f.raw, f.st.Key, f.st.Kind} }

// moment is a stamp of a node in one of its logs.
type moment struct {
	node int
	at   int64
	log  int32
}

// gather makes facts of all statements of nodes that are known, in the order of their nodes' stamps. A line that was
// copied counts once, where it stands among most of what its node wrote at that stamp: the lines of a millisecond have an
// order only within a file, and Cassandra's debug.log has all that its system.log has.
func gather(c *cast) (facts []fact) {
	logs, owners := c.logs, c.owners
	wrote := map[moment]int{}
	stated := 0
	for _, l := range logs {
		stated += len(l.statements)
	}
	facts = make([]fact, 0, stated+stated/16) // and what is inferred
	for i, l := range logs {
		for k := range l.statements {
			st := &l.statements[k]
			id := owners(i, st)
			if st.Told || st.Kind == text.FileDate {
				continue
			}
			n, ok := c.index[id]
			if id == "" || !ok {
				continue
			}
			if l.attempt {
				if st = attempted(st); st == nil {
					continue
				}
			}
			f := fact{at: st.At, raw: st.At, node: n, peer: none, what: st.Kind, st: st, prov: trace.Logged,
				ref: ref{int32(i), int32(st.Line)}}
			if gone := c.left[left{id, st.Peer}]; gone != 0 && st.At > gone {
				continue
			}
			if p, ok := c.index[st.Peer]; ok && st.Peer != "" {
				f.peer = p
			} else if p, ok := c.called[calling{c.players[n].cluster, st.PeerAddress}]; ok && st.Peer == "" && st.PeerAddress != "" {
				f.peer = p
			}
			if facts = append(facts, f); !l.sink.Exact {
				wrote[moment{n, st.At, int32(i)}]++
			}
		}
	}
	homes := map[copied]int32{}
	for i := range facts {
		f := &facts[i]
		home, ok := homes[f.copied()]
		if !ok || wrote[moment{f.node, f.raw, f.ref.log}] > wrote[moment{f.node, f.raw, home}] {
			homes[f.copied()] = f.ref.log
		}
	}
	const taken = -1 // stamps that are fine enough tell that two lines of one file are one
	facts = slices.DeleteFunc(facts, func(f fact) bool {
		if homes[f.copied()] != f.ref.log {
			return true
		}
		if logs[f.ref.log].sink.Exact {
			homes[f.copied()] = taken
		}
		return false
	})
	order(facts, c)
	return gossipOnly(facts)
}

// gossipOnly drops the shutdowns that nodes of Cassandra announce when an operator stops their gossip alone.
func gossipOnly(facts []fact) []fact {
	stopped := map[int]int64{}
	return slices.DeleteFunc(facts, func(f fact) bool {
		if f.ofGossip(gossipStopped) {
			stopped[f.node] = f.raw
		}
		at, ok := stopped[f.node]
		return ok && f.what == text.Stop && f.raw-at < worksOn
	})
}

// What an operator does to a node's gossip.
const (
	gossipStopped = "gossip stopped"
	gossipStarted = "gossip started"
)

// ofGossip reports whether a node says that an operator has done that to its gossip.
func (f *fact) ofGossip(done string) bool {
	return f.what == text.Phase && f.st.Peer == "" && f.st.Text == done
}

// maxGroups is how many raft groups of all nodes are told apart. A trace can hold trace.MaxGroups.
const maxGroups = 60_000

// limitGroups drops the facts of groups beyond those that a trace can hold, in the order of time. The masters' group stays.
func limitGroups(facts []fact) (kept []fact, beyond int) {
	groups := map[string]bool{"": true, trace.SysCatalog: true} // false: left out
	kept = slices.DeleteFunc(facts, func(f fact) bool {
		if f.st == nil {
			return false
		}
		keep, met := groups[f.st.Group]
		if !met {
			keep = len(groups)-beyond < maxGroups
			groups[f.st.Group] = keep
			beyond += b2i(!keep)
		}
		return !keep
	})
	return kept, beyond
}

// maxReplicas is how many raft groups of one node are told apart. Each takes two cells, other nodes one each, and trace.Read, by which
// the page gets an import, refuses a node with more than 16,384.
const maxReplicas = 6000

// limitReplicas drops the facts of groups that are too many for one of their nodes, in the order of time. Those of the other replicas
// go too: they would tell of a peer that says nothing.
func limitReplicas(facts []fact) (kept []fact, beyond int) {
	held, out := map[int]map[string]bool{}, map[string]bool{}
	for i := range facts {
		switch f := &facts[i]; {
		case f.st == nil || f.st.Told || f.st.Group == "" || f.st.Group == trace.SysCatalog || held[f.node][f.st.Group]:
		case held[f.node] == nil:
			held[f.node] = map[string]bool{f.st.Group: true}
		case len(held[f.node]) < maxReplicas:
			held[f.node][f.st.Group] = true
		default:
			out[f.st.Group] = true
		}
	}
	return slices.DeleteFunc(facts, func(f fact) bool { return f.st != nil && out[f.st.Group] }), len(out)
}

// order sorts facts by time, at equal times by node, then as they stand in its files. The logs are in an order that does
// not depend on how they were given.
func order(facts []fact, c *cast) {
	slices.SortStableFunc(facts, func(a, b fact) int {
		return cmp.Or(cmp.Compare(a.at, b.at), cmp.Compare(c.players[a.node].rank, c.players[b.node].rank),
			cmp.Compare(b2i(b.first), b2i(a.first)),
			cmp.Compare(a.ref.log, b.ref.log),
			cmp.Compare(a.ref.line, b.ref.line))
	})
}

// omitted counts the raft groups that were left out: as too many of all nodes, and as too many of one.
type omitted struct{ groups, replicas int }

// gatherFacts makes facts of the statements of all known nodes, in the order of their own stamps.
func gatherFacts(c *cast) (facts []fact, left omitted) {
	facts, left.groups = limitGroups(gather(c))
	facts, left.replicas = limitReplicas(facts)
	return facts, left
}

// merge adds facts to others and restores the order. Places in the old order mean nothing afterwards.
func merge(c *cast, facts []fact, more ...[]fact) []fact {
	for _, some := range more {
		facts = append(facts, some...)
	}
	order(facts, c)
	return facts
}
