package pictures

import (
	"strconv"

	"tabletop/engine/trace"
	"tabletop/engine/trace/chronicle"
	"tabletop/engine/trace/vocab"
	"tabletop/render/view/internal/frame/content"
	"tabletop/render/view/internal/frame/route"
	"tabletop/render/view/internal/frame/viewmodel"
	"tabletop/render/view/internal/parts/paint"
	"tabletop/render/view/internal/text/eventtext"
)

// frameSentences returns one sentence for each node, client operation, faulty link and message in a frame. They
// are for screen readers.
func frameSentences(f *viewmodel.Frame, routes *route.Routes) (all []string) {
	t := f.Trace()
	if f.Chronicled() {
		all = chronicled(f.Moment())
	}
	if loop := f.Focus.Loop; loop != nil && loop.Current > 0 {
		all = append(all, loop.Title+", at the line: "+loop.Lines[loop.Current-1]+".")
	}
	for i := range f.Nodes {
		if n := &f.Nodes[i]; n.Account == nil {
			all = append(all, node(n))
		}
	}
	for i := range f.Clients {
		if c := &f.Clients[i]; c.Invoke != trace.NoEvent && !c.Stranger() && (f.Logs == nil || f.AllMessages) {
			all = append(all, client(c))
			if waited := c.Waited(); waited > 0 {
				all = append(all, "It has waited "+paint.Elapsed(waited)+" for that.")
			}
		}
		all = append(all, writers(&f.Clients[i])...)
	}
	for _, fault := range f.Faults {
		// Describe a link that is cut because its node is cut off. The picture may draw that as a wall, and then the
		// loop over routes.Cuts below would miss it.
		if fault.AroundNode && fault.Severed && !f.Finding() && !f.Chronicled() {
			all = append(all, link(t, fault))
		}
	}
	for _, cut := range routes.Cuts {
		if !cut.AroundNode || !cut.Severed {
			all = append(all, link(t, cut.Fault))
		}
	}
	for _, trip := range routes.Trips {
		all = append(all, message(f, trip.Message))
	}
	return all
}

// chronicled describes the nodes in the words of their chronicle.
func chronicled(now chronicle.Moment) []string {
	all := []string{now.Description()}
	if unknown := now.Where(func(n chronicle.NodeRef) bool { return now.State(n).Condition == chronicle.Unknown }); len(unknown) > 0 {
		all = append(all, "The state of "+now.Names(unknown)+" is unknown.")
	}
	return all
}

func link(t *trace.Trace, f viewmodel.Fault) string {
	return "The link between " + eventtext.Name(t, f.A) + " and " + eventtext.Name(t, f.B) + ": " + eventtext.Fault(t, f) + "."
}

func message(f *viewmodel.Frame, m *viewmodel.Message) string {
	t, text := f.Trace(), m.Text
	if m.Line != nil {
		ends := eventtext.Name(t, m.Event.Node) + " to " + eventtext.Name(t, m.Event.Peer)
		return "From " + ends + ": " + eventtext.Line(f.Logs.Chronicle, m.Line) + "."
	}
	if vocab.KindOf(t, m.Event) == vocab.EmptyReport {
		text = "heartbeat with an empty report"
	}
	if text == "" {
		text = m.Event.Kind.String()
	}
	text += " from " + eventtext.Name(t, m.Event.Node) + " to " + eventtext.Name(t, m.Event.Peer)
	if m.Arrived {
		text += " has just arrived"
	} else {
		text += " is under way"
	}
	if m.Event.Term != 0 && !f.ValuesOnly() {
		text += ", " + paint.OrderWord(m.Event.Group) + " " + strconv.Itoa(int(m.Event.Term))
	}
	if m.Stale && !f.ValuesOnly() {
		text += ", older than its receiver's term"
	}
	return text + "."
}

func client(c *viewmodel.Client) string {
	name, operation := eventtext.Name(c.Frame.Trace(), c.ID), eventtext.Text(c.Frame, c.Invoke)
	if c.Return == trace.NoEvent {
		return name + " waits for: " + operation + "."
	}
	text := name + " asked: " + operation + ", and was told: " + eventtext.Text(c.Frame, c.Return) + "."
	if c.Wrong() {
		text += " That is a wrong answer."
	}
	return text
}

// writers returns a sentence for each tablet that a client's workload writes to, saying where the writes go.
func writers(c *viewmodel.Client) (all []string) {
	t := c.Frame.Trace()
	for _, w := range content.WritersOf(c) {
		name, tablet := eventtext.Name(t, c.ID), w.Tablet.String()
		switch {
		case w.State == viewmodel.Searching || w.Server == 0:
			all = append(all, name+" seeks the leader of "+tablet+".")
		case w.State == viewmodel.Waiting:
			all = append(all, name+" waits for "+eventtext.Name(t, w.Server)+" to answer a write to "+tablet+".")
		default:
			all = append(all, name+" keeps writing to "+tablet+" at "+eventtext.Name(t, w.Server)+".")
		}
	}
	if len(all) > 0 && c.OpensAreStuck() {
		all = append(all, "Its table "+eventtext.OpensAreStuck+".")
	}
	return all
}
