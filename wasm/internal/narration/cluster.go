package narration

import (
	"maps"
	"slices"
	"strconv"
	"strings"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/engine/trace/coordination"
	faults "tabletop/engine/trace/fault"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
)

// cluster is the small part of a run's state that narration needs. Unlike a query.Index it keeps no history. It sets
// changed when something relevant happens, which routine traffic never does.
type cluster struct {
	trace   *trace.Trace
	changed bool // whether anything has changed since judge last ran

	nodes      []node // indexed by node id
	servers    []trace.NodeID
	links      faults.State
	main       *group   // the group of the masters or of a store's members; it has no members without raft
	groups     []*group // indexed by group id
	keys       []*group // the replicas of each key of a ring
	suspicions []timer
	hints      []coordination.Hints
	tablets    map[string]*group
	names      map[string]vocab.TabletName

	tombstoned  []replicaName  // the replicas whose data was deleted in the present step
	maintained  []trace.NodeID // the servers in maintenance, according to the last leading master
	recovery    cause          // the most recent recovery from a fault
	isReplacing bool           // whether the operator is in the middle of the command "member-replace"
	healedAt    trace.Time     // when a cut was last healed, or 0

	// These are the settings of the long timers.
	consideredFailed, presumedDead, callTimeout, copyTime trace.Time

	leaderPersists    bool // see quorum.Group
	readsLocally      bool // whether a leader answers reads from its memory, and keeps leading without a majority
	clientKeepsServer bool // whether a client stays with a server that has let a request time out
}

type replicaName struct {
	group  trace.GroupID
	server trace.NodeID
}

type node struct {
	process    trace.Process
	started    bool
	emptyDisk  bool       // whether the node has lost its disk since it last ran
	lostWork   bool       // whether the node is a client whose workload ended in a crash, and has not begun again
	stopped    bool       // whether the node is a client whose workload was stopped, and has not begun again
	takesTurns bool       // whether the node is a client whose workload goes to each of etcd's members in turn
	generation int        // how many disks the node has had before its current one
	syncsUntil trace.Time // the end of the node's last slow sync
	oddClock   bool       // whether the node's clock was ever disturbed, so that its timers cannot be predicted
	syncTime   trace.Time // how long each sync of a slow disk takes, or 0
	clockRate  string     // the rate of a wrong clock, or ""
	masters    *config    // the masters at the node's start
	// located has, for each table, when a master last told this client where the tablets are.
	located map[string]trace.Time

	// These fields are used only in a ring.
	ringStatus       vocab.RingStatus
	countedDown      bool         // whether the other nodes count this node as down
	refusedFor       trace.NodeID // the node because of which this one is about to give up its join, and exit
	exited           bool         // whether the node ended its last process itself
	hintRounds       []trace.Time // the dispatches in which the node has got hints, each given by the time of the next
	workloadKey      string
	keepsCoordinator bool // whether a client's workload names its coordinator

	// The remaining fields are used only for masters.
	heard       map[trace.NodeID]trace.EventID // the last heartbeat of each registered server
	maintained  []trace.NodeID
	knew        []trace.NodeID // the servers that were registered when the master last crashed
	rebuilds    bool           // whether the master has restarted, and still waits for servers to register
	fullReports []trace.NodeID // the servers that have sent a full report since the master's election
	// seeksLeaderOf is the last tablet for which a task found no leader. It is cleared by any news of that tablet.
	seeksLeaderOf string
}

func newCluster(t *trace.Trace, main trace.GroupID) cluster {
	c := cluster{
		trace:            t,
		nodes:            make([]node, len(t.Nodes())+1),
		tablets:          map[string]*group{},
		names:            map[string]vocab.TabletName{},
		presumedDead:     vocab.UnresponsiveIn(t.Header.Settings),
		consideredFailed: durationSetting(t, "considered-failed"),
		callTimeout:      durationSetting(t, "tablet-call-timeout"),
		copyTime:         durationSetting(t, "tablet-copy-time"),
	}
	for i, n := range t.Nodes() {
		c.nodes[i+1].heard = map[trace.NodeID]trace.EventID{}
		c.nodes[i+1].located = map[string]trace.Time{}
		if n.Kind == trace.TabletServer {
			c.servers = append(c.servers, trace.NodeID(i+1))
		}
	}
	c.main = c.group(main)
	c.leaderPersists = !vocab.TraitsOf(t).Catalog && setting(t, "check-quorum") == "false"
	c.readsLocally = setting(t, "read") == "local" && setting(t, "check-quorum") == "false"
	c.clientKeepsServer = setting(t, "timeout-marks-failed") == "false"
	return c
}

// setting returns the value of a setting, or "" if the system does not have that setting.
func setting(t *trace.Trace, key string) string {
	for _, s := range t.Header.Settings {
		if s.Key == key {
			return s.Value
		}
	}
	return ""
}

func durationSetting(t *trace.Trace, key string) trace.Time {
	duration, _ := trace.ParseDuration(setting(t, key)) // The engine has checked it, and an absent one is 0.
	return duration
}

func (c *cluster) group(id trace.GroupID) *group {
	for len(c.groups) <= int(id) {
		name := groupName{id: trace.GroupID(len(c.groups))}
		c.groups = append(c.groups, &group{name: name, members: make([]member, len(c.nodes))})
	}
	return c.groups[id]
}

// exists reports whether a group has been founded and not deleted.
func (c *cluster) exists(g *group) bool {
	if g.name.isKey() { // The nodes of a new ring start one after the other.
		return c.nodes[len(c.nodes)-1].started
	}
	return g.wanted > 0 && !g.deleted && (g == c.main || g.name.isTablet())
}

// allGroups returns the raft groups and the keys of a ring.
func (c *cluster) allGroups() []*group { return slices.Concat(c.groups, c.keys) }

func (c *cluster) groupNamed(name groupName) *group {
	if name.isKey() {
		return c.keyGroup(name.key)
	}
	return c.group(name.id)
}

func (c *cluster) runs(n trace.NodeID) bool {
	return c.nodes[n].started && c.nodes[n].process == trace.Running
}

// linked reports whether the network carries messages between two nodes in both directions.
func (c *cluster) linked(a, b trace.NodeID) bool {
	return a == b || !c.links.Blocked(a, b) && !c.links.Blocked(b, a)
}

// delayBetween returns the latency that a fault adds to the link between two nodes.
func (c *cluster) delayBetween(a, b trace.NodeID) (delay trace.Time) {
	for _, l := range c.links.Faulty {
		joinsThem := l.From == a && l.To == b || l.From == b && l.To == a
		if joinsThem && l.Verb.Effect == faults.Delays {
			delay, _ = trace.ParseDuration(l.Value) // The engine has checked it.
		}
	}
	return delay
}

func (c *cluster) reaches(from, to trace.NodeID) bool { return c.runs(to) && c.linked(from, to) }

func (c *cluster) hasManyTables() bool {
	var table string
	for _, g := range c.groups {
		if !g.name.isTablet() || g.deleted {
			continue
		}
		if table != "" && table != g.name.table {
			return true
		}
		table = g.name.table
	}
	return false
}

func (c *cluster) readEvent(id trace.EventID) {
	e := &c.trace.Events[id]
	switch e.Kind {
	case trace.Command:
		c.readCommand(id)
	case trace.Start:
		c.nodes[e.Node].emptyDisk = false
		c.nodes[e.Node].masters = new(c.main.latestConfig())
		c.recovery = cause{what: restarted, node: e.Node}
	case trace.Resume:
		c.recovery = cause{what: resumed, node: e.Node}
	case trace.Pause:
		c.nodes[e.Node].oddClock = c.nodes[e.Node].oddClock || c.trace.Text(e.Text) == vocab.Suspended
	case trace.Crash:
		c.forgetMemory(e.Node)
	case trace.Wipe:
		c.readWipe(e)
	case trace.Receive:
		sent := &c.trace.Events[e.Cause]
		isReply := sent.Kind == trace.Answer || sent.Kind == trace.Refusal
		if isReply && sent.Group != 0 && c.group(sent.Group).elected == e.Node {
			c.group(sent.Group).members[sent.Node].answered = e.At
		}
	case trace.Request:
		tablet, fetches := strings.CutPrefix(c.trace.Text(e.Text), vocab.FetchLabel)
		if fetches && c.tablets[tablet] != nil {
			c.readFetch(c.tablets[tablet], id)
		}
	case trace.Note:
		c.readNote(id)
	}
}

func (c *cluster) readFetch(g *group, id trace.EventID) {
	e := &c.trace.Events[id]
	m := &g.members[e.Node]
	// A new tablet's leader may reach a server before the master has told that server to create its replica. The copy
	// that follows is not a repair, so it is not narrated.
	if g.hasVoter(e.Node) && !m.founded && !g.weakened {
		return
	}
	m.copy = &tabletCopy{event: id, began: e.At, source: e.Peer}
	c.changed = true
}

func (c *cluster) readCommand(id trace.EventID) {
	text := c.trace.Text(c.trace.Events[id].Text)
	faulty := len(c.links.Faulty)
	c.links.Read(text, id, c.trace.Nodes())
	if len(c.links.Faulty) < faulty {
		c.recovery, c.healedAt = cause{what: reconnected}, c.trace.TimeOf(id)
	}
	if command, ok := vocab.ParseMachineCommand(text); ok {
		c.nodes[c.trace.Lookup(command.Node)].readMachineCommand(command)
	}
	c.changed = true
}

func (n *node) readMachineCommand(command vocab.MachineCommand) {
	const normalRate = 100
	switch {
	case command.Verb == vocab.SlowDisk:
		n.syncTime = command.Duration
	case command.Verb == vocab.ClockRate && command.Percent == normalRate:
		n.clockRate = ""
	case command.Verb == vocab.ClockRate:
		n.oddClock, n.clockRate = true, strconv.Itoa(command.Percent)+"%"
	}
}

func (c *cluster) forgetMemory(id trace.NodeID) {
	n := &c.nodes[id]
	n.rebuilds = n.rebuilds || len(n.heard) > 0
	n.knew = sorting.Sorted(maps.Keys(n.heard))
	n.syncsUntil = 0
	clear(n.heard)
	for _, g := range c.groups {
		g.members[id].copy, g.members[id].open = nil, false
	}
}

func (c *cluster) readWipe(e *trace.Event) {
	c.changed = true
	if e.Group != 0 {
		return
	}
	c.nodes[e.Node].generation++
	c.nodes[e.Node].emptyDisk = true
	for _, g := range c.groups {
		g.members[e.Node].config = nil
	}
}

func (c *cluster) readNote(id trace.EventID) {
	e := &c.trace.Events[id]
	text := c.trace.Text(e.Text)
	if write, slow := query.SlowSync(c.trace, id); slow {
		c.nodes[e.Node].syncsUntil = e.At + write.Takes
	}
	switch {
	case strings.HasSuffix(text, vocab.ConsideredFailedNote), strings.HasSuffix(text, vocab.ConsideredHealthyNote):
		if g := c.group(e.Group); g.elected == e.Node {
			g.members[e.Peer].givenUp = strings.HasSuffix(text, vocab.ConsideredFailedNote)
			c.changed = true
		}
	case text == vocab.CopyFailedNote:
		c.group(e.Group).members[e.Node].copy = nil
		c.changed = true
	}
	attempt, failed := failedAttempt(text)
	if !failed {
		return
	}
	task, _, _ := strings.Cut(text, ", ")
	if attempt.Obstacle == vocab.NoLeaderKnown {
		c.nodes[e.Node].seeksLeaderOf = vocab.TaskTablet(task)
	}
	if g := c.tablets[vocab.TaskTablet(task)]; g != nil && attempt.Obstacle == vocab.NoSpareServer {
		g.retry = retry{master: e.Node, at: e.At + attempt.Backoff()}
		c.changed = true
	}
}

// failedAttempt parses the note that a master records when a try of a task has failed.
func failedAttempt(note string) (vocab.Attempt, bool) {
	_, attempt, found := strings.Cut(note, ", ")
	if !found {
		return vocab.Attempt{}, false
	}
	return vocab.ParseAttempt(attempt)
}

func (c *cluster) readChange(change *trace.Change) {
	switch change.Field {
	case trace.FieldProcess:
		n := &c.nodes[change.Node]
		n.process = trace.Process(change.Value)
		n.started = !query.Absent(c.trace, n.process, c.trace.TimeOf(change.Event))
		if c.changesByCommand() && c.trace.ShutDown(change.Event) { // A process that could not join has not been a member.
			n.started = c.main.members[change.Node].founded
		}
		c.changed = true
	case trace.FieldRole:
		m := &c.group(change.Group).members[change.Node]
		m.role, m.open, m.founded = trace.Role(change.Value), !change.Forget, true
		c.changed = true
	case trace.FieldTerm:
		c.group(change.Group).members[change.Node].term = change.Value
	case trace.FieldCell, trace.FieldCellGone:
		if len(c.servers) > 0 {
			c.readCell(change)
		} else if change.Field == trace.FieldCell && !change.Forget && vocab.TraitsOf(c.trace).Ring {
			c.readRingCell(change)
		}
	}
}

func (c *cluster) readCell(change *trace.Change) {
	n, key, text := &c.nodes[change.Node], c.trace.Text(change.Key), ""
	if change.Field == trace.FieldCell {
		text = c.trace.Text(trace.StringID(change.Value))
	}
	if sought := n.seeksLeaderOf; sought != "" && (key == vocab.Replicas.Key(sought) || key == vocab.Tablet.Key(sought)) {
		n.seeksLeaderOf = ""
	}
	if tablet, ok := vocab.Replica.Name(key); ok {
		g := c.group(change.Group)
		if g.members[change.Node].stored && vocab.ParseReplicaState(text).Phase == vocab.ReplicaTombstone {
			c.tombstoned, c.changed = append(c.tombstoned, replicaName{group: change.Group, server: change.Node}), true
		}
		g.members[change.Node].stored = text != "" && !vocab.ParseReplicaState(text).Removed()
		if !g.name.isTablet() {
			c.tablets[tablet], g.name.tablet = g, tablet
			c.nameTablet(tablet)
		}
	}
	if server, ok := vocab.Server.Name(key); ok && text != "" && text != vocab.KnownFromDisk {
		id, now := c.trace.Lookup(server), c.trace.TimeOf(change.Event)
		last, registered := n.heard[id]
		c.changed = c.changed || !registered || now-c.trace.TimeOf(last) >= c.presumedDead
		n.heard[id] = change.Event
	}
	if table, ok := vocab.Locations.Name(key); ok && text != "" {
		n.located[table] = c.trace.TimeOf(change.Event)
	}
	if server, ok := vocab.ServerState.Name(key); ok {
		id := c.trace.Lookup(server)
		n.maintained = slices.DeleteFunc(n.maintained, func(other trace.NodeID) bool { return other == id })
		if text == vocab.InMaintenance {
			n.maintained = append(n.maintained, id)
		}
		c.changed = true
	}
	if tablet, ok := vocab.Tablet.Name(key); ok && c.tablets[tablet] != nil && vocab.ParseTabletRow(text).State.Gone() {
		c.tablets[tablet].deleted = true
		c.changed = true
	}
}

func (c *cluster) nameTablet(id string) {
	if g := c.tablets[id]; g != nil {
		g.name.table, g.name.number = c.names[id].Table, c.names[id].Number
		c.changed = true
	}
}

func (c *cluster) readAnnotation(a *trace.Annotation) {
	switch value := a.Value.(type) {
	case vocab.Config:
		c.readConfig(c.group(a.Group), a.Node, value)
	case vocab.WorkloadStopped:
		c.nodes[a.Node].stopped, c.changed = true, true
	case vocab.Identity:
		c.nodes[a.Node].generation = value.Generation
	case vocab.TabletName:
		c.names[value.Tablet] = value
		c.nameTablet(value.Tablet)
	}
}

func (c *cluster) readConfig(g *group, holder trace.NodeID, given vocab.Config) {
	if len(given.Voters) == 0 {
		return
	}
	read := &config{index: given.Index}
	for _, m := range given.Voters {
		read.voters = append(read.voters, voter{node: c.trace.Lookup(m.Node), generation: m.Generation})
	}
	for _, m := range given.NonVoters {
		read.nonVoters = append(read.nonVoters, c.trace.Lookup(m.Node))
		read.learners = append(read.learners, voter{node: c.trace.Lookup(m.Node), generation: m.Generation})
	}
	g.members[holder].config = read
	if g.wanted == 0 {
		g.wanted = len(read.voters)
	}
	c.changed = true
}
