package engine

import (
	"slices"
	"strings"

	"tabletop/engine/sim"
	"tabletop/engine/trace"
)

// declaredUse returns how a search for failures generates commands with a verb. That is normally v.Use. But if the
// system has set Use for none of its clients' requests, each operation that it declares in its traits gets a default,
// according to whether it reads, writes, swaps or deletes.
func (c *Cluster) declaredUse(v *sim.Verb) sim.Use {
	i := slices.IndexFunc(c.entry.Traits.Operations, func(o trace.OperationModel) bool { return o.Verb == v.Name })
	isRequest := func(v sim.Verb) bool { return v.Use.Kind == sim.WriteRequest || v.Use.Kind == sim.ReadRequest }
	if i < 0 || slices.ContainsFunc(c.verbs, isRequest) {
		return v.Use
	}
	var use sim.Use
	var what, server string
	switch c.entry.Traits.Operations[i].Effect {
	case trace.Reads:
		use, what, server = sim.Use{Kind: sim.ReadRequest, Args: "k{key}"}, "for k{1}", "{2}"
	case trace.Writes:
		use, what, server = sim.Use{Kind: sim.WriteRequest, Args: "k{key} {value}"}, "to set k{1} to {2}", "{3}"
	case trace.Swaps:
		use = sim.Use{Kind: sim.WriteRequest, Args: "k{key} {held} {value}"}
		what, server = "to change k{1} from {2} to {3}", "{4}"
	case trace.Deletes:
		use, what, server = sim.Use{Kind: sim.WriteRequest, Args: "k{key}"}, "to delete k{1}", "{2}"
	default:
		return v.Use
	}
	if strings.Contains(v.Usage, "at=") {
		use.Args, what = use.Args+" at={node}", server+" "+what
	}
	use.Says = "The client asks " + what + "."
	return use
}
