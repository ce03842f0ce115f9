// Package menu builds menus and command-line completions from a system's table of verbs. It reads each verb's usage, so
// a new verb needs no code here or in the page.
package menu

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"tabletop/assets/sorting"
	"tabletop/engine"
	"tabletop/engine/trace"
	"tabletop/engine/trace/fault"
	"tabletop/engine/trace/query"
	"tabletop/scenes"
	"tabletop/wasm/internal/protocol"
)

// Table holds a cluster's verbs, and the position in its run at which menus are built.
type Table struct {
	Offers    []engine.Offer
	Cursor    *trace.Cursor
	Group     trace.GroupID     // the raft group whose roles appear in the labels of nodes
	Challenge *scenes.Challenge // nil unless the scene is a challenge
	// AtTask says that a lesson asks the learner for a move. A server then offers only its common faults, since a request
	// would end the lesson. Alone says that the task's picture has no other server to be cut off from.
	AtTask, Alone bool
	// Adjust may change the label and availability of an action on a node, whose id is empty for the cluster. It can be nil.
	Adjust func(a *protocol.Action, node string)

	// The remaining fields are set only for a live run that is not a challenge.
	Free    bool // whether the user may give any command
	Sandbox bool
	State   query.State     // the cluster's state at the cursor
	Journal []scenes.Action // the actions up to the cursor
}

// These are the submenus that every system has.
const (
	processMenu = "Process"
	linksMenu   = "Links"
	moreMenu    = "More"
)

// parameter is one word of a verb's usage, such as NODE, NODE…, [SCHEMA] or [by=CLIENT].
type parameter struct {
	kind, key string
	optional  bool
	repeats   bool
}

func parameters(usage string) (all []parameter) {
	for word := range strings.FieldsSeq(usage) {
		p := parameter{kind: strings.Trim(word, "[],…"), optional: word[0] == '[', repeats: strings.HasSuffix(word, "…")}
		if key, kind, ok := strings.Cut(p.kind, "="); ok {
			p.key, p.kind = key, kind
		}
		all = append(all, p)
	}
	return all
}

func (p parameter) prefix() string {
	if p.key == "" {
		return ""
	}
	return p.key + "="
}

// isFlag reports whether the parameter is a word that is given or left out, such as [learner].
func (p parameter) isFlag() bool {
	return p.optional && p.key == "" && p.kind == strings.ToLower(p.kind)
}

// accepts reports whether the parameter takes a node of a kind.
func (p parameter) accepts(kind trace.NodeKind) bool {
	return p.kind == "NODE" || p.kind == "SENDER" || p.kind == "RECEIVER" || p.kind == strings.ToUpper(kind.String())
}

// For returns the menu of a target.
func (t Table) For(target protocol.Target) []protocol.Action {
	actions := []protocol.Action{}
	node := t.Cursor.Trace().Lookup(target.Node)
	for _, o := range t.Offers {
		a := protocol.Action{Verb: o.Name, Label: o.Label, Submenu: o.Submenu, Help: o.Help, Args: []protocol.Argument{}}
		if a.Label == "" {
			a.Label, a.Submenu = sentenceCase(o.Name), moreMenu
		}
		params := parameters(o.Usage)
		fixed, applies := t.bind(&a, o.Usage, target)
		if !applies {
			continue
		}
		if o.Unavailable != nil && node != 0 {
			a.Unavailable = o.Unavailable(t.Cursor, node)
		}
		if o.Name == fault.Restart && t.awaitsFirstStart(node) {
			a.Label = "Start"
		}
		if t.Adjust != nil {
			t.Adjust(&a, target.Node)
		}
		for i, p := range params {
			if value, ok := fixed[i]; ok {
				a.Args = append(a.Args, protocol.Argument{Prefix: p.prefix(), Value: value})
				continue
			}
			arg := t.argument(o, p, target.Node)
			offersOption := len(arg.Choices) > 0 && p.kind != "CLIENT" && (fixed[0] == "" || p.isFlag())
			if !p.optional || offersOption {
				a.Args = append(a.Args, arg)
			}
		}
		actions = append(actions, a)
	}
	actions = t.withPartitionHeal(actions, target)
	sorting.SortStableFunc(actions, func(a, b protocol.Action) int { return cmp.Compare(menuOrder(a), menuOrder(b)) })
	return actions
}

func menuOrder(a protocol.Action) int {
	const systemsOwn = 2
	if order, ok := map[string]int{"": 0, processMenu: 1, linksMenu: 3, moreMenu: 4}[a.Submenu]; ok {
		return order
	}
	return systemsOwn
}

// bind returns the argument values that a target supplies, by parameter index, and whether the verb belongs in the
// target's menu.
func (t Table) bind(a *protocol.Action, usage string, target protocol.Target) (map[int]string, bool) {
	tr, params := t.Cursor.Trace(), parameters(usage)
	node := tr.Lookup(target.Node)
	client := slices.IndexFunc(params, func(p parameter) bool { return p.kind == "CLIENT" })
	switch {
	case strings.HasPrefix(usage, "SENDER RECEIVER"):
		if target.Message < 1 || target.Message > len(tr.Events) || !tr.Events[target.Message-1].Kind.IsSend() {
			return nil, false
		}
		return t.bindMessage(a, params, trace.EventID(target.Message-1)), true
	case strings.HasPrefix(usage, "NODE NODE"):
		if target.Peer != "" {
			return map[int]string{0: target.Node, 1: target.Peer}, true
		}
		a.Submenu = linksMenu
		return map[int]string{0: target.Node}, node != 0
	case target.Peer != "" || target.Message != 0:
		return nil, false
	case len(params) > 0 && slices.ContainsFunc(tr.Nodes(), func(n trace.Node) bool { return params[0].accepts(n.Kind) }):
		if node != 0 && tr.Node(node).Kind == trace.Client {
			a.Submenu = processMenu
		}
		return map[int]string{0: target.Node}, node != 0 && params[0].accepts(tr.Node(node).Kind)
	case client >= 0:
		return map[int]string{client: target.Node}, node != 0 && tr.Node(node).Kind == trace.Client
	}
	return nil, node == 0
}

func (t Table) bindMessage(a *protocol.Action, params []parameter, send trace.EventID) map[int]string {
	tr := t.Cursor.Trace()
	e, nth := tr.Events[send], 0
	a.Unavailable = "not in flight at this instant"
	for _, f := range t.Cursor.Flights() {
		other := tr.Events[f.Send]
		isAlike := other.Node == e.Node && other.Peer == e.Peer && other.Text == e.Text
		if isAlike && f.Send <= send {
			nth++
		}
		if f.Send != send {
			continue
		}
		a.Unavailable = ""
		if f.Arrive != trace.NoEvent && slices.Contains(params, parameter{kind: "DURATION"}) {
			a.Unavailable = "it has arrived already"
		}
	}
	values := map[string]string{"SENDER": tr.Node(e.Node).ID, "RECEIVER": tr.Node(e.Peer).ID, "LABEL": tr.Text(e.Text), "N": ""}
	if nth > 1 {
		values["N"] = strconv.Itoa(nth)
	}
	fixed := map[int]string{}
	for i, p := range params {
		if value, ok := values[p.kind]; ok {
			fixed[i] = value
		}
	}
	return fixed
}

// defaultNodeLabels says which node a verb picks if its optional node argument is left out, by the parameter's kind.
var defaultNodeLabels = map[string]string{
	"MASTER": "whichever says that it leads",
	"MEMBER": "the first that is not down",
}

// usualValues are the values that forms suggest, by a parameter's key or kind.
var usualValues = map[string][]string{
	"DURATION": {"500ms", "50ms", "2s"},
	"PERCENT":  {"30%", "10%", "100%"},
	"COUNT":    {"10", "100"},
	"within":   {"5s", "30s"},
}

// argument returns a parameter with the values to offer for it: the nodes that it accepts, apart from except, then the
// verb's own suggestions, and then the usual values.
func (t Table) argument(o engine.Offer, p parameter, except string) protocol.Argument {
	arg := protocol.Argument{
		Label: sentenceCase(cmp.Or(p.key, p.kind)), Prefix: p.prefix(), Optional: p.optional, Choices: []protocol.Choice{},
	}
	if p.isFlag() {
		arg.Closed, arg.Choices = true, []protocol.Choice{{Label: "no"}, {Value: p.kind, Label: "yes"}}
		if o.Suggest != nil && slices.Contains(o.Suggest(t.Cursor, p.kind), p.kind) {
			arg.Value = p.kind
		}
		return arg
	}
	for i, n := range t.Cursor.Trace().Nodes() {
		if p.accepts(n.Kind) && n.ID != except {
			arg.Choices = append(arg.Choices, protocol.Choice{Value: n.ID, Label: t.describe(trace.NodeID(i + 1))})
		}
	}
	noun := strings.Replace(strings.ToLower(p.kind), "member", "node", 1)
	arg.Closed = len(arg.Choices) > 0
	if arg.Closed && p.optional {
		arg.Label = "At " + noun
		arg.Choices = slices.Insert(arg.Choices, 0, protocol.Choice{Label: defaultNodeLabels[p.kind]})
	} else if arg.Closed {
		arg.Label = "Other " + noun
	}
	word := cmp.Or(p.key, p.kind)
	values := usualValues[word]
	if o.Suggest != nil {
		values = append(o.Suggest(t.Cursor, word), values...)
	}
	for i, v := range values {
		if !slices.Contains(values[:i], v) {
			arg.Choices = append(arg.Choices, protocol.Choice{Value: v, Label: v})
		}
	}
	if len(arg.Choices) > 0 {
		arg.Value = arg.Choices[0].Value
	}
	return arg
}

func (t Table) describe(node trace.NodeID) string {
	name, state := t.Cursor.Trace().Node(node).Name, t.Cursor.Node(node)
	if p, ok := state.Process.Get(); ok && trace.Process(p) != trace.Running {
		if query.Absent(t.Cursor.Trace(), trace.Process(p), t.Cursor.Trace().TimeOf(state.Process.Source)) {
			return name + ", not started"
		}
		return name + ", " + trace.Process(p).String()
	}
	if g := state.In(t.Group); g != nil && g.Role.Known() {
		return fmt.Sprintf("%s, %s in term %d", name, trace.Role(g.Role.V), g.Term.V)
	}
	return name
}

func sentenceCase(word string) string {
	return strings.ToUpper(word[:1]) + strings.ToLower(strings.ReplaceAll(word[1:], "-", " "))
}
