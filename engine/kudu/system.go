package kudu

import (
	"cmp"
	"fmt"
	"slices"

	"tabletop/engine/catalog"
	"tabletop/engine/netsim"
	"tabletop/engine/proc"
	"tabletop/engine/raftnode"
	"tabletop/engine/sim"
	"tabletop/engine/trace"
)

// Options are a cluster's constants.
type Options struct {
	Masters        []string
	Servers        []string // tablet servers
	Joining        []string // masters that are not members yet, and do not run
	SpareServers   []string // tablet servers that do not run yet
	Clients        []string
	Machine        proc.Machine
	Heartbeat      trace.Time // raft_heartbeat_interval_ms, 500 ms
	UpdateTimeout  trace.Time // consensus_rpc_timeout_ms, 30 s; 2 s in the ticket's tests
	PreVote        bool
	CheckQuorum    bool
	Etcd           bool // elections by raft's own timers
	TimeoutLengths int  // of the masters with Etcd, as in raftnode.Options
	Reads          raftnode.ReadMode
	Readers        int  // how many clients open tables; those beyond Clients are added to them
	Connected      bool // a client keeps its connections and its leader between operations
	Acquainted     bool // the masters start for the first time and ask each other who they are
	Discover       bool // they cannot start before each has answered
	LoseSockets    bool // a resume resets the process's connections
	// ConsideredFailed is follower_unavailable_considered_failed_sec, 300 s.
	ConsideredFailed trace.Time
	// TabletCallTimeout replaces UpdateTimeout between tablet servers, unless it is 0. A leader does not judge a follower while
	// a call to it is under way.
	TabletCallTimeout trace.Time
	// CopyTime is how long the copy of a tablet takes, beside its messages.
	CopyTime trace.Time
	// OpenTime is how long a tablet server that starts again takes to open its replicas.
	OpenTime trace.Time
	// PresumedDead is tserver_unresponsive_timeout_ms; 0 is its default of 60 s.
	PresumedDead trace.Time
	// RPCTimeout is how long a client waits for one answer, 10 s in the C++ client. The Java client has no such limit: it
	// waits for a frozen master until the operation is over.
	RPCTimeout trace.Time
	// MessageLimit bounds a write to the sys catalog (rpc_max_message_size, 50 MiB), in bytes; 0 for no limit. With
	// WholeReports one that a tablet report gives rise to is refused too, and not divided.
	MessageLimit int
	WholeReports bool
	// SerialDiscovery has clients ask the masters one by one who leads, as they did before they asked all at once.
	SerialDiscovery bool
	// ResultCache has masters keep the result of a create with its table, so that a retry gets the same answer: a
	// general one was wished for in KUDU-422 and never made for masters.
	ResultCache bool
	Behaviour   Behaviour
	// Workload is the interval between the operations of a background client, 0 for no such client.
	Workload trace.Time
	// KeepsSilentLeader has a client keep a tablet's leader in its cache after a request to it has timed out. The C++ client
	// did so before KUDU-1034. The Java client of 1.17 matches this only for a tablet's frozen leader.
	KeepsSilentLeader bool

	// copiesFromAnyLeader is a planted fault: a tombstone accepts a copy from a deposed leader.
	copiesFromAnyLeader bool
}

// whole reports whether there are tablet servers. Without any, a table is created when its row is committed.
func (o Options) whole() bool { return len(o.Servers) > 0 }

func (o Options) process() proc.Options {
	return proc.Options{Machine: o.Machine, LoseSockets: o.LoseSockets}
}

// System is a running cluster.
type System struct {
	options Options
	record  *trace.Builder
	network *netsim.Network
	masters []*Master
	servers []*TabletServer
	clients []*Client
	roster  *roster
	lenient bool // what clients are asked to do now may end without an answer
	kernel  *sim.Kernel
	chooser *leaderChooser
	keys    rowKeys
}

type environment struct {
	kernel  *sim.Kernel
	network *netsim.Network
	record  *trace.Builder
	group   trace.GroupID
	writes  catalog.Decoder
	servers directory
	tablets tabletNames
	roster  *roster
	identities
}

// New returns a cluster whose processes have not started.
func New(k *sim.Kernel, record *trace.Builder, o Options) *System {
	env := environment{kernel: k, record: record, group: record.Group(trace.SysCatalog), writes: catalog.Decoder{},
		servers: directory{}, tablets: tabletNames{}, roster: &roster{placements: map[string]tablePlacement{}}}
	env.identities = newIdentities()
	for n := len(o.Clients); n > 0 && n < o.Readers; n++ {
		o.Clients = append(slices.Clip(o.Clients), fmt.Sprintf("%s-%d", o.Clients[0], n+1))
	}
	if o.Workload > 0 && !slices.Contains(o.Clients, WorkloadClient) {
		o.Clients = append(slices.Clip(o.Clients), WorkloadClient)
	}
	nodes := len(o.Masters) + len(o.Joining) + len(o.Servers) + len(o.SpareServers) + len(o.Clients)
	env.network = netsim.New(k, record, netsim.Options{Nodes: nodes, Latency: o.Machine.Wire})
	s := &System{options: o, record: record, network: env.network, roster: env.roster, kernel: k}
	masters := make([]trace.NodeID, 0, len(o.Masters))
	for _, id := range o.Masters {
		masters = append(masters, record.AddNode(trace.Node{ID: id, Kind: trace.Master}))
	}
	env.roster.masters = slices.Clone(masters)
	for _, id := range masters {
		s.masters = append(s.masters, newMaster(id, masters, o, env))
	}
	for _, id := range o.Joining {
		s.masters = append(s.masters, newMaster(record.AddNode(trace.Node{ID: id, Kind: trace.Master}), masters, o,
			env))
	}
	for _, id := range slices.Concat(o.Servers, o.SpareServers) {
		env.servers[id] = record.AddNode(trace.Node{ID: id, Kind: trace.TabletServer})
		s.servers = append(s.servers, newTabletServer(env.servers[id], o, env))
	}
	for _, id := range o.Clients {
		s.clients = append(s.clients, newClient(record.AddNode(trace.Node{ID: id, Kind: trace.Client}), o, env))
	}
	env.network.Describe = describer{env.tablets, env.group}.describe
	if o.Workload > 0 {
		startCatalogLoad(k, s)
	}
	s.chooser = &leaderChooser{system: s}
	s.chooser.proc = k.Own(s.chooser)
	return s
}

// Start starts every process.
func (s *System) Start() {
	for i, m := range s.masters {
		if i < len(s.options.Masters) {
			m.process.Run(m)
		} else {
			m.process.Install(m)
		}
	}
	for i, t := range s.servers {
		if i < len(s.options.Servers) {
			t.process.Run(t)
		} else {
			t.process.Install(t)
		}
	}
	for _, c := range s.clients {
		c.process.Run(c)
	}
}

// MayTimeOut says of the operations that the next verbs begin whether their time-out is a mere step of the story.
func (s *System) MayTimeOut(may bool) { s.lenient = may }

// Network returns the network between the processes.
func (s *System) Network() *netsim.Network { return s.network }

// Process returns a node's process, nil for a node that is not of this cluster.
func (s *System) Process(id trace.NodeID) *proc.Process {
	for _, m := range s.masters {
		if m.id == id {
			return m.process
		}
	}
	for _, t := range s.servers {
		if t.id == id {
			return t.process
		}
	}
	for _, c := range s.clients {
		if c.id == id {
			return c.process
		}
	}
	return nil
}

// master returns a verb's action on a master that takes part in the catalog.
func (s *System) master(resolve sim.Resolver, do func(*Master)) func([]string, trace.EventID) error {
	return func(args []string, cause trace.EventID) error {
		id, err := resolve(args[0])
		if err != nil {
			return err
		}
		i := slices.IndexFunc(s.masters, func(m *Master) bool { return m.id == id })
		if i < 0 {
			return fmt.Errorf("%s is not a master", args[0])
		}
		switch m := s.masters[i]; {
		case m.process.State() != trace.Running:
			return fmt.Errorf("%s is not running", m.name)
		case m.raft == nil:
			return fmt.Errorf("%s has not joined the other masters yet", m.name)
		default:
			m.raft.Because(cause)
			do(m)
			return nil
		}
	}
}

func (s *System) transfer(resolve sim.Resolver) func([]string, trace.EventID) error {
	return func(args []string, cause trace.EventID) error {
		to, err := resolve(args[0])
		if err != nil {
			return err
		}
		var refused error
		err = s.master(resolve, func(m *Master) {
			if m.id != to { // Kudu answers OK to a leader that is to hand over to itself
				refused = m.raft.Transfer(to)
			}
		})([]string{"leader"}, cause)
		return cmp.Or(err, refused)
	}
}

func (s *System) stepDown(resolve sim.Resolver) func([]string, trace.EventID) error {
	return func(args []string, cause trace.EventID) error {
		var refused error
		err := s.master(resolve, func(m *Master) {
			if m.raft.Role() != trace.Leader {
				refused = fmt.Errorf("%s does not lead", m.name)
				return
			}
			m.raft.StepDown()
			m.settle()
		})(args, cause)
		return cmp.Or(err, refused)
	}
}

func (s *System) lead(resolve sim.Resolver) func([]string, trace.EventID) error {
	return func(args []string, cause trace.EventID) error {
		if _, err := resolve("leader"); err == nil {
			return s.transfer(resolve)(args, cause)
		}
		return s.master(resolve, func(m *Master) {
			s.roster.first = m.id
			m.raft.Campaign()
		})(args, cause)
	}
}
