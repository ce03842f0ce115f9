package check

import (
	"slices"
	"strings"
	"unicode"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/engine/trace/label"
	"tabletop/engine/trace/vocab"
)

// anyWrite is the verb of a stand-in: an action that replaces an operation without a model, and may leave any value in
// its key. A violation that remains with the stand-ins in place holds whatever those operations really did.
const anyWrite = "*"

// maxAnyWrites limits the number of stand-ins to save memory. An operation without arguments needs one for every key.
const maxAnyWrites = 200_000

// parseAll returns one action for each operation. It uses the whole history to decide what parse cannot tell from a
// single operation, such as whether a name is a table or a key.
func parseAll(history []trace.Operation) []action {
	parsed := make([]action, len(history))
	for i, o := range history {
		parsed[i] = parse(o)
	}
	return inContext(history, parsed)
}

// inContext does the part of parseAll that needs the whole history. It changes parsed, and returns it.
func inContext(history []trace.Operation, parsed []action) []action {
	used := newUsage()
	for i := range history {
		used.add(&history[i], &parsed[i])
	}
	for i := range history {
		used.reinterpret(&history[i], &parsed[i])
	}
	resolveValues(history, parsed)
	return parsed
}

// usage says which names a history uses as tables, and which as keys.
type usage struct{ tables, keys map[string]bool }

func newUsage() usage { return usage{map[string]bool{}, map[string]bool{}} }

func (u usage) size() int { return len(u.tables) + len(u.keys) }

func (u usage) add(o *trace.Operation, a *action) {
	for _, r := range a.registers {
		if a.family == names {
			u.tables[r] = true
		} else if a.family == values && !mayInsertRows(*o) {
			u.keys[r] = true
		}
	}
}

// reinterpret corrects what parse has made of an operation.
func (u usage) reinterpret(o *trace.Operation, a *action) {
	first, _, _ := strings.Cut(o.Target, " ")
	switch {
	case a.declared:
	case !o.Logged && label.Verb(o.Verb).ChangesMembers(),
		mayInsertRows(*o) && !u.keys[first] && (u.tables[first] || len(u.keys) == 0),
		a.family == unchecked && isTableOperation(*o) && len(u.keys) == 0:
		*a = action{ignored: true}
	case a.family != names || len(u.keys) == 0:
	case a.verb == "delete" && u.keys[first]:
		a.family, a.value = values, notFound
		if a.answer == absent {
			a.verb, a.answer = "get", done
		}
	case slices.ContainsFunc(arguments(*o), func(word string) bool { return u.keys[word] }):
		// The operation was parsed as one on a table, but it names a register's key. Treat it as unchecked, because
		// the model of table names would miss its effect on that register.
		*a = action{}
	}
}

// mayInsertRows reports whether a write has the form of Kudu's "write TABLE ROWS".
func mayInsertRows(o trace.Operation) bool { return o.Verb == "write" && o.Value == "" }

// isTableOperation reports whether an operation is a Kudu or Cassandra request such as list, scan or alter. These
// requests change nothing that the checker follows: neither which table names exist, nor any counter.
func isTableOperation(o trace.Operation) bool {
	switch o.Verb {
	case "list", "alter", "created", "altered", "addcol", "scan", "locate", "add-master", "remove-master":
		return true
	case "CREATE":
		return strings.HasPrefix(o.Target, "KEYSPACE ") || strings.HasPrefix(o.Target, "TABLE ")
	}
	return false
}

// arguments returns every word of an operation that may be a key, also from within "k=1" and "incr(k)".
func arguments(o trace.Operation) []string {
	words := strings.FieldsFunc(o.Op+" "+o.Value, func(r rune) bool {
		return unicode.IsSpace(r) || strings.ContainsRune(`=,;()[]{}<>"'`, r)
	})
	words = append(words[min(1, len(words)):], strings.Fields(o.Target)...)
	for _, word := range words {
		words = append(words, strings.FieldsFunc(word, func(r rune) bool { return r == ':' })...)
	}
	sorting.Sort(words)
	return slices.Compact(words)
}

func (a action) unmodelled() bool { return a.family == unchecked && !a.ignored }

// anyWrites returns the stand-ins for the operations that have no model. An operation gets one for each key that it
// names, or for every key if it has no arguments. The result is false if there would be more than maxAnyWrites.
func anyWrites(history []trace.Operation, parsed []action) (all []action, ok bool) {
	if !slices.ContainsFunc(parsed, action.unmodelled) {
		return nil, true
	}
	var keys []string
	families := map[string][]family{}
	for _, a := range parsed {
		for _, key := range a.registers {
			if families[key] == nil {
				keys = append(keys, key)
			}
			if !slices.Contains(families[key], a.family) {
				families[key] = append(families[key], a.family)
			}
		}
	}
	clock := clockOf(history)
	for i, o := range history {
		if !parsed[i].unmodelled() || onlyReads(o) {
			continue
		}
		call, ret := clock(o)
		if !hasAnswer(o) || o.Attempts > 1 {
			ret = never
		}
		named := arguments(o)
		if len(named) == 0 {
			named = keys
		}
		for _, key := range named {
			for _, f := range families[key] {
				all = append(all,
					action{operation: i, family: f, verb: anyWrite, registers: []string{key}, call: call, ret: ret})
			}
		}
		if len(all) > maxAnyWrites {
			return nil, false
		}
	}
	return all, true
}

func isAnyWrite(a action) bool { return a.verb == anyWrite }

func hasAnswer(o trace.Operation) bool { return !o.Open() && !endless(o.Result) }

// unreadAnswer reports whether a modelled operation in a client history got an answer that its model does not understand.
func unreadAnswer(o trace.Operation, a action) bool {
	if a.family == unchecked || a.answer != unknown || !o.Logged || o.Open() {
		return false
	}
	if a.verb == "get" {
		return o.Result != "TimedOut" && o.Result != vocab.ResultIndefinite
	}
	got := nameAnswer(trace.Operation{Result: o.Result, Logged: true})
	// "Not found" and "already exists" are recognized errors, so they are not reported here. Like any other error, they
	// leave open whether the operation took effect.
	return hasAnswer(o) && got != absent && got != present
}

// uncheckedAnswers returns a flag for each operation, which is true if the checker cannot interpret its answer and that
// answer might be wrong. An operation that is the only one to use its keys is not flagged for lacking a model, because
// some initial value explains whatever it returned.
func uncheckedAnswers(history []trace.Operation, parsed []action) []bool {
	marked := make([]bool, len(history))
	for i, o := range history {
		marked[i] = unreadAnswer(o, parsed[i])
	}
	if !slices.ContainsFunc(parsed, action.unmodelled) {
		return marked
	}
	uses := map[string]int{}
	for i, a := range parsed {
		keys := a.registers
		if a.family == unchecked {
			keys = arguments(history[i])
		}
		for _, key := range keys {
			uses[key]++
		}
	}
	for i, o := range history {
		if parsed[i].unmodelled() && (hasAnswer(o) || isUnread(o)) {
			keys := arguments(o)
			marked[i] = len(keys) == 0 || slices.ContainsFunc(keys, func(key string) bool { return uses[key] > 1 })
		}
	}
	return marked
}
