package history

import (
	"maps"
	"regexp"
	"slices"
	"strings"

	"tabletop/assets/sorting"
	"tabletop/replay/internal/read/edn"
)

// FaultKind is the kind of fault that was injected by the nemesis, Jepsen's fault injector.
type FaultKind uint8

// We recognize network cuts, killed processes and paused processes. Other actions of the nemesis, such as changing
// clocks, are kept only as Marks.
const (
	Cut FaultKind = iota
	Kill
	Pause
)

// Fault is a fault that Jepsen's nemesis injected. It lasts from the line that confirms the injection to the line that
// confirms the repair.
type Fault struct {
	Kind     FaultKind
	Nodes    []string    // These nodes were killed or paused, or are on either side of a network cut.
	Links    [][2]string // In a network cut, the first node of each pair drops packets from the second.
	From, To int64
	Open     bool  // No line ends the fault, so To is the end of the history.
	Lines    []int // These lines, counted from 1, begin and end the fault.
}

// maxFaultNodes limits the number of nodes in one fault, because later stages examine every pair of them.
const maxFaultNodes = 64

var (
	// grudgeEntry matches one entry of a grudge, which is Jepsen's map from a node to the nodes whose packets it drops.
	// An entry looks like "n1" #{"n2" "n3"} or :n1 (:n2 :n3).
	grudgeEntry = regexp.MustCompile(`("[^"\s]+"|:[\w.-]+) (?:#\{|[(\[])([^{}()\[\]]*)[})\]]`)
	nodeName    = regexp.MustCompile(`[^\s,":]+`)
)

// Faults returns the faults that Jepsen's nemesis injected, in order. The nemesis logs each action twice. We use the
// second line, because only that has the result:
//
//	:nemesis :info :start-partition [:isolated {"n1" #{"n2"}, "n2" #{"n1"}}]
//	:nemesis :info :stop-partition :network-healed
func (h *History) Faults() (all []Fault) {
	_, end, _ := h.Span()
	open := map[FaultKind][]int{}
	finish := func(kind FaultKind, k Mark, nodes []string) {
		open[kind] = slices.DeleteFunc(open[kind], func(i int) bool {
			f := &all[i]
			ends := kind == Cut || slices.ContainsFunc(f.Nodes, func(n string) bool { return slices.Contains(nodes, n) })
			if ends {
				f.To, f.Open, f.Lines = k.At, false, append(f.Lines, k.Line)
			}
			return ends
		})
	}
	begin := func(kind FaultKind, k Mark, nodes []string, links [][2]string) {
		finish(kind, k, nodes)
		if len(nodes) > 0 && len(nodes) <= maxFaultNodes {
			open[kind] = append(open[kind], len(all))
			all = append(all, Fault{
				Kind: kind, Nodes: nodes, Links: links,
				From: k.At, To: end, Open: true, Lines: []int{k.Line},
			})
		}
	}
	for _, k := range h.Marks {
		resultHas := func(words ...string) bool {
			return slices.ContainsFunc(words, func(w string) bool { return strings.Contains(k.Result, w) })
		}
		switch {
		case k.Action == "":
		case resultHas(":isolated", "Cut off"):
			nodes, links := parseGrudge(k.Result)
			begin(Cut, k, nodes, links)
		case resultHas(":network-healed", "fully connected"):
			finish(Cut, k, nil)
		case k.Action == "kill" || resultHas(":killed"):
			begin(Kill, k, targets(k.Result), nil)
		case k.Action == "pause" || resultHas(":paused"):
			begin(Pause, k, targets(k.Result), nil)
		case k.Action == "resume" || resultHas(":resumed"):
			finish(Pause, k, targets(k.Result))
		case k.Action == "start" || resultHas(":started", ":restarted"):
			finish(Kill, k, targets(k.Result))
		}
	}
	return all
}

// parseGrudge parses Jepsen's description of a network partition, such as {"n1" #{"n2"}}, which means that n1 drops
// packets from n2. It returns the nodes involved and the cut links.
func parseGrudge(result string) (nodes []string, links [][2]string) {
	for _, entry := range grudgeEntry.FindAllStringSubmatch(strings.ReplaceAll(result, `\"`, `"`), maxFaultNodes) {
		node := nodeName.FindString(entry[1])
		nodes = append(nodes, node)
		for _, other := range nodeName.FindAllString(entry[2], maxFaultNodes) {
			nodes, links = append(nodes, other), append(links, [2]string{node, other})
		}
	}
	if len(links) == 0 {
		return nil, nil
	}
	sorting.Sort(nodes)
	return slices.Compact(nodes), links
}

// targets returns the node names in a nemesis result such as {"n1" :killed}. It returns nil if the result is not a map.
func targets(result string) (nodes []string) {
	entries, err := edn.Entries([]byte(result))
	if err != nil {
		return nil
	}
	for _, key := range sorting.Sorted(maps.Keys(entries)) {
		nodes = append(nodes, nodeName.FindString(key))
	}
	return nodes
}
