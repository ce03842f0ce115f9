package replay

import (
	"cmp"
	"maps"
	"slices"

	"tabletop/engine/trace"
	"tabletop/replay/source"
	"tabletop/replay/text"
)

// player is a node as the logs tell of it. A file is not a node: one may hold several, and several may hold one.
type player struct {
	id      string
	former  []string
	name    string
	address string
	kind    trace.NodeKind
	profile text.Profile // of the system that wrote its lines
	cluster int
	history int // of a client: to which of its cluster's accounts it belongs
	// first and last bound the stamps of its own lines; silences are where none of its files has a line.
	first, last int64
	spoken      bool // it has lines of its own
	silences    []text.Gap
	unexplained []text.Gap // silences in which it may have been paused or not, by their order; see pauses
	rank        int        // of its id among all, by which equal times are ordered
	lives       []life
	end         *ending       // of the last one; nil if it may run on
	spans       []text.Gap    // from the first to the last line of a file or thread without a silence, by their beginning
	reach       []int64       // the latest end of the spans up to each
	opens       map[int]int64 // by log: the stamp of its first line there
	seen        int64         // when it was awake again if it was paused before its first line, else 0
}

// life is one process of a node, from its first line to its last.
type life struct {
	from, to int64
	started  bool // the log shows its start
	headless bool // it started, but its first lines are missing
	stopped  bool // and its orderly end
	unheard  bool // only others tell of it
	died     *death
	drained  bool // it had been told to serve nobody any more
}

// cast is everybody who takes part, and who wrote which line.
type cast struct {
	logs []*log
	// owners returns the id of the node that wrote a statement's line, empty when nothing tells.
	owners func(log int, st *text.Statement) string

	players  []player
	index    map[string]int  // by id, former ones too
	parent   []int           // of a union-find over players: those of one cluster
	called   map[calling]int // servers by name and by address, the first of several
	homes    []home          // of histories, by log
	left     map[left]int64  // since when, by the clock of who noted it
	accounts map[account]int // clients
	// beyond are the nodes and clients that were met when there were maxNodes or maxClients.
	beyond        map[string]bool
	beyondClients map[account]bool
	crowded       bool // there were more than beyond tells
}

// maxNodes is how many servers of all files are told apart: far more than any cluster of the systems read here has, and
// little enough for a trace and a page. The lines of others are left out. maxClients is the same for clients; those
// beyond are shown as one.
const (
	maxNodes   = 4096
	maxClients = 4096
)

// casting is the making of a cast.
type casting struct {
	*cast
	single  []string // the one node of each log, empty if there is none or more than one
	writers []map[uint64]string
	turns   map[hand][]turn     // of processes of several nodes, one behind the other
	placed  map[spot]string     // whose lines are in logs that are mixed
	holders map[string][]string // address to the ids that were reached there, in the order of time
	home    map[string]string   // id to its address
}

// newCast finds the nodes in what the logs state. Identity comes from content alone: from the lines that name their own
// node, from the threads that wrote such lines, and from copies of such lines.
func newCast(logs []*log) *cast {
	c := &casting{cast: &cast{logs: logs, index: map[string]int{}, left: map[left]int64{}, beyond: map[string]bool{}, beyondClients: map[account]bool{}},
		single: make([]string, len(logs)), writers: make([]map[uint64]string, len(logs)),
		holders: map[string][]string{}, home: map[string]string{}, placed: map[spot]string{}, turns: map[hand][]turn{}}
	for i := range logs {
		c.attribute(i)
	}
	c.prefixes()
	c.pieces()
	c.prefixes() // now that pieces of one log know its threads
	c.copies()
	c.places()
	c.stillborn()
	c.attempts()
	c.addresses()
	c.moved()
	c.everybody()
	c.hearsay()
	c.asked()
	c.join()
	c.members()
	c.christen()
	c.clients()
	c.rank()
	c.owners = c.owner
	return c.cast
}

// attribute finds whose lines a log holds.
func (c *casting) attribute(i int) {
	c.writers[i] = map[uint64]string{}
	var own []string
	known := map[string]bool{}
	for k := range c.logs[i].statements {
		st := &c.logs[i].statements[k]
		if st.Node == "" || st.Told {
			continue
		}
		if !known[st.Node] {
			known[st.Node] = true
			own = append(own, st.Node)
		}
		w := c.logs[i].sink.Writer(st)
		if have, ok := c.writers[i][w]; ok && have != st.Node {
			c.writers[i][w] = "" // several
		} else {
			c.writers[i][w] = st.Node
		}
	}
	if len(own) == 1 {
		c.single[i] = own[0]
	}
	if c.logs[i].ids = own; len(own) > 1 {
		c.takeTurns(i)
	}
}

// prefixes gives a thread that names nobody the node of the others behind the same prefix, as in the output of several
// processes that docker compose joins, if they all name the same one. The upper half of a writer is its prefix, 0 for none.
func (c *casting) prefixes() {
	for i, l := range c.logs {
		if l.sink == nil || c.single[i] != "" || len(l.ids) == 0 {
			continue
		}
		nodes, several := map[uint64]string{}, map[uint64]bool{}
		for w, id := range c.writers[i] {
			have, ok := nodes[w>>32]
			nodes[w>>32] = id
			several[w>>32] = several[w>>32] || ok && have != id
		}
		for w := range l.sink.Writers {
			if id := nodes[w>>32]; w>>32 != 0 && id != "" && !several[w>>32] && c.writers[i][w] == "" {
				c.writers[i][w] = id
			}
		}
	}
}

// pieces gives a piece of a rotated log that names nobody the node of the others: of those of the same process, which a
// name of glog holds, else of all. Pieces of a log of several nodes share its threads instead.
func (c *casting) pieces() {
	for _, set := range sets(c.logs) {
		processes := map[int][]int{}
		for _, i := range set {
			if process := source.Process(c.logs[i].path); process != 0 {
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
func (c *casting) soleNode(set []int) (only string, ok bool) {
	for _, i := range set {
		for _, id := range c.logs[i].ids {
			if only != "" && id != only {
				return "", false
			}
			only = id
		}
	}
	return only, true
}

// lend gives the pieces of one log that name nobody what the others know.
func (c *casting) lend(set []int) {
	if len(set) < 2 {
		return
	}
	only, alone := c.soleNode(set)
	several := slices.ContainsFunc(set, func(i int) bool { return len(c.logs[i].ids) > 1 })
	threads := map[uint64]string{}
	for _, i := range set {
		if l := c.logs[i]; alone && only != "" && len(l.ids) == 0 && l.sink.Headers > 0 {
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
		for w := range c.logs[i].sink.Writers {
			if id := threads[w]; id != "" && c.writers[i][w] == "" {
				c.writers[i][w] = id
			}
		}
	}
}

// copies gives a log that names nobody the node of the log of which it holds copies, as the WARNING file does of the
// INFO file.
func (c *casting) copies() {
	nameless := map[uint64][]int{} // logs by the keys of their lines
	for i, l := range c.logs {
		if len(l.ids) > 0 || l.sink == nil {
			continue
		}
		for _, k := range l.sink.Keys {
			if of := nameless[k]; len(of) == 0 || of[len(of)-1] != i {
				nameless[k] = append(of, i)
			}
		}
	}
	type pair struct{ nameless, named int }
	shared := map[pair]int{}
	best := map[int]int{}
	for j, l := range c.logs {
		if c.single[j] == "" || l.sink == nil || len(nameless) == 0 {
			continue
		}
		for _, k := range l.sink.Keys {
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
		if keys := c.logs[i].sink; keys.Exact || 2*shared[pair{i, j}] >= len(keys.Keys) {
			c.give(i, c.single[j])
		}
	}
}

// give makes all lines of a log those of one node.
func (c *casting) give(log int, id string) { c.single[log], c.logs[log].ids = id, []string{id} }

// owner returns the node that wrote a statement's line, empty when nothing tells.
func (c *casting) owner(log int, st *text.Statement) string {
	switch {
	case st.Told:
		return ""
	case st.Node != "":
		return st.Node
	}
	return c.teller(log, st)
}

// teller returns the node that wrote a line which does not name it, or tells of another one; empty when nothing says.
func (c *casting) teller(log int, st *text.Statement) string {
	if c.single[log] != "" {
		return c.single[log]
	}
	if id := c.writers[log][c.logs[log].sink.Writer(st)]; id != "" {
		return id
	}
	if id := c.inTurn(log, st); id != "" {
		return id
	}
	return c.placed[spot{log, st.Line}]
}

// player makes a player of the node with an id, if it has none and there is room.
func (c *casting) player(id string) {
	if _, ok := c.index[id]; ok || c.beyond[id] {
		return
	}
	if len(c.players) >= maxNodes {
		if c.crowded = c.crowded || len(c.beyond) >= text.MaxNames; !c.crowded {
			c.beyond[id] = true
		}
		return
	}
	p := player{id: id, kind: trace.Member, opens: map[int]int64{}}
	i := len(c.players)
	c.parent = append(c.parent, i)
	c.index[id] = i
	if address, ok := c.home[id]; ok {
		ids := c.holders[address]
		p.id, p.address = ids[len(ids)-1], address
		for _, other := range ids {
			c.index[other] = i
			if other != p.id {
				p.former = append(p.former, other)
			}
		}
	}
	c.players = append(c.players, p)
}

// everybody makes a player of each node that speaks or is spoken of, and gives each its lines' times.
func (c *casting) everybody() {
	for i, l := range c.logs {
		for k := range l.statements {
			st := &l.statements[k]
			if id := c.owner(i, st); id != "" {
				c.player(id)
			}
			if st.Told && st.Node != "" {
				c.player(st.Node)
			}
			for _, id := range mentioned(st) {
				c.player(id)
			}
		}
	}
	for i, l := range c.logs {
		if l.sink == nil || l.attempt {
			continue
		}
		if id := c.single[i]; id != "" {
			c.lines(id, i, l.sink.All())
			continue
		}
		for _, w := range l.sink.WriterIDs() {
			if id := c.writers[i][w]; id != "" {
				c.lines(id, i, *l.sink.Writers[w])
			} else {
				c.spells(i, w)
			}
		}
		c.scattered(i)
	}
	for i := range c.players {
		c.players[i].joinSpans()
	}
}

// lines gives a node the times of its lines in a log, or of those of one of its threads there.
func (c *casting) lines(id string, log int, a text.Activity) { c.wrote(id, log, c.logs[log].spans(a)) }

// wrote gives a node times in which it wrote in a log without a silence, in any order.
func (c *casting) wrote(id string, log int, spans []text.Gap) {
	i, ok := c.index[id]
	if !ok {
		return
	}
	p := &c.players[i]
	first, last := spans[0].From, spans[0].To
	for _, s := range spans {
		first, last = min(first, s.From), max(last, s.To)
	}
	if !p.spoken {
		p.first, p.last, p.spoken, p.profile = first, last, true, *c.logs[log].profile()
	}
	p.first, p.last = min(p.first, first), max(p.last, last)
	if opens, ok := p.opens[log]; !ok || first < opens {
		p.opens[log] = first
	}
	p.spans = append(p.spans, spans...)
}

// joinSpans joins what the node's files and threads tell of when it wrote.
func (p *player) joinSpans() {
	slices.SortFunc(p.spans, func(a, b text.Gap) int { return cmp.Or(cmp.Compare(a.From, b.From), cmp.Compare(a.To, b.To)) })
	end := int64(0)
	for i, s := range p.spans {
		if i > 0 && s.From-end >= text.MinGap {
			p.silences = append(p.silences, text.Gap{From: end, To: s.From})
		}
		if i == 0 || s.To > end {
			end = s.To
		}
		p.reach = append(p.reach, end)
	}
}

// lastLineBefore returns the stamp of the last line before a process started: that of its predecessor.
func (p *player) lastLineBefore(start int64) int64 {
	n, _ := slices.BinarySearchFunc(p.spans, start, func(s text.Gap, start int64) int { return cmp.Compare(s.From, start) })
	if n == 0 {
		return p.first
	}
	return max(p.first, min(p.reach[n-1], start-1))
}

// silenceUntil returns how long the node had been silent when it wrote a line, 0 if that was not long.
func (p *player) silenceUntil(stamp int64) int64 {
	i, ok := slices.BinarySearchFunc(p.silences, stamp, func(g text.Gap, at int64) int { return cmp.Compare(g.To, at) })
	if !ok {
		return 0
	}
	return stamp - p.silences[i].From
}

// brokeSilence returns the stamp of the line behind the last silence before another one, 0 if there was none.
func (p *player) brokeSilence(stamp int64) int64 {
	i, _ := slices.BinarySearchFunc(p.silences, stamp+1, func(g text.Gap, at int64) int { return cmp.Compare(g.To, at) })
	if i == 0 {
		return 0
	}
	return p.silences[i-1].To
}

// mentioned returns the other nodes that a statement speaks of.
func mentioned(st *text.Statement) []string {
	var all []string
	if st.Peer != "" {
		all = append(all, st.Peer)
	}
	return append(append(all, st.Yes...), st.No...)
}

func b2i(b bool) int {
	if b {
		return 1
	}
	return 0
}
