package place

import (
	"fmt"
	"net/url"
	"strconv"
	"strings"

	"tabletop/internal/teaching/course"
	"tabletop/wasm/internal/intent"
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/screen"
)

// Parse reads a fragment. It leaves out any field that it cannot read, and adds a sentence about that field to
// problems.
func Parse(fragment string) (p Place, problems []string) {
	r := reader{fields: fieldsOf(fragment), problems: []string{}}
	p = Place{Open: r.run(), Screen: r.screen(), Lesson: r.lesson(), Drill: r.drill(), Choice: r.choice(), Seek: r.position("at")}
	switch fragment {
	case Front:
		p.Screen.Kind = screen.Front
	case Results:
		p.Screen.Kind = screen.Results
	}
	if stop := r.fields.Get("stop"); stop != "" && !r.fields.Has("at") {
		const advice = "stop=%.80s: a link has no such field. Go to the stop, and press Y to copy its link"
		r.problems = append(r.problems, fmt.Sprintf(advice, stop))
	}
	return p, r.problems
}

// fieldsOf splits a fragment into fields as a browser does. url.ParseQuery would reject the semicolons in the field
// "acts".
func fieldsOf(fragment string) url.Values {
	fields := url.Values{}
	for field := range strings.SplitSeq(strings.TrimPrefix(fragment, "#"), "&") {
		name, value, _ := strings.Cut(field, "=")
		if plain, err := url.QueryUnescape(value); err == nil {
			value = plain
		}
		fields.Add(name, value)
	}
	return fields
}

type reader struct {
	fields   url.Values
	problems []string
}

func (r *reader) refuse(name, value, expected string) {
	r.problems = append(r.problems, fmt.Sprintf("%s=%.80s: %s expected", name, value, expected))
}

func (r *reader) list(name string, separator rune) []string {
	return strings.FieldsFunc(r.fields.Get(name), func(c rune) bool { return c == separator })
}

// number reads a field as a positive integer that fits in the given bits. It returns 0 if the field is missing or
// invalid.
func (r *reader) number(name string, bits int) uint64 {
	text := r.fields.Get(name)
	n, err := strconv.ParseUint(text, 10, bits)
	if text != "" && (err != nil || n == 0) {
		r.refuse(name, text, fmt.Sprintf("a whole number from 1 to %d is", uint64(1)<<bits-1))
		return 0
	}
	return n
}

func (r *reader) choice() Choice {
	c := Choice{Part: int(r.number("part", 16))}
	if text := r.fields.Get("stops"); text != "" {
		stops, err := course.ParseStops(text)
		if err != nil {
			r.refuse("stops", text, "rising numbers or ranges, such as 2-5,8, are")
		}
		c.Stops = stops
	}
	switch theme := r.fields.Get("theme"); theme {
	case "", "dark", "light":
		c.Theme = theme
	default:
		r.refuse("theme", theme, "dark or light is")
	}
	return c
}

func (r *reader) run() intent.Opening {
	f := r.fields
	x := intent.Opening{
		Scene:   f.Get("scene"),
		Variant: f.Get("variant"),
		Seed:    intent.Word(f.Get("seed")),
		Beside:  f.Get("beside"),
		File:    f.Get("file"),
		Acts:    r.acts(),
		From:    f.Get("from"),
		Do:      f["do"],
		Until:   f.Get("until"),
		Show:    f.Get("show"),
	}
	x.Settings = map[string]intent.Word{}
	for _, pair := range r.list("set", ',') {
		key, value, _ := strings.Cut(pair, ":")
		x.Settings[key] = intent.Word(value)
	}
	return x
}

func (r *reader) acts() (all []protocol.Act) {
	for _, text := range r.list("acts", ';') {
		number, command, _ := strings.Cut(text, ":")
		after, err := strconv.Atoi(number)
		if err != nil || command == "" {
			r.refuse("acts", text, "a number, a colon and a command are")
			return nil
		}
		all = append(all, protocol.Act{After: after, Text: command})
	}
	return all
}

func (r *reader) screen() screen.Screen {
	const seedBits = 53 // A JavaScript number holds this many bits exactly.
	f := r.fields
	dragged, often := f.Get("screen") == string(screen.Race), f.Has("often")
	if f.Has("knob") {
		return screen.Screen{Kind: screen.Knob, Value: f.Get("knob"), Seed: r.number("run", seedBits), Often: often}
	}
	if variant := f.Get("cure"); variant != "" {
		cure := screen.Screen{Kind: screen.Cure, Variant: variant, Dragged: dragged, Often: often}
		cure.Original, cure.Seed = f.Get("side") == "original", r.number("run", seedBits)
		if cure.Outcomes = f.Get("step") == outcomes; !cure.Outcomes {
			cure.Step = max(0, int(r.number("step", 16))-1)
		}
		return cure
	}
	if dragged {
		return screen.Screen{Kind: screen.Race, Far: f.Get("side") == "far", Often: often}
	}
	s := screen.Screen{Incident: int(r.number("incident", 31))}
	if name := f.Get("screen"); name != "" {
		var err error
		if s.Kind, err = screen.ParseKind(name); err != nil {
			r.problems = append(r.problems, err.Error())
		}
	}
	return s
}

func (r *reader) lesson() Lesson {
	f := r.fields
	l := Lesson{
		Tried: r.list("tried", ','), Chosen: f.Get("chosen"), Handle: f.Get("handle"),
		Decided: f.Get("decided"), SawFailure: r.position("seen"), Task: r.position("task"), Faults: f["fault"],
	}
	for _, pair := range r.list("guess", ',') {
		before, after, _ := strings.Cut(pair, ":")
		stop := intent.ParsePosition(before)
		option, isOption := whole(after)
		if stop == nil || !isOption {
			r.refuse("guess", pair, "a stop, a colon and an option are")
			break
		}
		l.Guesses = append(l.Guesses, Guess{Stop: stop, Option: option})
	}
	return l
}

func (r *reader) drill() Drill {
	f := r.fields
	d := Drill{Answer: intent.Answer{Cause: f.Get("cause"), Node: f.Get("node"), Change: f.Get("change")}}
	for _, text := range r.list("checks", ',') {
		stop, ok := whole(text)
		if !ok {
			r.refuse("checks", text, "the number of a check is")
			break
		}
		d.Checks = append(d.Checks, stop)
	}
	return d
}

func (r *reader) position(name string) intent.Position {
	text := r.fields.Get(name)
	at := intent.ParsePosition(text)
	if at == nil && text != "" {
		r.refuse(name, text, "a stop number or name, e and an event number, or seconds such as 12.345s are")
	}
	return at
}

func whole(text string) (int, bool) {
	n, err := strconv.ParseUint(text, 10, strconv.IntSize-1)
	return int(n), err == nil
}
