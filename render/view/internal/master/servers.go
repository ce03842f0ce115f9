package master

import (
	"fmt"
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/render/draw"
	"tabletop/render/view/internal/piece"
)

// knows reports whether the shelf has a tablet server.
func (c *content) knows(server query.Server) bool {
	if c.shelf == trace.Disk {
		return server.Stored
	}
	return server.Heard != trace.NoEvent
}

// addServers adds a place for each tablet server. It is empty until the server registers, and then looks like its report.
func (c *content) addServers(withMissing bool) {
	if c.shelf == trace.Disk && !c.known.StoresServers {
		c.say("no servers", c.cell(vocab.Server.Key("*")))
		return
	}
	var all []query.Subject
	known := 0
	for i, server := range c.known.Servers {
		name := c.Trace().Node(server.Node).Name
		things := []query.Subject{c.cell(vocab.Server.Key(name))}
		if withMissing {
			things = append(things, c.cell(vocab.KeyRebuilt), c.cell(vocab.Reported.Key("*")))
		}
		all = append(all, things...)
		item := piece.Item{Frame: piece.DashedFrame}
		if c.knows(server) {
			known++
			item = c.serverItem(i, withMissing)
		} else if c.Logged() { // it may have registered before the log begins
			item.Words, item.Ink = name+"?", draw.Muted
		}
		item.NewLine, item.MinWidth = i == 0, min(c.width, 98)
		if c.detail == namesOnly {
			item.MinWidth = min(c.width/2-3, 52)
		}
		if c.detail != countsOnly {
			c.add(item, things...)
		}
	}
	if c.detail == countsOnly && c.Logged() {
		c.say(trace.Counted(known, "server")+" logged", all...)
	} else if c.detail == countsOnly {
		c.say(fmt.Sprintf("%d of %d servers", known, len(c.known.Servers)), all...)
	}
}

func (c *content) serverItem(index int, withMissing bool) piece.Item {
	server := c.known.Servers[index].Node
	item := piece.Item{Words: c.Trace().Node(server).Name, Frame: piece.SolidFrame}
	if c.shelf == trace.Disk {
		return item
	}
	opinion, _ := c.Opinion(c.node, server, 0, c.Now)
	process, _ := c.Process(c.node)
	item.Struck = opinion == query.PresumedDown && process == trace.Running // a paused master concludes nothing
	cell, _ := query.Find(c.Trace(), c.Node(c.node), trace.Memory, vocab.Server.Key(item.Words))
	switch {
	case cell.Text == vocab.ReportedAll && c.detail == inFull:
		item.Words += " reported"
	case cell.Text == vocab.ReportedAll:
		item.Words += " ✓"
	case c.detail == inFull && !item.Struck:
		item.Tablets = c.reportedBy(index, withMissing && c.leads())
	case !item.Struck && len(c.reportedBy(index, false)) > 0:
		item.Words += " ✓"
	}
	return item
}

// reportedBy returns the tablets that a server has reported, and if asked those that the catalog expects of it.
func (c *content) reportedBy(server int, withMissing bool) (all []piece.Tablet) {
	for _, q := range c.known.Squares {
		tablet, reported := c.known.Tablets[q.Tablet], q.Report != trace.NoEvent
		missing := withMissing && q.Disk != query.NoReplica
		if q.Server == server && !tablet.State.Gone() && (reported || missing) {
			mark := c.Matrix.Mark(tablet.TabletName)
			mark.Unreported = !reported
			all = append(all, mark)
		}
	}
	slices.SortFunc(all, func(a, b piece.Tablet) int { return a.Hue - b.Hue })
	return all
}
