package roster

import (
	"cmp"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/source"
	"tabletop/replay/text"
)

// A log that was rotated, truncated or filtered may never say which node wrote it. This file makes sure that its writer
// still appears as a node.

// unnamedWriter is a node whose lines never give its ID. It wrote either whole log files, or the lines that have one
// prefix in a merged log.
type unnamedWriter struct {
	// place says where the node's lines were found: the path of a log, or the host or pod in the lines' prefix.
	place string
	logs  []int
	// writers lists the node's threads or line prefixes in a merged log. It is nil if the node wrote whole files.
	writers []uint64
}

// assignBySource handles merged logs whose line prefixes name several hosts or pods. If the lines of one host give
// exactly one node ID, all of that host's lines are assigned to that node. It returns the hosts whose lines give no ID.
func (c *resolver) assignBySource() (unnamed []unnamedWriter) {
	for i, l := range c.Logs {
		bySource := map[string][]uint64{}
		for _, w := range sorting.Sorted(maps.Keys(l.Sink.Sources)) {
			if name := rotationSuffix.ReplaceAllString(l.Sink.Sources[w], "$1"); name != "" {
				bySource[name] = append(bySource[name], w)
			}
		}
		joinNamesOfOneHost(bySource)
		if len(bySource) < 2 {
			continue
		}
		for _, name := range sorting.Sorted(maps.Keys(bySource)) {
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

// joinNamesOfOneHost keeps a host from counting as two writers. A journal may call it "localhost" until it has a name,
// and may give that name with or without its domain.
func joinNamesOfOneHost(bySource map[string][]uint64) {
	for _, name := range sorting.Sorted(maps.Keys(bySource)) {
		if short, _, hasDomain := strings.Cut(name, "."); hasDomain && bySource[short] != nil {
			bySource[short] = append(bySource[short], bySource[name]...)
			delete(bySource, name)
		}
	}
	if len(bySource) == 2 {
		delete(bySource, "localhost")
		delete(bySource, "localhost.localdomain")
	}
}

var rotationSuffix = regexp.MustCompile(`(\.log)[.-][\d.-]+(?:gz|zip)?$`)

// namedBy returns the distinct IDs of the nodes that the given threads or prefixes of a log belong to. The result
// includes "" if one of them is shared by several nodes.
func (c *resolver) namedBy(log int, writers []uint64) (ids []string) {
	for _, w := range writers {
		if id, ok := c.writers[log][w]; ok && !slices.Contains(ids, id) {
			ids = append(ids, id)
		}
	}
	return ids
}

// unnamedLogs returns one unnamedWriter for each group of unassigned logs that seem to come from the same node. Files
// form a group if they are rotations of one log, or if one repeats the other's lines. The logs of the writers in the
// argument are skipped.
func (c *resolver) unnamedLogs(taken []unnamedWriter) (all []unnamedWriter) {
	seen := map[uint64]int{} // This maps the hash of a line to its writer's index in the result, plus 1.
	for _, set := range c.logSets() {
		set = slices.DeleteFunc(set, func(i int) bool {
			l := c.Logs[i]
			needsWriter := len(l.IDs) == 0 && l.Sink.Headers > 0 && l.Dialect != nil
			writesThisLog := func(u unnamedWriter) bool { return u.logs[0] == i }
			return !needsWriter || c.isToolLog(i) || slices.ContainsFunc(taken, writesThisLog)
		})
		if len(set) == 0 {
			continue
		}
		at := c.writerWithSameLines(set, seen, all)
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

// isToolLog reports whether a log comes from another program on a node's machine, such as the command `kudu master
// add`. Such a log must not become a node of its own.
func (c *resolver) isToolLog(log int) bool {
	if c.ofOtherProgram(log) {
		return true
	}
	folder, name := path.Split(c.Logs[log].Path)
	nodesInFolder, nodesElsewhere := map[string]bool{}, false
	for _, l := range c.Logs {
		if len(l.IDs) > 0 && path.Dir(l.Path) == path.Clean(folder) {
			nodesInFolder[l.IDs[0]] = true
		} else if len(l.IDs) > 0 {
			nodesElsewhere = true
		}
	}
	// glog names each file after the program that wrote it.
	namedAfterTool := source.Process(name) != 0 && !strings.HasPrefix(name, "kudu-")
	if namedAfterTool && len(nodesInFolder) > 0 {
		return true
	}
	// Suppose that this folder holds one node's logs, and the other nodes log elsewhere. A further file here in which
	// we recognize no message then probably comes from a tool.
	inOneNodesFolder := len(nodesInFolder) == 1 && nodesElsewhere
	return inOneNodesFolder && len(c.Logs[log].Statements) == 0
}

// writerWithSameLines checks whether the given logs repeat the lines of a writer that was found earlier, as Cassandra's
// debug.log repeats its system.log. It returns that writer's index, or -1. One shared line is enough if the timestamps
// are precise enough to make lines unique.
func (c *resolver) writerWithSameLines(logs []int, seen map[uint64]int, writers []unnamedWriter) int {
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
			if l.Sink.Exact || isLikelyCopy(l, other, shared[at]) {
				return at
			}
		}
	}
	return -1
}

// isLikelyCopy reports whether two logs that have the given number of lines in common come from the same node. With
// millisecond timestamps, different nodes can write identical lines by chance. So the logs must be in one folder, and
// share more than half of the shorter log's lines.
func isLikelyCopy(l, other *logfile.Log, shared int) bool {
	name := path.Base(l.Path)
	siblings := path.Dir(l.Path) == path.Dir(other.Path) && name != path.Base(other.Path)
	if !siblings || hasAddress(name) {
		return false
	}
	lines, otherLines := len(l.Sink.Keys), len(other.Sink.Keys)
	sameLengthButDifferent := lines == otherLines && shared != lines
	return 2*shared > min(lines, otherLines) && !sameLengthButDifferent
}

// nameWriters chooses an ID for each node that wrote log lines but never logged its own ID. If the real ID cannot be
// inferred, the path of the node's file or the prefix of its lines serves as the ID.
func (c *resolver) nameWriters(bySource []unnamedWriter) {
	byPath := c.identifyByElimination(c.unnamedLogs(bySource))
	c.shortenPaths(byPath)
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
				c.assignLog(i, id)
			} else if !slices.Contains(c.Logs[i].IDs, id) {
				c.Logs[i].IDs = append(c.Logs[i].IDs, id)
			}
			for _, w := range u.writers {
				c.writers[i][w] = id
			}
		}
	}
}

// preferPrefixes names each unidentified writer after the host or pod in its lines' prefix, such as "etcd-1 |", instead
// of after its file. A writer keeps the file's name if the prefix is not unique, or if the file's name reveals the
// node's real ID.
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
		// The prefix that grep adds is a file name, which does not name a host.
		isFileName := strings.Contains(names[k], "/") || strings.Contains(names[k], ".log")
		if len(sources) != 1 || isFileName {
			names[k] = ""
		}
		uses[u.place]++
		if names[k] != u.place {
			uses[names[k]]++
		}
	}
	for k, name := range names {
		if _, known := c.identityOf(writers[k]); !known && name != "" && uses[name] == 1 {
			writers[k].place = name
		}
	}
}

// shortenPaths turns each unidentified writer's file path into a short name for the node. It drops ".log" and the
// folder that all logs share, so logs/a.log and logs/b.log become a and b. A writer that has a subfolder to itself is
// named after that subfolder. If there is only one writer and its folder's name has an IP address, that name is used.
func (c *resolver) shortenPaths(writers []unnamedWriter) {
	var paths []string
	for _, l := range c.Logs {
		if l.Dialect != nil {
			paths = append(paths, l.Path)
		}
	}
	common := source.CommonFolder(paths)
	for i := range writers {
		u := &writers[i]
		whole := u.place
		u.place = strings.TrimSuffix(strings.TrimPrefix(whole, common), ".log")
		folder, _, nested := strings.Cut(u.place, "/")
		inFolder := 0
		for _, p := range paths {
			if strings.HasPrefix(p, common+folder+"/") {
				inFolder++
			}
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

var address = regexp.MustCompile(`\d{1,3}(?:\.\d{1,3}){3}`)

func hasAddress(s string) bool { return address.MatchString(s) }

// identityOf infers a writer's node ID from its file path or line prefix, which may contain an IP address, a host name,
// or a name from members.json. It rejects the ID if the writer logs that node as down or unreachable, because a node
// never says that about itself.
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
			lostPeer := st.Kind == text.PeerDown || st.Kind == text.Unreachable
			if !lostPeer || st.Peer != id {
				continue
			}
			if u.writers == nil || slices.Contains(u.writers, l.Sink.Writer(st)) {
				return "", false
			}
		}
	}
	return id, id != ""
}

// peerOnHost returns the mentioned peer whose ID is the given host name, ignoring the ID's domain and port. Failing
// that, it accepts an ID of which the name is a short form. It returns "" unless there is exactly one such peer and it
// has no log yet.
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
	if len(ids) == 0 {
		for label, ofLabel := range c.peersByHost {
			if isShortFor(host, label) {
				ids = slices.AppendSeq(ids, maps.Keys(ofLabel))
			}
		}
	}
	if len(ids) != 1 || c.hasLog(ids[0]) {
		return ""
	}
	return ids[0]
}

// isShortFor reports whether a numbered name is a short form of a host name, as vault1 is of vault1a and of prod-vault1.
// The number must be the same, so vault1 is not short for vault12.
func isShortFor(name, host string) bool {
	before, after, found := strings.Cut(host, name)
	beginsWord := before == "" || strings.HasSuffix(before, "-")
	numberGoesOn := after != "" && unicode.IsDigit(rune(after[0]))
	return found && numbered.MatchString(name) && beginsWord && !numberGoesOn
}

// joinUnnamed guesses the cluster of nodes whose logs say too little to place them, for example neither their own ID
// nor any peer. We assume that logs which are imported together belong together. So these nodes join the only cluster
// of their system, or form one if there is none. If there are several clusters, the nodes stay apart.
func (c *resolver) joinUnnamed() {
	c.joinWritersOfOneLog()
	size, established := map[NodeIndex]int{}, map[NodeIndex]bool{}
	for i := range ByNode(c.Nodes) {
		size[c.root(i)]++
	}
	for i, p := range ByNode(c.Nodes) {
		_, byPlace := c.placeNames[p.ID]
		showsNoCluster := size[c.root(i)] == 1 || c.WarningsOnly(i)
		needsCluster := byPlace && showsNoCluster
		if p.HasLines && !needsCluster {
			established[c.root(i)] = true
		}
	}
	var loose []NodeIndex
	clusters := map[string][]NodeIndex{} // This maps a system's name to the union-find roots of its clusters.
	for i, p := range ByNode(c.Nodes) {
		_, byPlace := c.placeNames[p.ID]
		switch system := p.Profile.System; {
		case byPlace && !established[c.root(i)]:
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

// joinWritersOfOneLog puts unidentified nodes into the same cluster if their lines were merged into the same file.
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

// nameByPlaces uses a node's ID as its name if the node has no name yet and the ID came from a file path or a line
// prefix.
func (c *resolver) nameByPlaces() {
	for id, place := range c.placeNames {
		i, ok := c.Index[id]
		if !ok {
			continue
		}
		p := &c.Nodes[i]
		addressFromPath := len(p.FirstInLog) > 0 && c.home[id] == "" && id == address.FindString(place)
		if p.Unnamed || addressFromPath {
			p.Name = cmp.Or(p.Name, id)
		}
	}
}

// kindsOfUnnamed decides whether each remaining Kudu node is a master or a tablet server. It is a master if it logs
// something that only masters log, or if its ID or file name contains "master".
func (c *resolver) kindsOfUnnamed() {
	ofMaster := func(st text.Statement) bool {
		reportsTabletLeader := st.Told && st.Kind == text.LeaderIs
		return reportsTabletLeader || st.Kind == text.Catalog || Registers(&st) || st.Reason == text.ReasonMasterStartFailed
	}
	ofTabletServer := func(st text.Statement) bool {
		return st.Group != "" || st.PeerAddress != "" || strings.Contains(st.Text, "TabletServer")
	}
	hasMasterLines := func(l *logfile.Log) bool {
		return l.Sink.OfMaster || slices.ContainsFunc(l.Statements, ofMaster)
	}
	for i := range c.Nodes {
		p := &c.Nodes[i]
		if !p.Profile.TabletServers || p.Kind != trace.Member {
			continue
		}
		p.Kind = trace.TabletServer
		showsKind := false
		for log := range p.FirstInLog {
			l := c.Logs[log]
			writesAsMaster := c.single[log] != "" && hasMasterLines(l)
			if writesAsMaster || strings.Contains(p.ID+path.Base(l.Path), "master") {
				p.Kind = trace.Master
			}
			namesItsKind := strings.Contains(p.ID+l.Path, "tserver")
			showsKind = showsKind || namesItsKind || slices.ContainsFunc(l.Statements, ofTabletServer)
		}
		p.KindAssumed = p.Kind == trace.TabletServer && !showsKind
	}
}
