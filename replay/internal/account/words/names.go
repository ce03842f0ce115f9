package words

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/replay/internal/read/roster"
)

// readable is the length above which a node's name is shortened.
const readable = 20

var nameParts = regexp.MustCompile(`[^./_-]+[./_-]*|[./_-]+`)

// shortNames returns a short name for each node. The hosts of a cluster lose their domains, if they stay distinct without.
// Names that are still long lose the beginning and the end that they share.
func shortNames(nodes []roster.Node) []string {
	names, clusters := make([]string, len(nodes)), map[int][]int{}
	for n, p := range nodes {
		if names[n] = p.Name; p.Kind != trace.Client {
			clusters[p.Cluster] = append(clusters[p.Cluster], n)
		}
	}
	for _, members := range clusters {
		var hosts []string
		for _, n := range members {
			hosts = append(hosts, withoutDomain(names[n]))
		}
		rename(names, members, members, hosts)
		long := slices.DeleteFunc(slices.Clone(members), func(n int) bool { return len(names[n]) <= readable })
		var parts [][]string
		for _, n := range long {
			parts = append(parts, nameParts.FindAllString(names[n], -1))
		}
		if len(long) > 1 {
			rename(names, members, long, distinctParts(parts))
		}
	}
	return names
}

// rename gives some of a cluster's members shorter names, unless two members would then have the same.
func rename(names []string, members, renamed []int, shorter []string) {
	after := map[int]string{}
	for _, n := range members {
		after[n] = names[n]
	}
	for i, n := range renamed {
		after[n] = shorter[i]
	}
	if len(slices.Compact(sorting.Sorted(maps.Values(after)))) == len(members) {
		for n, name := range after {
			names[n] = name
		}
	}
}

// withoutDomain returns the first part of a host's name. An IP address stays whole, and a port stays too.
func withoutDomain(name string) string {
	host, domain, _ := strings.Cut(name, ".")
	isOfFile := strings.ContainsAny(name, " /") && len(name) <= readable
	if !strings.ContainsFunc(host, unicode.IsLetter) || !strings.ContainsFunc(domain, unicode.IsLetter) || isOfFile {
		return name
	}
	if _, port, hasPort := strings.Cut(domain, ":"); hasPort {
		return host + ":" + port
	}
	return host
}

// distinctParts shortens node names by dropping the pieces that they all share, such as a domain. Each name is passed
// as a list of pieces, split at its punctuation.
func distinctParts(names [][]string) (all []string) {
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
