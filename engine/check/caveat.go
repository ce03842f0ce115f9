package check

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"tabletop/engine/trace"
	"tabletop/engine/trace/label"
)

// CaveatKind says how a caveat affects the verdict.
type CaveatKind string

// The first five kinds say why a verdict is unknown. The others are assumptions of a verdict.
const (
	UncheckedOperation CaveatKind = "unchecked-operation"
	UncheckedAnswer    CaveatKind = "unchecked-answer"
	SearchLimit        CaveatKind = "search-limit"
	UnreadLine         CaveatKind = "unread-line"
	NothingToCheck     CaveatKind = "nothing-to-check"
	InitialValue       CaveatKind = "initial-value"
	NoOtherWriter      CaveatKind = "no-other-writer"
	NamedKeysOnly      CaveatKind = "named-keys-only"
	TableOperation     CaveatKind = "table-operation"
	nilReadPasses      CaveatKind = "nil-read"
	// MissingField assumes that an operation got no answer if its line in a history file lacks "ok" or "time". Package
	// replay reports this kind, because a trace does not hold those lines.
	MissingField CaveatKind = "missing-field"
	// ResultDiffers warns that Jepsen's own verdict, in the results.edn beside a history, disagrees with ours. Package
	// replay reports this kind.
	ResultDiffers CaveatKind = "result-differs"
)

// These kinds distinguish the assumptions about a register's initial value. Each has its own text, but callers see all
// of them as InitialValue.
const (
	startsAsZero      CaveatKind = "starts as 0"
	startsAsNilOrZero CaveatKind = "starts as nil or 0"
	startsAsNil       CaveatKind = "starts as nil"
)

// otherWorkload is the caveat for operations of a Jepsen test that does not use registers. Callers see it as
// UncheckedOperation, with a text that lists the Jepsen operations that can be checked.
const otherWorkload CaveatKind = "other workload"

// Caveat is an assumption on which the linearizability verdict depends, or a reason why there is no verdict.
type Caveat struct {
	Kind CaveatKind `json:"kind"`
	Text string     `json:"text"`
	// Events are the Invoke events of the operations concerned, or the notes that represent unreadable lines.
	Events []trace.EventID `json:"events"`
}

// String returns the text and the first few events.
func (c Caveat) String() string {
	var places []string
	for _, e := range c.Events {
		places = append(places, "event "+strconv.Itoa(int(e)))
	}
	return c.At(places)
}

// At returns the caveat's text followed by the first few of the given places. It is like String, for a caller that can
// cite files and lines instead of events.
func (c Caveat) At(places []string) string { return c.Text + " (" + firstFew(places) + ")" }

func firstFew(items []string) string {
	const most = 3
	if len(items) <= most {
		return strings.Join(items, ", ")
	}
	return fmt.Sprintf("%s and %d more", strings.Join(items[:most], ", "), len(items)-most)
}

// caveats returns the caveats on a verdict. Operations with the same caveat share one entry, so that the caveats of a
// long history do not hide the verdict.
func caveats(verdict *bool, histories []checkedHistory) (all []Caveat) {
	about := map[CaveatKind][]trace.Operation{}
	for _, h := range histories {
		h.explain(verdict, func(kind CaveatKind, i int) { about[kind] = append(about[kind], h.operations[i]) })
	}
	if verdict == nil && len(about) == 0 {
		for _, h := range histories {
			about[NothingToCheck] = append(about[NothingToCheck], h.operations...)
		}
		about[NothingToCheck] = slices.DeleteFunc(about[NothingToCheck],
			func(o trace.Operation) bool { return o.Verb == startVerb })
	}
	for _, form := range []struct {
		kind CaveatKind
		text string
	}{
		{UncheckedOperation,
			"not checked, and could change the verdict: %s; the checked forms are read K, get K, write K = V, " +
				"put K = V, cas K OLD NEW, key K, create T, open T, rename T U and delete T"},
		{otherWorkload, "not checked, and could change the verdict: %s; of Jepsen's operations only :read, " +
			":write and :cas of a register are checked"},
		{UncheckedAnswer, "the answer is missing or not understood, and could change the verdict: %s"},
		{SearchLimit, "the search reached its limit on the key of %s"},
		{UnreadLine, "a line could not be read, and could change the verdict: %s"},
		{NothingToCheck, "nothing to check: there are only unanswered reads, refusals or table operations, " +
			"which include write K V where no key is read: %s"},
		{InitialValue, "assuming that the key or table existed before the history began: %s"},
		{startsAsZero, "assuming that the register started as 0, as in knossos's own tests, and not as nil: %s"},
		{startsAsNilOrZero, "assuming that the register started as nil or 0, and that the history is complete; " +
			"another start would explain %s"},
		{startsAsNil, "assuming that the key started absent, as in Maelstrom, and that the history is complete; " +
			"another start would explain %s"},
		{nilReadPasses, "assuming, as knossos does, that a read of nil is right whatever the register holds; " +
			"if nil means absent, a write was lost: %s"},
		{NoOtherWriter, "assuming that no client outside the history wrote while it ran: " +
			"nothing in it writes the value returned by %s"},
		{NamedKeysOnly, "assuming that an unchecked operation touches no key but those it names: %s"},
		{TableOperation, "assuming right answers to table operations, which are not checked: %s"},
	} {
		c := Caveat{Kind: form.kind}
		switch c.Kind {
		case startsAsZero, startsAsNilOrZero, startsAsNil:
			c.Kind = InitialValue
		case otherWorkload:
			c.Kind = UncheckedOperation
		}
		var texts []string
		seen := map[string]bool{}
		for _, o := range about[form.kind] {
			c.Events = append(c.Events, o.Invoke)
			if !seen[o.Op] {
				seen[o.Op] = true
				texts = append(texts, quoteShort(o.Op))
			}
		}
		if len(texts) > 0 {
			c.Text = fmt.Sprintf(form.text, firstFew(texts))
			all = append(all, c)
		}
	}
	return all
}

func quoteShort(text string) string {
	const most = 40
	if text == "" {
		return "an unknown operation"
	}
	if runes := []rune(text); len(runes) > most {
		text = string(runes[:most]) + "…"
	}
	return strconv.Quote(text)
}

// explain calls add for each operation that needs a caveat, given the verdict.
func (h checkedHistory) explain(verdict *bool, add func(kind CaveatKind, operation int)) {
	yes := verdict != nil && *verdict
	for i, a := range h.parsed {
		switch {
		case verdict == nil && h.decisive[i] && isUnread(h.operations[i]):
			add(UnreadLine, i)
		case verdict == nil && h.decisive[i] && ofOtherWorkload(h.operations[i]):
			add(otherWorkload, i)
		case verdict == nil && h.decisive[i] && a.unmodelled():
			add(UncheckedOperation, i)
		case verdict == nil && h.decisive[i]:
			add(UncheckedAnswer, i)
		case verdict != nil && a.unmodelled() && len(arguments(h.operations[i])) > 0:
			add(NamedKeysOnly, i)
		case yes && a.ignored && !label.Verb(h.operations[i].Verb).ChangesMembers(): // Those say nothing about the data.
			add(TableOperation, i)
		}
	}
	switch {
	case verdict == nil:
		for _, part := range h.gaveUp {
			add(SearchLimit, withoutStart(part)[0].operation)
		}
	case yes:
		for _, part := range h.passed {
			for _, a := range lateNilReads(part) {
				add(nilReadPasses, a.operation)
			}
			if isStart(part[0]) {
				if i := slices.IndexFunc(part, needsZero); i >= 0 && !passesFromNil(part) {
					add(startsAsZero, part[i].operation)
				}
			} else if !passesFromEmpty(part) {
				first := slices.IndexFunc(part, func(a action) bool { return a.answer != unknown })
				add(InitialValue, part[max(first, 0)].operation)
			}
		}
	default:
		for _, part := range h.failed {
			if a, ok := explainedByAnotherStart(part); ok && part[0].value == notFound {
				add(startsAsNil, a.operation)
			} else if ok {
				add(startsAsNilOrZero, a.operation)
			}
			written := writtenValues(part)
			for _, a := range part {
				if a.verb == "get" && a.value != notFound && !written[keyValue{a.registers[0], a.value}] {
					add(NoOtherWriter, a.operation)
				}
			}
		}
	}
}
