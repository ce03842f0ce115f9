package bench

import (
	"time"

	"tabletop/assets"
	"tabletop/render/draw"
	"tabletop/render/mesh"
	"tabletop/render/view"
	"tabletop/scenes"
	"tabletop/scenes/chapter"
)

// learnFigure measures the time to lay out and draw one frame of a lesson's picture. It tries every stop of the
// course's lessons, and returns the figure of the slowest.
func learnFigure(frames int) (Figure, error) {
	const budget = 1.5
	var worst learnFrame
	var scene string
	var stop int
	triangles := mesh.New(assets.Dark())
	for _, id := range chapter.CorePath() {
		models, err := stopsOf(id)
		if err != nil {
			return Figure{}, err
		}
		for i := range models {
			if f := measureLearn(&models[i], triangles, frames); f.whole >= worst.whole {
				worst, scene, stop = f, id, i+1
			}
		}
	}
	return measured("frame-learn", worst.whole, "ms", "p50 at the slowest stop of the core lessons, %s %d: layout and list %s "+
		"+ triangles %s ms", scene, stop, readable(worst.list), readable(worst.whole-worst.list)).most(budget), nil
}

// stopsOf returns what the page draws at each stop of a scene.
func stopsOf(id string) (models []view.Model, err error) {
	sc, err := scenes.Find(id)
	if err != nil {
		return nil, err
	}
	run, err := sc.Run(scenes.Options{Details: true})
	if err != nil {
		return nil, err
	}
	for i, event := range run.StopEvents() {
		m := view.Model{Cursor: run.Trace.Cursor(), At: run.Trace.TimeOf(event), Group: run.Trace.MainGroup(),
			Focus: run.Stops[i].Focus(),
			About: &event, ActiveClientsOnly: true}
		m.Cursor.Seek(event)
		models = append(models, m)
	}
	return models, nil
}

// learnFrame holds the median times, in milliseconds, of building the display list and of the whole frame.
type learnFrame struct{ list, whole float64 }

func measureLearn(m *view.Model, triangles *mesh.Mesh, frames int) learnFrame {
	var list draw.List
	var stage, whole []time.Duration
	for range frames {
		began := time.Now()
		drawLearn(m, &list)
		stage = append(stage, time.Since(began))
		triangles.Build(&list, benchWidth, benchHeight, 1)
		whole = append(whole, time.Since(began))
	}
	return learnFrame{quantile(stage, 0.5), quantile(whole, 0.5)}
}

func drawLearn(m *view.Model, list *draw.List) {
	const stageHeight = 468 // The height that the page leaves for the picture.
	layout, scale := m.Fit(draw.Point{X: benchWidth, Y: stageHeight})
	list.Reset()
	m.Stage(list, layout)
	list.Scale(0, scale)
}
