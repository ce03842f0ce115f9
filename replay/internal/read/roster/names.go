package roster

import (
	"maps"
	"slices"
	"strings"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/replay/internal/format"
	"tabletop/replay/text"
)

// nameMembers gives each node the name that members.json has for it, or else the name that the node logs for itself.
func (c *resolver) nameMembers() {
	c.nameByOwnLines()
	for _, l := range c.Logs {
		for _, m := range l.Members {
			for _, id := range append([]string{m.ID}, m.Former...) {
				if i, ok := c.Index[id]; ok {
					c.Nodes[i].Name = m.Name
				}
			}
		}
	}
	c.disambiguateNames()
}

// nameByOwnLines gives each node the name that it logs for itself, as etcd members do. A node without a log gets the
// name that other nodes have for its address. etcd's fallback name "default" is ignored if several members of a cluster
// have it.
func (c *resolver) nameByOwnLines() {
	const longest = 64
	nodesWithName := map[NameKey][]NodeIndex{}
	nameByAddress := map[string]string{}
	latest := map[NodeIndex]*text.Statement{} // A member may be started again under another name.
	for i, l := range c.Logs {
		for k := range l.Statements {
			st := &l.Statements[k]
			if st.Kind == text.Called && !st.NamesTable() {
				nameByAddress[st.PeerAddress] = st.Text
			}
			namesItself := st.Kind == text.Named && !st.Told && st.Text != ""
			if !namesItself || len(st.Text) > longest || strings.Contains(st.Text, ":") {
				continue
			}
			if n, ok := c.Index[c.owner(i, st)]; ok {
				if latest[n] == nil || st.At >= latest[n].At {
					latest[n] = st
				}
				key := NameKey{c.Nodes[n].Cluster, st.Text}
				if !slices.Contains(nodesWithName[key], n) {
					nodesWithName[key] = append(nodesWithName[key], n)
				}
			}
		}
	}
	byName := func(a, b NameKey) int { return strings.Compare(a.Name, b.Name) }
	for _, key := range sorting.SortedFunc(maps.Keys(nodesWithName), byName) {
		if all := nodesWithName[key]; len(all) == 1 || key.Name != "default" {
			for _, n := range all {
				if c.Nodes[n].Name == "" || c.Nodes[n].Name != latest[n].Text {
					c.Nodes[n].Name = key.Name
				}
			}
		}
	}
	for i := range ByNode(c.Nodes) {
		if p := &c.Nodes[i]; p.Name == "" && !p.HasLines && len(nameByAddress[p.Address]) <= longest {
			p.Name = nameByAddress[p.Address]
		}
	}
}

// disambiguateNames appends a node's ID to its name if another node in the same cluster has the same name.
func (c *Roster) disambiguateNames() {
	nodesWithName := map[NameKey]int{}
	for _, p := range c.Nodes {
		nodesWithName[NameKey{p.Cluster, p.Name}]++
	}
	for i := range ByNode(c.Nodes) {
		if p := &c.Nodes[i]; p.Name != "" && nodesWithName[NameKey{p.Cluster, p.Name}] > 1 {
			p.Name += " (" + p.ID + ")"
		}
	}
}

// nameByLetters gives a short name to every node that has none yet. In each cluster, masters and members are called A,
// B, C and so on, and tablet servers T1, T2 and so on.
func (c *Roster) nameByLetters() {
	cluster, letters, servers := -1, 0, 0
	taken := map[string]bool{}
	for _, p := range c.Nodes {
		taken[p.Name] = true
	}
	for i := range ByNode(c.Nodes) {
		c.Nodes[i].lettered = c.Nodes[i].Name == ""
	}
	given := c.nameByLegends(taken)
	for i := range ByNode(c.Nodes) {
		p := &c.Nodes[i]
		if p.Cluster != cluster {
			cluster, letters, servers = p.Cluster, 0, 0
		}
		// Skip names that are already in use, for example because members.json or a bug report assigned them.
		for named := p.Name != ""; !named; named = !taken[p.Name] && !given[NameKey{p.Cluster, p.Name}] {
			if p.Kind == trace.TabletServer {
				servers++
				p.Name = "T" + format.Number(uint64(servers))
				continue
			}
			letters++
			if letters > 26 {
				p.Name = "N" + format.Number(uint64(letters))
			} else {
				p.Name = string(rune('A' + letters - 1))
			}
		}
	}
}

// nameByLegends names nodes as the author of a pasted bug report did. For example, the line "A=eb86…" gives the name A
// to the node eb86…, unless the node has a name or A is taken. It returns the names that it assigned.
func (c *Roster) nameByLegends(taken map[string]bool) map[NameKey]bool {
	given := map[NameKey]bool{}
	for _, l := range c.Logs {
		for _, m := range l.Legend {
			i, known := c.Index[m.ID]
			if !known || c.Nodes[i].Name != "" {
				continue
			}
			if key := (NameKey{c.Nodes[i].Cluster, m.Name}); !taken[m.Name] && !given[key] {
				c.Nodes[i].Name, given[key] = m.Name, true
			}
		}
	}
	return given
}

// shortestID is the minimum length of an ID that WithNames replaces. A shorter string could be an ordinary word.
const shortestID = 12

// WithNames makes a log message easier to read. It replaces node IDs with names, shortens Kudu's tablet IDs, and drops
// table IDs. For example, the first of these lines becomes the second:
//
//	tablet 4fe6f222fe6f404fa36d44d5bd522665 (table users [id=86fb2808a73b4a549fcf0084c6846b75]) successfully deleted
//	tablet 4fe6 (table users) successfully deleted
func (c *Roster) WithNames(words string) string {
	const idLength = 32
	var out strings.Builder
	from := 0
	replace := func(at, end int, by string) {
		out.WriteString(words[from:at])
		out.WriteString(by)
		from = end
	}
	for at := 0; at+shortestID <= len(words); at++ {
		if !isHex(words[at]) {
			continue
		}
		insideWord := at > 0 && isWordByte(words[at-1])
		if insideWord {
			continue
		}
		end := at
		for end < len(words) && isHex(words[end]) {
			end++
		}
		before, id := words[:at], words[at:end]
		switch i, ok := c.Index[id]; {
		case end-at < shortestID, end < len(words) && isWordByte(words[end]):
		case ok:
			replace(at, end, c.Nodes[i].Name)
		case len(id) == idLength && strings.HasSuffix(before, " [id=") && strings.HasPrefix(words[end:], "]"):
			replace(at-len(" [id="), end+len("]"), "")
		case len(id) == idLength && strings.HasSuffix(before, "tablet "):
			replace(at, end, format.TabletID(id))
		}
		at = end
	}
	// The loop above finds only hexadecimal IDs, but a Cassandra node's ID is its address. Replace such an ID too if it
	// is the last word of the message.
	if last := strings.LastIndexByte(words, ' ') + 1; from <= last && len(words)-last >= shortestID {
		if i, ok := c.Index[words[last:]]; ok {
			replace(last, len(words), c.Nodes[i].Name)
		}
	}
	return out.String() + words[from:]
}

func isDigit(c byte) bool { return '0' <= c && c <= '9' }

func isHex(c byte) bool {
	hexLetter := 'a' <= c && c <= 'f'
	return hexLetter || isDigit(c)
}

func isWordByte(c byte) bool {
	letter := 'a' <= c|0x20 && c|0x20 <= 'z'
	return letter || isDigit(c) || c == '_' || c == '-'
}
