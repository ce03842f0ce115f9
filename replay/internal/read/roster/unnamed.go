package roster

import (
	"cmp"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"

	"tabletop/engine/trace"
	"tabletop/replay/internal/numeric"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/source"
	"tabletop/replay/text"
)

// A log that was rotated, cut or filtered may never say which node wrote it. Its writer is a node all the same.

// unnamedWriter is who wrote some logs, or the lines behind one prefix in a log.
type unnamedWriter struct {
	place   string // the path of its first log, or the host or pod of the prefix
	logs    []int
	writers []uint64 // nil: all of the logs
}

// sources keeps apart the hosts or pods of a log in which several write, and gives all writers of each the node that it names. It
// returns those that name none.
func (c *resolver) sources() (unnamed []unnamedWriter) {
	for i, l := range c.Logs {
		bySource := map[string][]uint64{}
		for _, w := range slices.Sorted(maps.Keys(l.Sink.Sources)) {
			if name := rotationSuffix.ReplaceAllString(l.Sink.Sources[w], "$1"); name != "" {
				bySource[name] = append(bySource[name], w)
			}
		}
		if len(bySource) < 2 {
			continue
		}
		for _, name := range slices.Sorted(maps.Keys(bySource)) {
			switch ids := c.namedBy(i, bySource[name]); {
			case len(ids) == 0:
				c.single[i] = ""
				unnamed = append(unnamed, unnamedWriter{name, []int{i}, bySource[name]})
			case len(ids) == 1 && ids[0] != "":
				for _, w := range bySource[name] {
					c.writers[i][w] = ids[0]
				}
			}
		}
	}
	return unnamed
}

var rotationSuffix = regexp.MustCompile(`(\.log)[.-][\d.-]+(?:gz|zip)?$`)

// namedBy returns the nodes that some writers of a log name as their own, with an empty one for a writer that names several.
func (c *resolver) namedBy(log int, writers []uint64) (ids []string) {
	for _, w := range writers {
		if id, ok := c.writers[log][w]; ok && !slices.Contains(ids, id) {
			ids = append(ids, id)
		}
	}
	return ids
}

// unnamedLogs returns the writers of the logs that are nobody's so far. Pieces of a rotated log have one, and so have logs of which
// one holds copies of the other's lines.
func (c *resolver) unnamedLogs(taken []unnamedWriter) (all []unnamedWriter) {
	seen := map[uint64]int{} // by the key of a line: 1 + its writer
	for _, set := range c.logSets() {
		set = slices.DeleteFunc(set, func(i int) bool {
			return len(c.Logs[i].IDs) > 0 || c.Logs[i].Sink.Headers == 0 || c.Logs[i].Dialect == nil || c.ofTool(i) ||
				slices.ContainsFunc(taken, func(u unnamedWriter) bool { return u.logs[0] == i })
		})
		if len(set) == 0 {
			continue
		}
		at := c.copied(set, seen, all)
		if at < 0 {
			at, all = len(all), append(all, unnamedWriter{place: c.Logs[set[len(set)-1]].Path})
		}
		all[at].logs = append(all[at].logs, set...)
		for _, i := range set {
			for _, k := range c.Logs[i].Sink.Keys {
				seen[k] = at + 1
			}
		}
	}
	return all
}

// ofTool reports whether a log is that of another program on a node's machine: it lies beside a log that names its node, and glog has
// named it after a process that is no server, as for `kudu master add`; or it says nothing of a server, and that node is alone there.
func (c *resolver) ofTool(log int) bool {
	if c.ofOtherProgram(log) {
		return true
	}
	folder, name := path.Split(c.Logs[log].Path)
	beside, elsewhere := map[string]bool{}, false
	for _, l := range c.Logs {
		if len(l.IDs) > 0 && path.Dir(l.Path) == path.Clean(folder) {
			beside[l.IDs[0]] = true
		} else if len(l.IDs) > 0 {
			elsewhere = true
		}
	}
	return len(beside) > 0 && source.Process(name) != 0 && !strings.HasPrefix(name, "kudu-") || len(beside) == 1 && elsewhere && len(c.Logs[log].Statements) == 0
}

// copied returns the writer with whom some logs share their lines, -1 for none. Of stamps in milliseconds some lines of two nodes
// are alike, so there it takes half of the lines, in one folder.
func (c *resolver) copied(logs []int, seen map[uint64]int, writers []unnamedWriter) int {
	shared := map[int]int{}
	for _, i := range logs {
		l := c.Logs[i]
		for _, k := range l.Sink.Keys {
			at := seen[k] - 1
			if at < 0 || c.ofOtherProcesses(i, writers[at].logs[0]) {
				continue
			}
			other := c.Logs[writers[at].logs[0]]
			shared[at]++
			if l.Sink.Exact || path.Dir(l.Path) == path.Dir(other.Path) && path.Base(l.Path) != path.Base(other.Path) && !hasAddress(path.Base(l.Path)) &&
				2*shared[at] > min(len(l.Sink.Keys), len(other.Sink.Keys)) && (len(l.Sink.Keys) != len(other.Sink.Keys) || shared[at] == len(l.Sink.Keys)) {
				return at
			}
		}
	}
	return -1
}

// nameWriters gives each unnamed writer an identity.
func (c *resolver) nameWriters(bySource []unnamedWriter) {
	byPath := c.withoutOnlyMembersLeft(c.unnamedLogs(bySource))
	c.shorten(byPath)
	c.preferPrefixes(byPath, bySource)
	for _, u := range append(bySource, byPath...) {
		id, known := c.identityOf(u)
		if !known {
			id = u.place
			c.unnamed[id] = true
		}
		c.placeNames[id] = u.place
		for _, i := range u.logs {
			if u.writers == nil {
				c.give(i, id)
			} else if !slices.Contains(c.Logs[i].IDs, id) {
				c.Logs[i].IDs = append(c.Logs[i].IDs, id)
			}
			for _, w := range u.writers {
				c.writers[i][w] = id
			}
		}
	}
}

// preferPrefixes calls a writer after the host or pod in front of all its lines, unless another has that name too, or its path tells
// its identity.
func (c *resolver) preferPrefixes(writers, others []unnamedWriter) {
	names, uses := make([]string, len(writers)), map[string]int{}
	for _, u := range others {
		uses[u.place]++
	}
	for k, u := range writers {
		sources := map[string]bool{}
		for _, i := range u.logs {
			for _, name := range c.Logs[i].Sink.Sources {
				sources[name], names[k] = true, name
			}
		}
		if len(sources) != 1 || strings.Contains(names[k], "/") || strings.Contains(names[k], ".log") { // grep's prefix is a file
			names[k] = ""
		}
		if uses[u.place]++; names[k] != u.place {
			uses[names[k]]++
		}
	}
	for k, name := range names {
		if _, known := c.identityOf(writers[k]); !known && name != "" && uses[name] == 1 {
			writers[k].place = name
		}
	}
}

// shorten leaves of each writer's path what tells it from the others: its folder if it is alone there, else its file.
func (c *resolver) shorten(writers []unnamedWriter) {
	var paths []string
	for _, l := range c.Logs {
		if l.Dialect != nil {
			paths = append(paths, l.Path)
		}
	}
	common := commonFolder(paths)
	for i := range writers {
		u := &writers[i]
		whole := u.place
		u.place = strings.TrimSuffix(strings.TrimPrefix(whole, common), ".log")
		folder, _, nested := strings.Cut(u.place, "/")
		inFolder := 0
		for _, p := range paths {
			inFolder += numeric.Bit(strings.HasPrefix(p, common+folder+"/"))
		}
		switch parent := path.Base(path.Dir(whole)); {
		case nested && folder != "" && inFolder == len(u.logs):
			u.place = folder
		case len(paths) == len(u.logs) && hasAddress(parent):
			u.place = parent
		case u.place == "-" || u.place == "":
			u.place = "standard input"
		}
	}
}

// commonFolder returns the folder in which all paths lie, with its slash.
func commonFolder(paths []string) string {
	if len(paths) == 0 {
		return ""
	}
	common, _ := path.Split(paths[0])
	for _, p := range paths {
		for !strings.HasPrefix(p, common) {
			common, _ = path.Split(strings.TrimSuffix(common, "/"))
		}
	}
	return common
}

var address = regexp.MustCompile(`\d{1,3}(?:\.\d{1,3}){3}`)

func hasAddress(s string) bool { return address.MatchString(s) }

// identityOf returns the identity that a writer's place gives: the address of a node that is known by it, or a name in members.json.
// A node does not speak of itself as of a peer that it lost.
func (c *resolver) identityOf(u unnamedWriter) (id string, ok bool) {
	if c.Logs[u.logs[0]].Profile().AddressIsIdentity {
		id = address.FindString(u.place)
	}
	if id == "" {
		id = cmp.Or(c.peerOnHost(u.place), c.serverOnHost(u.logs[0]))
	}
	for _, l := range c.Logs {
		for _, m := range l.Members {
			if m.Name == u.place {
				id = m.ID
			}
		}
	}
	for _, i := range u.logs {
		l := c.Logs[i]
		for k := range l.Statements {
			st := &l.Statements[k]
			if st.Peer == id && (st.Kind == text.PeerDown || st.Kind == text.Unreachable) && (u.writers == nil || slices.Contains(u.writers, l.Sink.Writer(st))) {
				return "", false
			}
		}
	}
	return id, id != ""
}

// peerOnHost returns the one node without a log that others call by a host's name, with or without its domain.
func (c *resolver) peerOnHost(host string) string {
	if c.peersByHost == nil {
		c.peersByHost = map[string]map[string]bool{}
		for _, l := range c.Logs {
			for k := range l.Statements {
				for _, id := range mentioned(&l.Statements[k]) {
					label, _, _ := strings.Cut(id, ".")
					label, _, _ = strings.Cut(label, ":")
					if c.peersByHost[label] == nil {
						c.peersByHost[label] = map[string]bool{}
					}
					c.peersByHost[label][id] = true
				}
			}
		}
	}
	ids := slices.Collect(maps.Keys(c.peersByHost[host]))
	if len(ids) != 1 || slices.ContainsFunc(c.Logs, func(l *logfile.Log) bool { return slices.Contains(l.IDs, ids[0]) }) {
		return ""
	}
	return ids[0]
}

// joinUnnamed puts the writers of which nothing shows that they are a cluster of their own into that of their system, if
// there is but one: whoever hands in logs together wants to see them together. Those are writers that no line names, and
// that mention nobody or have warnings only.
func (c *resolver) joinUnnamed() {
	c.joinWritersOfOneLog()
	size, shown := map[NodeIndex]int{}, map[NodeIndex]bool{}
	for i := range ByNode(c.Nodes) {
		size[c.root(i)]++
	}
	for i, p := range ByNode(c.Nodes) {
		_, byPlace := c.placeNames[p.ID]
		if p.HasLines && !(byPlace && (size[c.root(i)] == 1 || c.WarningsOnly(i))) {
			shown[c.root(i)] = true
		}
	}
	var loose []NodeIndex
	clusters := map[string][]NodeIndex{} // by system
	for i, p := range ByNode(c.Nodes) {
		_, byPlace := c.placeNames[p.ID]
		switch system := p.Profile.System; {
		case byPlace && !shown[c.root(i)]:
			loose = append(loose, i)
		case p.HasLines && !slices.Contains(clusters[system], c.root(i)):
			clusters[system] = append(clusters[system], c.root(i))
		}
	}
	for _, i := range loose {
		system := c.Nodes[i].Profile.System
		if len(clusters[system]) == 0 {
			clusters[system] = []NodeIndex{i}
		}
		if len(clusters[system]) == 1 {
			c.unite(i, clusters[system][0])
		}
	}
}

// joinWritersOfOneLog makes one cluster of the hosts whose lines somebody has merged, where no line says who they are.
func (c *resolver) joinWritersOfOneLog() {
	for _, l := range c.Logs {
		first := None
		for _, id := range l.IDs {
			n, known := c.Index[id]
			if !known || !c.unnamed[id] {
				continue
			}
			if first == None {
				first = n
			}
			c.unite(n, first)
		}
	}
}

// nameByPlaces calls the nodes that have no name yet after their logs, where that is how they are known.
func (c *resolver) nameByPlaces() {
	for id, place := range c.placeNames {
		if i, ok := c.Index[id]; ok && (c.Nodes[i].Unnamed || len(c.Nodes[i].FirstInLog) > 0 && c.home[id] == "" && id == address.FindString(place)) {
			c.Nodes[i].Name = cmp.Or(c.Nodes[i].Name, id)
		}
	}
}

// kindsOfUnnamed makes masters and tablet servers of Kudu's unnamed writers, by what they log or what their files are called.
func (c *resolver) kindsOfUnnamed() {
	ofMaster := func(st text.Statement) bool {
		return st.Told && st.Kind == text.LeaderIs || st.Kind == text.Catalog || Registers(&st) ||
			st.Reason == text.ReasonMasterStartFailed
	}
	for i := range c.Nodes {
		p := &c.Nodes[i]
		if !p.Profile.TabletServers || p.Kind != trace.Member {
			continue
		}
		p.Kind = trace.TabletServer
		for log := range p.FirstInLog {
			l := c.Logs[log]
			writesAsMaster := c.single[log] != "" && (l.Sink.OfMaster || slices.ContainsFunc(l.Statements, ofMaster))
			if writesAsMaster || strings.Contains(p.ID+path.Base(l.Path), "master") {
				p.Kind = trace.Master
			}
		}
	}
}
