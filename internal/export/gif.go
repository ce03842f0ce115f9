package export

import (
	"cmp"
	"io"
	"slices"
	"unicode/utf8"

	"tabletop/assets"
	"tabletop/engine/trace"
	"tabletop/render/slide"
)

// How an animation moves. Delays are in hundredths of a second, as in the file. Where the player has no pace of its own, time runs
// at half the speed that the page has, where one can go back.
const (
	frameDelay  = 8
	frameMicros = frameDelay * 10_000
	glideFrames = 5
	leastHold   = 200
	lookHold    = 120 // at a stop, and for each character of its caption so much more
	holdPerRune = 5
	mostHold    = 700
	lastHold    = 200 // more at the end, before it begins again
	plainFrames = 100 // of a story without stops
)

// GIF writes the story as an animation that rests at every stop as long as its caption takes to read. That of a lesson
// begins at its first stop.
func GIF(w io.Writer, s *slide.Story, p assets.Palette, crew Crew) error {
	f := film{palette: p, colors: choose(s, p), height: slide.Height, scale: 1, loops: true, parts: cmp.Or(len(s.Stops), plainFrames)}
	return f.write(w, crew, func(yield func(shot) bool) {
		d := director{camera: slide.NewCamera(s), yield: yield}
		rest := func(stop int) int {
			return hold(s.Stops[stop].Caption+s.Stops[stop].Instead) + groundsHold(s, stop)
		}
		if len(s.Shown) > 0 && len(s.Stops) > 0 { // before a lesson's first stop its nodes only start
			d.camera.Player.SeekStop(1)
			d.shoot(rest(0))
			d.part++
		} else {
			d.shoot(hold(s.Opening))
		}
		for ; d.part < f.parts && !d.ended; d.part++ {
			if len(s.Stops) == 0 {
				d.camera.Player.SeekTime(s.Trace.End() * trace.Time(d.part+1) / plainFrames)
				d.shoot(frameDelay)
			} else {
				d.move()
				d.shoot(rest(d.part))
			}
		}
	})
}

// Clip writes the step that leads to a stop as an animation that plays once, for a slide of its own.
func Clip(w io.Writer, s *slide.Story, stop int, p assets.Palette, captions bool) error {
	const firstHold, scale = 60, 2 // as large as the picture of a slide
	s = withWordsOf(*s, stop)
	camera, height := slide.NewCamera(s), slide.Height
	if !captions {
		camera, height = slide.NewStageCamera(s)
	}
	f := film{palette: p, colors: choose(s, p), height: height, scale: scale}
	return f.write(w, Crew{}, func(yield func(shot) bool) {
		d := director{camera: camera, yield: yield}
		camera.Player.SeekStop(stop - 1)
		d.shoot(firstHold)
		d.move()
		d.shoot(mostHold) // some programs loop all the same
	})
}

// withWordsOf gives the way to a stop that stop's words. A talk may have left out the stop before, with its log lines.
func withWordsOf(s slide.Story, stop int) *slide.Story {
	told := s.Stops[stop-1]
	s.Opening = cmp.Or(told.Instead, told.Caption)
	s.Stops, s.Grounds = slices.Clone(s.Stops), slices.Clone(s.Grounds)
	s.Stops[stop-1].Watch = "" // The caption may be the speaker's own.
	for i := range stop - 1 {
		s.Stops[i].Caption, s.Stops[i].Instead = told.Caption, told.Instead
		if stop <= len(s.Grounds) {
			s.Grounds[i] = s.Grounds[stop-1]
		}
	}
	return &s
}

// hold returns how long a caption is shown.
func hold(caption string) int {
	return max(leastHold, min(lookHold+holdPerRune*utf8.RuneCountInString(caption), mostHold))
}

// groundsHold returns how much longer a stop is shown for the lines and the note below its caption.
func groundsHold(s *slide.Story, stop int) int {
	const perLine = 150
	if stop >= len(s.Grounds) {
		return 0
	}
	g := s.Grounds[stop]
	return perLine*len(g.Lines) + min(holdPerRune*utf8.RuneCountInString(g.Remark), mostHold)
}

// director moves the camera through an animation. Each frame depends on the way there, so this is done on one core.
type director struct {
	camera *slide.Camera
	yield  func(shot) bool
	ended  bool // No more shots are wanted.
	part   int
	now    int64
}

// move goes to the next stop, with a frame for every instant on the way.
func (d *director) move() {
	d.camera.Step()
	micros := int64(frameMicros)
	if _, planned := d.camera.Player.Played(); !planned {
		micros /= 2
	}
	for frame := 1; !d.ended; frame++ {
		d.camera.Glide(float32(frame) / glideFrames)
		if d.now += micros; !d.camera.Player.Tick(d.now) && frame >= glideFrames {
			return
		}
		d.shoot(frameDelay)
	}
}

// shoot hands on what the camera sees.
func (d *director) shoot(delay int) {
	d.ended = d.ended || !d.yield(shot{kept(d.camera.Frame()), delay, d.part})
}
