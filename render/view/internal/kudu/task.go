package kudu

import (
	"slices"
	"strconv"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/render/draw"
	"tabletop/render/view/internal/legend"
	"tabletop/render/view/internal/paint"
)

// lookAhead bounds how many events behind the cursor a frame may search for a task's next try.
const lookAhead = 20_000

// Task is what a master wants of a tablet server, with its last try.
type Task struct {
	What string // "alter schema 44d2"
	vocab.Attempt
}

// Tablet returns the id of the tablet that the task is about.
func (k Task) Tablet() string { return vocab.TaskTablet(k.What) }

// Question is what a master asks itself while it cannot send the task.
func (k Task) Question(tablet vocab.TabletName, short bool) string {
	switch {
	case k.Obstacle == vocab.NoLeaderKnown && (short || tablet.Table != ""):
		return "Who leads " + tablet.String() + "?"
	case k.Obstacle == vocab.NoLeaderKnown:
		return "Who leads tablet " + tablet.String() + "?"
	case k.Obstacle == vocab.NoSpareServer:
		return "Where to put " + tablet.String() + "?"
	}
	return "Where is " + k.Server + "?"
}

// Next returns when a master tries the task again, false if that lies too far ahead: a try leaves a note.
func (k Task) Next(c *trace.Cursor, master trace.NodeID) (trace.Time, bool) {
	t, from := c.Trace(), c.Event()+1
	for e := from; int(e) < min(len(t.Events), int(from)+lookAhead); e++ {
		if ev := &t.Events[e]; ev.Kind == trace.Note && ev.Node == master && vocab.IsAttemptNote(t.Text(ev.Text), k.What) {
			return ev.At, true
		}
	}
	return 0, false
}

// Tasks is the tasks in a master's memory.
type Tasks struct {
	All    []Task
	Stuck  int  // how many of them did not leave the master at their last try
	Latest Task // the one of those that was tried last
}

// ReadTasks finds the tasks in a master's memory.
func ReadTasks(t *trace.Trace, n *trace.NodeState, group trace.GroupID) (tasks Tasks) {
	latest := trace.NoEvent
	for c := range query.Cells(t, n, trace.Memory, vocab.Tasks) {
		a, ok := vocab.ParseAttempt(c.Text)
		if !ok || c.Group != group {
			continue
		}
		if tasks.All = append(tasks.All, Task{c.Name, a}); a.Obstacle == vocab.NoObstacle {
			continue
		}
		if tasks.Stuck++; c.Source > latest {
			tasks.Latest, latest = Task{c.Name, a}, c.Source
		}
	}
	return tasks
}

// Measures of the arrow that leaves a master's rim and returns to it.
const (
	retryReach = 52 // how far its handles pull it from the centre, beyond the rim
	RetryWide  = 41 // from the rim to where it turns
	RetryGap   = 8  // to the words beside it
	RetryRoom  = 84 // the least for words
	pipPitch   = 8
	pipLeast   = 4
	pipGap     = 2.5
	pipHeight  = 9
)

// Retry is the arrow of a task that never leaves its master.
type Retry struct {
	Task
	Master    string
	More      int    // other tasks that are stuck
	NextIn    string // how long until the next try, empty if that is not known
	At        draw.Point
	Radius    float32
	Scale     float32 // of the master, 1 for full size
	Clearance float32 // from its rim
	Color     draw.Token
	Side      float32 // 1 for its right, -1 for its left
	Room      float32 // for words there
	Short     bool
}

// Draw draws the arrow, with a pip and words for its tries where there is room.
func (n Retry) Draw(p *paint.Pen) {
	p.Marks.Add(legend.Retry)
	n.loop(p)
	above, below := n.words()
	if len(above) == 0 {
		return
	}
	top := paint.Round(n.At.Y - paint.LineHeight*float32(len(above)+len(below)+1)/2)
	if n.Short { // the link to the neighbour goes through the middle
		top = n.At.Y - 2*paint.LineHeight - 8
	}
	beside := n.Radius + RetryWide + RetryGap
	set := func(line []paint.Word) {
		left := n.At.X + beside
		if n.Side < 0 {
			left = n.At.X - beside - paint.LineWidth(line)
		}
		p.Label(paint.Round(left), top, line)
		top += paint.LineHeight
	}
	for _, line := range above {
		set(line)
	}
	n.pips(p, draw.Point{X: paint.Round(n.At.X + n.Side*beside), Y: top + 3})
	top += paint.LineHeight
	for _, line := range below {
		set(line)
	}
}

// words says how often a task was tried and when it will be again, in lines above and below the pips; nothing where there is no room.
func (n Retry) words() (above, below [][]paint.Word) {
	if n.Room < RetryRoom {
		return nil, nil
	}
	count := paint.Say(draw.SansSemi, draw.Text, "Try "+strconv.Itoa(n.Try))
	if n.Short {
		return [][]paint.Word{{count}}, nil
	}
	count.Gap = 4
	muted := func(text string) paint.Word { return paint.Say(draw.SansMedium, draw.Muted, text) }
	where := muted("never left " + n.Master)
	above = [][]paint.Word{{count, where}}
	if paint.LineWidth(above[0]) > n.Room {
		above = [][]paint.Word{{count}, {where}}
	}
	if n.NextIn != "" {
		below = append(below, []paint.Word{muted("next in " + n.NextIn)})
	}
	if n.More > 0 {
		below = append(below, []paint.Word{muted(trace.Counted(n.More, "task") + " more")})
	}
	for _, line := range slices.Concat(above, below) {
		if paint.LineWidth(line) > n.Room {
			return nil, nil
		}
	}
	return above, below
}

// loop draws the arrow: a curve that leaves the rim above its middle and comes back below.
func (n Retry) loop(p *paint.Pen) {
	const pieces = 16
	at, r, side := n.At, n.Radius+n.Clearance, n.Side
	scale := n.Scale
	from, to := at.Add(side*r, -13*scale), at.Add(side*(r+7), 15*scale)
	reach := side * (n.Radius + retryReach)
	a, b := at.Add(reach, -36*scale), at.Add(reach, 36*scale)
	var room [pieces + 1]draw.Point
	for i := range room {
		t := float32(i) / pieces
		u := 1 - t
		room[i] = draw.Point{X: u*u*u*from.X + 3*u*u*t*a.X + 3*u*t*t*b.X + t*t*t*to.X,
			Y: u*u*u*from.Y + 3*u*u*t*a.Y + 3*u*t*t*b.Y + t*t*t*to.Y}
	}
	color := draw.Solid(n.Color)
	p.List.Polyline(draw.Style{Stroke: draw.Solid(draw.NodeLine), Width: paint.StrokeArc + paint.Casing, Round: true}, room[:]...)
	p.List.Polyline(draw.Style{Stroke: color, Width: paint.StrokeArc, Round: true}, room[:]...)
	tip := at.Add(side*(r+1), 13*scale)
	p.List.Polygon(draw.Style{Fill: color, Stroke: draw.Solid(draw.NodeLine), Width: 1},
		tip, tip.Add(side*11, -2.5), tip.Add(side*7, 8))
	p.Take(draw.Box(min(at.X, at.X+side*(r+RetryWide)), at.Y-30*scale, r+RetryWide, 60*scale))
}

// pips draws one pip per try, away from the arrow, closer where they are many; beyond that the number alone tells.
func (n Retry) pips(p *paint.Pen, at draw.Point) {
	pitch := min(pipPitch, n.Room/float32(n.Try))
	if pitch < pipLeast {
		return
	}
	span := float32(n.Try)*pitch - pipGap
	if n.Side < 0 {
		at.X -= span
	}
	s := draw.Style{Fill: draw.Solid(n.Color), Stroke: draw.Solid(draw.NodeLine), Width: 1}
	for i := range n.Try {
		p.List.Rect(draw.Box(at.X+float32(i)*pitch, at.Y, pitch-pipGap, pipHeight), 1, s)
	}
	p.Take(draw.Box(at.X, at.Y, span, pipHeight))
}
