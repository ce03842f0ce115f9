package etcd

import (
	"strconv"
	"strings"

	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// The verbs of operations.
const (
	putVerb    = "put"
	getVerb    = "get"
	casVerb    = "cas"
	deleteVerb = "delete"
)

// operation is what a client asks for.
type operation struct {
	verb, key    string
	old, value   string // old is vocab.ResultNotFound for a key that must be absent
	serializable bool
	noRetry      bool // of a read whose leader changes
}

// text returns the operation as a trace has it.
func (o operation) text() string {
	switch {
	case o.verb == putVerb:
		return "put " + o.key + " = " + o.value
	case o.verb == casVerb:
		return "cas " + o.key + " " + o.old + " " + o.value
	case o.serializable:
		return "get " + o.key + " serializable"
	}
	return o.verb + " " + o.key
}

// requestID names a client's operation in the whole cluster.
type requestID struct {
	client trace.NodeID
	number uint64
}

// encode returns the data of a write's log entry. No word of it has a space.
func encode(id requestID, o operation) []byte {
	return []byte(strings.Join([]string{strconv.Itoa(int(id.client)), strconv.FormatUint(id.number, 10), o.verb, o.key, o.old, o.value}, " "))
}

func decode(data []byte) (requestID, operation) {
	words := strings.Split(string(data), " ")
	client, _ := strconv.Atoi(words[0]) // encode has written them
	number, _ := strconv.ParseUint(words[1], 10, 64)
	return requestID{trace.NodeID(client), number}, operation{verb: words[2], key: words[3], old: words[4], value: words[5]}
}

type entryNames struct{}

// NameEntry says what an entry does: "x = 1".
func (entryNames) NameEntry(data []byte) string {
	switch _, o := decode(data); {
	case o.verb == deleteVerb:
		return o.text()
	case o.verb == putVerb:
		return o.key + " = " + o.value
	case o.old == vocab.ResultNotFound:
		return o.key + " = " + o.value + " if absent"
	default:
		return o.key + " = " + o.value + " if " + o.old
	}
}

// store is the state machine.
type store struct {
	values map[string]string
	// done has the writes that were applied. The simulated network can deliver one twice, which etcd's TCP never does.
	done map[requestID]bool
}

func newStore() store { return store{values: map[string]string{}, done: map[requestID]bool{}} }

func (s store) get(key string) string {
	if value, ok := s.values[key]; ok {
		return value
	}
	return vocab.ResultNotFound
}

// apply carries out a write and returns its result, "" for a duplicate.
func (s store) apply(id requestID, o operation) (result string, changed bool) {
	if s.done[id] {
		return "", false
	}
	s.done[id] = true
	switch had := s.get(o.key); {
	case o.verb == casVerb && had != o.old:
		return vocab.ResultNotApplied, false
	case o.verb == deleteVerb && had == vocab.ResultNotFound:
		return had, false
	case o.verb == deleteVerb:
		delete(s.values, o.key)
		return vocab.ResultOK, true
	}
	if s.values[o.key] = o.value; o.verb == casVerb {
		return vocab.ResultApplied, true
	}
	return vocab.ResultOK, true
}
