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

// readable is how long a name may be before it is shortened.
const readable = 20

var nameParts = regexp.MustCompile(`[^./_-]+[./_-]*|[./_-]+`)

// shortNames returns a name for each node, and what replaces the long ones in a text. Long names of a cluster lose what they have in
// common: first their end, such as a domain, and then, if they are still long, their beginning.
func shortNames(nodes []roster.Node) ([]string, *strings.Replacer) {
	names, long, taken := make([]string, len(nodes)), map[int][]int{}, map[roster.NameKey]bool{}
	for n, p := range nodes {
		if names[n], taken[roster.NameKey{Cluster: p.Cluster, Name: p.Name}] = p.Name, true; len(p.Name) > readable && p.Kind != trace.Client {
			long[p.Cluster] = append(long[p.Cluster], n)
		}
	}
	var pairs []string
	for _, cluster := range slices.Sorted(maps.Keys(long)) {
		members := long[cluster]
		slices.SortStableFunc(members, func(a, b int) int { return len(names[b]) - len(names[a]) }) // so that none replaces a part of another
		var parts [][]string
		for _, n := range members {
			parts = append(parts, nameParts.FindAllString(names[n], -1))
		}
		for i, short := range distinctParts(parts) {
			if key := (roster.NameKey{Cluster: cluster, Name: short}); short != "" && !taken[key] {
				pairs, names[members[i]], taken[key] = append(pairs, names[members[i]], short), short, true
			}
		}
	}
	return names, strings.NewReplacer(pairs...)
}

func distinctParts(names [][]string) (all []string) {
	if len(names) == 1 { // nothing to compare it with: a host without its domain
		host, _, _ := strings.Cut(strings.Join(names[0], ""), ".")
		return []string{map[bool]string{true: host}[strings.ContainsFunc(host, unicode.IsLetter)]}
	}
	shared := func(place func([]string) int) bool {
		return !slices.ContainsFunc(names, func(name []string) bool { return len(name) < 3 || name[place(name)] != names[0][place(names[0])] })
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

// Name returns the one by which sentences call a node.
func (w *Writer) Name(n roster.NodeIndex) string { return w.names[n] }
