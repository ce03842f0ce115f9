package intent

import (
	"encoding/json"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"

	"tabletop/assets/sorting"
	"tabletop/wasm/internal/protocol"
)

// Intent is a value of one of the types in the table.
type Intent any

// Effect says what an intent leaves as it is.
type Effect uint8

const (
	Moves       Effect = iota // The intent may change the run, or the position in it.
	KeepsStop                 // It looks at the run where that is, so it closes any screen that covers the run.
	KeepsScreen               // It works on any screen.
)

// Home is where an intent has a meaning, in the words of the error that it gets elsewhere.
type Home string

const (
	InLesson  Home = "in a lesson"
	InLiveRun Home = "in a run that you control"
	InDrill   Home = "in a drill"
	InLogs    Home = "in logs"
)

// Request is a decoded intent.
type Request struct {
	Intent  Intent
	Effect  Effect
	Home    Home // empty if every run takes the intent
	Name    string
	Animate bool
}

// Table has every intent by its name.
var Table = newTable()

func newTable() map[string]Request {
	table := map[string]Request{}
	add := func(effect Effect, home Home, intents map[string]Intent) {
		for name, x := range intents {
			table[name] = Request{Intent: x, Effect: effect, Home: home, Name: name}
		}
	}
	add(Moves, "", map[string]Intent{
		"next": Next{}, "previous": Previous{}, "step": Step{}, "back": Back{}, "seek": Seek{}, "play": Play{},
		"next-send": NextSend{}, "reset": Reset{}, "act": Act{}, "command": Command{}, "undo": Undo{}, "branch": Branch{},
		"set": Set{}, "seed": Seed{}, "variant": Variant{}, "beside": Beside{}, "screen": Screen{}, "leave": Leave{},
		"open": Open{}, "address": Address{}, "rehearse": Rehearse{}, "part": Part{}, "learn": Learn{},
	})
	add(KeepsStop, "", map[string]Intent{
		"again": Again{}, "scrub": Scrub{}, "inspect": Inspect{}, "show": Show{}, "marks": Marks{}, "zoom": Zoom{}, "unit": Unit{},
	})
	add(KeepsScreen, "", map[string]Intent{
		"stop": Stop{}, "speed": Speed{}, "faster": Faster{}, "slower": Slower{}, "select": Select{}, "belief": Belief{},
		"point": Point{}, "hint": Hint{}, "motion": Motion{}, "layout": Layout{}, "offer": Offer{}, "course": Course{},
		"keep-logs": KeepLogs{}, "list-changes": ListChanges{}, "counted": Counted{}, "theme": Theme{},
	})
	add(Moves, InLesson, map[string]Intent{
		"guess": Guess{}, "attempt": Attempt{}, "solve": Solve{}, "decide": Decide{}, "order": Order{}, "try": Try{},
		"knob": Knob{}, "cure": Cure{}, "drag": Drag{}, "often": Often{},
	})
	add(Moves, InLiveRun, map[string]Intent{
		"lesson": Lesson{}, "hold": Hold{}, "reorder": Reorder{}, "race": Race{}, "repair": Repair{}, "retry": Retry{},
		"what-if": WhatIf{}, "new-cluster": NewCluster{}, "add-node": AddNode{}, "add-server": AddServer{},
	})
	add(Moves, InDrill, map[string]Intent{"check": Check{}, "choose": Choose{}, "answer": Answer{}, "reveal": Reveal{}})
	add(Moves, InLogs, map[string]Intent{
		"watch": Watch{}, "summary": Summary{}, "edit-stop": EditStop{}, "drop-stop": DropStop{}, "restore-stops": RestoreStops{},
	})
	return table
}

// Of returns the request for an intent that the program gives itself.
func Of(x Intent) Request {
	for _, r := range Table {
		if reflect.TypeOf(r.Intent) == reflect.TypeOf(x) {
			r.Intent = x
			return r
		}
	}
	panic(fmt.Sprintf("intent: %T is not in the table", x))
}

// Decode reads an intent. Its errors are sentences for whoever wrote the script.
func Decode(source []byte) (Request, error) {
	var fields map[string]json.RawMessage
	var name string
	if json.Unmarshal(source, &fields) != nil || json.Unmarshal(fields["type"], &name) != nil {
		return Request{}, fmt.Errorf("do: a type is expected: one of %s", names())
	}
	r, known := Table[name]
	if !known {
		return r, fmt.Errorf("do: unknown type %q: one of %s is expected", name, names())
	}
	if name == "screen" {
		r = meaningOfScreen(fields)
	}
	x := reflect.New(reflect.TypeOf(r.Intent)).Elem()
	err := decodeField(fields, `json:"animate"`, &r.Animate)
	for _, f := range reflect.VisibleFields(x.Type()) {
		if err == nil && !f.Anonymous {
			err = decodeField(fields, f.Tag, x.FieldByIndex(f.Index).Addr().Interface())
		}
	}
	if err != nil {
		return r, fmt.Errorf("%s: %w", name, err)
	}
	r.Intent = x.Interface()
	return r, nil
}

// meaningOfScreen returns the intent whose fields the named screen takes, so that no field of Screen has two meanings.
func meaningOfScreen(fields map[string]json.RawMessage) Request {
	switch string(fields["screen"]) {
	case `"knob"`:
		return Table["knob"]
	case `"cure"`:
		return Table["cure"]
	case `"incident"`:
		return Table["summary"]
	case `"watch"`:
		if fields["step"] != nil {
			return Table["watch"]
		}
	}
	return Table["screen"]
}

func decodeField(fields map[string]json.RawMessage, tag reflect.StructTag, into any) error {
	key := tag.Get("json")
	if text := fields[key]; text == nil || string(text) == "null" {
		if need := tag.Get("need"); need != "" {
			return fmt.Errorf("%s is missing: %s is expected", key, need)
		}
		return nil
	}
	err := json.Unmarshal(fields[key], into)
	files, isFiles := into.(*[]protocol.File)
	acts, isActs := into.(*[]protocol.Act)
	lacksFile := isFiles && (len(*files) == 0 || slices.Contains(*files, protocol.File{}))
	if err != nil || lacksFile || isActs && slices.ContainsFunc(*acts, func(a protocol.Act) bool { return a.Text == "" }) {
		return fmt.Errorf("%s: %s is expected", key, form(into))
	}
	return nil
}

// form says in words what a field must look like.
func form(field any) string {
	switch field.(type) {
	case *string:
		return "text"
	case *Word:
		return "text or a number"
	case *bool:
		return "true or false"
	case *float64, **float64:
		return "a number"
	case *[]string:
		return "a list of texts"
	case *[]protocol.File:
		return "a list of one or more {name, bytes}"
	case *[]protocol.Act:
		return "a list of {after, text}"
	case *map[string]Word, *map[string]string, **protocol.Job:
		return "an object of keys and values"
	}
	return "a whole number"
}

// names lists the intents that scripts use before those of the page's own controls.
func names() string {
	all := []string{"step", "back", "play", "stop", "seek", "open", "set", "command", "select", "branch", "reset"}
	others := slices.DeleteFunc(sorting.Sorted(maps.Keys(Table)), func(name string) bool { return slices.Contains(all, name) })
	return strings.Join(append(all, others...), ", ")
}
