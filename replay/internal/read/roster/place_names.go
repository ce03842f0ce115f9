package roster

import (
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"

	"tabletop/engine/trace"
)

// People know their machines by the files that they collected, or by addresses, so a report uses those before letters.
// The trace that is hashed keeps the letters, because its hash must not depend on what the files are called.

// longestName is how many bytes a name may have that no line gave.
const longestName = 64

// ReplaceLetters gives the nodes that are named by letters the names of their files or addresses, where those tell them
// apart. It returns the names of all nodes.
func (c *Roster) ReplaceLetters() (all []string) {
	clusters := map[int][]NodeIndex{}
	for n, p := range ByNode(c.Nodes) {
		if p.Kind != trace.Client {
			clusters[p.Cluster] = append(clusters[p.Cluster], n)
		}
	}
	for _, members := range clusters { // each by itself, so their order does not matter
		c.nameBy(members, c.fileNames(members))
		for _, name := range []func(*Node) string{hostOf, addressOf, readableID} {
			names := map[NodeIndex]string{}
			for _, n := range members {
				names[n] = name(&c.Nodes[n])
			}
			c.nameBy(members, names)
		}
	}
	for _, members := range clusters {
		c.replaceStandardName(members)
	}
	for _, p := range c.Nodes {
		all = append(all, p.Name)
	}
	return all
}

// The names of the only writer, if nothing else names it.
const (
	ThisNode   = "this node"
	ThisMaster = "this master"
)

// standardFiles are what logs are called on every machine.
var standardFiles = regexp.MustCompile(
	`^(system|debug|output|messages|syslog|stdout|stderr|standard input|log|kudu-\w+\.[A-Z]+|paste.*|\D*\.txt)$`)

// replaceStandardName keeps a sentence from saying "system was paused", or "A failed to start".
func (c *Roster) replaceStandardName(members []NodeIndex) {
	if p := &c.Nodes[members[0]]; len(members) == 1 && p.lettered && p.Kind == trace.Master && p.End != nil {
		p.Name = ThisMaster
	}
	writers := slices.DeleteFunc(slices.Clone(members), func(n NodeIndex) bool { return !c.Nodes[n].HasLines })
	if len(writers) == 1 && standardFiles.MatchString(c.Nodes[writers[0]].Name) {
		c.Nodes[writers[0]].Name = ThisNode
	}
}

// WithOwnNames returns a copy whose nodes keep the names that they have now.
func (c *Roster) WithOwnNames() *Roster {
	copied := *c
	copied.Nodes = slices.Clone(c.Nodes)
	return &copied
}

// WithOneWordNames returns a copy in which the names that replaced those of lettered have hyphens for blanks.
// The cells of a trace list servers with blanks between them.
func (c *Roster) WithOneWordNames(lettered *Roster) *Roster {
	copied := c.WithOwnNames()
	for i, node := range c.Nodes {
		if node.Name != lettered.Nodes[i].Name {
			copied.Nodes[i].Name = blank.ReplaceAllString(node.Name, "-")
		}
	}
	copied.tellApart()
	return copied
}

var blank = regexp.MustCompile(`[\s\p{Z}]`)

// nameBy gives those of some names that tell a member from all others.
func (c *Roster) nameBy(members []NodeIndex, names map[NodeIndex]string) {
	bearers := map[string]int{}
	for _, n := range members {
		bearers[names[n]]++
		if c.Nodes[n].Name != names[n] {
			bearers[c.Nodes[n].Name]++
		}
	}
	for _, n := range members {
		if p, name := &c.Nodes[n], names[n]; p.lettered && name != "" && len(name) <= longestName && bearers[name] == 1 {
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

// readableID returns an id that somebody chose, or that is an address.
func readableID(p *Node) string {
	if generatedID.MatchString(p.ID) {
		return ""
	}
	return p.ID
}

var (
	// pathPart is an address, or what stands between slashes and dots.
	pathPart = regexp.MustCompile(`[^./]*\d{1,3}(?:\.\d{1,3}){3}|[^./]+`)
	// versioned is a file like etcd-3.3.json.
	versioned = regexp.MustCompile(`^[^.]*\d\.\d{1,2}\b`)
	// numbered is how one of several machines is called. A file that is alone may as well be etcd.log or crash.txt.
	numbered = regexp.MustCompile(`^[\w-]*[a-zA-Z_-]\d{1,3}$`)
)

// fileNames returns for each member the first part of its logs' paths that is in the path of no other member's log. It
// returns none if a log has the lines of several.
func (c *Roster) fileNames(members []NodeIndex) map[NodeIndex]string {
	parts := map[NodeIndex][]string{} // that all of its paths have
	holders := map[string]map[NodeIndex]bool{}
	for _, n := range members {
		for i, log := range slices.Sorted(maps.Keys(c.Nodes[n].FirstInLog)) {
			l := c.Logs[log]
			if slices.ContainsFunc(l.IDs, func(id string) bool { return c.Index[id] != n }) {
				return nil
			}
			own := pathPart.FindAllString(l.Path, -1)
			if i == 0 {
				parts[n] = own
			}
			parts[n] = slices.DeleteFunc(slices.Clone(parts[n]), func(part string) bool { return !slices.Contains(own, part) })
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
		} else if i := slices.IndexFunc(own, func(part string) bool { return len(holders[part]) == 1 && isName(part) }); i >= 0 {
			names[n] = own[i]
		}
	}
	return names
}

// isName reports whether a part of a path can be the name of a machine: it is no date, process number or extension,
// and no name that was only made to differ from another.
func isName(part string) bool {
	extensions := []string{"log", "txt", "json", "out", "gz", "xz", "zst", "bz2", "zip", "INFO", "WARNING", "ERROR"}
	isNumber := strings.Trim(part, "0123456789-_:T") == ""
	return !isNumber && !slices.Contains(extensions, part) && !renamedDuplicate.MatchString(part)
}

// renamedDuplicate is what a browser calls the second of two folders with the same name, such as "kudu (1)". The number
// says nothing about the machine.
var renamedDuplicate = regexp.MustCompile(` \(\d+\)$`)

// soleFileName returns the name of the file of the only member that has logs, if that is like the name of a machine.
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
