package query

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// usualReplicas is Kudu's default replication factor.
const usualReplicas = 3

// tabletReader reads the changes in a trace, and derives the statuses of tablets from them.
type tabletReader struct {
	*Tablets
	t                   *trace.Trace
	events, annotations int // These count the trace's events and annotations that have been read.

	byGroup map[trace.GroupID]*tabletState
	byID    map[string]*tabletState // byID is keyed by the tablet id in the key of a Replica cell.
	names   map[string]vocab.TabletName
	// byNode has two keys from nodeKey for each server: one with its name, and one with its id.
	byNode    map[string]trace.NodeID
	nodesRead int
	// processes says, for each server, whether the state of its process lets its replicas run, and if not, why.
	processes map[trace.NodeID]ReplicaStatus
	// unreached says, for each server, whether other servers log that they cannot reach it. If none does, the value is
	// ReplicaRuns.
	unreached      map[trace.NodeID]ReplicaStatus
	hosted         map[trace.NodeID][]*tabletState
	changed        []*tabletState  // changed lists the tablets that the current event has changed.
	pendingConfigs []pendingConfig // pendingConfigs lists the configurations that the current event has written.
}

// tabletState is the state of a tablet at the point up to which the trace has been read.
type tabletState struct {
	*TabletHistory
	config  tabletConfig
	wanted  int // wanted is the replication factor, or 0 until a configuration is known.
	holders []*holder
	deleted bool
	changed bool
}

type tabletConfig struct {
	index             uint64
	voters, nonVoters []trace.NodeID
}

// pendingConfig refers to a list of voters that a server has logged. The list is adopted only at the end of the event,
// because the same event sets its index in a separate cell.
type pendingConfig struct {
	tablet *tabletState
	holder *holder
}

// holder is a server that has, had or should have a replica.
type holder struct {
	server   trace.NodeID
	phase    vocab.ReplicaPhase // phase is empty if no cell gives it.
	unlogged bool               // unlogged is true if only other servers' logs mention this replica.
	role     trace.Role
	term     uint64
	config   tabletConfig // config is the configuration that this server has logged.
	copy     *TabletCopy  // copy is the copy that is under way, or nil.

	// keepsTombstone is true if a simulated server still stores a tombstone of the replica. The tablet then counts as
	// existing even if all its replicas are tombstones. It is never set for logs, where the tablet may just have moved
	// to servers whose logs are missing.
	keepsTombstone bool
}

func newTabletReader() *tabletReader {
	return &tabletReader{
		Tablets:   &Tablets{},
		byGroup:   map[trace.GroupID]*tabletState{},
		byID:      map[string]*tabletState{},
		names:     map[string]vocab.TabletName{},
		byNode:    map[string]trace.NodeID{},
		processes: map[trace.NodeID]ReplicaStatus{},
		unreached: map[trace.NodeID]ReplicaStatus{},
		hosted:    map[trace.NodeID][]*tabletState{},
	}
}

func (r *tabletReader) readAll(t *trace.Trace) {
	r.t = t
	r.readNodes()
	if len(r.byNode) == 0 {
		return
	}
	annotations := t.Annotations()
	for ; r.events < len(t.Events); r.events++ {
		id := trace.EventID(r.events)
		r.readFetch(id, &t.Events[id])
		r.readFailedCopies(&t.Events[id])
		for _, c := range t.Changes(id) {
			r.readChange(c)
		}
		for ; r.annotations < len(annotations) && annotations[r.annotations].Event <= id; r.annotations++ {
			r.readAnnotation(annotations[r.annotations])
		}
		r.finishEvent(id)
	}
}

func nodeKey(cluster int, name string) string { return strconv.Itoa(cluster) + " " + name }

func (r *tabletReader) readNodes() {
	for ; r.nodesRead < len(r.t.Nodes()); r.nodesRead++ {
		if node := r.t.Nodes()[r.nodesRead]; node.Kind == trace.TabletServer {
			r.byNode[nodeKey(node.Cluster, node.Name)] = trace.NodeID(r.nodesRead + 1)
			r.byNode[nodeKey(node.Cluster, node.ID)] = trace.NodeID(r.nodesRead + 1)
		}
	}
}

// tablet returns the state of the tablet for a server's raft group, and creates it if needed. It returns nil if the
// group is not a tablet's.
func (r *tabletReader) tablet(n trace.NodeID, g trace.GroupID) *tabletState {
	if g == 0 || r.t.Node(n).Kind != trace.TabletServer || r.t.Group(g) == trace.SysCatalog {
		return nil
	}
	if r.byGroup[g] == nil {
		h := &TabletHistory{Group: g, Cluster: r.t.Node(n).Cluster}
		h.Tablet = ShortID(r.t.Group(g))
		r.byGroup[g] = &tabletState{TabletHistory: h}
		r.All = append(r.All, h)
	}
	return r.byGroup[g]
}

// holder returns a server's record in a tablet, and creates it if needed. It marks the tablet as changed, because the
// caller is about to modify the record.
func (r *tabletReader) holder(t *tabletState, n trace.NodeID) *holder {
	r.touch(t)
	i, found := slices.BinarySearchFunc(t.holders, n,
		func(h *holder, n trace.NodeID) int { return cmp.Compare(h.server, n) })
	if !found {
		t.holders = slices.Insert(t.holders, i, &holder{server: n})
		r.hosted[n] = append(r.hosted[n], t)
	}
	return t.holders[i]
}

func (r *tabletReader) touch(t *tabletState) {
	if !t.changed {
		t.changed = true
		r.changed = append(r.changed, t)
	}
}

func (r *tabletReader) touchAll(server trace.NodeID) {
	for _, t := range r.hosted[server] {
		r.touch(t)
	}
}

// readFetch begins a simulated copy if the event is a request to fetch a tablet. The copy completes when the replica's
// cell is written.
func (r *tabletReader) readFetch(id trace.EventID, e *trace.Event) {
	if e.Kind != trace.Request {
		return
	}
	if name, ok := strings.CutPrefix(r.t.Text(e.Text), vocab.FetchLabel); ok && r.byID[name] != nil {
		r.beginCopy(r.byID[name], r.holder(r.byID[name], e.Node), e.Peer, id)
	}
}

// readFailedCopies ends the simulated copies that a server gives up, or loses in a crash.
func (r *tabletReader) readFailedCopies(e *trace.Event) {
	crashes := e.Kind == trace.Crash && e.Prov == trace.Simulated
	givesUp := e.Kind == trace.Note && r.t.Text(e.Text) == vocab.CopyFailedNote
	if !crashes && !givesUp {
		return
	}
	for _, t := range r.hosted[e.Node] {
		h := r.holder(t, e.Node)
		if h.copy != nil && (crashes || t.Group == e.Group) {
			h.phase, h.copy = vocab.ReplicaAbsent, nil
		}
	}
}

func (r *tabletReader) beginCopy(t *tabletState, h *holder, source trace.NodeID, id trace.EventID) {
	h.phase = vocab.ReplicaCopying
	h.copy = &TabletCopy{Tablet: t.TabletHistory, Source: source, Target: h.server, Began: id, Completed: trace.NoEvent}
	t.Copies = append(t.Copies, h.copy)
	r.Copies = append(r.Copies, h.copy)
}

func (r *tabletReader) readChange(c trace.Change) {
	switch c.Field {
	case trace.FieldProcess:
		r.processes[c.Node] = processStatus(c)
		r.touchAll(c.Node)
	case trace.FieldRole, trace.FieldTerm:
		t := r.tablet(c.Node, c.Group)
		switch {
		case t == nil:
		case c.Field == trace.FieldTerm:
			r.holder(t, c.Node).term = c.Value
		case c.Forget:
			r.holder(t, c.Node).role = trace.Follower
		default:
			r.holder(t, c.Node).role = trace.Role(c.Value)
		}
	case trace.FieldCell, trace.FieldCellGone:
		if c.Shelf == trace.Disk {
			r.readCell(c)
		} else if c.Group == 0 && r.t.Text(c.Key) == vocab.KeyUnreached {
			r.unreached[c.Node] = r.reachStatus(c)
			r.touchAll(c.Node)
		}
	}
}

func processStatus(c trace.Change) ReplicaStatus {
	switch {
	case c.Forget:
		return ServerUnknown
	case trace.Process(c.Value) == trace.Crashed:
		return ServerDown
	case trace.Process(c.Value) == trace.Paused:
		return ServerPaused
	}
	return ReplicaRuns
}

func (r *tabletReader) reachStatus(c trace.Change) ReplicaStatus {
	switch {
	case c.Field == trace.FieldCellGone:
		return ReplicaRuns
	case r.t.Text(trace.StringID(c.Value)) == vocab.PerhapsBack:
		return ServerUnknown
	}
	return ServerUnreached
}

func (r *tabletReader) readCell(c trace.Change) {
	key, text := r.t.Text(c.Key), ""
	if c.Field == trace.FieldCell {
		text = r.t.Text(trace.StringID(c.Value))
	}
	if id, ok := vocab.Tablet.Name(key); ok && r.byID[id] != nil {
		r.readRow(r.byID[id], vocab.ParseTabletRow(text), c.Event)
	}
	t := r.tablet(c.Node, c.Group)
	if t == nil {
		return
	}
	if id, ok := vocab.Replica.Name(key); ok {
		r.identify(t, id)
		r.readReplica(t, c, text)
		return
	}
	switch key {
	case vocab.KeyTable:
		if table, ok := vocab.ParseTableOf(text); ok {
			t.Table, t.tableSize, r.tables = table.Name, table.Tablets, nil
			t.incomplete = table.Incomplete
		}
	case vocab.KeyDropped:
		t.deleted = true
		r.touch(t)
	case vocab.KeyConfig:
		if config, ok := vocab.ParseConfig(text); ok {
			r.adopt(t, r.configOf(t, config))
		}
	case vocab.KeyVoters:
		h := r.holder(t, c.Node)
		h.config.voters = r.servers(t, vocab.ParseVoterList(text))
		r.pendingConfigs = append(r.pendingConfigs, pendingConfig{t, h})
	case vocab.KeyConfigIndex:
		h := r.holder(t, c.Node)
		h.config.index, _ = strconv.ParseUint(text, 10, 64)
		r.pendingConfigs = append(r.pendingConfigs, pendingConfig{t, h})
	}
}

// readRow reads a tablet's row in a master's catalog. In a run without annotations, that row is the only source of the
// first configuration.
func (r *tabletReader) readRow(t *tabletState, row vocab.TabletRow, id trace.EventID) {
	if row.State.Gone() {
		t.deleted = true
		r.touch(t)
	} else if t.wanted == 0 && r.t.Events[id].Prov == trace.Simulated {
		r.adopt(t, tabletConfig{voters: r.servers(t, row.Voters)})
	}
}

// identify records the id by which keys, labels and annotations refer to a tablet.
func (r *tabletReader) identify(t *tabletState, id string) {
	if r.byID[id] == t {
		return
	}
	r.byID[id], t.Tablet = t, id
	if name, ok := r.names[id]; ok {
		t.TabletName, r.tables = name, nil
	}
}

func (r *tabletReader) readReplica(t *tabletState, c trace.Change, text string) {
	h, state := r.holder(t, c.Node), vocab.ParseReplicaState(text)
	if c.Field == trace.FieldCellGone {
		state.Phase = vocab.ReplicaTombstone
		// A replica that disappears when its whole node is wiped or crashes counts as failed, because nobody deleted
		// it.
		if e := &r.t.Events[c.Event]; (e.Kind == trace.Wipe || e.Kind == trace.Crash) && e.Group == 0 {
			state.Phase = vocab.ReplicaFailed
		}
	}
	switch {
	case state.Phase == vocab.ReplicaCopying:
		r.beginCopy(t, h, r.byNode[nodeKey(t.Cluster, state.Source)], c.Event)
		return
	case state.Phase == vocab.ReplicaStored && h.copy != nil:
		h.copy.Completed = c.Event
	case state.Phase == vocab.ReplicaDeleted:
		t.deleted = true
	}
	h.phase, h.copy, h.unlogged = state.Phase, nil, state.Witness != ""
	isSimulated := r.t.Events[c.Event].Prov == trace.Simulated
	h.keepsTombstone = isSimulated && c.Field == trace.FieldCell && state.Phase == vocab.ReplicaTombstone
}

func (r *tabletReader) readAnnotation(a trace.Annotation) {
	switch v := a.Value.(type) {
	case vocab.Config:
		if t := r.tablet(a.Node, a.Group); t != nil {
			r.adopt(t, r.configOf(t, v))
		}
	case vocab.TabletName:
		r.names[v.Tablet] = v
		if t := r.byID[v.Tablet]; t != nil && t.TabletName != v {
			t.TabletName, r.tables = v, nil
		}
	}
}

// servers returns the tablet servers with the given names or ids. It returns nil if any of them is not in the trace.
func (r *tabletReader) servers(t *tabletState, names []string) (all []trace.NodeID) {
	for _, name := range names {
		n, ok := r.byNode[nodeKey(t.Cluster, name)]
		if !ok {
			return nil
		}
		all = append(all, n)
	}
	return all
}

func (r *tabletReader) configOf(t *tabletState, c vocab.Config) tabletConfig {
	ids := func(members []vocab.Member) (all []string) {
		for _, m := range members {
			all = append(all, m.Node)
		}
		return all
	}
	return tabletConfig{index: c.Index, voters: r.servers(t, ids(c.Voters)), nonVoters: r.servers(t, ids(c.NonVoters))}
}

// adopt sets the tablet's configuration, unless the tablet already has a later one.
func (r *tabletReader) adopt(t *tabletState, c tabletConfig) {
	if len(c.voters) == 0 || c.index < t.config.index {
		return
	}
	t.config = c
	for _, n := range slices.Concat(c.voters, c.nonVoters) {
		r.holder(t, n)
	}
	if t.wanted%2 == 0 {
		t.wanted = max(t.wanted, replicationFactor(len(c.voters)))
	}
}

// replicationFactor returns the lowest replication factor that fits a number of voters. Kudu allows only odd factors by
// default, so an even number means that a change is under way. Two voters fit a factor of two or three, and the result
// stays two until a later configuration decides it.
func replicationFactor(voters int) int {
	if voters%2 == 1 || voters == 2 {
		return voters
	}
	return voters - 1
}

// finishEvent gives a new status to each tablet that an event changed.
func (r *tabletReader) finishEvent(id trace.EventID) {
	for _, o := range r.pendingConfigs {
		r.adopt(o.tablet, o.holder.config)
	}
	for _, t := range r.changed {
		t.changed = false
		now := r.status(t, id)
		before, _ := t.At(id)
		same := now.Health == before.Health && now.Partial == before.Partial && now.Unknown == before.Unknown
		if !same || !slices.Equal(now.Replicas, before.Replicas) {
			t.Statuses = append(t.Statuses, now)
			setVersion(&r.changes, id, struct{}{})
			r.tables = nil
		}
	}
	r.pendingConfigs, r.changed = r.pendingConfigs[:0], r.changed[:0]
}

func (r *tabletReader) status(t *tabletState, id trace.EventID) TabletStatus {
	s := TabletStatus{Since: id, Wanted: t.wanted, Partial: t.wanted == 0}
	leader, highest, stored := -1, uint64(0), false
	logged, doubtful := false, false
	for _, h := range t.holders {
		replica, member := r.replica(t, h)
		if !member {
			continue
		}
		if h.role == trace.Leader && replica.Status == ReplicaRuns && h.term >= highest {
			leader, highest = len(s.Replicas), h.term
		}
		logged = logged || !h.unlogged
		doubtful = doubtful || replica.Status == ServerUnknown
		stored = stored || h.phase != vocab.ReplicaTombstone || h.keepsTombstone
		s.Replicas = append(s.Replicas, replica)
	}
	if t.deleted || !stored {
		return TabletStatus{Since: id}
	}
	if leader >= 0 {
		s.Replicas[leader].Leads = true
	}
	if s.Partial {
		s.Wanted = max(len(s.Replicas), usualReplicas)
	}

	running, of := s.Voters()
	voters := of
	if !s.Partial {
		voters = len(t.config.voters)
	}
	switch {
	case running <= voters/2:
		s.Health = Unavailable
	case running < of:
		s.Health = UnderReplicated
	default:
		s.Unknown = doubtful || !logged || t.wanted == 2
	}
	return s
}

// replica returns the state of a server's replica of a tablet, and whether the server is a member of the tablet.
func (r *tabletReader) replica(t *tabletState, h *holder) (_ TabletReplica, member bool) {
	replica := TabletReplica{Server: h.server, Voter: slices.Contains(t.config.voters, h.server)}
	joins := h.phase == vocab.ReplicaCopying || h.phase == vocab.ReplicaStored && h.role == trace.Learner
	// Without a known configuration, any server that has a replica counts as a member.
	if t.wanted == 0 {
		replica.Voter = !joins && h.phase != vocab.ReplicaTombstone
	}
	if h.copy != nil {
		replica.Source = h.copy.Source
	}
	switch {
	case h.phase == vocab.ReplicaFailed && r.processes[h.server] == ServerUnknown: // It stays failed whether or not its server runs.
		replica.Status = ReplicaFailed
	case r.processes[h.server] != ReplicaRuns:
		replica.Status = r.processes[h.server]
	case r.unreached[h.server] != ReplicaRuns:
		replica.Status = r.unreached[h.server]
	case h.phase == vocab.ReplicaStarting:
		replica.Status = ReplicaStarting
	case h.phase == vocab.ReplicaCopying:
		replica.Status = ReplicaCopying
	case h.phase == vocab.ReplicaFailed:
		replica.Status = ReplicaFailed
	case h.phase == vocab.ReplicaTombstone, h.phase == vocab.ReplicaAbsent, h.phase == "" && !replica.Voter:
		replica.Status = ReplicaMissing
	}
	return replica, replica.Voter || joins || slices.Contains(t.config.nonVoters, h.server)
}
