package display

import (
	"fmt"
	"slices"

	"tabletop/render/draw"
	"tabletop/render/view"
	"tabletop/wasm/internal/protocol"
)

// racePicture caches the drawing of the stage's race diagram, because placing its labels is slow.
type racePicture struct {
	drawn *draw.List // the cached drawing; nil until it is needed
	track view.RaceTrack
	text  []string
}

// ShowsRace reports whether the stage has a race's diagram now.
func (d *Display) ShowsRace() bool {
	return d.stage.Race != nil && d.stage.Learn && !d.player.Moving()
}

// shareWithRace divides the stage between the cluster and the race diagram. The cluster's area is empty unless both are
// shown.
func (d *Display) shareWithRace() (cluster, diagram draw.Rect) {
	if d.stage.Race == nil {
		return cluster, diagram
	}
	return d.stage.Race.Share(draw.Rect{Max: d.stage.Size}, d.stage.LeastLabel)
}

// showsCluster reports whether no diagram hides the cluster.
func (d *Display) showsCluster() bool {
	cluster, _ := d.shareWithRace()
	return !d.ShowsRace() || !cluster.Empty()
}

func (d *Display) drawnRace() *draw.List {
	if d.race.drawn == nil {
		d.race.drawn = &draw.List{}
		_, area := d.shareWithRace()
		d.race.track = d.stage.Race.Draw(d.race.drawn, area, d.stage.LeastLabel)
	}
	return d.race.drawn
}

// drawStage draws what Learn has on the stage: the cluster, a race, or both.
func (d *Display) drawStage(l *draw.List) {
	if d.showsCluster() {
		d.drawPicture(l)
	}
	if d.ShowsRace() {
		appendList(l, d.drawnRace())
	}
}

// RaceText returns the diagram in sentences, nil if none is shown.
func (d *Display) RaceText() []string {
	if !d.ShowsRace() {
		return nil
	}
	if d.race.text == nil {
		d.race.text = d.stage.Race.Sentences()
	}
	return d.race.text
}

// DescribeRace describes the race diagram on the stage, or returns nil if there is none.
func (d *Display) DescribeRace() *protocol.RaceDiagram {
	diagram := d.stage.Race
	if !d.ShowsRace() {
		return nil
	}
	out := &protocol.RaceDiagram{Sentences: d.RaceText(), Often: len(diagram.Plots) > 0}
	if winner, found := diagram.Race.Winner(); found {
		out.Order = "This comes first: " + diagram.Race.Racers[winner].Text + "."
	}
	if diagram.Handle != nil {
		out.Handle, out.CanShowOften = d.describeHandle(diagram), len(diagram.Race.Racers) > 0
	}
	return out
}

func (d *Display) describeHandle(diagram *view.RaceDiagram) *protocol.Handle {
	d.drawnRace()
	track, stage := d.race.track, d.stage.Size
	shares := func(r draw.Rect) protocol.Box {
		return protocol.Box{Left: r.Min.X / stage.X, Top: r.Min.Y / stage.Y, Width: r.Dx() / stage.X, Height: r.Dy() / stage.Y}
	}
	h := diagram.Handle
	out := &protocol.Handle{Label: h.Label, ValueText: h.ValueText(), Places: track.Places, Down: track.Down}
	out.Track, out.Grip = shares(track.Box), shares(track.Grip)
	position, _ := slices.BinarySearch(h.Positions, h.Value)
	out.Position = min(position, len(h.Positions)-1)
	for _, at := range h.Positions {
		out.Values = append(out.Values, d.run.Scene.Knob.Setting(at).Value)
	}
	if len(diagram.Race.Outcomes) > 0 {
		out.ValueText = fmt.Sprintf("%s. %s", out.ValueText, diagram.Race.Outcomes[0].Text)
	}
	return out
}

// Still is a finished drawing of the stage, which does not keep its run in memory.
type Still struct {
	Room Room // the room that it was drawn for
	list draw.List
}

// Still draws the stage of the Learn layout.
func (d *Display) Still() *Still {
	s := &Still{Room: d.stage.Room}
	d.drawStage(&s.list)
	return s
}

// Draw appends the drawing to a display list.
func (s *Still) Draw(l *draw.List) { appendList(l, &s.list) }

func appendList(to, more *draw.List) {
	for _, op := range more.Ops {
		op.First += len(to.Points)
		to.Ops = append(to.Ops, op)
	}
	to.Points = append(to.Points, more.Points...)
}
