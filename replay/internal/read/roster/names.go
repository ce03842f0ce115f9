package roster

import (
	"maps"
	"slices"
	"strings"

	"tabletop/engine/trace"
	"tabletop/replay/internal/format"
	"tabletop/replay/text"
)

// members gives nodes the names that a file beside the logs has for them, else those by which they call themselves.
func (c *resolver) members() {
	c.ownNames()
	for _, l := range c.Logs {
		for _, m := range l.Members {
			for _, id := range append([]string{m.ID}, m.Former...) {
				if i, ok := c.Index[id]; ok {
					c.Nodes[i].Name = m.Name
				}
			}
		}
	}
	c.tellApart()
}

// ownNames gives nodes the names that they say they have, as members of etcd do, and those without a log the one that others have
// for their address. Whom nobody has named is called "default": of several that are, that tells none.
func (c *resolver) ownNames() {
	const longest = 64
	bearers, called := map[NameKey][]NodeIndex{}, map[string]string{} // by address
	for i, l := range c.Logs {
		for k := range l.Statements {
			st := &l.Statements[k]
			if st.Kind == text.Called && !st.NamesTable() {
				called[st.PeerAddress] = st.Text
			}
			if st.Kind != text.Named || st.Told || st.Text == "" || len(st.Text) > longest || strings.Contains(st.Text, ":") {
				continue
			}
			if n, ok := c.Index[c.owner(i, st)]; ok {
				as := NameKey{c.Nodes[n].Cluster, st.Text}
				if !slices.Contains(bearers[as], n) {
					bearers[as] = append(bearers[as], n)
				}
			}
		}
	}
	for _, as := range slices.SortedFunc(maps.Keys(bearers), func(a, b NameKey) int { return strings.Compare(a.Name, b.Name) }) {
		if all := bearers[as]; len(all) == 1 || as.Name != "default" {
			for _, n := range all {
				c.Nodes[n].Name = as.Name
			}
		}
	}
	for i := range ByNode(c.Nodes) {
		if p := &c.Nodes[i]; p.Name == "" && !p.HasLines && len(called[p.Address]) <= longest {
			p.Name = called[p.Address]
		}
	}
}

// tellApart adds its id to the name of a node that shares it with others of its cluster.
func (c *Roster) tellApart() {
	bearers := map[NameKey]int{}
	for _, p := range c.Nodes {
		bearers[NameKey{p.Cluster, p.Name}]++
	}
	for i := range ByNode(c.Nodes) {
		if p := &c.Nodes[i]; p.Name != "" && bearers[NameKey{p.Cluster, p.Name}] > 1 {
			p.Name += " (" + p.ID + ")"
		}
	}
}

// nameByLetters names those that have no name yet by letters, as people at a blackboard do: masters and members A, B, C, tablet
// servers T1, T2, in each cluster.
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
		// A file or a ticket may name some of them.
		for named := p.Name != ""; !named; named = !taken[p.Name] && !given[NameKey{p.Cluster, p.Name}] {
			if p.Kind == trace.TabletServer {
				servers++
				p.Name = "T" + format.Number(uint64(servers))
			} else if letters++; letters > 26 {
				p.Name = "N" + format.Number(uint64(letters))
			} else {
				p.Name = string(rune('A' + letters - 1))
			}
		}
	}
}

// nameByLegends gives nodes without a name the letters that a ticket has for them, and returns those.
func (c *Roster) nameByLegends(taken map[string]bool) map[NameKey]bool {
	given := map[NameKey]bool{}
	for _, l := range c.Logs {
		for _, m := range l.Legend {
			i, known := c.Index[m.ID]
			if !known || c.Nodes[i].Name != "" {
				continue
			}
			if as := (NameKey{c.Nodes[i].Cluster, m.Name}); !taken[m.Name] && !given[as] {
				c.Nodes[i].Name, given[as] = m.Name, true
			}
		}
	}
	return given
}

// shortestID is the length of an id that nobody takes for a word.
const shortestID = 12

// WithNames writes nodes' names for their ids, and of those of Kudu's tablets no more than the stage does: of "tablet
// 4fe6f222fe6f404fa36d44d5bd522665 (table users [id=86fb2808a73b4a549fcf0084c6846b75]) successfully deleted" it leaves "tablet 4fe6
// (table users) successfully deleted".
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
		if !isHex(words[at]) || at > 0 && isLetter(words[at-1]) {
			continue
		}
		end := at
		for end < len(words) && isHex(words[end]) {
			end++
		}
		before, id := words[:at], words[at:end]
		switch i, ok := c.Index[id]; {
		case end-at < shortestID, end < len(words) && isLetter(words[end]):
		case ok:
			replace(at, end, c.Nodes[i].Name)
		case len(id) == idLength && strings.HasSuffix(before, " [id=") && strings.HasPrefix(words[end:], "]"):
			replace(at-len(" [id="), end+len("]"), "")
		case len(id) == idLength && strings.HasSuffix(before, "tablet "):
			replace(at, end, format.TabletID(id))
		}
		at = end
	}
	if last := strings.LastIndexByte(words, ' ') + 1; from <= last && len(words)-last >= shortestID { // whatever ids look like there
		if i, ok := c.Index[words[last:]]; ok {
			replace(last, len(words), c.Nodes[i].Name)
		}
	}
	return out.String() + words[from:]
}

func isHex(c byte) bool { return '0' <= c && c <= '9' || 'a' <= c && c <= 'f' }

func isLetter(c byte) bool {
	return 'a' <= c|0x20 && c|0x20 <= 'z' || '0' <= c && c <= '9' || c == '_' || c == '-'
}
