package narration

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"tabletop/assets/prose"
	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/engine/trace/label"
	"tabletop/engine/trace/service"
)

// mostListed is how many tablets or nodes a sentence names. More are only counted.
const mostListed = 4

func capitalized(text string) string { return strings.ToUpper(text[:1]) + text[1:] }

func inflect(isPlural bool, singular, plural string) string {
	if isPlural {
		return plural
	}
	return singular
}

func (w wording) name(n trace.NodeID) string {
	if n == 0 {
		return ""
	}
	return w.trace.Node(n).Name
}

func (w wording) names(nodes []trace.NodeID) string { return w.namesWith("and", nodes) }

func (w wording) namesWith(conjunction string, nodes []trace.NodeID) string {
	if len(nodes) > mostListed {
		return trace.Counted(len(nodes), "node")
	}
	var names []string
	for _, n := range nodes {
		names = append(names, w.name(n))
	}
	return prose.List(names, conjunction)
}

// groups names the main group, some tablets or some keys.
func (w wording) groups(groups []groupName) string {
	switch {
	case groups[0].isKey():
		return w.keys(groups)
	case !groups[0].isTablet() && w.speaksOfMasters():
		return "the masters"
	case !groups[0].isTablet():
		return "the cluster"
	}
	var numbers, tables []string
	for _, g := range sorting.SortedFunc(slices.Values(groups), compareGroups) {
		numbers, tables = append(numbers, strconv.Itoa(g.number)), appendNew(tables, g.table)
	}
	if len(groups) > mostListed || len(tables) > 1 {
		return trace.Counted(len(groups), "tablet")
	}
	text := inflect(len(groups) > 1, "tablet ", "tablets ") + prose.And(numbers)
	if w.namesTables {
		text += " of " + tables[0]
	}
	return text
}

// groupsThat begins a sentence with the names of some groups, followed by a verb in the matching number.
func (w wording) groupsThat(groups []groupName, singular, plural string) string {
	areMasters := !groups[0].isTablet() && w.speaksOfMasters()
	return capitalized(w.groups(groups)) + " " + inflect(len(groups) > 1 || areMasters, singular, plural)
}

// causeWords holds the singular and the plural phrase for each cause. Faults are in the past tense, so that they stay
// true after a recovery.
var causeWords = map[causeKind][2]string{
	crashed:        {"crashed", "crashed"},
	exited:         {"exited", "exited"},
	paused:         {"was paused", "were paused"},
	wiped:          {"lost its disk", "lost their disks"},
	cutOff:         {"was cut off", "were cut off"},
	deaf:           {"could not receive", "could not receive"},
	awaitedAnswers: {"was waiting for answers instead of sending heartbeats"},
	raisedTerm:     {"deposed the leader with a higher term"},
	notStarted:     {"has not started", "have not started"},
	opening:        {"is still starting", "are still starting"},
	lacksReplica:   {"has no replica", "have no replica"},
	waitedForDisk:  {"was waiting for its disk"},
	steppedDown:    {"stepped down"},
	removed:        {"was removed"},
	handedOver:     {"handed over"},
	restarted:      {"is back", "are back"},
	resumed:        {"is awake again", "are awake again"},
}

// because returns a clause such as ", because ts-2 and ts-3 crashed", or nothing if no cause is known.
func (w wording) because(causes []cause) string {
	var kinds []causeKind
	for _, c := range causes {
		kinds = appendNew(kinds, c.what)
	}
	var clauses []string
	conjunction := "because"
	for _, what := range kinds {
		var nodes []trace.NodeID
		for _, c := range causes {
			if c.what == what {
				nodes = append(nodes, c.node)
			}
		}
		sorting.Sort(nodes)
		switch words := causeWords[what]; what {
		case regainedMajority:
			return ", now that there is a majority"
		case reconnected:
			return ", now that a cut is healed"
		case toldToCampaign:
			return ", because it was told to campaign"
		case reachedNoQuorum:
			return ", because their coordinator could not reach a quorum"
		case slowLink:
			return ", because of a slow link"
		case severed:
			clauses = append(clauses, "the network is cut")
		case restarted, resumed:
			conjunction = "now that"
			fallthrough
		default:
			clauses = append(clauses, w.names(nodes)+" "+inflect(len(nodes) > 1, words[0], words[1]))
		}
	}
	if len(clauses) == 0 {
		return ""
	}
	return ", " + conjunction + " " + prose.And(clauses)
}

// requests names the kinds of request that some outages affect, such as "Reads and writes". It never returns "They",
// which someone who hears the text would take to mean servers.
func (w wording) requests(costs []cost) string {
	var kinds []string
	var tablets []groupName
	for _, c := range costs {
		switch {
		case c.series.Tablet != 0:
			tablets = appendNew(tablets, groupName{table: c.series.Table, number: c.series.Tablet})
		case c.series.Verb == label.Open:
			kinds = appendNew(kinds, "table opens")
		case c.series.Verb.ChangesTable():
			kinds = appendNew(kinds, "table changes")
		case c.series.Reads:
			kinds = appendNew(kinds, "reads")
		default:
			kinds = appendNew(kinds, "writes")
		}
	}
	sorting.Sort(kinds) // The order must not change while the sentence is read.
	if len(tablets) > 0 {
		kinds = append(kinds, "writes to "+w.groups(tablets))
	}
	return capitalized(prose.And(kinds))
}

// cost returns a sentence about what some outages cost. The outages must all be ongoing, or all be over.
func (w wording) cost(costs []cost) string {
	switch {
	case len(costs) == 0:
		return ""
	case costs[0].over:
		return w.requests(costs) + " " + pastCost(costs, "") + "."
	}
	return w.requests(costs) + " " + presentCost(costs) + "."
}

func presentCost(costs []cost) string {
	var states []string
	for _, c := range costs {
		if c.failing {
			states = appendNew(states, "failing")
		} else {
			states = appendNew(states, "waiting")
		}
	}
	sorting.Sort(states)
	return "are " + strings.Join(states, " or ")
}

// pastCost returns a clause such as "stopped for 11 s, and 3 failed". Because follows the first time.
func pastCost(costs []cost, because string) string {
	var sum service.Cost
	occasions := 0
	for _, c := range costs {
		sum, occasions = sum.Plus(c.Cost), max(occasions, c.occasions)
	}
	isUncounted := slices.ContainsFunc(costs, func(c cost) bool { return c.isUncounted })
	if isUncounted {
		sum.Waited = 0
	}
	clauses := append(sum.Clauses(), "")
	text := cmp.Or(clauses[0], "were interrupted")
	if occasions > 1 {
		text += fmt.Sprintf(" on %d occasions", occasions)
	}
	text += because
	// The first time is that of the service, and the second that of one request. With one subject they would contradict each other.
	if len(clauses) > 2 {
		text += inflect(sum.Waited > sum.Stopped, ", while", ", but") + " single requests " + clauses[1]
	}
	if isUncounted {
		return text
	}
	return text + ", and " + sum.Failures()
}

// replicasOf names a server's replicas of some tablets.
func (w wording) replicasOf(server trace.NodeID, tablets []groupName) string {
	return fmt.Sprintf("%s's %s of %s", w.name(server), inflect(len(tablets) > 1, "replica", "replicas"), w.groups(tablets))
}

// timer returns a clause that follows "In 4 min 52 s".
func (w wording) timer(t timer) string {
	replicas := w.name(t.server) + "'s replicas"
	if t.isFirst {
		replicas = "the first of " + replicas
	} else if t.tablet.isTablet() {
		replicas = w.replicasOf(t.server, []groupName{t.tablet})
	}
	switch t.kind {
	case copyTimer:
		return fmt.Sprintf("%s finishes copying %s", w.name(t.server), w.groups([]groupName{t.tablet}))
	case presumedDeadTimer:
		if t.alike > 1 {
			return fmt.Sprintf("%s presumes %d servers dead", w.name(t.master), t.alike)
		}
		return fmt.Sprintf("%s presumes %s dead", w.name(t.master), w.name(t.server))
	case hintsTimer:
		if t.again {
			return w.name(t.server) + " gets more hints"
		}
		return w.name(t.server) + " gets its hints"
	case countedDownTimer:
		return fmt.Sprintf("%s notices that %s is silent", w.name(t.master), w.name(t.server))
	case leavingTimer:
		return "the client stops asking " + w.name(t.server)
	case locationsTimer:
		return "the client forgets who leads the tablets of " + t.table
	case givingUpTimer:
		return "Kudu gives up on " + replicas
	}
	return "Kudu replaces " + replicas
}
