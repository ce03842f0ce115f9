//go:build js && wasm

package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"image"
	"io"
	"runtime"
	"runtime/debug"
	"sync"
	"syscall/js"
	"time"

	"tabletop/assets"
	"tabletop/engine/trace"
	"tabletop/internal/export/frontexample"
	"tabletop/internal/workerproto"
	"tabletop/render/draw"
	"tabletop/render/view"
	"tabletop/replay/report"
	"tabletop/wasm/internal/navigator"
	"tabletop/wasm/internal/output"
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/thread"
)

// picture is what paints the stage: the graphics card, or the processor where there is none.
type picture interface {
	// run paints whenever the page asks for a frame, until it is left.
	run() error
	// wake says that the stage must be painted again.
	wake()
	// resize gives the size in the pixels of the drawing, those of CSS unless it is magnified, and how many device pixels are in
	// one of them.
	resize(width, height, ratio float64)
	paintWith(p assets.Palette)
	stats() protocol.Frame
}

// page is the boundary to the browser: one object each way.
type page struct {
	navigator *navigator.Navigator
	host      js.Value
	picture   picture
	palette   assets.Palette
}

// memoryLimit makes the collector work harder as a live run gets long. WebAssembly never gives memory back, and without a
// limit the heap would grow to four times what the run needs.
const memoryLimit = 450 << 20

// allowForFile raises that limit by what a user's trace of so many bytes may need.
func allowForFile(size int) {
	const heapPerByte = 16
	debug.SetMemoryLimit(max(debug.SetMemoryLimit(-1), memoryLimit+heapPerByte*int64(size)))
}

func main() {
	if thread.IsWorker() {
		thread.Serve(func(c thread.Call) (string, []byte) { return answerWithManyRuns(c.Request, c.Progress), nil })
	}
	debug.SetMemoryLimit(memoryLimit)
	debug.SetGCPercent(300) // a collection takes as long as a frame, and the page holds some ten megabytes
	runtime.GC()            // the first takes as long as five others, for the browser has to compile it: better now than in front of logs
	p := &page{navigator: navigator.New(), host: js.Global().Get("tabletopHost"), palette: assets.Dark()}
	assets.SetFallback(newBrowserLetters(p.host))
	defer p.recover()
	if p.host.Get("webgl").Bool() {
		p.picture = newScreen(p)
	} else {
		p.picture = newCanvas(p)
	}
	p.host.Call("attach", p.object())
	if err := p.picture.run(); err != nil {
		p.host.Call("fail", err.Error())
	}
}

// object is what the page calls. Its functions live as long as the page.
func (p *page) object() js.Value {
	object := js.Global().Get("Object").New()
	n, set := p.navigator, func(name string, call func(args []js.Value) any) {
		object.Set(name, js.FuncOf(func(_ js.Value, args []js.Value) any { return call(args) }))
	}
	p.addQueries(object)
	set("call", func(args []js.Value) any { return p.call(args[0].String()) })
	p.addSlowCalls(set)
	set("tick", func([]js.Value) any { return p.tick() })
	// The arguments are those of picture.resize, the height of the audience's screen or 0, and the boxes of stage and lanes.
	set("resize", func(args []js.Value) any {
		corner, size := point(args[8:]), point(args[10:])
		n.Arrange(point(args[6:]), draw.Box(corner.X, corner.Y, size.X, size.Y), float32(args[3].Float())*view.RoomLabel)
		p.picture.resize(args[0].Float(), args[1].Float(), args[2].Float())
		p.wake()
		return nil
	})
	set("receive", func(args []js.Value) any {
		go p.receive(args[0].String(), args[1], args[2])
		return nil
	})
	set("lane", func(args []js.Value) any {
		if n.Session() == nil {
			return 0
		}
		node, at := n.Session().Display.Lane(point(args).X, point(args).Y)
		if node != "" {
			return node
		}
		return float64(at)
	})
	set("slides", func([]js.Value) any {
		var all []any
		for _, slide := range output.Slides(n.Session(), p.palette) {
			all = append(all, pixelsOf(slide))
		}
		return all
	})
	set("stagePicture", func([]js.Value) any { return pixelsOf(output.StagePicture(n.Session(), p.palette)) })
	set("stopPicture", func(args []js.Value) any {
		return pixelsOf(output.StopPicture(n.Session(), args[0].Int(), float32(args[1].Float()), p.palette))
	})
	set("lessonPicture", func(args []js.Value) any {
		return pixelsOf(output.LessonPicture(n.Page.Library, args[0].String(), float32(args[1].Float()), p.palette))
	})
	set("outcomePicture", func(args []js.Value) any {
		return pixelsOf(n.OutcomePicture(args[0].Bool(), point(args[1:]), float32(args[3].Float()), p.palette))
	})
	example := sync.OnceValues(frontexample.Play)
	set("exampleFrame", func(args []js.Value) any {
		played, err := example()
		if err != nil {
			return "" // The front page keeps its stills.
		}
		return played.Frame(args[0].Int(), int64(args[1].Float()), args[2].Bool())
	})
	set("trace", func(args []js.Value) any {
		shown := output.TraceToSave(n.Session())
		go write(args[0], func(w io.Writer) error { return trace.Write(w, shown) })
		return nil
	})
	set("postMortem", func(args []js.Value) any {
		rehearsalsJSON, withTrace := args[1].String(), args[2].Bool()
		go write(args[0], func(w io.Writer) error {
			var rehearsals map[int]*report.Rehearsal
			err := json.Unmarshal([]byte(rehearsalsJSON), &rehearsals)
			if err != nil {
				return err
			}
			return output.WritePostMortem(n.Session(), w, rehearsals, withTrace)
		})
		return nil
	})
	set("font", func(args []js.Value) any { return given("Uint8Array", assets.Font(args[0].Int())) })
	return object
}

// given copies bytes into an array of the page.
func given(kind string, b []byte) js.Value {
	array := js.Global().Get(kind).New(len(b))
	js.CopyBytesToJS(array, b)
	return array
}

// pixelsOf returns a picture as its pixels, width and height, or null.
func pixelsOf(picture *image.RGBA) any {
	if picture == nil {
		return nil
	}
	return []any{given("Uint8ClampedArray", picture.Pix), picture.Rect.Dx(), picture.Rect.Dy()}
}

// write calls back with a file.
func write(answered js.Value, file func(io.Writer) error) {
	var text bytes.Buffer
	if err := file(&unhurried{to: &text}); err != nil {
		answered.Invoke(nil, err.Error())
		return
	}
	answered.Invoke(given("Uint8Array", text.Bytes()))
}

// slice returns a function that reports whether work that begins now still has time.
func slice(micros int64) (hasTime func() bool) {
	end := now() + micros
	return func() bool { return now() < end }
}

// count runs seeds that the screen lacks for a moment, and reports whether it ran any.
func (p *page) count() bool {
	ran := p.navigator.Count(slice(12_000))
	if !p.navigator.KeptPicture() {
		p.wake()
	}
	return ran
}

func (p *page) showHand(hand protocol.Hand) protocol.Hand {
	if hand.Changed {
		p.wake()
	}
	return hand
}

// faceJSON names a font as style sheets do.
type faceJSON struct {
	Family string `json:"family"`
	Weight int    `json:"weight"`
}

func faces() []faceJSON {
	list := make([]faceJSON, assets.Faces)
	for i := range list {
		list[i] = faceJSON{assets.Family(i), assets.Weight(i)}
	}
	return list
}

func (p *page) state() protocol.State {
	state := p.navigator.State()
	state.Frame = p.picture.stats()
	return state
}

// receive reads what the worker made of logs and calls back with their number or an error.
func (p *page) receive(report string, ndjson, answered js.Value) {
	breathe() // the page has just read the worker's answer
	var l workerproto.Logs
	if err := json.Unmarshal([]byte(report), &l); err != nil {
		answered.Invoke(0, err.Error())
		return
	}
	allowForFile(ndjson.Length())
	text := make([]byte, ndjson.Length())
	js.CopyBytesToGo(text, ndjson)
	n, err := p.navigator.Page.Library.Receive(l, &unhurried{rest: text})
	breathe()
	runtime.GC() // of what reading left: else it comes in the middle of the first frame
	breathe()
	if err != nil {
		answered.Invoke(0, err.Error())
		return
	}
	answered.Invoke(n)
}

// unhurried hands out bytes, or takes them, in small pieces. Whenever the page had to wait for some milliseconds it may do what
// waits.
type unhurried struct {
	rest   []byte
	to     io.Writer
	paused time.Time
}

func (u *unhurried) Read(b []byte) (int, error) {
	const piece = 4 << 10
	if len(u.rest) == 0 {
		return 0, io.EOF
	}
	u.pause()
	n := copy(b[:min(len(b), piece)], u.rest)
	u.rest = u.rest[n:]
	return n, nil
}

func (u *unhurried) Write(b []byte) (int, error) {
	u.pause()
	return u.to.Write(b)
}

func (u *unhurried) pause() {
	const most = 10 * time.Millisecond
	if time.Since(u.paused) > most {
		breathe()
		u.paused = time.Now()
	}
}

// breathe returns when the browser has done what waits. To sleep would not do: while other goroutines run, such as the garbage
// collector's, the program wakes without having let go of the page.
func breathe() {
	awake := make(chan struct{})
	call := js.FuncOf(func(js.Value, []js.Value) any {
		close(awake)
		return nil
	})
	defer call.Release()
	js.Global().Call("setTimeout", call)
	<-awake
}

// call performs one intent. The answer is a protocol.Reply.
func (p *page) call(text string) (answer string) {
	defer func() {
		if r := recover(); r != nil {
			answer = workerproto.Encode(protocol.Reply{Error: fmt.Sprintf("the simulator failed: %v", r)})
			js.Global().Get("console").Call("error", string(debug.Stack()))
		}
	}()
	allowForFile(len(text))
	reply := p.navigator.Ask([]byte(text))
	p.showIntent()
	return workerproto.Encode(reply)
}

// addSlowCalls adds the functions with which the page has an intent carried out a little at a time.
func (p *page) addSlowCalls(set func(name string, call func(args []js.Value) any)) {
	set("callSlowly", func(args []js.Value) any {
		p.navigator.AskSlowly([]byte(args[0].String()))
		return nil
	})
	set("goOn", func([]js.Value) any { return p.goOn() })
	set("giveUp", func([]js.Value) any {
		p.navigator.GiveUp()
		return nil
	})
}

// goOn works on the intent of callSlowly for a moment. The answer is a protocol.Underway.
func (p *page) goOn() string {
	defer p.recover()
	progress := p.navigator.GoOn(slice(50_000))
	if progress.Reply != nil {
		p.showIntent()
	}
	return workerproto.Encode(progress)
}

// showIntent brings the picture up to date after an intent.
func (p *page) showIntent() {
	if palette := p.navigator.Palette; palette != p.palette {
		p.palette = palette
		p.picture.paintWith(palette)
	}
	if !p.navigator.KeptPicture() {
		p.wake()
	}
}

// wake tells the page that the stage must be drawn again. The page decides when.
func (p *page) wake() {
	p.picture.wake()
	p.host.Get("frames").Call("invalidate")
}

// tick lets time pass, and reports whether the page's state has changed.
func (p *page) tick() bool {
	defer p.recover()
	if !p.navigator.Tick(now()) {
		return false
	}
	p.wake()
	return true
}

// recover turns the end of the program into words on the page, which keeps its first step readable.
func (p *page) recover() {
	if r := recover(); r != nil {
		js.Global().Get("console").Call("error", string(debug.Stack()))
		p.host.Call("fail", fmt.Sprint(r))
	}
}

var started = time.Now()

// now is the page's age in microseconds. Unlike the time of day, it does not jump when the system's clock is set.
func now() int64 { return time.Since(started).Microseconds() }
