package words

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"tabletop/engine/trace"
	"tabletop/replay/internal/read/roster"
)

// readable is the length above which a node's name is shortened.
const readable = 20

var nameParts = regexp.MustCompile(`[^./_-]+[./_-]*|[./_-]+`)

// shortNames returns a short name for each node. The long names of a cluster lose their common suffix, such as a domain.
// If they are still long, they lose their common prefix too.
func shortNames(nodes []roster.Node) []string {
	names, long, taken := make([]string, len(nodes)), map[int][]int{}, map[roster.NameKey]bool{}
	for n, p := range nodes {
		names[n] = p.Name
		taken[roster.NameKey{Cluster: p.Cluster, Name: p.Name}] = true
		if len(p.Name) > readable && p.Kind != trace.Client {
			long[p.Cluster] = append(long[p.Cluster], n)
		}
	}
	for _, cluster := range slices.Sorted(maps.Keys(long)) {
		members := long[cluster]
		var parts [][]string
		for _, n := range members {
			parts = append(parts, nameParts.FindAllString(names[n], -1))
		}
		for i, short := range distinctParts(parts) {
			if key := (roster.NameKey{Cluster: cluster, Name: short}); short != "" && !taken[key] {
				names[members[i]], taken[key] = short, true
			}
		}
	}
	return names
}

// distinctParts shortens node names by dropping the pieces that they all share, such as a domain. Each name is passed
// as a list of pieces, split at its punctuation. An empty string in the result means that the name is not shortened.
func distinctParts(names [][]string) (all []string) {
	if len(names) == 1 {
		// There is no other name to compare with, so only drop the domain. An IP address stays whole.
		host, _, _ := strings.Cut(strings.Join(names[0], ""), ".")
		if !strings.ContainsFunc(host, unicode.IsLetter) {
			host = ""
		}
		return []string{host}
	}
	shared := func(place func([]string) int) bool {
		return !slices.ContainsFunc(names, func(name []string) bool {
			return len(name) < 3 || name[place(name)] != names[0][place(names[0])]
		})
	}
	for shared(func(name []string) int { return len(name) - 1 }) {
		for i, name := range names {
			names[i] = name[:len(name)-1]
		}
	}
	tooLong := slices.ContainsFunc(names, func(name []string) bool { return len(strings.Join(name, "")) > readable })
	for tooLong && shared(func([]string) int { return 0 }) {
		for i, name := range names {
			names[i] = name[1:]
		}
	}
	return each(names, func(name []string) string { return cmp.Or(strings.TrimRight(strings.Join(name, ""), "./_-"), "?") })
}

// Name returns the short name that sentences use for a node.
func (w *Writer) Name(n roster.NodeIndex) string { return w.names[n] }
