package timeline

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"tabletop/engine/trace"
	"tabletop/engine/trace/fault"
	"tabletop/engine/trace/label"
	"tabletop/engine/trace/service"
	"tabletop/render/view/internal/parts/paint"
)

// nameOf returns the label at the left of a row. For a tablet's row, the caller adds the tablet's number after it.
func (t *Timeline) nameOf(r row) string {
	// If a workload is running, all other requests were made by the user, so their rows say "your". Without a workload
	// they may come from a lesson's script.
	whose := ""
	if t.rows[0].Routine {
		whose = "your "
	}
	const longestName = 12
	isOtherClients := func(other row) bool { return other.Verb == r.Verb && other.Client != r.Client }
	isOtherTables := func(other row) bool { return other.Tablet != 0 && other.Table != r.Table }
	switch {
	case r.name != "":
		return r.name
	case r.Tablet != 0 && slices.ContainsFunc(t.rows, isOtherTables):
		return paint.Clip(r.Table, longestName)
	case r.Tablet != 0:
		return "write to"
	case r.Routine && slices.ContainsFunc(t.rows, isOtherClients):
		return paint.Clip(t.run.Trace.Node(r.Client).Name, longestName) + " " + string(r.Verb)
	case r.Verb == label.Open, r.Verb == label.Create:
		return string(r.Verb) + " table"
	case r.Verb == label.CompareAndSet:
		return "writes"
	case r.Routine:
		return string(r.Verb)
	case r.Reads:
		return whose + "reads"
	}
	return whose + "writes"
}

// menuWords maps a command's verb to the name that the page's menus use for it, where the two differ.
var menuWords = map[string]string{
	fault.Isolate:   "cut off",
	fault.Split:     "cut off",
	fault.Partition: "cut",
	fault.HealLink:  "heal",
	"workload":      "keep writing",
	"stop-workload": "stop writing",
}

// mostOperands lists the commands whose further arguments are options without a value, as in "workload x steady".
var mostOperands = map[string]int{"workload": 1}

// words returns an action's command without its options.
func (a Action) words() string {
	verb, renamed := menuWords[a.Verb]
	if !renamed {
		verb = strings.ReplaceAll(a.Verb, "-", " ")
	}
	isOption := func(arg string) bool { return strings.ContainsRune(arg, '=') }
	args := slices.DeleteFunc(slices.Clone(a.Args), isOption)
	if operands, isLimited := mostOperands[a.Verb]; isLimited {
		args = args[:min(len(args), operands)]
	}
	return strings.Join(append([]string{verb}, args...), " ")
}

// wordsOfActions returns alternative texts, the longest first, for one label that covers several closely spaced actions.
func wordsOfActions(actions []Action) []string {
	const mostLetters, mostNamed = 26, 3
	counted := trace.Counted(len(actions), "action")
	isOfOtherSort := func(a Action) bool { return a.repairs() != actions[0].repairs() }
	isMixed := slices.ContainsFunc(actions, isOfOtherSort)
	if actions[0].repairs() && !isMixed {
		counted = "repair"
	}
	actions = joinedByVerb(actions)
	if len(actions) > mostNamed || isMixed {
		return []string{counted}
	}
	var named []string
	for _, action := range actions {
		named = append(named, paint.Clip(action.words(), mostLetters))
	}
	if len(actions) == 1 && !actions[0].repairs() && len(actions[0].Args) <= 1 { // "1 action" would say nothing.
		return named
	}
	return []string{strings.Join(named, ", "), counted}
}

// repairs reports whether an action ends a fault.
func (a Action) repairs() bool {
	return slices.Contains([]string{fault.Resume, fault.Restart, fault.Heal, fault.HealLink, fault.Unclog}, a.Verb)
}

// joinedByVerb makes one action of several that do the same to different nodes, as in "crash M1 M2 M3".
func joinedByVerb(actions []Action) (joined []Action) {
	for _, action := range actions {
		last := len(joined) - 1
		if last >= 0 && joined[last].continuesWith(action) {
			joined[last].Args = slices.Concat(joined[last].Args, action.Args)
		} else {
			joined = append(joined, action)
		}
	}
	return joined
}

func (a Action) continuesWith(next Action) bool {
	verb := fault.Named(a.Verb)
	return a.Verb == next.Verb && verb != nil && verb.Target == fault.Process
}

// troubleWords returns the wordings for what a disturbance has cost, the longest first.
func troubleWords(c service.Cost) (all []string) {
	clauses := c.Clauses()
	if c.Failed > 0 {
		clauses = slices.Insert(clauses, 0, c.Failures())
	}
	for n := len(clauses); n > 0; n-- {
		all = append(all, strings.Join(clauses[:n], ", "))
	}
	if c.Failed > 0 {
		return append(all, "✗")
	}
	return append(all, lengthOf(c))
}

// lengthOf returns the first time that a cost's words give, or "".
func lengthOf(c service.Cost) string {
	if length := cmp.Or(c.Stopped, c.Waited); length > 0 {
		return service.Figure(length)
	}
	return ""
}

// clock formats a time to a tenth of a second, so that the clock visibly advances in slow motion.
func clock(at trace.Time) string {
	return fmt.Sprintf("%d:%02d.%d", at/(60*second), at/second%60, at%second/(second/10))
}

// Sentences describes each row for somebody who cannot see it.
func (t *Timeline) Sentences() []string {
	const mostListed = 5
	sentences := []string{}
	for _, r := range t.rows {
		name := t.nameOf(r)
		if r.Tablet != 0 {
			name = fmt.Sprintf("%s tablet %d", name, r.Tablet)
		}
		var parts []string
		unlisted := max(0, len(r.troubles)-mostListed)
		if unlisted > 0 {
			parts = append(parts, fmt.Sprintf("%d earlier waits or failures", unlisted))
		}
		for _, trouble := range r.troubles[unlisted:] {
			parts = append(parts, troubleWords(trouble.Cost)[0]+" from "+clock(trouble.From))
		}
		for _, request := range r.wrong[max(0, len(r.wrong)-mostListed):] {
			parts = append(parts, "a wrong answer at "+clock(request.Return))
		}
		if len(parts) == 0 {
			parts = []string{"none waited or failed"}
		}
		sentences = append(sentences, name+": "+strings.Join(parts, ", ")+".")
	}
	return sentences
}
