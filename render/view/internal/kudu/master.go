package kudu

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/render/draw"
	"tabletop/render/view/internal/eventtext"
	"tabletop/render/view/internal/kudu/content"
	"tabletop/render/view/internal/kudu/layout"
	"tabletop/render/view/internal/legend"
	"tabletop/render/view/internal/machinetext"
	"tabletop/render/view/internal/nodeicon"
	"tabletop/render/view/internal/paint"
	"tabletop/render/view/internal/subject"
	"tabletop/render/view/internal/widget"
)

const boxRadius = 8

func (k *Picture) drawMasters() {
	for _, m := range k.World.Masters {
		place := k.Layout.Master(m.ID)
		style := k.boxStyle(m)
		k.pen.List.Rect(place.Box, boxRadius, style)
		k.pen.Take(place.Box)
		k.Board.DrewShape(query.Subject{Kind: query.NodeSubject, Node: m.ID}, k.Board.Outlined(place.Box, boxRadius, style))
	}
	k.drawBand()
	for _, m := range k.World.Masters {
		place := k.Layout.Master(m.ID)
		figure := nodeicon.Figure{Name: m.Name, At: place.At, Radius: place.Radius, Born: true}
		switch {
		case m.Stranger():
			opinion, _ := m.Opinion()
			figure.DrawBelieved(k.pen, opinion, m.TakenForLeader())
			k.writeCentred(paint.Union(place.Disk, place.Memory), eventtext.Opinion(m.Node), draw.Muted)
			continue
		case !k.Frame.Finding():
			figure.Born, figure.Process, figure.Role = m.Started, m.Process, m.Role
			k.writeStatus(m, place)
		}
		figure.DrawPlain(k.pen)
		k.drawTimer(m, place)
		k.drawShelves(m, place)
	}
	k.writeHeadings()
}

// drawTimer draws a follower's election timer as a ring. The ring stays full while heartbeats arrive, because a ring
// that reset twice a second would distract.
func (k *Picture) drawTimer(m content.Master, place *layout.Master) {
	switch radius := place.Radius - 2; {
	case k.Frame.Finding() || m.Timeout < 0 || !m.Runs() || m.Leads():
	case m.MissesLeader():
		k.pen.Countdown(place.At, radius, m.Timeout)
	default:
		k.pen.Marks.Add(legend.Timer)
		k.pen.List.Circle(place.At, radius, draw.Style{Stroke: draw.Fade(draw.Hair, 0.45), Width: paint.StrokeArc + 1})
	}
}

func (k *Picture) boxStyle(m content.Master) draw.Style {
	process := m.Process
	switch {
	case k.Frame.Finding():
		process = trace.Running
	case m.Stranger():
		opinion, _ := m.Opinion()
		style, _ := nodeicon.BelievedStyle(opinion)
		style.Width = 1
		return style
	case !m.Started:
		dotted := draw.Dash{On: 2, Off: 4}
		return draw.Style{Fill: draw.Solid(draw.Background), Stroke: paint.Link().Stroke, Width: 1, Dash: dotted}
	}
	style, _ := nodeicon.BoxStyle(k.pen, process)
	return style
}

// drawBand joins the disks of neighbouring masters with a thick line, to show that they replicate one catalog. The line
// is omitted where their link is cut.
func (k *Picture) drawBand() {
	masters := k.Layout.Masters
	for i := 1; i < len(masters) && !k.Frame.Lens; i++ {
		a, b := masters[i-1], masters[i]
		bothExist := k.Frame.Logged || k.Frame.Finding() || k.Frame.Node(a.Node).Started && k.Frame.Node(b.Node).Started
		if cut := k.Frame.Severed(a.Node, b.Node) && !k.Frame.Finding(); bothExist && !cut {
			style := draw.Style{Stroke: draw.Solid(draw.Hair), Width: 7}
			k.pen.List.Polyline(style, k.Layout.Band(i)...)
		}
	}
}

// drawBandAroundCuts draws the thick line that joins the masters as a detour, when two masters still reach each other
// but those drawn between them are cut off.
func (k *Picture) drawBandAroundCuts() {
	masters := k.Layout.Masters
	for i := 2; i < len(masters) && !k.Frame.Finding(); i++ {
		before := i - 1
		for before >= 0 && k.Frame.Severed(masters[before].Node, masters[i].Node) {
			before--
		}
		if before >= 0 && before < i-1 && k.Frame.Severed(masters[before].Node, masters[before+1].Node) {
			// Each direction has its own path. The one from the later master to the earlier runs further from the
			// boxes.
			way := k.Layout.Way(masters[i].Node, masters[before].Node, false)
			k.pen.List.Polyline(draw.Style{Stroke: draw.Solid(draw.Hair), Width: 5}, way...)
		}
	}
}

func (k *Picture) writeHeadings() {
	style := paint.Centred(paint.Strong(draw.Muted))
	for i, m := range k.Layout.Masters {
		above := func(part draw.Rect, bottom, height float32, wordings ...string) {
			k.pen.WriteAndTake(draw.Box(part.Min.X, bottom-height, part.Dx(), height), style, wordings...)
		}
		switch {
		case m.Memory.Empty():
			if k.Layout.View != "" && m.Disk.Empty() && !k.Layout.Upright && i == 0 {
				above(m.Box, m.Box.Min.Y-2, layout.HeadingHeight-2, k.mastersHeading())
			}
		case m.Size == layout.CloseUp && m.Memory.Min.Y == m.Disk.Min.Y:
			above(m.Disk, m.Disk.Min.Y-1, layout.ShelfHeading, "disk: hard state", "disk")
			above(m.Memory, m.Memory.Min.Y-1, layout.ShelfHeading, "memory: soft state", "memory")
		case k.Layout.Upright && m.Memory.Min.Y-m.Disk.Max.Y >= layout.ShelfHeading-1 && !k.Frame.Node(m.Node).Stranger():
			style = paint.Centred(paint.Small(draw.Muted))
			above(m.Disk, m.Disk.Min.Y, layout.ShelfHeading, "disk")
			above(m.Memory, m.Memory.Min.Y, layout.ShelfHeading, "memory")
		case !k.Layout.Upright && i == 0:
			above(draw.Box(m.Box.Min.X, 0, m.Disk.Min.X-m.Box.Min.X, 1), m.Box.Min.Y-2, layout.HeadingHeight-2, "masters", "")
			above(m.Disk, m.Box.Min.Y-2, layout.HeadingHeight-2, "disk")
			above(m.Memory, m.Box.Min.Y-2, layout.HeadingHeight-2, "memory")
		}
	}
}

func (k *Picture) mastersHeading() string {
	if len(k.Layout.Masters) == 1 {
		return "master"
	}
	return "masters"
}

// statusLine is one line of a master's status, such as "crashed". Its wordings go from the longest to the shortest.
type statusLine struct {
	wordings []string
	ink      draw.Token
}

func (k *Picture) writeStatus(m content.Master, place *layout.Master) {
	lines := k.status(m, place.Status.Dx())
	// The master's symbol clips a long name, such as a host name, so repeat the name in full if it fits.
	if paint.Measure(paint.Strong(0), m.Name) > 2*place.Radius {
		lines = append(lines, statusLine{wordings: []string{m.Name, ""}, ink: draw.Text})
	}
	lines = lines[:min(len(lines), int(place.Status.Dy()/layout.StatusLine))]
	top := place.Status.Min.Y
	if place.Align == draw.Left {
		top = paint.Centre(place.Status).Y - float32(len(lines))*layout.StatusLine/2
	}
	for i, line := range lines {
		style := paint.Strong(line.ink)
		style.Align = place.Align
		box := draw.Box(place.Status.Min.X, top+float32(i)*layout.StatusLine, place.Status.Dx(), layout.StatusLine)
		k.pen.Write(box, style, line.wordings...)
	}
}

// status returns the lines of a master's status, the most important first.
func (k *Picture) status(m content.Master, width float32) (lines []statusLine) {
	say := func(ink draw.Token, wordings ...string) {
		lines = append(lines, statusLine{wordings: wordings, ink: ink})
	}
	cutOff := k.World.Links.CutOff(k.Frame.State, m.ID)
	inferred := m.Inferred && m.Process != trace.Running && !m.Doubtful && !m.ShutDown
	switch {
	case !m.Started && k.Frame.Logged:
		say(draw.Muted, "no log now", "no log")
		return lines
	case !m.Started:
		say(draw.Muted, paint.Unstarted, "spare")
		return lines
	case m.Process == trace.Paused && m.Doubtful:
		say(draw.Text, "silent")
	case m.Process == trace.Crashed && m.ShutDown:
		say(draw.Muted, "shut down", "stopped")
	case m.Process == trace.Crashed && m.PowerCut:
		say(draw.AlarmGlyph, "power cut", "down")
	case m.Process == trace.Crashed:
		say(draw.AlarmGlyph, "crashed", "down")
	case m.Process == trace.Paused:
		say(draw.Text, "paused")
	case cutOff:
		say(draw.AlarmGlyph, "cut off")
		inferred = k.Frame.FaultsInferred()
	case m.Restarted() && m.StartedEmpty():
		say(draw.Text, "new")
	case m.Restarted():
		say(draw.Text, "restarted", "back")
	case m.Role == trace.Candidate || m.Role == trace.PreCandidate || k.asksForVotes(m.ID):
		say(draw.Text, "candidate", "asks")
	}
	if inferred && m.Process == trace.Crashed {
		lines[0].wordings = append(lines[0].wordings, "down?")
	}
	if inferred {
		say(draw.Muted, "(inferred)", "inferred")
	}
	leadsDuringElection := m.Leads() && k.World.Election.Candidate != 0
	switch term := paint.TermWords(uint64(m.Term)); {
	case m.Process == trace.Crashed:
	case k.Layout.View == query.CatalogView:
		say(draw.Text, "master, with its catalog", "master")
	case m.LostVote && k.World.Election.Candidate == 0:
		// Say "has no vote" only outside elections. During one, the label of the master's vote says it.
		say(draw.AlarmGlyph, "has no vote", "no vote")
	case m.Stale() && paint.Measure(paint.Strong(0), "stale: "+term) <= width:
		say(draw.AlarmGlyph, "stale: "+term)
	case m.Stale():
		say(draw.AlarmGlyph, "stale")
		say(draw.Muted, term)
	case m.TermKnown && m.Term > 0 && (!m.Closed || leadsDuringElection):
		say(draw.Muted, term)
	}
	if wordings := k.believedLeader(m); wordings != nil {
		say(draw.Muted, wordings...)
	}
	return lines
}

// believedLeader returns wordings such as "follows M1" if the picture is about this follower's beliefs, and otherwise
// nil.
func (k *Picture) believedLeader(m content.Master) []string {
	focus := k.Board.Focus
	lookedAt := focus.Diagram == query.BeliefsDiagram && slices.Contains(focus.Nodes, m.ID)
	hasBelief := m.Process != trace.Crashed && m.Raft != nil && m.Raft.Leader.Known()
	if !lookedAt || m.Leads() || !hasBelief {
		return nil
	}
	if leader, follows := m.BelievedLeader(); follows && leader != m.ID {
		return []string{"follows " + eventtext.Name(k.Frame.Trace(), leader), "follows"}
	}
	return []string{"follows none", ""}
}

func (k *Picture) asksForVotes(n trace.NodeID) bool {
	return k.World.Election.Candidate == n && !k.World.Election.Won
}

// drawBesideMaster draws a master's annotations, its stuck task, and its clock and disk faults in the free space beside
// it.
func (k *Picture) drawBesideMaster(m content.Master) {
	if k.Frame.Finding() || m.Stranger() {
		return
	}
	place := k.Layout.Master(m.ID)
	if !k.placesMessagesFirst() {
		k.annotateShelves(place)
	}
	if m.Stuck != nil && k.Layout.View == "" && !slices.Contains(k.tasksDrawn, m.ID) {
		k.drawStuckTask(m, place)
	}
	for _, wordings := range [][]string{machinetext.Of(m.Node).ClockWordings(), machinetext.Of(m.Node).DiskWordings()} {
		if wordings == nil {
			continue
		}
		words := wordings[len(wordings)-1]
		size := draw.Point{X: paint.Measure(paint.Strong(0), words) + 4, Y: paint.LineHeight}
		box := subject.Beside(k.pen, paint.Around(place.Ballot.Add(-22, 0), 1, 1), size)
		k.pen.List.Rect(box, 4, draw.Style{Fill: draw.Solid(draw.Background)})
		k.pen.WriteAndTake(box, paint.Centred(paint.Strong(draw.Text)), words)
	}
}

func obstacleOf(stuck *content.Task) string {
	if stuck.Obstacle == vocab.NoSpareServer {
		return "no spare server"
	}
	return "nowhere to send"
}

// drawStuckTask draws the message that a master cannot send.
func (k *Picture) drawStuckTask(m content.Master, place *layout.Master) {
	const line, padding = 17, 4
	verb := string(m.Stuck.Verb())
	item := widget.Item{About: k.mark(k.Board.TabletName(m.Stuck.Tablet())), Words: verb + " is stuck", Ink: draw.AlarmGlyph}
	why := obstacleOf(m.Stuck)
	if m.Stuck.Obstacle == vocab.NoSpareServer {
		item.Words = "needs a copy"
	}
	size := draw.Point{X: max(item.Width(), paint.Measure(paint.Strong(0), why)) + 2*padding + 1, Y: 2 * (line + padding)}
	box := draw.Box(place.Box.Max.X+4, place.Box.Max.Y-size.Y, size.X, size.Y)
	if k.Layout.Upright {
		box = draw.Box(k.pen.Within(place.Box.Min.X+24, size.X), place.Box.Max.Y+4, size.X, size.Y)
	}
	if !k.pen.Free(paint.Inset(box, 1)) {
		box = subject.Beside(k.pen, place.Box, size)
	}
	outline := draw.Style{Fill: draw.Solid(draw.Background), Stroke: draw.Solid(draw.Alarm), Width: paint.StrokeChip}
	k.pen.List.Rect(box, 8, outline)
	inside := paint.Inset(box, padding)
	item.Draw(k.pen, draw.Box(inside.Min.X, inside.Min.Y, inside.Dx(), line))
	k.pen.Write(draw.Box(inside.Min.X, inside.Min.Y+line, inside.Dx(), line), paint.Strong(draw.AlarmGlyph), why)
	k.pen.Take(box)
	task := query.Subject{Kind: query.CellSubject, Node: m.ID, Shelf: trace.Memory, Name: vocab.Tasks.Key(m.Stuck.What)}
	k.Board.DrewShape(task, k.Board.Rounded(box, 8))
}

// writeCentred wraps a text and centres it in an area. It draws nothing if the text is too tall.
func (k *Picture) writeCentred(area draw.Rect, words string, ink draw.Token) {
	const pitch = 16
	style := paint.Centred(paint.Strong(ink))
	if ink == draw.Muted {
		style = paint.Centred(paint.Small(ink))
	}
	lines := paint.Wrap(style, words, area.Dx())
	if float32(len(lines))*pitch > max(pitch, area.Dy()+2) {
		return
	}
	top := paint.Centre(area).Y - float32(len(lines))*pitch/2
	for i, line := range lines {
		k.pen.Write(draw.Box(area.Min.X, top+float32(i)*pitch, area.Dx(), pitch), style, line)
	}
}
