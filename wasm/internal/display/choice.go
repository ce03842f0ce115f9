package display

import (
	"cmp"
	"errors"
	"fmt"
	"strings"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/render/view"
	"tabletop/scenes"
	"tabletop/wasm/internal/intent"
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/runs"
)

// Choice is what the viewer has chosen to look at. It overrides the focus of the lesson's stops.
type Choice struct {
	subject
	zoom    view.Zoom
	pointed trace.NodeID // the node at whose name the viewer points
	lit     string       // the words of the sentence at which the viewer points
	hinted  *scenes.Turn // the task for which the learner has asked for a hint
}

// subject is the part of a Choice on which the pictures of a step depend.
type subject struct {
	Selected   trace.NodeID // 0 for none
	selectedAt int          // the stop at which the node was selected; at other stops the selection is not in focus
	diagram    *query.Show  // nil to follow the lesson
	// opened is the Kudu master whose close-up the viewer has opened by clicking its disk or memory, or 0.
	opened    trace.NodeID
	mode      view.Mode
	inspected *trace.EventID
}

// Look carries out an intent that only changes the viewer's choice. It ignores all others.
func (p *Pane) Look(x intent.Intent) error {
	c := p.Choice
	switch x := x.(type) {
	case intent.Show:
		return p.chooseDiagram(x.Diagram)
	case intent.Select:
		return p.selectNode(x)
	case intent.Zoom:
		return p.zoom(x)
	case intent.Point:
		c.pointed, c.lit = p.run.Trace.Lookup(x.Node), x.Phrase
	case intent.Belief:
		c.mode = view.Omniscient
		if x.On && c.Selected != 0 {
			c.mode = view.Belief
		}
	case intent.Inspect:
		c.inspected = nil
		if *x.Event > 0 {
			c.inspected = new(protocol.EventID(*x.Event))
		}
	case intent.Hint:
		if p.Task() == nil {
			return errors.New("hint: it is not the learner's turn")
		}
		c.hinted = p.Task()
	}
	return nil
}

// chooseDiagram shows the diagram that a text names. An empty text returns the choice to the lesson.
func (p *Pane) chooseDiagram(text string) error {
	var chosen *query.Show
	if text != "" {
		show, err := query.ParseShow(text)
		for _, id := range show.Nodes {
			if err == nil && nodeNamed(p.run.Trace, id) == 0 {
				err = fmt.Errorf("unknown node %q", id)
			}
		}
		if err != nil {
			return fmt.Errorf("show: %w", err)
		}
		chosen = &show
	}
	p.Choice.diagram, p.Choice.mode = chosen, view.Omniscient
	return nil
}

func (p *Pane) selectNode(x intent.Select) error {
	c, n := p.Choice, p.run.Trace.Lookup(x.Node)
	if x.Node == "" {
		c.Selected, c.mode, c.opened = 0, view.Omniscient, 0
		return nil
	}
	if n == 0 {
		var ids []string
		for _, node := range p.run.Trace.Nodes() {
			ids = append(ids, node.ID)
		}
		return fmt.Errorf("unknown node %q; valid: %s", x.Node, strings.Join(ids, ", "))
	}
	stop := p.player.StopInSight()
	c.opened = c.openedAt(p.run, stop)
	switch {
	case x.CloseUp && c.opened == n:
		c.opened = 0
	case x.CloseUp:
		c.opened = n
	}
	c.Selected, c.selectedAt = n, stop
	return nil
}

// zoom magnifies the lanes, keeping an instant in place, or moves them by a fraction of their width. Without either it
// makes them show the whole run.
func (p *Pane) zoom(x intent.Zoom) error {
	switch z := &p.Choice.zoom; {
	case x.Factor != nil && *x.Factor <= 0:
		return errors.New("zoom: factor: a number above 0 is expected")
	case x.Factor != nil:
		*z = z.About(p.lanes.Whole().X(*cmp.Or(x.About, new(p.player.At()))), *x.Factor)
	case x.Pan != nil:
		*z = z.Pan(*x.Pan)
	default:
		*z = view.Zoom{}
	}
	return nil
}

// selectionAt returns the node that was selected at a stop, 0 for none.
func (c *Choice) selectionAt(stop int) trace.NodeID {
	if c.selectedAt != stop {
		return 0
	}
	return c.Selected
}

// openedAt returns the master whose close-up is open at a stop, or 0. In a live run it stays open while the viewer acts
// on other nodes, so that they can watch it react.
func (c *Choice) openedAt(run *runs.Content, stop int) trace.NodeID {
	if run.Growing() || c.selectionAt(stop) == c.opened {
		return c.opened
	}
	return 0
}

// Diagram returns the chosen diagram in the form that links use. It is empty while the lesson chooses the diagram.
func (c *Choice) Diagram() string {
	if c.diagram == nil {
		return ""
	}
	return c.diagram.String()
}
