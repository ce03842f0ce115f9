// Package intent reads what the page or a script asks for. It checks the form of a protocol.Intent, and turns its loosely
// typed fields into the values that the methods of the navigator and the session take.
package intent

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"math"
	"reflect"
	"slices"
	"strings"

	"tabletop/engine/trace"
	"tabletop/wasm/internal/protocol"
)

// maxSafe is the largest whole number that a script can hold exactly.
const maxSafe = 1<<53 - 1

// shape checks one field of an intent and says in words what was expected.
type shape struct {
	words string
	fits  func(v any) bool
}

func scalar(v any) bool {
	switch v.(type) {
	case map[string]any, []any, nil:
		return false
	}
	return true
}

func isText(v any) bool { _, ok := v.(string); return ok }

func isBool(v any) bool { _, ok := v.(bool); return ok }

func finite(v any) bool { _, ok := v.(float64); return ok }

func whole(v any) bool {
	n, ok := v.(float64)
	return ok && n == math.Trunc(n) && math.Abs(n) <= maxSafe
}

func scalars(v any) bool {
	m, ok := v.(map[string]any)
	for _, value := range m {
		ok = ok && scalar(value)
	}
	return ok
}

// records reports whether a value is a list of objects that have the given fields.
func records(v any, fields map[string]func(any) bool) bool {
	list, ok := v.([]any)
	for _, item := range list {
		record, isRecord := item.(map[string]any)
		ok = ok && isRecord
		for name, fits := range fields {
			ok = ok && fits(record[name])
		}
	}
	return ok
}

// shapes says what the fields of an intent must look like, by their declared types.
func shapes() map[string]shape {
	text, number := shape{"text", isText}, shape{"a whole number", whole}
	flag, choice := shape{"true or false", isBool}, shape{"text or a number", scalar}
	amount := shape{"a number", finite}
	files := func(v any) bool {
		list, _ := v.([]any)
		return len(list) > 0 && records(v, map[string]func(any) bool{"name": isText, "text": isText})
	}
	acts := func(v any) bool { return records(v, map[string]func(any) bool{"after": whole, "text": isText}) }
	all := map[string]shape{}
	for field := range reflect.TypeFor[protocol.Intent]().Fields() {
		name := field.Tag.Get("json")
		switch reflect.Zero(field.Type).Interface().(type) {
		case string:
			all[name] = text
		case bool:
			all[name] = flag
		case *int, *trace.Time:
			all[name] = number
		case *float64:
			all[name] = amount
		case nil:
			all[name] = choice
		case map[string]any:
			all[name] = shape{"an object of keys and values", scalars}
		case []protocol.File:
			all[name] = shape{"a list of one or more {name, bytes}", files}
		case []protocol.Act:
			all[name] = shape{"a list of {after, text}", acts}
		}
	}
	return all
}

// Parse reads an intent of one of the given types. Its errors are sentences for whoever wrote the script.
func Parse(source []byte, types []string) (protocol.Intent, error) {
	var fields map[string]any
	err := json.Unmarshal(source, &fields)
	name, named := fields["type"].(string)
	if err != nil || !named {
		return protocol.Intent{}, fmt.Errorf("do: a type is expected: one of %s", strings.Join(commonFirst(types), ", "))
	}
	if !slices.Contains(types, name) {
		return protocol.Intent{}, UnknownType(name, types)
	}
	all := shapes()
	for _, key := range slices.Sorted(maps.Keys(fields)) {
		want, known := all[key]
		if known && fields[key] != nil && !want.fits(fields[key]) {
			return protocol.Intent{}, fmt.Errorf("%s: %s: %s is expected", name, key, want.words)
		}
	}
	var x protocol.Intent
	read := json.NewDecoder(bytes.NewReader(source))
	read.UseNumber() // a seed keeps all its digits until it is judged
	if err := read.Decode(&x); err != nil {
		return protocol.Intent{}, errors.New(name + ": a field has an unexpected form")
	}
	return x, nil
}

// UnknownType returns the error for an intent whose type is none of the given ones.
func UnknownType(name string, types []string) error {
	return fmt.Errorf("do: unknown type %q: one of %s is expected", name, strings.Join(commonFirst(types), ", "))
}

// commonFirst lists the types that scripts use before those of the page's own controls.
func commonFirst(types []string) []string {
	public := []string{"step", "back", "play", "stop", "seek", "open", "set", "command", "select", "branch", "reset"}
	for _, name := range types {
		if !slices.Contains(public, name) {
			public = append(public, name)
		}
	}
	return public
}
