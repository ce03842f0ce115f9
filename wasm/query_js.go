//go:build js && wasm

package main

import (
	"encoding/json"
	"syscall/js"

	"tabletop/internal/workerproto"
	"tabletop/render/draw"
	"tabletop/scenes"
	"tabletop/wasm/internal/display"
	"tabletop/wasm/internal/lesson"
	"tabletop/wasm/internal/navigator"
	"tabletop/wasm/internal/output"
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/sandbox"
	"tabletop/wasm/internal/toolview"
)

// beforeOpening answers the queries of the pointer, which may move over the stage while the first logs are being read.
var beforeOpening = map[string]string{"hit": "{}", "laneMessage": "0", "split": `""`, "scrubbed": "null", "timelineTime": "0"}

func point(args []js.Value) draw.Point {
	return draw.Point{X: float32(args[0].Float()), Y: float32(args[1].Float())}
}

// addQueries adds the functions that return JSON to the page's controls.
func (p *page) addQueries(object js.Value) {
	n, s := p.navigator, p.navigator.Session
	d := func() *display.Display { return s().Display }
	for name, query := range map[string]func(args []js.Value) any{
		"hit":          func(args []js.Value) any { return d().Hit(point(args).X, point(args).Y) },
		"laneMessage":  func(args []js.Value) any { return d().LaneMessage(point(args).X, point(args).Y) },
		"split":        func(args []js.Value) any { return d().Split(point(args), point(args[2:])) },
		"complete":     func(args []js.Value) any { return s().Menus().Complete(args[0].String()) },
		"messages":     func([]js.Value) any { return d().Messages() },
		"inspection":   func([]js.Value) any { return d().Inspection() },
		"diagrams":     func([]js.Value) any { return d().Diagrams() },
		"diagramText":  func([]js.Value) any { return d().DiagramText() },
		"timelineTime": func(args []js.Value) any { return d().TimelineTime(float32(args[0].Float())) },
		"timelineText": func([]js.Value) any { return d().TimelineText() },
		"operatorView": func([]js.Value) any { return toolview.Output(s()) },
		"changes":      func([]js.Value) any { return sandbox.SettingChanges(s()) },
		"countChange":  func([]js.Value) any { return sandbox.CountChange(s()) },
		"legend":       func([]js.Value) any { return d().Legend() },
		"scrubbed":     func([]js.Value) any { return s().Transport.Scrubbed() },
		"glossary":     func([]js.Value) any { return scenes.Glossary() },
		"handout":      func([]js.Value) any { return output.Handout(s()) },
		"ownTexts":     func([]js.Value) any { return n.Page.Library.OwnTexts() },
		"sceneText":    func([]js.Value) any { return output.SceneText(s()) },
		"sceneSource":  func([]js.Value) any { return output.SceneSource(s()) },
		"sceneFile":    func([]js.Value) any { return output.SceneFile(s()) },
		"guideWorks":   func([]js.Value) any { return sandbox.GuideWorks(s()) },
		"isTurn":       func(args []js.Value) any { return d().IsTurn(args[0].String()) },
		"isAttempt":    func(args []js.Value) any { return lesson.IsAttempt(s(), args[0].String()) },
		"common":       func(args []js.Value) any { return s().Menus().Common(args[0].String()) },
		"requests":     func(args []js.Value) any { return s().Menus().Requests(args[0].String(), args[1].String()) },
		"state":        func([]js.Value) any { return p.state() },
		"shortState":   func([]js.Value) any { return n.ShortState() },
		"lesson":       func([]js.Value) any { return n.Lesson() },
		"catalogue":    func([]js.Value) any { return n.Page.Library.Entries() },
		"account":      func(args []js.Value) any { return output.Account(s(), args[0].Int()) },
		"faces":        func([]js.Value) any { return faces() },
		"count":        func([]js.Value) any { return p.count() },
		"moveHand":     func(args []js.Value) any { return p.showHand(n.MoveHand(args[0].String())) },
		// Most lessons' runs are finished within one such slice.
		"followHand":    func([]js.Value) any { return p.showHand(n.FollowHand(slice(25_000))) },
		"lookAhead":     func([]js.Value) any { return n.LookAhead(slice(8_000)) },
		"view":          func([]js.Value) any { return n.View() },
		"address":       func([]js.Value) any { return n.Place().String() },
		"sharedAddress": func([]js.Value) any { return n.Place().ForOthers().String() },
		"unsavedEdits":  func([]js.Value) any { return n.Page.Library.Edits.Unsaved() },
		"link":          func(args []js.Value) any { return navigator.Link(args[0].String()) },
		"results":       func(args []js.Value) any { return n.Results(args[0].String()) },
		"census":        func([]js.Value) any { return lesson.Census(s(), n.Page.Counter) },
		"nextJob": func(args []js.Value) any {
			var running []*protocol.Job
			_ = json.Unmarshal([]byte(args[0].String()), &running) // If this fails, some seeds are merely run twice.
			return n.NextJob(running...)
		},
		"roomBeside": func(args []js.Value) any {
			corner := d().RoomBeside(args[0].String(), point(args[1:]))
			return []float32{corner.X, corner.Y}
		},
		"menu": func(args []js.Value) any {
			return s().Menus().For(protocol.Target{Node: args[0].String(), Peer: args[1].String(), Message: args[2].Int()})
		},
	} {
		object.Set(name, js.FuncOf(func(_ js.Value, args []js.Value) any {
			defer p.recover()
			if empty, known := beforeOpening[name]; known && s() == nil {
				return empty
			}
			return workerproto.Encode(query(args))
		}))
	}
}
