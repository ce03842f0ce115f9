package quote

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"tabletop/engine/trace"
	"tabletop/replay/internal/read/roster"
)

// Names has the name of each id and address of some nodes.
type Names map[string]string

// NamesOf returns those of a cluster's servers. What stands for two of them, as the host of both, is left as it is.
func NamesOf(nodes []roster.Node, cluster int) Names {
	const shortest = 6 // a shorter id may be any word or number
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

// token is an id, a host, or a host with its port. Java writes a slash before an address. A slash that follows
// a word is no part of it.
var token = regexp.MustCompile(`(?:\B/{1,2})?\w+(?:[.-]\w+)*(?::\d{2,5}\b)?`)

// In replaces the ids and addresses in a message. A name that then stands twice, as in "m1 (m1)", stands once.
func (names Names) In(message string) string {
	var used []string
	message = token.ReplaceAllStringFunc(message, func(word string) string {
		known := strings.TrimLeft(word, "/")
		host, port, hasPort := strings.Cut(known, ":")
		name := cmp.Or(names[known], names[host])
		if name != "" && strings.HasPrefix(word, "//") { // of a URL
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
