package master

import (
	"math"
	"slices"
	"strconv"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/render/draw"
	"tabletop/render/view/internal/piece"
)

// What a node has as a member of a raft group: its voters, its log, and unread messages.

func (c *content) addVoters() {
	m := c.Membership(c.Main)
	own := slices.IndexFunc(m.Views, func(v query.View) bool { return v.Node == c.node })
	if own < 0 {
		return
	}
	view, config := m.Views[own], c.cell(vocab.KeyConfig)
	if c.detail == countsOnly && len(view.Config.Voters) > 0 {
		c.say(trace.Counted(len(view.Config.Voters), "voter"), config)
		return
	}
	if len(view.Config.Voters) > 0 {
		c.say("voters", config)
	}
	for i, standing := range view.Standings {
		member := m.Members[i].Member
		chip, listed := piece.Member(c.MemberNames([]vocab.Member{member})[0], standing)
		if !listed || standing == query.Removed || standing == query.UUIDKnown && len(view.Config.Voters) > 0 {
			continue
		}
		item := piece.Item{Words: chip.Text, Ink: chip.Ink, Frame: piece.SolidFrame}
		if standing == query.NonVoter || standing == query.UUIDMissing {
			item.Frame = piece.DashedFrame
		}
		if standing == query.NonVoter && slices.Contains(c.LatestConfig(c.Main).Voters, member) { // the news is on its way
			item.Words = c.MemberNames([]vocab.Member{member})[0]
		}
		c.add(item, config, c.cell(vocab.UUID.Key(member.Node)))
	}
}

// addUnapplied adds the changes to tables that the log has and the catalog has not, and reports whether there are any.
func (c *content) addUnapplied() (added bool) {
	log := c.Log(c.node, c.Main)
	for _, e := range log.Entries(log.Applied + 1) {
		if vocab.ChangesTable(e.Name) {
			c.add(piece.Item{Words: e.Name, Frame: piece.DashedFrame, NewLine: true}, c.entry(e))
			added = true
		}
	}
	return added
}

func (c *content) entry(e query.Entry) query.Subject {
	return query.Subject{Kind: query.EntrySubject, Node: c.node, Index: e.Index, Name: e.Name}
}

// addEntries adds the end of a log. An entry that no client asked for has only its index.
func (c *content) addEntries(group trace.GroupID) {
	const droppedStays = 10_000_000
	log := c.Log(c.node, group)
	if !log.Known {
		c.say("entries not logged")
		return
	}
	c.say("log")
	last := [...]uint64{inFull: 10, namesOnly: 4, countsOnly: 1}[c.detail]
	showsDropped := log.Truncated.To > 0 && c.Now-c.Trace().TimeOf(log.Truncated.Event) < droppedStays
	for _, e := range log.Entries(0) {
		if showsDropped && e.Index >= log.Truncated.From {
			c.addDropped(log)
			showsDropped = false
		}
		isSubject := c.About(c.entry(e))
		if e.Index+last <= log.Last && !isSubject {
			continue
		}
		item := piece.Item{Words: strconv.FormatUint(e.Index, 10), Frame: piece.SolidFrame, Ink: draw.Muted}
		if isSubject || vocab.ChangesTable(e.Name) || vocab.RowsOfEntry(e.Name) > 0 {
			item.Words, item.Ink = item.Words+" "+e.Name, draw.Text
		}
		if !e.Committed {
			item.Frame = piece.DashedFrame
		}
		c.add(item, c.entry(e))
	}
	if showsDropped {
		c.addDropped(log)
	}
}

func (c *content) addDropped(log query.Log) {
	dropped := log.TruncatedEntry()
	dropped.Index = math.MaxUint64 // another entry has its index now
	item := piece.Item{Words: dropped.Name, Frame: piece.DashedFrame, Struck: true}
	c.add(item, c.entry(dropped), query.Subject{Kind: query.DroppedSubject, Node: c.node})
}

// addInbox adds the last message that a master has read since its pause, and the next one.
func (c *content) addInbox() {
	t, thing := c.Trace(), query.Subject{Kind: query.InboxSubject, Node: c.node}
	in, wasPaused := c.State.Inbox(c.node)
	if !wasPaused {
		return
	}
	label := func(send trace.EventID) string { return vocab.WithoutVerb(t.Text(t.Events[send].Text)) }
	if len(in.Read) > 0 {
		c.add(piece.Item{Words: "read: " + label(in.Read[len(in.Read)-1]), NewLine: true}, thing)
	}
	if len(in.Waiting) > 0 {
		c.say("next: "+label(in.Waiting[0]), thing)
	} else {
		c.say("nothing unread", thing)
	}
}
