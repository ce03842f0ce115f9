// Package timeline is the third stage of an import: the statements of all logs as facts in one order, each line once. It also has the
// records that later stages attach to facts.
package timeline

import (
	"slices"
	"strings"

	"tabletop/engine/trace"
	"tabletop/replay/history"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/numeric"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/text"
)

// Fact is a statement that knows whose it is, or something inferred from others. There may be as many as lines.
type Fact struct {
	At        corrected.Time   // by the corrected clock, microseconds since 1970
	Raw       int64            // by the node's own
	Node      roster.NodeIndex // node
	Peer      roster.NodeIndex // node, -1 for none
	Statement *text.Statement
	Ref       logfile.Ref
	// Exchange is the message that a vote answers, or that arrives.
	Exchange     *VoteExchange
	Detail       *InferredDetail // for some of the facts without a statement
	Kind         text.Kind
	Provenance   trace.Provenance
	InferredKind trace.Kind // what is inferred, for facts without a statement
	First        bool       // goes before what the node states at the same time
	Ends         bool       // what is known of the node's roles ends here
	Misleading   bool       // it says that a call failed, and that tells nothing of its peer
	Wiped        bool       // a crash: the node came back as another, without what was on its disk
}

// InferredDetail is what a fact without a statement tells beside what is inferred.
type InferredDetail struct {
	Words    string
	Group    string             // the only one whose role ends, empty for all
	Op       *history.Operation // called or returned
	Evidence *LeaderEvidence    // what others told of a leader until then
	Paxos    *PaxosCall         // sent or read
}

// Blur is how much later a fact may have been, as its line's stamp has whole seconds.
func (f *Fact) Blur() int64 {
	if f.Statement == nil {
		return 0
	}
	return f.Statement.Blur
}

// Began returns when the time began that a statement says something took.
func (f *Fact) Began() corrected.Time { return f.At.Add(-max(0, f.Statement.Length)) }

// CaughtUp reports whether a node says that it takes part: an etcd member publishes its name through raft, behind all that was before.
func CaughtUp(f *Fact) bool {
	return f.Kind == text.Named && f.Statement.Node != "" && !strings.Contains(f.Statement.Text, ":") ||
		f.Statement.Reason == text.ReasonPublished ||
		f.Kind == text.Phase && f.Statement.Reason == text.ReasonStartupComplete
}

// statedFacts makes facts of all statements of nodes that are known, in the order of their nodes' stamps.
func statedFacts(c *roster.Roster) (facts []Fact) {
	logs, owners := c.Logs, c.Owner
	stated := 0
	for _, l := range logs {
		stated += len(l.Statements)
	}
	facts = make([]Fact, 0, stated+stated/16) // and what is inferred
	for i, l := range logs {
		for k := range l.Statements {
			st := &l.Statements[k]
			id := owners(i, st)
			if st.Told || st.Kind == text.FileDate {
				continue
			}
			n, ok := c.Index[id]
			if id == "" || !ok {
				continue
			}
			if l.SecondProcess {
				if st = roster.SecondProcessNote(st); st == nil {
					continue
				}
			}
			f := Fact{At: corrected.Time(st.At), Raw: st.At, Node: n, Peer: roster.None, Kind: st.Kind, Statement: st, Provenance: trace.Logged,
				Ref: logfile.Ref{Log: int32(i), Line: int32(st.Line)}}
			if gone := c.AddressLeft[roster.AddressLeft{By: id, ID: st.Peer}]; gone != 0 && st.At > gone {
				continue
			}
			if p, ok := c.Index[st.Peer]; ok && st.Peer != "" {
				f.Peer = p
			} else if p, ok := c.ByName[roster.NameKey{Cluster: c.Nodes[n].Cluster, Name: st.PeerAddress}]; ok && st.Peer == "" && st.PeerAddress != "" {
				f.Peer = p
			}
			facts = append(facts, f)
		}
	}
	Sort(facts, c)
	return gossipOnly(withoutCopies(facts, logs))
}

// withoutCopies keeps one of each line of sorted facts. A line that was copied counts where it stands among most of what its node wrote at
// that stamp: the lines of a millisecond have an order only within a file, and Cassandra's debug.log has all that its system.log has.
func withoutCopies(facts []Fact, logs []*logfile.Log) []Fact {
	kept := facts[:0]
	for len(facts) > 0 {
		n := 1
		for n < len(facts) && facts[n].Node == facts[0].Node && facts[n].Raw == facts[0].Raw {
			n++
		}
		if n == 1 {
			kept = append(kept, facts[0])
		} else {
			kept = appendOnce(kept, facts[:n], logs)
		}
		facts = facts[n:]
	}
	return kept
}

// appendOnce is withoutCopies for the facts of one node at one stamp.
func appendOnce(kept, facts []Fact, logs []*logfile.Log) []Fact {
	type content struct {
		key  uint64
		kind text.Kind
	}
	wrote, homes := map[int32]int{}, map[content]int32{}
	for _, f := range facts {
		wrote[f.Ref.Log] += numeric.Bit(!logs[f.Ref.Log].Sink.Exact)
	}
	for _, f := range facts {
		line := content{f.Statement.Key, f.Kind}
		if home, ok := homes[line]; !ok || wrote[f.Ref.Log] > wrote[home] {
			homes[line] = f.Ref.Log
		}
	}
	for _, f := range facts {
		if line := (content{f.Statement.Key, f.Kind}); homes[line] == f.Ref.Log {
			if kept = append(kept, f); logs[f.Ref.Log].Sink.Exact { // stamps that are fine enough tell that two lines of one file are one
				homes[line] = -1
			}
		}
	}
	return kept
}

// gossipOnly drops the shutdowns that nodes of Cassandra announce when an operator stops their gossip alone.
func gossipOnly(facts []Fact) []Fact {
	stopped := map[roster.NodeIndex]int64{}
	return slices.DeleteFunc(facts, func(f Fact) bool {
		if f.OfGossip(text.ReasonGossipStopped) {
			stopped[f.Node] = f.Raw
		}
		at, ok := stopped[f.Node]
		return ok && f.Kind == text.Stop && f.Raw-at < threshold.LinesAfterStop
	})
}

// OfGossip reports whether a node says that an operator has done that to its gossip.
func (f *Fact) OfGossip(done text.Reason) bool {
	return f.Kind == text.Phase && f.Statement.Peer == "" && f.Statement.Reason == done
}

// MaxGroups is how many raft groups of all nodes are told apart. A trace can hold trace.MaxGroups.
const MaxGroups = 60_000

// limitGroups drops the facts of groups beyond those that a trace can hold, in the order of time. The masters' group stays.
func limitGroups(facts []Fact) (kept []Fact, beyond int) {
	groups := map[string]bool{"": true, trace.SysCatalog: true} // false: left out
	kept = slices.DeleteFunc(facts, func(f Fact) bool {
		if f.Statement == nil {
			return false
		}
		keep, met := groups[f.Statement.Group]
		if !met {
			keep = len(groups)-beyond < MaxGroups
			groups[f.Statement.Group] = keep
			beyond += numeric.Bit(!keep)
		}
		return !keep
	})
	return kept, beyond
}

// MaxReplicas is how many raft groups of one node are told apart. Each takes up to five cells, and trace.Read, by which
// the page gets an import, refuses a node with more than 65,536.
const MaxReplicas = 12_000

// limitReplicas drops the facts of groups that are too many for one of their nodes, in the order of time. Those of the other replicas
// go too: they would tell of a peer that says nothing.
func limitReplicas(facts []Fact) (kept []Fact, beyond int) {
	held, out := map[roster.NodeIndex]map[string]bool{}, map[string]bool{}
	for i := range facts {
		switch f := &facts[i]; {
		case f.Statement == nil || f.Statement.Told || f.Statement.Group == "" || f.Statement.Group == trace.SysCatalog || held[f.Node][f.Statement.Group]:
		case f.Kind == text.Note, f.Statement.NamesTable(): // a master writes these of all tablets
		case held[f.Node] == nil:
			held[f.Node] = map[string]bool{f.Statement.Group: true}
		case len(held[f.Node]) < MaxReplicas:
			held[f.Node][f.Statement.Group] = true
		default:
			out[f.Statement.Group] = true
		}
	}
	return slices.DeleteFunc(facts, func(f Fact) bool { return f.Statement != nil && out[f.Statement.Group] }), len(out)
}

// Omitted counts the raft groups that were left out: as too many of all nodes, and as too many of one.
type Omitted struct{ Groups, Replicas int }

// Gather makes facts of the statements of all known nodes, in the order of their own stamps.
func Gather(c *roster.Roster) (facts []Fact, left Omitted) {
	facts, left.Groups = limitGroups(statedFacts(c))
	facts, left.Replicas = limitReplicas(facts)
	markMisleading(facts, c)
	return facts, left
}

// Observation is who sees whom.
type Observation struct{ By, Of roster.NodeIndex }

// OwnTerm returns the term that a statement shows its node to be in, 0 for none.
func OwnTerm(f *Fact) uint64 {
	if f.Provenance == trace.Inferred {
		return 0
	}
	switch f.Kind {
	case text.TermIs, text.RoleIs, text.StepsDown, text.LeaderIs, text.HearsTerm:
		return f.Statement.Term
	case text.RefusesOld:
		return f.Statement.Index
	case text.Stands, text.Votes:
		if !f.Statement.Pre && (f.Kind == text.Stands || f.Statement.Won) {
			return f.Statement.Term
		}
	}
	return 0
}

func IsNewPeer(f *Fact) bool {
	return f.Kind == text.Phase && f.Statement.Reason == text.ReasonNewPeer
}

// Win is the first that anybody shows of a term's leader.
type Win struct {
	Term uint64
	Node roster.NodeIndex
	At   corrected.Time
	By   logfile.Ref
}

// IsRaft reports whether a statement is about a raft group: only these have one, and etcd's is not named.
func IsRaft(k text.Kind) bool {
	switch k {
	case text.Members, text.RoleIs, text.TermIs, text.Stands, text.AsksVotes, text.WasAsked, text.Votes, text.HearsVote,
		text.Decided, text.LeaderIs, text.StepsDown, text.RefusesOld, text.HearsTerm:
		return true
	}
	return false
}

func WinOf(f *Fact) (Win, bool) {
	w := Win{Term: f.Statement.Term, Node: f.Node, At: f.At, By: f.Ref}
	switch {
	case w.Term == 0:
		return w, false
	case f.Kind == text.RoleIs:
		return w, f.Statement.Role == trace.Leader
	case f.Kind == text.Decided:
		return w, f.Statement.Won && !f.Statement.Pre
	case f.Kind == text.LeaderIs && f.Peer != roster.None:
		w.Node = f.Peer
		return w, true
	}
	return w, false
}

// MarksPeer reports whether a statement says that a peer is down or up. Cassandra's gossip says both; that it convicts a
// peer says nothing, for it convicts one that is down as well. An etcd member that loses its last stream to a peer states
// the stream's failure.
func MarksPeer(f *Fact) (down, up bool) {
	switch f.Kind {
	case text.PeerDown:
		return f.Statement.Reason != text.ReasonConvicted, false
	case text.PeerUp:
		return false, true
	case text.Unreachable:
		return f.Statement.Stream, false
	}
	return false, false
}

// PeerAnswered reports whether a call failed because its peer, which ran, refused it.
func PeerAnswered(f *Fact) bool {
	return f.Statement != nil && (f.Statement.Reason == text.ReasonRefusesCalls || f.Statement.Reason == text.ReasonReplicaAbsent)
}

// Says reports whether a fact is a node's own statement of a kind.
func (f *Fact) Says(k text.Kind) bool {
	return f.Statement != nil && f.Kind == k && f.Provenance != trace.Inferred
}

type NodeLog struct {
	Node roster.NodeIndex
	Log  int
}

// MaxGenerations is how often a cluster may begin anew and be told from what it was: its groups are then known by less than
// the zeros of the sys catalog.
const MaxGenerations = len(trace.SysCatalog) - 1

// GroupOf returns the raft group that a key means. That of etcd has no name; where it began anew, its key is a few zeros,
// which name no group either.
func GroupOf(key string) string {
	if len(key) <= MaxGenerations && strings.Trim(key, "0") == "" {
		return ""
	}
	return key
}

// ShowsPeerRan reports whether a statement shows that its peer ran: it led, stood, answered, or took part in a connection.
func ShowsPeerRan(f *Fact) bool {
	switch f.Kind {
	case text.LeaderIs, text.HearsVote, text.WasAsked, text.Votes, text.RefusesOld, text.HearsTerm, text.AckLate, text.PeerUp,
		text.Accepts, text.Connects, text.Urged:
		return true
	}
	return false
}

func MissesPeer(f *Fact) bool {
	switch f.Kind {
	case text.Unreachable:
		return !PeerAnswered(f) && !f.Misleading
	case text.Stands, text.PeerSilent, text.PeerDown:
		return true
	}
	return false
}

// Thread is one of a node's.
type Thread struct {
	node   roster.NodeIndex
	writer uint64
}

// Thread returns the one that wrote the line of a fact, in whichever of the node's files.
func (f *Fact) Thread() Thread { return Thread{f.Node, f.Statement.Writer} }
