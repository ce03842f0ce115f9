package timeline

import (
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/service"
	"tabletop/engine/trace/vocab"
	"tabletop/render/draw"
	"tabletop/render/view/internal/frame/viewmodel"
	"tabletop/render/view/internal/parts/part"
	"tabletop/render/view/internal/pictures"
	"tabletop/render/view/internal/pictures/kudu/matrix"
)

// Picture fills the stage with the results that the clients have got so far, in place of the nodes.
type Picture struct{ soFar Timeline }

func (*Picture) Accepts(r *viewmodel.Request) bool {
	return r.Shown().Diagram == query.TimelineDiagram && !r.Finding()
}

// Scale is 1, because a timeline chooses the size of its text from its number of rows.
func (*Picture) Scale(*viewmodel.Request, pictures.Stage) float32 { return 1 }

func (p *Picture) Arrange(_ *viewmodel.Request, room pictures.Room) pictures.Layout {
	return &wholeStage{soFar: &p.soFar, area: room.Area}
}

type wholeStage struct {
	pictures.Base
	soFar *Timeline
	area  draw.Rect
}

func (l *wholeStage) Paint(d *pictures.Drawing) {
	l.read(d.Frame).Draw(d.Board.Pen, l.area, d.Frame.At, MarksIn(d.Frame.State))
}

func (l *wholeStage) Sentences(d *pictures.Drawing) []string { return l.read(d.Frame).Sentences() }

func (l *wholeStage) read(f *viewmodel.Frame) *Timeline {
	l.soFar.ShowWhole(f.Trace(), service.Instant{Event: f.State.Event(), At: f.Now()}, f.Illegal, f.Focus.CloseUp)
	return l.soFar
}

// MarksIn returns a function that gives a tablet the colour and the number that it has in the cluster's picture.
func MarksIn(state query.State) func(vocab.TabletName) part.Replica {
	return func(tablet vocab.TabletName) part.Replica {
		// A client keeps using the old name of a table that was renamed, so look for the tablet's id under that name.
		for _, a := range state.Trace().Annotations() {
			if named, isName := a.Value.(vocab.TabletName); isName && named.Table == tablet.Table && named.Number == tablet.Number {
				return matrix.MarkAmong(state.AllTablets(), named)
			}
		}
		return matrix.MarkAmong(state.AllTablets(), tablet)
	}
}
