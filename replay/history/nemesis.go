package history

import (
	"maps"
	"regexp"
	"slices"
	"strings"

	"tabletop/replay/internal/read/edn"
)

// FaultKind says what a nemesis did.
type FaultKind uint8

// The faults of a nemesis that are read. Others, such as setting clocks, stay marks.
const (
	Cut FaultKind = iota
	Kill
	Pause
)

// Fault is what Jepsen's nemesis did to the cluster, from the line that confirms it to the one that confirms its end.
type Fault struct {
	Kind     FaultKind
	Nodes    []string    // that were killed or paused, or all that a cut names
	Links    [][2]string // of a cut: the first node drops what the second one sends
	From, To int64
	Open     bool  // no line ends it; To is the end of the history
	Lines    []int // from 1
}

// maxFaultNodes bounds the nodes of one fault, whose pairs are compared later.
const maxFaultNodes = 64

var (
	// An entry of a grudge, in EDN or printed within a string: "n1" #{"n2" "n3"}, or :n1 (:n2 :n3).
	grudgeEntry = regexp.MustCompile(`("[^"\s]+"|:[\w.-]+) (?:#\{|[(\[])([^{}()\[\]]*)[})\]]`)
	nodeName    = regexp.MustCompile(`[^\s,":]+`)
)

// Faults returns what the nemesis did, in order. It logs each step twice; only the second line has the result.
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
		if finish(kind, k, nodes); len(nodes) > 0 && len(nodes) <= maxFaultNodes {
			open[kind] = append(open[kind], len(all))
			all = append(all, Fault{Kind: kind, Nodes: nodes, Links: links, From: k.At, To: end, Open: true, Lines: []int{k.Line}})
		}
	}
	for _, k := range h.Marks {
		says := func(words ...string) bool {
			return slices.ContainsFunc(words, func(w string) bool { return strings.Contains(k.Result, w) })
		}
		switch {
		case k.Action == "":
		case says(":isolated", "Cut off"):
			nodes, links := grudge(k.Result)
			begin(Cut, k, nodes, links)
		case says(":network-healed", "fully connected"):
			finish(Cut, k, nil)
		case k.Action == "kill" || says(":killed"):
			begin(Kill, k, targets(k.Result), nil)
		case k.Action == "pause" || says(":paused"):
			begin(Pause, k, targets(k.Result), nil)
		case k.Action == "resume" || says(":resumed"):
			finish(Pause, k, targets(k.Result))
		case k.Action == "start" || says(":started", ":restarted"):
			finish(Kill, k, targets(k.Result))
		}
	}
	return all
}

// grudge reads whose packets each node drops.
func grudge(result string) (nodes []string, links [][2]string) {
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
	slices.Sort(nodes)
	return slices.Compact(nodes), links
}

// targets returns the keys of a result such as {"n1" :killed}, and nothing of any other value.
func targets(result string) (nodes []string) {
	entries, err := edn.Entries([]byte(result))
	if err != nil {
		return nil
	}
	for _, key := range slices.Sorted(maps.Keys(entries)) {
		nodes = append(nodes, nodeName.FindString(key))
	}
	return nodes
}
