package roster

import (
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/replay/internal/read/wording"
	"tabletop/replay/text"
)

// People know their machines by file name or by address, so a report prefers those names to generated ones such as A
// and B. The trace's hash is still computed with the generated names, so that renaming a file does not change it.

// longestName is the maximum length, in bytes, of a node name that is derived from a file name, an address or an ID.
const longestName = 64

// ReplaceLetters renames the nodes that have only a generated name, such as A or T1. It tries the node's file name,
// host, address and ID, the host in its lines' prefix, and the address at which peers dialled it. It uses the first that
// is unique in the cluster, and returns the names of all nodes.
func (c *Roster) ReplaceLetters() (all []string) {
	clusters := map[int][]NodeIndex{}
	for n, p := range ByNode(c.Nodes) {
		if p.Kind != trace.Client {
			clusters[p.Cluster] = append(clusters[p.Cluster], n)
		}
	}
	prefixes, dialled := c.namesInLines()
	for _, members := range clusters { // Map order does not matter, because each cluster is named independently.
		c.nameBy(members, c.fileNames(members))
		for _, name := range []func(*Node) string{hostOf, addressOf, readableID} {
			names := map[NodeIndex]string{}
			for _, n := range members {
				names[n] = name(&c.Nodes[n])
			}
			c.nameBy(members, names)
		}
		c.nameBy(members, prefixes)
		c.nameBy(members, dialled)
	}
	for _, members := range clusters {
		c.replaceStandardName(members)
		c.nameBy(members, c.shortIDs(members))
	}
	for _, p := range c.Nodes {
		all = append(all, p.Name)
	}
	return all
}

// shortIDs proposes the first digits of each member's ID as its name, which a reader can at least search for.
func (c *Roster) shortIDs(members []NodeIndex) map[NodeIndex]string {
	const digits = 8
	names := map[NodeIndex]string{}
	for _, n := range members {
		if p := &c.Nodes[n]; len(p.ID) >= digits && generatedID.MatchString(p.ID) && p.Name != ThisMaster {
			names[n] = p.ID[:digits]
		}
	}
	return names
}

// namesInLines proposes two names for each node that has only a generated one. The first is the host or container that
// the journal or docker compose puts before its lines. The second is the host in its peers' errors, such as:
//
//	dial tcp 192.0.2.2:2380: connect: connection refused
func (c *Roster) namesInLines() (prefixes, dialled map[NodeIndex]string) {
	prefixes, dialled = map[NodeIndex]string{}, map[NodeIndex]string{}
	needsName := func(id string, proposed map[NodeIndex]string) (NodeIndex, bool) {
		n, known := c.Index[id]
		return n, known && c.Nodes[n].lettered && proposed[n] == ""
	}
	for i, l := range c.Logs {
		for k := range l.Statements {
			st := &l.Statements[k]
			if source := l.Sink.Sources[st.Writer]; source != "" && !fileOrLocalHost.MatchString(source) {
				if n, needs := needsName(c.Owner(i, st), prefixes); needs {
					prefixes[n] = source
				}
			}
			if st.Kind != text.Unreachable {
				continue
			}
			if n, needs := needsName(st.Peer, dialled); needs {
				dialled[n] = wording.DialledAddress(st.Text)
				if !fileOrLocalHost.MatchString(dialled[n]) { // On one machine, only the port tells the members apart.
					dialled[n] = port.ReplaceAllString(dialled[n], "")
				}
			}
		}
	}
	return prefixes, dialled
}

// fileOrLocalHost matches what does not name a machine: a file that grep puts before a line, and the local host.
var fileOrLocalHost = regexp.MustCompile(`/|\.(log|txt|json|out)\b|^(localhost|127\.|\[::1\])`)

// These names are used for a cluster's only node with a log, when nothing gives it a better name.
const (
	ThisNode   = "this node"
	ThisMaster = "this master"
)

// standardFiles matches generic log file names, which say nothing about the machine that wrote the log.
var standardFiles = regexp.MustCompile(
	`^(system|debug|output|messages|syslog|stdout|stderr|standard input|log|kudu-\w+\.[A-Z]+|paste.*|\D*\.txt)$`)

// replaceStandardName renames a cluster's only node with a log to "this node" or "this master" if its name is
// meaningless. Otherwise a report would say "system was paused" (after system.log), or "A failed to start".
func (c *Roster) replaceStandardName(members []NodeIndex) {
	if p := &c.Nodes[members[0]]; len(members) == 1 && p.lettered && p.Kind == trace.Master && p.End != nil {
		p.Name = ThisMaster
	}
	writers := slices.DeleteFunc(slices.Clone(members), func(n NodeIndex) bool { return !c.Nodes[n].HasLines })
	if len(writers) == 1 && standardFiles.MatchString(c.Nodes[writers[0]].Name) {
		c.Nodes[writers[0]].Name = ThisNode
	}
}

// WithOwnNames returns a copy of the roster with its own Nodes slice, so that renaming a node in one roster does not
// affect the other.
func (c *Roster) WithOwnNames() *Roster {
	copied := *c
	copied.Nodes = slices.Clone(c.Nodes)
	return &copied
}

// WithOneWordNames returns a copy of the roster in which a name such as "this node" becomes "this-node". A trace needs
// that, because it separates the names in a list by spaces. The argument is the roster from before the call of
// ReplaceLetters, and only the names that have changed since then get hyphens.
func (c *Roster) WithOneWordNames(lettered *Roster) *Roster {
	copied := c.WithOwnNames()
	for i, node := range c.Nodes {
		if node.Name != lettered.Nodes[i].Name {
			copied.Nodes[i].Name = blank.ReplaceAllString(node.Name, "-")
		}
	}
	copied.disambiguateNames()
	return copied
}

var blank = regexp.MustCompile(`[\s\p{Z}]`)

// nameBy replaces the members' generated names, such as A or T1, with the names that the map proposes. It skips a
// proposal that is empty, too long, or not unique among the members.
func (c *Roster) nameBy(members []NodeIndex, names map[NodeIndex]string) {
	nodesWithName := map[string]int{}
	for _, n := range members {
		nodesWithName[names[n]]++
		if c.Nodes[n].Name != names[n] {
			nodesWithName[c.Nodes[n].Name]++
		}
	}
	for _, n := range members {
		p, name := &c.Nodes[n], names[n]
		if p.lettered && name != "" && len(name) <= longestName && nodesWithName[name] == 1 {
			p.Name, p.lettered = name, false
		}
	}
}

func addressOf(p *Node) string { return p.Address }

func hostOf(p *Node) string {
	return port.ReplaceAllString(p.Address, "")
}

var port = regexp.MustCompile(`:\d+$`)

var generatedID = regexp.MustCompile(`^[0-9a-f-]+$`)

// readableID returns the node's ID if it is an address or a name that a person chose. It returns "" for a generated
// hexadecimal ID.
func readableID(p *Node) string {
	if generatedID.MatchString(p.ID) {
		return ""
	}
	return p.ID
}

var (
	// pathPart matches the text between the slashes and dots of a path, but keeps an IPv4 address in one piece.
	pathPart = regexp.MustCompile(`[^./]*\d{1,3}(?:\.\d{1,3}){3}|[^./]+`)
	// versioned matches a file name that contains a version number, such as etcd-3.3.json.
	versioned = regexp.MustCompile(`^[^.]*\d\.\d{1,2}\b`)
	// numbered matches a typical machine name, such as node3, but not a generic name, such as etcd or crash.
	numbered = regexp.MustCompile(`^[\w-]*[a-zA-Z_-]\d{1,3}$`)
)

// fileNames proposes a name for each member, from the first path component that sets its logs apart. For example,
// logs/node1/etcd.log and logs/node2/etcd.log give node1 and node2. If only one member has logs, soleFileName chooses
// the name. The result is nil if any log holds lines from several nodes.
func (c *Roster) fileNames(members []NodeIndex) map[NodeIndex]string {
	// For each member, collect the path components that all of the member's log files have in common.
	parts := map[NodeIndex][]string{}
	holders := map[string]map[NodeIndex]bool{}
	for _, n := range members {
		for i, log := range sorting.Sorted(maps.Keys(c.Nodes[n].FirstInLog)) {
			l := c.Logs[log]
			if slices.ContainsFunc(l.IDs, func(id string) bool { return c.Index[id] != n }) {
				return nil
			}
			own := pathPart.FindAllString(l.Path, -1)
			if i == 0 {
				parts[n] = own
			}
			notInThisPath := func(part string) bool { return !slices.Contains(own, part) }
			parts[n] = slices.DeleteFunc(slices.Clone(parts[n]), notInThisPath)
			for _, part := range own {
				if holders[part] == nil {
					holders[part] = map[NodeIndex]bool{}
				}
				holders[part][n] = true
			}
		}
	}

	names := map[NodeIndex]string{}
	for n, own := range parts {
		if len(parts) == 1 {
			names[n] = c.soleFileName(n)
			continue
		}
		isUniqueName := func(part string) bool { return len(holders[part]) == 1 && isName(part) }
		if i := slices.IndexFunc(own, isUniqueName); i >= 0 {
			names[n] = own[i]
		}
	}
	return names
}

// isName reports whether a path component could be a machine's name. It rejects dates, process IDs, file extensions,
// and renamed duplicates such as "kudu (1)".
func isName(part string) bool {
	extensions := []string{"log", "txt", "json", "out", "gz", "xz", "zst", "bz2", "zip", "INFO", "WARNING", "ERROR"}
	isNumber := strings.Trim(part, "0123456789-_:T") == ""
	return !isNumber && !slices.Contains(extensions, part) && !renamedDuplicate.MatchString(part)
}

// renamedDuplicate matches the suffix that a browser adds to the second of two folders with the same name, as in "kudu
// (1)". The number says nothing about the machine.
var renamedDuplicate = regexp.MustCompile(` \(\d+\)$`)

// soleFileName proposes a name for a cluster's only member with logs. It returns a part of the log's path that has an
// IP address, or the file's name if that looks like a machine's, such as node3. Otherwise it returns "".
func (c *Roster) soleFileName(n NodeIndex) string {
	first := c.Logs[slices.Min(slices.Collect(maps.Keys(c.Nodes[n].FirstInLog)))]
	parts := pathPart.FindAllString(first.Path, -1)
	if i := slices.IndexFunc(parts, hasAddress); i >= 0 {
		return parts[i]
	}
	base := path.Base(first.Path)
	if stem := pathPart.FindString(base); numbered.MatchString(stem) && !versioned.MatchString(base) {
		return stem
	}
	return ""
}
