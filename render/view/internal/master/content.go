package master

import (
	"fmt"
	"slices"
	"strconv"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/render/draw"
	"tabletop/render/view/internal/paint"
	"tabletop/render/view/internal/panel"
	"tabletop/render/view/internal/piece"
)

// detail says how much is drawn of each thing. A shelf takes the most that has room.
type detail uint8

const (
	inFull detail = iota
	namesOnly
	countsOnly
)

// content collects the items of one shelf.
type content struct {
	*panel.Panels
	node   trace.NodeID
	shelf  trace.Shelf
	known  query.ReplicaMap
	detail detail
	width  float32

	items  []piece.Item
	things [][]query.Subject // what each item stands for
}

func (c *content) add(item piece.Item, things ...query.Subject) {
	c.items = append(c.items, item)
	c.things = append(c.things, things)
}

// say adds quiet words on a line of their own.
func (c *content) say(words string, things ...query.Subject) {
	c.add(piece.Item{Words: words, Ink: draw.Muted, NewLine: true}, things...)
}

func (c *content) cell(key string) query.Subject {
	return query.Subject{Kind: query.CellSubject, Node: c.node, Shelf: c.shelf, Name: key}
}

func (c *content) leads() bool {
	role, _, known := c.Role(c.node, c.Main)
	return known && role == trace.Leader
}

// unknownInk is the colour of what a master has not been told. Only a leader needs to know.
func (c *content) unknownInk() draw.Token {
	if c.leads() {
		return draw.AlarmGlyph
	}
	return draw.Muted
}

// collect makes the items of some topics.
func (c *content) collect(shown topics) {
	has := func(topic topics) bool { return shown&topic != 0 }
	if has(voters) {
		c.addVoters()
	}
	if has(tables) && (!has(leaders) || c.detail == inFull) {
		c.addTables(!has(leaders))
	}
	if has(leaders) {
		c.addLeaders()
	}
	if has(versions) {
		c.addVersions()
	}
	if has(servers) {
		c.addServers(has(missingReports))
	}
	if has(fullReports) {
		c.addFullReports()
	}
	if has(logExtent) {
		c.say("log: "+piece.LogExtent(c.Log(c.node, c.Main)).Text, c.cell(vocab.KeyLastEntry))
	}
	if has(logEntries) {
		c.addEntries(c.Main)
	}
	if has(inbox) {
		c.addInbox()
	}
}

// tablets returns the tablets in the master's catalog.
func (c *content) tablets() []query.Tablet {
	isAbsent := func(t query.Tablet) bool { return t.State == "" || t.State.Gone() }
	return slices.DeleteFunc(slices.Clone(c.known.Tablets), isAbsent)
}

func (c *content) mark(t query.Tablet) *piece.Tablet {
	mark := c.Matrix.Mark(t.TabletName)
	mark.Pending = t.State != vocab.Running
	return &mark
}

func (c *content) addTables(withTablets bool) {
	names := c.Tables(c.node, c.shelf)
	var unlisted int
	for _, name := range names {
		if c.detail == countsOnly && !c.About(c.cell(vocab.Table.Key(name))) {
			unlisted++
		} else {
			c.addTable(name, withTablets && c.detail == inFull)
		}
	}
	if unlisted > 0 && unlisted < len(names) {
		c.say("and " + strconv.Itoa(unlisted) + " more")
	} else if unlisted > 0 {
		c.say(trace.Counted(unlisted, "table"))
	}
	if c.shelf == trace.Disk && c.addUnapplied() {
		return
	}
	for _, name := range c.lackedTables() {
		item := piece.Item{Words: "lacks " + name, Frame: piece.DashedFrame, Ink: c.unknownInk(), NewLine: true}
		c.add(item, c.cell(vocab.Table.Key(name)))
	}
}

func (c *content) addTable(name string, withTablets bool) {
	own := slices.DeleteFunc(c.tablets(), func(t query.Tablet) bool { return t.StoredTable != name })
	item, table := piece.Item{Words: name, NewLine: true}, c.cell(vocab.Table.Key(name))
	if c.Logged() {
		item.NewLine, item.MinWidth = false, item.Width()+6
	}
	if c.Versions && len(own) > 0 && own[0].Disk != query.NoVersion {
		item.Words += " " + own[0].Disk.String()
	}
	c.add(item, table)
	for i := 0; withTablets && i < len(own); i++ {
		c.add(piece.Item{About: c.mark(own[i])}, table, c.cell(vocab.Tablet.Key(own[i].Tablet)))
	}
}

// lackedTables returns the tables that the master lacks, where the stop is about that.
func (c *content) lackedTables() (names []string) {
	for _, belief := range c.Beliefs(c.node, c.Main, c.Now) {
		if belief.Topic == query.TablesInMemory || belief.Topic == query.TablesOnDisk && c.shelf == trace.Disk {
			names = append(names, belief.Missing...)
		}
	}
	return slices.DeleteFunc(names, func(name string) bool {
		matters := c.Diagram == query.BeliefsDiagram || c.About(c.cell(vocab.Table.Key(name)))
		return !matters || slices.Contains(c.Tables(c.node, c.shelf), name)
	})
}

// addLeaders adds whom the master takes for the leader of each tablet.
func (c *content) addLeaders() {
	tablets := c.tablets()
	if c.detail == countsOnly && len(tablets) > 3 {
		c.addTables(false)
		c.say(trace.Counted(len(tablets), "tablet"))
		return
	}
	for _, t := range tablets {
		item := piece.Item{About: c.mark(t), Crown: true, Words: t.Leader, NewLine: true}
		if len(tablets) > 3 && c.detail != inFull {
			item.Crown, item.NewLine = false, false
		}
		if c.shelf == trace.Memory && c.known.MapsLeaders {
			item.Words = t.MappedLeader
		}
		if item.Words == "" {
			item.Words, item.Ink = "?", c.unknownInk()
		}
		c.add(item, c.cell(vocab.Tablet.Key(t.Tablet)), c.cell(vocab.Replicas.Key(t.Tablet)))
	}
}

// addVersions adds the schema version that was reported of each tablet.
func (c *content) addVersions() {
	if c.detail == countsOnly {
		c.say(c.known.Rebuilt().String(), c.cell(vocab.KeyRebuilt))
		return
	}
	for _, t := range c.tablets() {
		item := piece.Item{About: c.mark(t), Words: t.Reported.String(), NewLine: c.detail == inFull}
		if t.Reported == query.NoVersion {
			item.Words, item.Ink = "?", c.unknownInk()
		}
		if c.detail == inFull {
			item.Words = "schema " + item.Words
		}
		c.add(item, c.cell(vocab.Reported.Key(t.Tablet)), c.cell(vocab.KeyRebuilt))
	}
}

// addFullReports adds why a master asks for no full report: it remembers having had them.
func (c *content) addFullReports() {
	thing := query.Subject{Kind: query.FullReportsSubject, Node: c.node}
	count, term := c.known.FullReports()
	if count == 0 {
		c.say("no full report", thing)
		return
	}
	words := fmt.Sprintf("had %s in term %d", trace.Counted(count, "full report"), term)
	if slices.ContainsFunc(c.known.Servers, func(s query.Server) bool { return s.FullReport != 0 && s.FullReport != term }) {
		words = fmt.Sprintf("had %s by term %d", trace.Counted(count, "full report"), term)
	}
	if c.detail != inFull {
		words = "had full reports"
	}
	for _, line := range paint.Wrap(paint.Strong(0), words, c.width-10) {
		c.say(line, thing)
	}
}
