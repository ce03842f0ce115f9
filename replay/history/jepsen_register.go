package history

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"tabletop/engine/check"
	"tabletop/replay/internal/read/edn"
)

// jepsenRegister is the key of a test that has but one.
const jepsenRegister = "register"

// layout is how a test wraps the values of its registers: [key value] with jepsen.independent, [version value] in the tests of
// etcd, or [key [version value]].
type layout struct{ keyed, versioned bool }

// registerCall is a call as a register's model sees it.
type registerCall struct {
	verb, key string
	version   edn.Value
	// values are those written, or the old and the new one of a cas. Of a read they are the call's and then the answer's.
	values []edn.Value
}

// registerCalls returns what the calls do to registers. Other workloads use :read and :write too, for sets and transactions, so all
// calls must fit one layout. If they do not, it returns nil and the first call that the best layout does not fit.
func registerCalls(calls []jepsenCall) (all []registerCall, misfit int) {
	values := decoder{}
	for _, l := range []layout{{true, true}, {true, false}, {false, true}, {false, false}} {
		all = all[:0]
		for _, c := range calls {
			r, ok := l.read(c, values)
			if !ok {
				break
			}
			all = append(all, r)
		}
		fit := len(all)
		if fit == len(calls) {
			fit = min(firstForeignRead(all), firstLookup(all))
		}
		if fit == len(calls) {
			return all, 0
		}
		misfit = max(misfit, fit)
	}
	return nil, misfit
}

// firstForeignRead returns the place of the first read of a collection that nothing writes, or len(all).
func firstForeignRead(all []registerCall) int {
	written := map[string]bool{}
	for _, r := range all {
		if r.verb != "read" {
			written[r.values[len(r.values)-1].Text] = true
		}
	}
	for i, r := range all {
		for _, v := range r.values {
			if r.verb == "read" && v.Collection && !written[v.Text] {
				return i
			}
		}
	}
	return len(all)
}

// firstLookup returns the place of the first read if the reads ask whether a value is there, as in the dirty-read tests, or len(all).
// Knossos fills a register's answers into its calls, so only a history with neither a cas nor a read invoked with nil is in doubt.
func firstLookup(all []registerCall) int {
	first := slices.IndexFunc(all, func(r registerCall) bool { return r.verb == "read" })
	ofRegister := func(r registerCall) bool { return r.verb == "cas" || r.verb == "read" && r.values[0].IsNil() }
	if first < 0 || slices.ContainsFunc(all, ofRegister) {
		return len(all)
	}
	return first
}

// read takes the values from the end of a call if that succeeded and has any, as knossos does.
func (l layout) read(c jepsenCall, values decoder) (registerCall, bool) {
	r, ok := l.unwrap(c.call, values)
	if !ok || !c.call.ofRegister() || !r.version.IsNil() { // no call knows its version
		return r, false
	}
	if c.end.outcome != ":ok" {
		return r, true
	}
	if c.end.value == "" || c.end.value == "nil" {
		if r.verb == "read" {
			r.values = append(r.values, edn.Value{Text: "nil"})
		}
		return r, true
	}
	c.end.key = c.call.key
	end, ok := l.unwrap(c.end, values)
	if r.verb == "read" {
		end.values = append(r.values, end.values...)
	}
	return end, ok && end.key == r.key
}

func (l layout) unwrap(e jepsenEvent, values decoder) (registerCall, bool) {
	r := registerCall{verb: strings.TrimPrefix(e.function, ":"), key: cmp.Or(e.key, jepsenRegister), version: edn.Value{Text: "nil"}}
	v, ok := values.decode(cmp.Or(e.value, "nil"))
	if l.keyed {
		if len(v.Items) != 2 || v.Items[0].IsNil() {
			return r, false
		}
		r.key, v = v.Items[0].Text, v.Items[1]
	}
	if l.versioned && (r.verb != "read" || !v.IsNil()) {
		if len(v.Items) != 2 {
			return r, false
		}
		r.version, v = v.Items[0], v.Items[1]
		if _, isNumber := r.versionNumber(); !isNumber && !r.version.IsNil() {
			return r, false
		}
	}
	if r.values = []edn.Value{v}; r.verb == "cas" {
		r.values, ok = v.Items, len(v.Items) == 2
	}
	for _, v := range r.values {
		ok = ok && len(v.Items) != 2 // a pair may as well be a key or a version with a value
	}
	return r, ok
}

func (r registerCall) versionNumber() (int64, bool) {
	n, err := strconv.ParseInt(r.version.Text, 10, 64)
	return n, err == nil
}

// words returns the call as a trace has it, and its result if it succeeded.
func (r registerCall) words() (text, result string) {
	text = r.verb + " " + escape(r.key)
	switch last := r.values[len(r.values)-1]; {
	case r.verb == "write":
		text, result = text+" "+valueArgument(last), "OK"
	case r.verb == "cas":
		text, result = text+" "+valueArgument(r.values[0])+" "+valueArgument(last), "applied"
	case last.IsNil():
		result = check.NilRead
	default:
		result = last.Text
	}
	if n, ok := r.versionNumber(); ok {
		result = check.WithVersion(result, n)
	}
	return text, result
}

func valueArgument(v edn.Value) string {
	if v.IsNil() {
		return argument(absent)
	}
	return argument(v.Text)
}

// decoder decodes each text once, since a test has few values and each layout asks again.
type decoder map[string]edn.Value

func (d decoder) decode(text string) (edn.Value, bool) {
	v, ok := d[text]
	if !ok {
		v, _ = edn.Decode(text) // what is not EDN has no Text, and fits no layout
		d[text] = v
	}
	return v, v.Text != ""
}
