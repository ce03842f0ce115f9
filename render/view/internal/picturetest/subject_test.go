package picturetest

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/assets/colors"
	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/internal/testkit/drawtest"
	"tabletop/render/draw"
	"tabletop/render/player"
	"tabletop/render/slide"
	"tabletop/render/view"
	"tabletop/scenes"
	"tabletop/scenes/chapter"
)

// stages has the stage sizes of the four tested windows, and the size of an exported picture.
var stages = []draw.Point{desktop, {X: 1920, Y: 748}, upright, across, {X: 960, Y: 432}}

// wordsIn returns the texts whose centres are inside a box, joined by spaces.
func (p *picture) wordsIn(box draw.Rect) string {
	return strings.Join(p.wordsWhere(func(op draw.Op) bool {
		ink := drawtest.Ink(op)
		return box.Contains(draw.Point{X: (ink.Min.X + ink.Max.X) / 2, Y: (ink.Min.Y + ink.Max.Y) / 2})
	}), " ")
}

// outlines reports whether a box stands out: it has a halo, a solid colour or a loop, or is the label of a message.
func (p *picture) outlines(box draw.Rect) bool {
	const near = 8
	return slices.ContainsFunc(p.Ops, func(op draw.Op) bool {
		fill, around := op.Style.Fill, p.bounds(op)
		isData := fill.Token >= draw.Term(0) && fill.Token <= draw.Term(5)
		isSolid := fill.Opacity > 0 && (isData || slices.Contains([]draw.Token{colors.Accent, colors.Soft, draw.Alarm}, fill.Token))
		isLabel := op.Kind == draw.RectOp && op.Radius == 13 && fill.Opacity == 255
		isBlueRing := op.Kind == draw.ArcOp && op.Style.Stroke.Token == colors.Accent
		isRing := isHalo(op) || isBlueRing
		isLoud := op.Kind != draw.TextOp && (isRing || isSolid || isLabel)
		// A subject that is several values in a solid colour, or an index in every log, has one of them in its corner.
		return isLoud && distance(around.Min, box.Min) < near && box.Grow(near).Contains(around.Max)
	})
}

// hasWallIn reports whether the red wall of a partition crosses a box.
func (p *picture) hasWallIn(box draw.Rect) bool {
	return slices.ContainsFunc(p.Ops, func(op draw.Op) bool {
		around := p.bounds(op)
		middle := draw.Point{X: (around.Min.X + around.Max.X) / 2, Y: (around.Min.Y + around.Max.Y) / 2}
		return op.Kind == draw.PolylineOp && op.Style.Stroke.Token == draw.Alarm && box.Contains(middle)
	})
}

func isHalo(op draw.Op) bool { return op.Style.Stroke.Opacity > 0 && op.Style.Stroke.Opacity < 128 }

func (p *picture) onStage(box draw.Rect) bool {
	return box.Min.X >= 0 && box.Min.Y >= 0 && box.Max.X <= p.Size.X && box.Max.Y <= p.Size.Y
}

// unmarked returns a complaint for each subject of the current stop that the picture does not draw and highlight. The
// text expected inside a highlight is taken from the trace.
func unmarked(m *view.Model, stage draw.Point) []string { return pictureOf(m, stage).unmarked(m) }

// unmarked is like the function unmarked, for a picture that has already been drawn of the model's current stop.
func (p *picture) unmarked(m *view.Model) (all []string) {
	t := m.Cursor.Trace()
	marks := m.Marked(p.Layout)
	if m.Focus.Diagram == query.TimelineDiagram { // The timeline as a whole is the subject.
		return nil
	}
	for _, s := range m.Focus.Subjects {
		i := slices.IndexFunc(marks, func(mark view.Mark) bool { return mark.Subject == s })
		if i < 0 || marks[i].Told {
			all = append(all, view.SubjectText(t, s)+": not drawn")
			continue
		}
		box, want := marks[i].Box, ""
		switch s.Kind {
		case query.NodeSubject:
			want = strings.Replace(t.Node(s.Node).Name, "client", "Client", 1)
		case query.EntrySubject:
			want = strings.TrimSpace(strings.TrimPrefix(s.Name, "create"))
			if s.Index != 0 {
				want = strconv.FormatUint(s.Index, 10)
			}
		}
		// A link has no text. Neither has an empty place in a master's memory.
		wordless := s.Kind == query.LinkSubject || m.HasTabletServers()
		isOwnMark := s.Kind == query.QuorumsSubject || s.Kind == query.OutageSubject || s.Kind == query.LinkSubject && p.hasWallIn(box)
		switch words := p.wordsIn(box); {
		case words == "" && !wordless || !strings.Contains(words, want):
			all = append(all, fmt.Sprintf("%s: its mark holds %q", view.SubjectText(t, s), words))
		case !p.outlines(box) && !isOwnMark, !p.onStage(box):
			all = append(all, view.SubjectText(t, s)+": not marked on the stage")
		case s.Kind == query.MessageSubject && p.wordsIn(box) == "full reports":
			// On a phone, one label stands for the reports of several servers.
		case s.Words != "" && !strings.Contains(strings.Join(p.words(), " "), s.Words):
			all = append(all, view.SubjectText(t, s)+": without its words")
		}
	}
	return all
}

func TestEveryStopShowsItsSubject(t *testing.T) {
	for _, l := range allLessons(t) {
		m := l.model()
		for i := range l.Story.Stops {
			assert.NotEmpty(t, l.toStop(m, i+1).Focus.Subjects, "%s, stop %d", l.name(), i+1)
			for _, stage := range stages {
				if wrong := l.frame(i+1, stage).unmarked(m); wrong != nil {
					t.Errorf("%s, stop %d, %v: %s", l.name(), i+1, stage, strings.Join(wrong, "; "))
					break
				}
			}
		}
	}
}

func TestASubjectThatThePictureLacksIsNoticedAndTold(t *testing.T) {
	l := lessonNamed(t, "soft-state")
	m := l.toStop(l.model(), l.stopSaying(t, "refuses to create"))
	require.Empty(t, unmarked(m, desktop))
	for node, key := range map[string]string{"M1": "role", "ts-1": "master/M1"} {
		m.Focus.Subjects = []query.Subject{{Kind: query.CellSubject, Node: l.Story.Trace.Lookup(node),
			Shelf: trace.Memory, Name: key}}
		assert.Equal(t, []string{key + " in the memory of " + node + ": not drawn"}, unmarked(m, desktop))
		assert.Contains(t, strings.Join(pictureOf(m, desktop).words(), " "), node+" has "+key+": ")
	}
}

func TestEveryPointOfABuiltInSceneFindsItsSubject(t *testing.T) {
	isNotFound := func(s query.Subject) bool { return s.Kind == query.NoSubject }
	for _, l := range allLessons(t) {
		assert.Empty(t, l.Run.UnknownCells, l.name())
		lines := strings.Split(l.Run.Scene.Text, "\n")
		for i, stop := range l.Run.Stops {
			points := 0
			for _, line := range lines[stop.Line:] {
				if !strings.HasPrefix(line, " ") || stop.Line == 0 {
					break
				}
				words := strings.Fields(line)
				inVariant := slices.Contains(strings.Split(strings.Trim(words[0], "[]"), ","), l.Run.Variant.ID)
				if words[0] == "point" || inVariant && len(words) > 1 && words[1] == "point" {
					points++
				}
			}
			found := slices.DeleteFunc(slices.Concat(stop.Focus().Subjects, stop.Focus().Played), isNotFound)
			// A racer has a subject for each of its senders.
			found = slices.CompactFunc(found, func(a, b query.Subject) bool { return a.Kind == query.RacerSubject && a.Includes(b) })
			// If all points are only played, the stop's conditions choose what its picture points at.
			if points > len(stop.Focus().Played) || slices.ContainsFunc(stop.Focus().Played, isNotFound) {
				assert.Len(t, found, points, "%s, stop %d", l.name(), i+1)
			}
		}
	}
}

// For each question of the core path, the table has the text that proves the answer. That text must be in the picture
// of the stop that reveals the answer.
func TestWhatDecidesAQuestionIsDrawnByTheStopThatRevealsIt(t *testing.T) {
	decides := map[string][]string{
		"keeping-copies 6":        {`x = 3\|x = 4`, `leader`},
		"raft-leader-election 3":  {`✓ vote`, `a majority\|A\|B`, `leads term`},
		"raft-leader-election 9":  {`vote\? \(term 2\)`, `follows B`},
		"raft-leader-election 12": {`vote denied.*vote denied`, `needs 2 votes.*needs 2 votes`},
		"raft-replication 2":      {`create orders.*create orders`, `lacks orders`, `is.created`},
		"raft-replication 8":      {`lacks invoices`, `vote denied`},
		"raft-partition 2":        {`only here`, `No.answer`},
		"raft-partition 6":        {`create drafts`, `dropped`},
		"kudu-tablets 5":          {`ts-4 leads`},
		"kudu-1034 6":             {`\d\d failed`},
		"kudu-1034 9":             {`1 failed|✗`},
		"kudu-server-dies 3":      {`under-replicated`},
		"kudu-422-masters 2":      {`1 row.written`, `crashed`},
		"kudu-422-masters 5":      {`1.vote,.2.needed`},
		"kudu-3266 4":             {`stale`, `B is elected`},
		"kudu-3266 7": {`no table-1`, `Is there a.table-1`,
			`A has not read it.*the.term.is.2|(unread|not read yet).*the.term.is.2|the term is 2:.A has not read it`, `Wrong answer`},
		"failover 3":                {`M2 refused`, `live servers: 0`},
		"soft-state 4":              {`0 of 3`},
		"kudu-1353-stuck-alter 7":   {`no.changes`, `empty`},
		"create-through-failover 5": {`exists`},
		"paxos-promises 11":         {`ballot 3`, `refuse to accept`},
		"paxos-promises 15":         {`ballot 4: propose.alice`},
		"cassandra-two-rings 5":     {`promised ballot 2`, `no node in common`},
		"cassandra-echo-race 11":    {`timed out`, `1 promise, 2 needed`, `not asked`},
	}
	for _, id := range chapter.CorePath() {
		l := lessonNamed(t, id)
		for i, stop := range l.Run.Stops {
			if stop.Question == nil {
				continue
			}
			name := id + " " + l.Run.StopLink(i+1)
			showsAnswer := func(s slide.Stop) bool {
				return s.Event >= stop.Question.Decided && s.Event > l.Story.Stops[i].Event
			}
			reveals := 1 + slices.IndexFunc(l.Story.Stops, showsAnswer)
			require.Positive(t, reveals, name)
			for _, stage := range stages {
				words := l.frame(reveals, stage).words()
				for _, want := range decides[name] {
					assert.Regexp(t, want, strings.Join(words, "|"), "%s, revealed at %d, %v", name, reveals, stage)
				}
			}
			assert.NotEmpty(t, decides[name], name)
		}
	}
}

func TestAMemoryIsFilledWhenAReportIsRead(t *testing.T) {
	l := lessonNamed(t, "testdata/map")
	reported := l.stopSaying(t, "have reported")
	m, tr := l.toStop(l.model(), reported), l.Story.Trace
	from, to := l.Story.Stops[reported-2].Event, l.Story.Stops[reported-1].Event
	full := 0
	for e := from + 1; e <= to; e++ {
		seek(m, e)
		words := strings.Join(pictureOf(m, desktop).words(), "|")
		if ev := tr.Events[e]; ev.Kind == trace.Request && tr.Text(ev.Text) == "full report" && ev.Peer == m.Focus.Nodes[0] {
			full++
		}
		require.GreaterOrEqual(t, full, strings.Count(words, "full report"), "event %d", e)
		require.NotContains(t, words, "heartbeat", "event %d", e)
		read := slices.ContainsFunc(tr.Events[from:e+1], func(ev trace.Event) bool {
			return ev.Kind == trace.Note && ev.Node == m.Focus.Nodes[0] && strings.HasPrefix(tr.Text(ev.Text), "full report")
		})
		require.Equal(t, !read, strings.Contains(words, "|?|"), "event %d", e)
	}
	assert.Equal(t, 3, full)
}

func TestALessonOpensOnNodesThatRun(t *testing.T) {
	for _, id := range chapter.CorePath() {
		l := lessonNamed(t, id)
		if len(l.Story.Stops) == 0 {
			continue
		}
		var words []string
		for _, op := range slide.NewCamera(&l.Story).At(slide.Place{Event: trace.NoEvent}).Ops {
			words = append(words, op.String)
		}
		first := l.Story.Trace.Node(1).Name
		// This lesson shows its table before any node.
		if id == "kudu-tablets" {
			first = "no table yet"
		}
		assert.Contains(t, words, first, id)
		notStarted := slices.DeleteFunc(slices.Clone(words), func(word string) bool { return word != "not started" })
		assert.LessOrEqual(t, len(notStarted), len(l.Run.Scene.Joining), id)
		assert.Contains(t, words, l.Run.Scene.Question, id)
	}
}

func TestASubjectThatIsStillLandingIsMarkedWhereItIs(t *testing.T) {
	l := lessonNamed(t, "kudu-1353-stuck-alter")
	m := l.toStop(l.model(), l.stopSaying(t, "no changes to report"))
	m.Flights = []player.Flight{{Send: query.MessageOf(l.Story.Trace, *m.About), Progress: 0.8}}
	assert.Empty(t, unmarked(m, desktop))
}

func TestWordsAboutACellStandOutsideItsMaster(t *testing.T) {
	l := lessonNamed(t, "testdata/two-maps")
	for _, stage := range stages {
		for caption, callout := range map[string]string{"leads again": "not used", "renames": "looks here"} {
			m := l.toStop(l.model(), l.stopSaying(t, caption))
			p := pictureOf(m, stage)
			assert.Zero(t, m.Hit(p.Layout, p.placeOf(t, callout)).Node, "%s on %v", callout, stage)
			assert.Contains(t, strings.Join(p.words(), " "), "reports", "the callout displaces nothing")
		}
	}
}

func TestStopsAtOneEventDoNotShowTheCommandAfterThem(t *testing.T) {
	sc, err := scenes.Parse("own.scene", []byte(`-- scene --
id own
title Own
system kudu
-- cluster --
masters A B C
-- variants --
default clean linearizable Any.
-- script --
lead A
stop ready A
caption Leads.
stop role A leader
caption Still.
crash A
stop process A crashed
caption Gone.
`))
	require.NoError(t, err)
	l := playOnce(t, sc, scenes.Options{})
	for i, crashed := range []bool{false, false, true} {
		var words []string
		for _, op := range slide.NewCamera(&l.Story).At(l.Story.Behind(l.Story.Stops[i].Event)).Ops {
			words = append(words, op.String)
		}
		assert.Equal(t, crashed, slices.Contains(words, "crashed"), "stop %d", i+1)
		assert.Equal(t, crashed, slices.Contains(words, "lost"), "stop %d", i+1)
	}
}
