package roster

import (
	"cmp"
	"maps"
	"slices"

	"tabletop/engine/trace"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/source"
	"tabletop/replay/text"
)

// FatalError is what a process wrote when an error of its own ended it.
type FatalError struct {
	Words string
	At    int64 // by its own clock
	Ref   logfile.Ref
	// Starting says that its line tells of a failed start.
	Starting bool
}

// ProcessEnd is when and how a node's last process ended.
type ProcessEnd struct {
	At               corrected.Time
	Stopped, Drained bool // as it had said
	Died             *FatalError
}

// Node is a node as the logs tell of it. A file is not a node: one may hold several, and several may hold one.
type Node struct {
	ID        string
	FormerIDs []string
	Name      string
	Address   string
	Kind      trace.NodeKind
	Profile   text.Profile // of the system that wrote its lines
	Cluster   int
	History   int // of a client: to which of its cluster's accounts it belongs
	// First and Last bound the stamps of its own lines; silences are where none of its files has a line.
	First, Last  int64
	HasLines     bool // it has lines of its own
	lettered     bool // its name is only a letter
	Unnamed      bool // no line says who it is: it may be one of those that others speak of
	Silences     []text.Gap
	Unexplained  []text.Gap // silences in which it may have been paused or not, by their order; see pauses
	Rank         int        // of its id among all, by which equal times are ordered
	Incarnations []Incarnation
	End          *ProcessEnd    // of the last one; nil if it may run on
	spans        []text.Gap     // from the first to the last line of a file or thread without a silence, by their beginning
	reach        []int64        // the latest end of the spans up to each
	FirstInLog   map[int]int64  // by log: the stamp of its first line there
	AwakeAt      corrected.Time // when it was awake again if it was paused before its first line, else 0
}

// Incarnation is one process of a node, from its first line to its last.
type Incarnation struct {
	From, To     int64
	Started      bool // the log shows its start
	StartMissing bool // it started, but its first lines are missing
	Stopped      bool // and its orderly end
	Killed       bool // a trace states that it crashed at To
	ReportedOnly bool // only others tell of it
	Died         *FatalError
	Drained      bool // it had been told to serve nobody any more
}

// End returns the stamp of its last line, or that at which a journal says that it was killed, which may be much later.
func (l Incarnation) End() int64 {
	if l.Died != nil && !l.Stopped {
		return max(l.To, l.Died.At)
	}
	return l.To
}

// Roster is everybody who takes part, and who wrote which line.
type Roster struct {
	Logs []*logfile.Log
	// Owner returns the id of the node that wrote a statement's line, empty when nothing tells.
	Owner func(log int, st *text.Statement) string

	Nodes       []Node
	Index       map[string]NodeIndex    // by id, former ones too
	parent      []NodeIndex             // of a union-find over nodes: those of one cluster
	ByName      map[NameKey]NodeIndex   // servers by name and by address, the first of several
	Histories   []HistoryKey            // of histories, by log
	AddressLeft map[AddressLeft]int64   // since when, by the clock of who noted it
	Clients     map[ClientKey]NodeIndex // clients
	// Beyond are the nodes and clients that were met when there were MaxNodes or MaxClients.
	Beyond        map[string]bool
	BeyondClients map[ClientKey]bool
	Crowded       bool // there were more than beyond tells
}

// MaxNodes is how many servers of all files are told apart: far more than any cluster of the systems read here has, and
// little enough for a trace and a page. The lines of others are left out. MaxClients is the same for clients; those
// beyond are shown as one.
const (
	MaxNodes   = 4096
	MaxClients = 4096
)

// resolver is the making of a roster.
type resolver struct {
	*Roster
	single      []string // the one node of each log, empty if there is none or more than one
	writers     []map[uint64]string
	turns       map[writerKey][]processPart // of processes of several nodes, one behind the other
	placed      map[lineKey]string          // whose lines are in logs that are mixed
	holders     map[string][]string         // address to the ids that were reached there, in the order of time
	home        map[string]string           // id to its address
	unnamed     map[string]bool             // the ids that are made of a path or a prefix
	peersByHost map[string]map[string]bool  // the ids that lines mention, by their first label; made when first needed
	called      map[string]string           // see calledAt
	placeNames  map[string]string           // by id: the path or prefix by which a node was found that no line names
}

// Build finds the nodes in what the logs state. Identity comes from the lines that name their own node, from the threads that
// wrote such lines, and from copies of such lines. Only where there are none does the path of a log count.
func Build(logs []*logfile.Log) *Roster {
	c := &resolver{Roster: &Roster{Logs: logs, Index: map[string]NodeIndex{}, AddressLeft: map[AddressLeft]int64{}, Beyond: map[string]bool{}, BeyondClients: map[ClientKey]bool{}},
		single: make([]string, len(logs)), writers: make([]map[uint64]string, len(logs)),
		holders: map[string][]string{}, home: map[string]string{}, placed: map[lineKey]string{}, turns: map[writerKey][]processPart{},
		unnamed: map[string]bool{}, placeNames: map[string]string{}}
	for i := range logs {
		c.attribute(i)
	}
	c.prefixes()
	c.pieces()
	c.prefixes() // now that pieces of one log know its threads
	c.copies()
	unnamed := c.sources()
	c.places()
	c.failedBootstraps()
	c.failedStarts()
	c.nameWriters(unnamed)
	c.attempts()
	c.addresses()
	c.newUUIDs()
	c.moved()
	c.addNodes()
	c.addressesFromPeers()
	c.asked()
	c.join()
	c.members()
	c.nameByPlaces()
	c.nameByLetters()
	c.clients()
	c.rank()
	c.shareTimeouts()
	c.Owner = c.owner
	return c.Roster
}

// attribute finds whose lines a log holds.
func (c *resolver) attribute(i int) {
	c.writers[i] = map[uint64]string{}
	var own []string
	known := map[string]bool{}
	for k := range c.Logs[i].Statements {
		st := &c.Logs[i].Statements[k]
		if st.Node == "" || st.Told {
			continue
		}
		if !known[st.Node] {
			known[st.Node] = true
			own = append(own, st.Node)
		}
		w := c.Logs[i].Sink.Writer(st)
		if have, ok := c.writers[i][w]; ok && have != st.Node {
			c.writers[i][w] = "" // several
		} else {
			c.writers[i][w] = st.Node
		}
	}
	if len(own) == 1 {
		c.single[i] = own[0]
	}
	if c.Logs[i].IDs = own; len(own) > 1 {
		c.takeTurns(i)
	}
}

// prefixes gives a thread that names nobody the node of the others behind the same prefix, as in the output of several
// processes that docker compose joins, if they all name the same one. The upper half of a writer is its prefix, 0 for none,
// or in files that were joined the number of its file.
func (c *resolver) prefixes() {
	for i, l := range c.Logs {
		if l.Sink == nil || c.single[i] != "" || len(l.IDs) == 0 {
			continue
		}
		nodes, several := map[uint64]string{}, map[uint64]bool{}
		for w, id := range c.writers[i] {
			have, ok := nodes[w>>32]
			nodes[w>>32] = id
			several[w>>32] = several[w>>32] || ok && have != id
		}
		for w := range l.Sink.Writers {
			if id := nodes[w>>32]; (w>>32 != 0 || l.Sink.Files > 0) && id != "" && !several[w>>32] && c.writers[i][w] == "" {
				c.writers[i][w] = id
			}
		}
	}
}

// pieces gives a piece of a rotated log that names nobody the node of the others: of those of the same process, which a
// name of glog holds, else of all. Pieces of a log of several nodes share its threads instead.
func (c *resolver) pieces() {
	for _, set := range c.logSets() {
		processes := map[int][]int{}
		for _, i := range set {
			if process := source.Process(c.Logs[i].Path); process != 0 {
				processes[process] = append(processes[process], i)
			}
		}
		for _, process := range slices.Sorted(maps.Keys(processes)) {
			c.lend(processes[process])
		}
		c.lend(set)
	}
}

// soleNode returns the node that alone is named in some logs, empty if none is; false if several are.
func (c *resolver) soleNode(set []int) (only string, ok bool) {
	for _, i := range set {
		for _, id := range c.Logs[i].IDs {
			if only != "" && id != only {
				return "", false
			}
			only = id
		}
	}
	return only, true
}

// lend gives the pieces of one log that name nobody what the others know.
func (c *resolver) lend(set []int) {
	if len(set) < 2 {
		return
	}
	only, alone := c.soleNode(set)
	several := slices.ContainsFunc(set, func(i int) bool { return len(c.Logs[i].IDs) > 1 })
	threads := map[uint64]string{}
	for _, i := range set {
		if l := c.Logs[i]; alone && only != "" && len(l.IDs) == 0 && l.Sink.Headers > 0 {
			c.give(i, only)
		}
		for w, id := range c.writers[i] {
			if have, ok := threads[w]; ok && have != id {
				id = ""
			}
			threads[w] = id
		}
	}
	for _, i := range set {
		if !several {
			break
		}
		c.single[i] = ""
		for w := range c.Logs[i].Sink.Writers {
			if id := threads[w]; id != "" && c.writers[i][w] == "" {
				c.writers[i][w] = id
			}
		}
	}
}

// copies gives a log that names nobody the node of the log of which it holds copies, as the WARNING file does of the
// INFO file.
func (c *resolver) copies() {
	nameless := map[uint64][]int{} // logs by the keys of their lines
	for i, l := range c.Logs {
		if len(l.IDs) > 0 || l.Sink == nil {
			continue
		}
		for _, k := range l.Sink.Keys {
			if of := nameless[k]; len(of) == 0 || of[len(of)-1] != i {
				nameless[k] = append(of, i)
			}
		}
	}
	type pair struct{ nameless, named int }
	shared := map[pair]int{}
	best := map[int]int{}
	for j, l := range c.Logs {
		if c.single[j] == "" || l.Sink == nil || len(nameless) == 0 {
			continue
		}
		for _, k := range l.Sink.Keys {
			for _, i := range nameless[k] {
				shared[pair{i, j}]++
				if was, ok := best[i]; !ok || shared[pair{i, j}] > shared[pair{i, was}] {
					best[i] = j
				}
			}
		}
	}
	for i, j := range best {
		// Of stamps in milliseconds some lines of two nodes are alike.
		if keys := c.Logs[i].Sink; (keys.Exact || 2*shared[pair{i, j}] >= len(keys.Keys)) && !c.ofOtherProcesses(i, j) {
			c.give(i, c.single[j])
		}
	}
}

// give makes all lines of a log those of one node.
func (c *resolver) give(log int, id string) { c.single[log], c.Logs[log].IDs = id, []string{id} }

// owner returns the node that wrote a statement's line, empty when nothing tells.
func (c *resolver) owner(log int, st *text.Statement) string {
	switch {
	case st.Told:
		return ""
	case st.Node != "":
		return st.Node
	}
	return c.teller(log, st)
}

// teller returns the node that wrote a line which does not name it, or tells of another one; empty when nothing says.
func (c *resolver) teller(log int, st *text.Statement) string {
	if c.single[log] != "" {
		return c.single[log]
	}
	if id := c.writers[log][c.Logs[log].Sink.Writer(st)]; id != "" {
		return id
	}
	if id := c.inTurn(log, st); id != "" {
		return id
	}
	return c.placed[lineKey{log, st.Line}]
}

// addNode makes a node of the node with an id, if it has none and there is room.
func (c *resolver) addNode(id string) {
	if _, ok := c.Index[id]; ok || c.Beyond[id] {
		return
	}
	if len(c.Nodes) >= MaxNodes {
		if c.Crowded = c.Crowded || len(c.Beyond) >= text.MaxNames; !c.Crowded {
			c.Beyond[id] = true
		}
		return
	}
	p := Node{ID: id, Kind: trace.Member, Unnamed: c.unnamed[id], FirstInLog: map[int]int64{}}
	i := NodeIndex(len(c.Nodes))
	c.parent = append(c.parent, i)
	c.Index[id] = i
	if address, ok := c.home[id]; ok {
		ids := c.holders[address]
		p.ID, p.Address = ids[len(ids)-1], address
		for _, other := range ids {
			c.Index[other] = i
			if other != p.ID {
				p.FormerIDs = append(p.FormerIDs, other)
			}
		}
	}
	c.Nodes = append(c.Nodes, p)
}

// addNodes makes a node of each node that speaks or is spoken of, and gives each its lines' times.
func (c *resolver) addNodes() {
	for _, id := range slices.Sorted(maps.Keys(c.placeNames)) {
		c.addNode(id)
	}
	for i, l := range c.Logs {
		for k := range l.Statements {
			st := &l.Statements[k]
			if id := c.owner(i, st); id != "" {
				c.addNode(id)
			}
			if st.Told && st.Node != "" {
				c.addNode(st.Node)
			}
			for _, id := range mentioned(st) {
				c.addNode(id)
			}
		}
	}
	for i, l := range c.Logs {
		if l.Sink == nil || l.SecondProcess {
			continue
		}
		if id := c.single[i]; id != "" {
			c.lines(id, i, l.Sink.All())
			continue
		}
		for _, w := range l.Sink.WriterIDs() {
			if id := c.writers[i][w]; id != "" {
				c.lines(id, i, *l.Sink.Writers[w])
			} else {
				c.spells(i, w)
			}
		}
		c.scattered(i)
	}
	for i := range ByNode(c.Nodes) {
		c.Nodes[i].joinSpans()
	}
}

// lines gives a node the times of its lines in a log, or of those of one of its threads there.
func (c *resolver) lines(id string, log int, a text.Activity) { c.wrote(id, log, c.Logs[log].Spans(a)) }

// wrote gives a node times in which it wrote in a log without a silence, in any order.
func (c *resolver) wrote(id string, log int, spans []text.Gap) {
	i, ok := c.Index[id]
	if !ok {
		return
	}
	p := &c.Nodes[i]
	first, last := spans[0].From, spans[0].To
	for _, s := range spans {
		first, last = min(first, s.From), max(last, s.To)
	}
	if !p.HasLines {
		p.First, p.Last, p.HasLines, p.Profile = first, last, true, *c.Logs[log].Profile()
	}
	p.First, p.Last = min(p.First, first), max(p.Last, last)
	if opens, ok := p.FirstInLog[log]; !ok || first < opens {
		p.FirstInLog[log] = first
	}
	p.spans = append(p.spans, spans...)
}

// joinSpans joins what the node's files and threads tell of when it wrote.
func (p *Node) joinSpans() {
	slices.SortFunc(p.spans, func(a, b text.Gap) int { return cmp.Or(cmp.Compare(a.From, b.From), cmp.Compare(a.To, b.To)) })
	end := int64(0)
	p.Silences, p.reach = slices.Grow(p.Silences, len(p.spans)), slices.Grow(p.reach, len(p.spans))
	for i, s := range p.spans {
		if i > 0 && s.From-end >= text.MinGap {
			p.Silences = append(p.Silences, text.Gap{From: end, To: s.From})
		}
		if i == 0 || s.To > end {
			end = s.To
		}
		p.reach = append(p.reach, end)
	}
}

// LastLineBefore returns the stamp of the last line before a process started: that of its predecessor.
func (p *Node) LastLineBefore(start int64) int64 {
	n, _ := slices.BinarySearchFunc(p.spans, start, func(s text.Gap, start int64) int { return cmp.Compare(s.From, start) })
	if n == 0 {
		return p.First
	}
	return max(p.First, min(p.reach[n-1], start-1))
}

// SilenceUntil returns how long the node had been silent when it wrote a line, 0 if that was not long.
func (p *Node) SilenceUntil(stamp int64) int64 {
	i, ok := slices.BinarySearchFunc(p.Silences, stamp, func(g text.Gap, at int64) int { return cmp.Compare(g.To, at) })
	if !ok {
		return 0
	}
	return stamp - p.Silences[i].From
}

// LastSilenceEnd returns the stamp of the line behind the last silence before another one, 0 if there was none.
func (p *Node) LastSilenceEnd(stamp int64) int64 {
	i, _ := slices.BinarySearchFunc(p.Silences, stamp+1, func(g text.Gap, at int64) int { return cmp.Compare(g.To, at) })
	if i == 0 {
		return 0
	}
	return p.Silences[i-1].To
}

// mentioned returns the other nodes that a statement speaks of.
func mentioned(st *text.Statement) []string {
	var all []string
	if st.Peer != "" {
		all = append(all, st.Peer)
	}
	return append(append(all, st.Yes...), st.No...)
}

// OfKudu reports whether the node is a master or a tablet server, with or without a log.
func (p *Node) OfKudu() bool { return p.Kind == trace.Master || p.Kind == trace.TabletServer }
