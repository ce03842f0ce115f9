package quote

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"tabletop/engine/trace"
	"tabletop/replay/internal/read/roster"
)

// Names maps node ids and addresses to node names.
type Names map[string]string

// NamesOf returns the names of a cluster's servers. An id or address that two servers share, such as a common host,
// maps to itself.
func NamesOf(nodes []roster.Node, cluster int) Names {
	const shortest = 6 // A shorter id could be confused with an ordinary word or number.
	names := Names{}
	for _, n := range nodes {
		if n.Cluster != cluster || n.Kind == trace.Client {
			continue
		}
		host, _, _ := strings.Cut(n.Address, ":")
		for _, known := range slices.Concat([]string{n.ID, n.Address, host}, n.FormerIDs) {
			if other, taken := names[known]; taken && other != n.Name {
				names[known] = known
			} else if len(known) >= shortest {
				names[known] = n.Name
			}
		}
	}
	return names
}

// token matches an id, a host, or a host and port. It includes leading slashes, which Java writes before an address,
// unless they directly follow a word.
var token = regexp.MustCompile(`(?:\B/{1,2})?\w+(?:[.-]\w+)*(?::\d{2,5}\b)?`)

// In replaces the ids and addresses in a message by node names. It reduces a resulting repetition such as "m1 (m1)" to
// "m1".
func (names Names) In(message string) string {
	var used []string
	message = token.ReplaceAllStringFunc(message, func(word string) string {
		known := strings.TrimLeft(word, "/")
		host, port, hasPort := strings.Cut(known, ":")
		name := cmp.Or(names[known], names[host])
		if name != "" && strings.HasPrefix(word, "//") { // Keep the two slashes of a URL.
			name = "//" + name
		}
		switch {
		case name == "":
			return word
		case hasPort && names[known] == "":
			return name + ":" + port
		}
		used = append(used, name)
		return name
	})
	for _, name := range slices.Compact(used) {
		message = strings.ReplaceAll(message, name+" ("+name+")", name)
	}
	return message
}
