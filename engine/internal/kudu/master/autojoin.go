package master

import (
	"fmt"
	"slices"
	"strings"

	"tabletop/assets/sorting"
	"tabletop/engine/internal/catalog"
	"tabletop/engine/internal/kudu/node"
	"tabletop/engine/internal/kudu/wire"
	"tabletop/engine/netsim"
	"tabletop/engine/proc"
	"tabletop/engine/raftnode"
	"tabletop/engine/trace"
)

// A master is started with a list of all masters (--master_addresses). One that is a member compares it with its disk. One
// that is none yet joins by itself (master_auto_join_cluster, 1.16): it waits until all others answer and agree on who the
// masters are, has the leader add it, copies the sys catalog from it, and starts.

// The requests of a master that joins by itself.
type (
	clusterConfig struct{} // of each master: what are the term, the configuration and the leader?
	fetchCatalog  struct{} // of the leader
)

// configAnswer is what a master says of its cluster.
type configAnswer struct {
	raftnode.Config
	members raftnode.Membership
}

// catalogCopy is the sys catalog as its leader has it.
type catalogCopy struct {
	disk *raftnode.Disk
	rows catalog.Rows
}

// joining is the state of a master that joins by itself.
type joining struct {
	calls   []uint64 // under way
	answers []raftnode.Config
}

// joinPause is how often it looks whether it can join.
const joinPause = 5_000_000

// namesOf lists masters as an error shows them.
func (m *Master) namesOf(ids []trace.NodeID) string {
	names := make([]string, 0, len(ids))
	for _, id := range ids {
		names = append(names, m.Env.NameOf(id))
	}
	return strings.Join(names, " ")
}

// mistake says why the master cannot start: its list of masters does not fit its disk, or the disk is formatted and has no
// configuration. It is empty for one that can.
func (m *Master) mistake() string {
	if m.disk.blank {
		return "NotFound: the disk has no consensus metadata"
	}
	if len(m.given) == 0 || !m.disk.Log.Members().Has(m.Member()) {
		return ""
	}
	var on []trace.NodeID
	for _, v := range m.disk.Log.Members().Voters {
		on = append(on, v.Node())
	}
	sorting.Sort(on)
	if slices.Equal(on, sorting.Sorted(slices.Values(m.given))) || m.expectsOneMore(on) {
		return ""
	}
	return fmt.Sprintf("InvalidArgument: the masters on disk are %s, those to start with %s", m.namesOf(on), m.namesOf(m.given))
}

// expectsOneMore reports whether the master's list has all the voters on its disk and one other master. Since 1.16, Kudu
// allows that, so that the masters can be restarted with the address of one that is about to join (KUDU-3311).
func (m *Master) expectsOneMore(voters []trace.NodeID) bool {
	lacksVoter := slices.ContainsFunc(voters, func(voter trace.NodeID) bool { return !slices.Contains(m.given, voter) })
	return !m.options.StaticMasters && !lacksVoter && len(m.given) == len(voters)+1
}

// joinsByItself reports whether the master is to join by itself.
func (m *Master) joinsByItself() bool {
	return len(m.given) > 0 && !m.disk.Log.Members().Has(m.Member())
}

// attempt asks all others for the configuration.
func (m *Master) attempt() {
	m.memory.joining = &joining{}
	for _, peer := range m.others() {
		m.callToJoin(peer, "which masters?", clusterConfig{}, trace.NoEvent)
	}
}

func (m *Master) callToJoin(to trace.NodeID, name string, body any, cause trace.EventID) {
	call := m.RPC.Call(&netsim.Message{To: to, Kind: trace.Request, Name: name, Body: body}, 0, node.RPCTimeout, cause)
	m.memory.joining.calls = append(m.memory.joining.calls, call)
}

// others are the masters that this one is to know beside itself.
func (m *Master) others() []trace.NodeID {
	all := m.options.Founders
	if len(m.given) > 0 {
		all = m.given
	}
	return slices.DeleteFunc(slices.Clone(all), func(id trace.NodeID) bool { return id == m.ID })
}

// joinAnswered goes on with what a call of the joining has brought.
func (m *Master) joinAnswered(in *netsim.Message, at trace.EventID) {
	j := m.memory.joining
	if j == nil || !slices.Contains(j.calls, in.Call) {
		return
	}
	j.calls = slices.DeleteFunc(j.calls, func(c uint64) bool { return c == in.Call })
	switch answer := in.Body.(type) {
	case configAnswer:
		j.answers = append(j.answers, answer.Config)
		if len(j.calls) > 0 {
			return
		}
		leader := j.agreed()
		switch {
		case leader == 0:
			m.joinLater()
		case m.hasOldIdentityIn(answer.members):
			m.memory.doomed = "NotSupported: Kudu only supports adding one master at a time; the old " + m.Name + " is still a member"
		default:
			m.callToJoin(leader, "add me", wire.AddMaster{Node: m.ID}, at)
		}
	case wire.Reply:
		if answer.Status != catalog.OK && answer.Status != catalog.AlreadyPresent { // by an attempt before
			m.joinLater()
			return
		}
		m.callToJoin(in.From, "copy the sys catalog", fetchCatalog{}, at)
	case catalogCopy:
		m.startOnCopy(in.From, answer, at)
	}
}

// hasOldIdentityIn reports whether a configuration still has this master as it was before its disk was wiped.
// Kudu then ends the start (VerifyMastersGetHostPorts): the old member has to be removed first.
func (m *Master) hasOldIdentityIn(c raftnode.Membership) bool {
	return slices.ContainsFunc(slices.Concat(c.Voters, nonVoters(c)), func(member raftnode.Member) bool {
		return member.Node() == m.ID && member != m.Member()
	})
}

// agreed returns the leader that all masters name, 0 when they do not agree on the term or the configuration.
func (j *joining) agreed() trace.NodeID {
	first := j.answers[0]
	for _, a := range j.answers[1:] {
		if a.Term != first.Term || a.Index != first.Index || a.Leader != first.Leader || !slices.Equal(a.Voters, first.Voters) {
			return 0
		}
	}
	return first.Leader
}

// joinFailed begins anew when a call of the joining has failed.
func (m *Master) joinFailed(call uint64) {
	if m.memory.joining != nil && slices.Contains(m.memory.joining.calls, call) {
		m.joinLater()
	}
}

func (m *Master) joinLater() {
	m.memory.joining = nil
	m.Process.Arm(proc.Timer{Kind: joinTimer}, m.Process.Local()+joinPause)
}

// startOnCopy starts the master on a copied catalog.
func (m *Master) startOnCopy(from trace.NodeID, c catalogCopy, at trace.EventID) {
	m.memory.joining = nil
	m.disk.Log, m.disk.Rows = c.disk, c.rows
	m.record.joined(from, at)
	m.Env.Roster.Follow(wire.AddMaster{Node: m.ID}, catalog.OK.String())
	m.startRaft(at)
}

// catalogOut answers with a copy of the sys catalog.
func (m *Master) catalogOut(in *netsim.Message, at trace.EventID) {
	if !m.Serves() {
		m.refuse(in, catalog.NotTheLeader, at)
		return
	}
	m.RPC.Reply(in, trace.Answer, "the sys catalog", 0, catalogCopy{m.disk.Log.Copy(nil), m.disk.Rows.Clone()}, at)
}
