package kudu

import (
	"errors"
	"fmt"
	"slices"

	"tabletop/engine/catalog"
	"tabletop/engine/netsim"
	"tabletop/engine/raftnode"
	"tabletop/engine/sim"
	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// Masters come and go: AddMaster and RemoveMaster (KUDU-2181) change the configuration of the sys catalog's raft group,
// one member at a time, the new one without a vote until it has caught up. A master whose disk is lost comes back at its
// address as somebody else. Raft never copies a sys catalog: who cannot be caught up from the log gets it copied by hand.

// The requests of an administrator to the leading master.
type (
	addMaster    struct{ node trace.NodeID }
	removeMaster struct{ node trace.NodeID }
	masterStatus struct{ node trace.NodeID } // is it a voter, and healthy?
)

// roster is which masters clients and tablet servers are told of: a list in their configuration, which an administrator
// keeps. Tablet servers read it when they start.
type roster struct {
	masters []trace.NodeID
	first   trace.NodeID // who is to lead before any other, 0 for whoever wins

	servers        []*TabletServer           // the two ends of a slow copy look at each other, in place of a stream of data
	placements     map[string]tablePlacement // by table
	unstoredStates []*catalog.ServerState    // what the operator has asked for and no master has stored yet, the oldest first
	newestTable    string                    // whose creation was last confirmed to a client
}

// follow updates the roster after a client's operation. A master that cannot be caught up is a member all the same, and
// waits for a copy.
func (r *roster) follow(body any, result string) {
	if result != catalog.OK.String() && result != raftnode.FailedUnrecoverable.String() {
		return
	}
	switch b := body.(type) {
	case createTable:
		r.newestTable = b.Name
	case addMaster:
		if !slices.Contains(r.masters, b.node) {
			r.masters = append(r.masters, b.node)
		}
	case removeMaster:
		r.masters = slices.DeleteFunc(r.masters, func(m trace.NodeID) bool { return m == b.node })
	}
}

// changing is a change of the masters that waits for the new one's identity, or for its entry to be committed.
type changing struct {
	from  *netsim.Message
	call  uint64 // of the question to the new master, 0 when that is answered
	index uint64
	done  func(c raftnode.Membership) bool
}

// staticMasters refuses a change of masters where Kudu knows none.
func (m *Master) staticMasters(in *netsim.Message, at trace.EventID) bool {
	static := m.options.Behaviour.StaticMasters
	if static {
		m.refuse(in, catalog.NotSupported, at)
	}
	return static
}

func (m *Master) addMaster(in *netsim.Message, a addMaster, at trace.EventID) {
	if slices.Contains(m.raft.Config().Voters, a.node) || slices.Contains(m.raft.Config().NonVoters, a.node) {
		m.refuse(in, catalog.AlreadyPresent, at)
		return
	}
	call := m.rpc.Call(&netsim.Message{To: a.node, Kind: trace.Request, Name: vocab.IdentityLabel, Body: nodeInstance{}}, 0,
		rpcTimeout, at)
	m.changes = append(m.changes, changing{from: in, call: call})
}

// identified adds the master that has said who it is.
func (m *Master) identified(call uint64, i instance, at trace.EventID) {
	k := slices.IndexFunc(m.changes, func(c changing) bool { return c.call == call })
	if k < 0 {
		return
	}
	c := m.changes[k]
	m.changes = slices.Delete(m.changes, k, k+1)
	m.change(c.from, raftnode.Change{Kind: raftnode.AddNonVoter, Member: i.member, Promote: true}, at)
}

// unidentified gives up on a master that does not answer.
func (m *Master) unidentified(call uint64, at trace.EventID) {
	if k := slices.IndexFunc(m.changes, func(c changing) bool { return c.call == call }); k >= 0 {
		in := m.changes[k].from
		m.changes = slices.Delete(m.changes, k, k+1)
		m.refuse(in, catalog.NetworkError, at)
	}
}

func (m *Master) removeMaster(in *netsim.Message, r removeMaster, at trace.EventID) {
	c := m.raft.Members()
	for _, member := range slices.Concat(c.Voters, nonVoters(c)) {
		if member.Node() != r.node {
			continue
		}
		if r.node == m.id {
			m.refuse(in, catalog.InvalidArgument, at) // "Can't remove the leader master"
			return
		}
		m.change(in, raftnode.Change{Kind: raftnode.Remove, Member: member}, at)
		return
	}
	m.refuse(in, catalog.NotFound, at)
}

func nonVoters(c raftnode.Membership) (all []raftnode.Member) {
	for _, n := range c.NonVoters {
		all = append(all, n.Member)
	}
	return all
}

// change proposes a change; it is answered when that is committed.
func (m *Master) change(in *netsim.Message, c raftnode.Change, at trace.EventID) {
	index, err := m.raft.ProposeChange(c, raftnode.AnyConfig)
	switch {
	case errors.Is(err, raftnode.AlreadyMember):
		m.refuse(in, catalog.AlreadyPresent, at)
	case err != nil: // not now, or not by this master: the client asks again
		m.refuse(in, catalog.ServiceUnavailable, at)
	default:
		has := c.Kind != raftnode.Remove
		m.changes = append(m.changes, changing{from: in, index: index,
			done: func(now raftnode.Membership) bool { return now.Has(c.Member) == has }})
	}
}

// changed answers the changes whose entries are decided.
func (m *Master) changed() {
	if m.raft == nil || len(m.changes) == 0 {
		return
	}
	now := m.raft.Members()
	m.changes = slices.DeleteFunc(m.changes, func(c changing) bool {
		if c.index == 0 || now.Index < c.index {
			return false
		}
		if c.done(now) {
			m.answer(c.from, reply{}, m.raft.Cause())
		} else {
			m.refuse(c.from, catalog.NotTheLeader, m.raft.Cause())
		}
		return true
	})
}

// masterStatus tells whether a master has become a voter that can be counted on.
func (m *Master) masterStatus(in *netsim.Message, s masterStatus, at trace.EventID) {
	c := m.raft.Members()
	for _, member := range slices.Concat(c.Voters, nonVoters(c)) {
		if member.Node() != s.node {
			continue
		}
		health := m.raft.HealthOf(member, m.options.ConsideredFailed)
		r := reply{pending: !c.Votes(member) || health != raftnode.Healthy, text: health.String()}
		if health == raftnode.FailedUnrecoverable {
			r.pending = false
		}
		m.answer(in, r, at)
		return
	}
	m.refuse(in, catalog.NotFound, at)
}

// wipe gives a crashed master an empty disk: what starts there next is another member.
func (m *Master) wipe(cause trace.EventID) {
	m.generation++
	m.empty(cause)
}

func (m *Master) empty(cause trace.EventID) {
	m.disk, m.rows, m.met, m.blank = raftnode.NewDisk(m.peers), catalog.Rows{}, true, false
	m.shelved = [2]map[string]string{{}, {}}
	m.record.Emit(trace.Event{At: m.Now(), Kind: trace.Wipe, Node: m.id, Cause: cause})
	m.record.LoseDisk(m.id)
}

// foundIfAlone creates a new, empty catalog when a master without one is started as the only master
// (SysCatalogTable::CreateNew).
func (m *Master) foundIfAlone() {
	masters := m.given
	if len(masters) == 0 {
		masters = m.roster.masters
	}
	isAlone := slices.Equal(masters, []trace.NodeID{m.id})
	hasCatalog := m.disk.Members().Has(m.member()) || m.disk.LastTerm() > 0
	if isAlone && !hasCatalog {
		m.disk.Rewrite([]raftnode.Member{m.member()})
	}
}

// copyFrom gives a crashed master a copy of another's sys catalog (local_replica copy_from_remote). One that lacks what
// the master has acknowledged under its uuid is not taken: raft would count on entries that are lost (KUDU-1556).
func (m *Master) copyFrom(other *Master, cause trace.EventID) error {
	if !other.disk.Covers(m.disk) {
		return fmt.Errorf("%s lags behind what %s has acknowledged: copy from a master that has all of it", other.name, m.name)
	}
	m.disk, m.rows, m.met = other.disk.Copy(m.disk), other.rows.Clone(), true
	m.shelved = [2]map[string]string{{}, {}}
	m.record.EmitText(trace.Event{At: m.Now(), Kind: trace.Note, Node: m.id, Peer: other.id, Cause: cause},
		"the sys catalog is copied from "+other.name)
	m.record.LoseDisk(m.id)
	m.showDisk()
	m.annotateIdentity()
	m.disk.Annotate(m.record, m.id, m.group)
	return nil
}

// restoreFrom is the recovery by hand of a master whose disk is lost: it is formatted with the uuid that it had, and the
// catalog is copied to it. Its vote is forgotten.
func (m *Master) restoreFrom(other *Master, cause trace.EventID) error {
	if other.disk.Covers(m.disk) {
		m.empty(cause)
	}
	return m.copyFrom(other, cause)
}

// administration returns the verbs for the masters' disks and membership.
func (s *System) administration(resolve sim.Resolver) []sim.Verb {
	one, two := [2]int{1, 1}, [2]int{2, 2}
	return []sim.Verb{
		s.admin(resolve, sim.Verb{Name: "add-master", Usage: "MASTER", Help: "a running master joins: first without a vote, then with one",
			Args: one}, func(id trace.NodeID) any { return addMaster{id} }),
		s.admin(resolve, sim.Verb{Name: "remove-master", Usage: "MASTER", Help: "a master leaves the configuration", Args: one},
			func(id trace.NodeID) any { return removeMaster{id} }),
		{Name: "wipe", Usage: "MASTER", Help: "a crashed master loses its disk, and gets a new uuid when it restarts", Args: one,
			Do: s.offline(resolve, func(m *Master, _ *Master, cause trace.EventID) error { m.wipe(cause); return nil })},
		{Name: "restore", Usage: "MASTER MASTER", Help: "a crashed master loses its disk, gets its uuid back and a copy of the sys catalog from another",
			Args: two, Do: s.offline(resolve, (*Master).restoreFrom)},
		{Name: "copy-catalog", Usage: "MASTER MASTER", Help: "a crashed master gets a copy of the sys catalog from another", Args: two,
			Do: s.offline(resolve, (*Master).copyFrom)},
		{Name: "rewrite-config", Usage: "MASTER MASTER…", Help: "the configuration on a crashed master's disk is rewritten by hand: it and the others that are named", Args: [2]int{1, -1},
			Do: s.rewrite(resolve)},
		{Name: "master-addresses", Usage: "MASTER MASTER…", Help: "the list of masters that a crashed master is started with; one that is no member yet joins them by itself",
			Args: [2]int{2, -1}, Do: s.masterAddresses(resolve)},
		s.alsoForReplicas(sim.Verb{Name: "collect-log", Usage: "MASTER", Args: one,
			Help: "a master drops the log that is applied to its catalog",
			Do:   s.master(resolve, func(m *Master) { m.collect() })}, s.collectReplicaLog),
	}
}

// collect drops the applied part of the log (WAL GC).
func (m *Master) collect() {
	m.disk.Collect(m.raft.Applied() + 1)
	m.emit(trace.Note, vocab.CompactionNote(m.raft.Applied()))
}

// admin completes a verb of an administrator, who is a client too, about a master.
func (s *System) admin(resolve sim.Resolver, v sim.Verb, body func(trace.NodeID) any) sim.Verb {
	about := func(id trace.NodeID, name string) sim.Verb {
		return s.client(v, func(a *arguments) (order, error) { return a.order(v.Name+" "+name, body(id)), nil })
	}
	verb := about(0, "")
	verb.Do = func(args []string, cause trace.EventID) error {
		id, err := resolve(args[0])
		if err != nil {
			return err
		}
		if s.asMaster(id) == nil {
			return fmt.Errorf("%s is not a master", args[0])
		}
		return about(id, s.record.Info(id).ID).Do(args, cause)
	}
	return verb
}

func (s *System) asMaster(id trace.NodeID) *Master {
	for _, m := range s.masters {
		if m.id == id {
			return m
		}
	}
	return nil
}

// offline returns a verb on the disk of a master that does not run.
func (s *System) offline(resolve sim.Resolver, do func(m, other *Master, cause trace.EventID) error) func([]string, trace.EventID) error {
	return func(args []string, cause trace.EventID) error {
		var all []*Master
		for _, name := range args {
			id, err := resolve(name)
			if err != nil {
				return err
			}
			m := s.asMaster(id)
			if m == nil {
				return fmt.Errorf("%s is not a master", name)
			}
			all = append(all, m)
		}
		to := all[0]
		if len(all) > 1 && all[1] == to {
			return fmt.Errorf("%s has no copy of its own: want another master", to.name)
		}
		if to.process.State() != trace.Crashed {
			return fmt.Errorf("%s is running: its disk is in use", to.name)
		}
		return do(to, all[len(all)-1], cause)
	}
}

// rewrite is local_replica cmeta rewrite_raft_config on the first node's disk. That node is a member itself, whether it is
// named once more or not: Kudu would let it leave itself out, and it could never take part again.
func (s *System) rewrite(resolve sim.Resolver) func([]string, trace.EventID) error {
	return func(args []string, cause trace.EventID) error {
		var voters []raftnode.Member
		for _, name := range args {
			id, err := resolve(name)
			if err != nil {
				return err
			}
			m := s.asMaster(id)
			if m == nil {
				return fmt.Errorf("%s is not a master", name)
			}
			voters = append(voters, m.member())
		}
		if slices.Contains(voters[1:], voters[0]) {
			voters = voters[1:]
		}
		return s.offline(resolve, func(m, _ *Master, cause trace.EventID) error {
			m.disk.Rewrite(voters)
			s.roster.masters = nil
			for _, v := range voters {
				s.roster.masters = append(s.roster.masters, v.Node())
			}
			m.record.EmitText(trace.Event{At: m.Now(), Kind: trace.Note, Node: m.id, Cause: cause},
				"the configuration is rewritten by hand")
			m.disk.Annotate(m.record, m.id, m.group)
			return nil
		})(args[:1], cause)
	}
}

// masterAddresses sets --master_addresses of the first node.
func (s *System) masterAddresses(resolve sim.Resolver) func([]string, trace.EventID) error {
	return func(args []string, cause trace.EventID) error {
		given, err := s.known(args[1:])
		if err != nil {
			return err
		}
		return s.offline(resolve, func(m, _ *Master, _ trace.EventID) error { m.given = given; return nil })(args[:1], cause)
	}
}

func (m *Master) member() raftnode.Member { return raftnode.NewMember(m.id, m.generation) }
