package explore

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"tabletop/assets/prose"
	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/scenes/internal/search"
)

// moment is something that happened in a run, and gets a stop in the story.
type moment struct {
	at            trace.Time // measured from the end of the scene's own script
	conditions    []string
	caption, note string
	points        []string // the stop's subjects, in the syntax of lines "point"
	fails         bool     // this moment is the run's failure
	// exact is true if no event marks the moment. The script then waits until the moment's time, and checks the
	// conditions there.
	exact bool
	// request is the Invoke event of the operation that begins at this moment, or NoEvent.
	request  trace.EventID
	election bool
}

// runSummary describes what happened in the run of one variant.
type runSummary struct {
	given        []bool     // for each step, whether the cluster accepted a command
	commands     []string   // each step's command, with node ids in place of names
	moments      [][]moment // the moments before the first step, and then those after each step
	failed       bool
	failedAt     trace.Time
	outcome      check.Outcome
	linearizable bool
	unchecked    bool // the run has operations, but the checker cannot decide whether they are linearizable
}

// mostElections limits how many of the elections between two commands get a stop of their own.
const mostElections = 2

// observer follows a run, and writes a moment with a caption for each notable event.
type observer struct {
	*storyWriter
	runSummary
	p         *search.Player
	names     []string
	scanned   int
	term      uint32
	elections int
	// idled is true once a stop's note has explained what expires while the cluster is idle.
	idled bool
	asked map[trace.EventID]bool // the Invoke events of the operations that the script's steps began
	// latest has the latest Invoke event for each verb with its targets, such as "get x". A stop's condition can refer
	// only to the latest such operation.
	latest map[string]trace.EventID
}

func (t *storyWriter) observe(p *search.Player, s search.Script) runSummary {
	o := &observer{storyWriter: t, p: p, asked: map[trace.EventID]bool{}, latest: map[string]trace.EventID{}}
	o.moments = [][]moment{nil}
	for _, step := range s.Steps {
		o.runTo(step.At)
		o.give(step)
	}
	if t.target == search.NoLeader {
		p.Finish(s.End, nil)
	}
	o.runTo(s.End)
	o.conclude(s.End)
	operations := trace.Operations(o.record().Snapshot(p.Cluster().Now()))
	verdict := check.Linearizable(operations)
	o.outcome, o.linearizable = check.OutcomeOfOperations(operations), verdict == nil || *verdict
	o.unchecked = verdict == nil && len(operations) > 0
	return o.runSummary
}

func (o *observer) record() *trace.Builder { return o.p.Cluster().Record() }

func (o *observer) now() trace.Time { return o.p.Cluster().Now() - o.p.Start }

func (o *observer) currentMoments() *[]moment { return &o.moments[len(o.moments)-1] }

// last returns the latest moment since the last step, nil for none.
func (o *observer) last() *moment {
	if all := *o.currentMoments(); len(all) > 0 {
		return &all[len(all)-1]
	}
	return nil
}

func (o *observer) add(m moment) *moment {
	m.request = trace.NoEvent
	*o.currentMoments() = append(*o.currentMoments(), m)
	return o.last()
}

func (o *observer) runTo(at trace.Time) {
	// Ignore the error: a run that is too long would have ended the search earlier.
	_ = o.p.Until(o.p.Start+at, func() bool { o.describeNewEvents(); return false })
	failedBefore := o.failed
	failed := o.describeNewEvents()
	if failed && !failedBefore {
		o.last().exact = true
	}
}

// describeNewEvents adds moments for the events since its last call, and reports whether the run has failed.
func (o *observer) describeNewEvents() bool {
	b := o.record()
	for ; o.scanned < b.Len(); o.scanned++ {
		switch e := b.Events()[o.scanned]; {
		case e.Kind == trace.Invoke:
			o.latest[o.subject(b.Text(e.Text))] = trace.EventID(o.scanned)
		case e.Kind == trace.Elected && e.Group == o.p.Cluster().Group() && e.Term > o.term:
			o.term = e.Term
			if e.At >= o.p.Start {
				o.elected(e)
			}
		case e.Kind == trace.Return && e.At >= o.p.Start:
			o.answered(e)
		}
	}
	if !o.failed && o.p.Met() {
		caption := "The condition is met: " + withoutBraces(o.o.Find) + "."
		if o.target == search.WrongAnswer {
			caption = "Two answers contradict each other."
		}
		o.fail(o.add(moment{at: o.now(), conditions: []string{o.o.Find}, caption: caption}))
	}
	return o.failed
}

func (o *observer) fail(m *moment) { o.failed, o.failedAt, m.fails = true, m.at, true }

func (o *observer) elected(e trace.Event) {
	o.elections++
	told := len(slices.DeleteFunc(slices.Clone(*o.currentMoments()), func(m moment) bool { return !m.election }))
	if told < mostElections && !o.failed {
		o.add(moment{at: e.At - o.p.Start, conditions: []string{fmt.Sprintf("elections %d since %s", o.elections, o.begin)},
			caption: "{leader} is elected leader of term {leader.term}.", points: []string{"leader"}, election: true})
	}
}

// subject returns the verb and targets by which a condition names an operation, or "" for an unknown operation.
func (o *observer) subject(operation string) string {
	words := strings.Fields(operation)
	for _, known := range o.system.Operations {
		if len(words) > known.Targets && known.Verb == words[0] {
			return strings.Join(words[:1+known.Targets], " ")
		}
	}
	return ""
}

func (o *observer) answered(e trace.Event) {
	b := o.record()
	wrong := o.target == search.WrongAnswer && !o.failed && o.p.Met()
	if o.failed || e.Cause == trace.NoEvent || !o.asked[e.Cause] && !wrong {
		return
	}
	operation, result := b.Text(b.Events()[e.Cause].Text), b.Text(e.Text)
	m, subject := moment{at: e.At - o.p.Start}, o.subject(operation)
	// Join the result's words with wildcards, so that none of them is parsed as a keyword of the condition.
	condition := "answered " + subject + " " + strings.Join(strings.Fields(result), "*")
	what := "“" + withoutBraces(operation) + "”"
	m.caption = what + " ends without an answer: " + withoutBraces(result) + "."
	short := "It gets no answer: " + withoutBraces(result) + "."
	if e.Peer != 0 {
		server := o.scriptName(b.Info(e.Peer).ID)
		condition += " by " + server
		m.caption = o.captionName(server) + " answers " + what + ": " + withoutBraces(result) + "."
		short = o.captionName(server) + " answers: " + withoutBraces(result) + "."
	}
	if subject == "" || result == "" || o.latest[subject] != e.Cause {
		// Write no stop here, because no condition could wait for this answer. If the answer is wrong,
		// describeNewEvents adds a more general caption.
		return
	}
	m.conditions = []string{condition}
	if sent := o.last(); sent != nil && sent.request == e.Cause {
		*o.currentMoments(), m.caption = (*o.currentMoments())[:len(*o.currentMoments())-1], sent.caption+" "+short
	}
	if wrong {
		m.conditions, m.caption, m.note = append(m.conditions, WrongAnswer), m.caption+" That is wrong.", o.contradiction()
		o.fail(&m)
	}
	o.markAnswer(&m, e)
	o.add(m)
}

// contradiction returns a sentence about the earlier answer that the latest answer contradicts.
func (o *observer) contradiction() string {
	t := o.record().Snapshot(o.p.Cluster().Now())
	id, _, found := contradicting(t, check.Findings(t))
	if !found {
		return ""
	}
	earlier := t.Events[id]
	return fmt.Sprintf("Earlier, “%s” was answered: %s.",
		withoutBraces(t.Text(t.Events[earlier.Cause].Text)), withoutBraces(t.Text(earlier.Text)))
}

// scriptName returns the name or role by which the script refers to a node, or else its id. A stop that uses a role
// still holds when another seed gives the role to another node.
func (o *observer) scriptName(id string) string {
	if i := slices.IndexFunc(o.names, func(name string) bool { return o.p.ID(name) == id }); i >= 0 {
		return o.names[i]
	}
	if leader, err := o.p.Cluster().Resolve("leader"); o.raft && err == nil && o.record().Info(leader).ID == id {
		return "leader"
	}
	return id
}

// captionName returns how a caption refers to a node, given the script's word for it. A role or an assigned name
// becomes a placeholder such as {leader}, and a node id stays plain text.
func (o *observer) captionName(word string) string {
	if word == "leader" || slices.Contains(o.names, word) {
		return "{" + word + "}"
	}
	return withoutBraces(word)
}

// withoutBraces replaces braces by parentheses, so that no part of a text is read as a placeholder.
func withoutBraces(text string) string { return strings.NewReplacer("{", "(", "}", ")").Replace(text) }

// state returns a condition that says that a node's process is in its current state.
func (o *observer) state(word string) string {
	// This cannot fail: the name comes from an accepted command or from the trace.
	id, _ := o.p.Cluster().Resolve(o.p.ID(word))
	return "process " + word + " " + trace.Process(o.record().Node(id).Process.V).String()
}

// trueCondition returns an arbitrary condition that holds now, for a stop that is not about any node.
func (o *observer) trueCondition() string {
	return o.state(o.record().Info(max(1, o.client())).ID)
}

func (o *observer) give(step search.Step) {
	for _, n := range step.Names {
		o.names = append(o.names, n.Name)
	}
	before, unreachable := o.record().Len(), o.unreachable()
	given := o.p.Give(step)
	o.given, o.moments = append(o.given, given), append(o.moments, nil)
	o.commands = append(o.commands, step.Renamed(o.p.ID).Command().String())
	if !given {
		return
	}
	use := o.p.Cluster().Use(step.Verb)
	says := use.Says
	if step.Kind == search.Recovery {
		says = cmp.Or(use.Ended, says)
	}
	if step.ChoosesFirst() {
		says = "{1} is resumed, and turns to {2} first."
	}
	if says == "" {
		says = "“" + step.Verb + " " + step.Args + "” is carried out."
	}
	m := o.add(moment{at: step.At, caption: search.Fill(says, step.Renamed(o.captionName).Values)})
	if idle := o.hints.Idle; idle > 0 && step.At >= idle && step.Kind == search.Fault && !o.idled {
		m.note, o.idled = withoutBraces(o.hints.IdleSays), true
	}
	o.markStep(m, step, unreachable)
	for _, node := range step.Named() {
		m.conditions = append(m.conditions, o.state(node))
	}
	if m.conditions == nil {
		m.conditions = []string{o.trueCondition()}
	}
	for id := before; id < o.record().Len(); id++ {
		if o.record().Events()[id].Kind == trace.Invoke {
			m.request, o.asked[trace.EventID(id)] = trace.EventID(id), true
		}
	}
}

// unanswered returns the latest open operation that a step began and a condition can refer to, or "" if there is none.
func (o *observer) unanswered() string {
	b := o.record()
	for _, op := range slices.Backward(trace.Operations(b.Snapshot(o.p.Cluster().Now()))) {
		text := b.Text(b.Events()[op.Invoke].Text)
		if subject := o.subject(text); op.Open() && o.asked[op.Invoke] && subject != "" && o.latest[subject] == op.Invoke {
			return text
		}
	}
	return ""
}

// conclude adds a statement of how the run ended, unless a moment already describes its failure.
func (o *observer) conclude(end trace.Time) {
	tail := o.target.Tail(o.table.Timeout)
	leaderless := "leaderless " + search.FormatDuration(tail) + " since " + o.quiet
	switch last, unanswered := o.last(), o.unanswered(); {
	case o.failed:
	case o.p.Majority != nil:
		m := o.add(moment{at: end, exact: true, conditions: []string{leaderless},
			caption: "There has been no working leader for " + trace.Duration(tail) + "."})
		var names []string
		for _, id := range o.p.Majority {
			word := o.scriptName(o.record().Info(id).ID)
			names, m.conditions = append(names, o.captionName(word)), append(m.conditions, o.state(word))
		}
		m.note = "Yet " + prose.And(names) + " run and reach each other, and they are a majority."
		id, err := o.p.Cluster().Resolve("leader")
		if err == nil && trace.Process(o.record().Node(id).Process.V) == trace.Running {
			m.conditions = append(m.conditions, "role leader leader")
			m.points = []string{"leader"}
			m.note += " {leader} still believes that it leads, but no majority both hears it and can answer."
		}
		o.fail(m)
	case o.target == search.WrongAnswer && unanswered != "":
		m := o.add(moment{at: end, exact: true,
			conditions: []string{"not answered " + o.subject(unanswered), "not " + WrongAnswer},
			caption:    "No answer is wrong, but “" + withoutBraces(unanswered) + "” has none when the run ends."})
		m.points = o.aboutClientLinks(m, o.unreachable(), "The client cannot reach ", ".")
	case o.target == search.WrongAnswer && last != nil:
		last.conditions, last.caption = append(last.conditions, "not "+WrongAnswer), last.caption+" No answer is wrong."
	case o.target == search.WrongAnswer:
		o.add(moment{conditions: []string{"not " + WrongAnswer}, caption: "No answer is wrong."})
	case o.target == search.NoLeader && last != nil && last.election:
	case o.target == search.NoLeader && o.p.Leaderless(o.p.Start+end-tail) < tail:
		o.add(moment{at: end, exact: true, conditions: []string{"not " + leaderless},
			caption: "This time there is a working leader."})
	default:
		o.add(moment{at: end, exact: true, conditions: []string{o.trueCondition()}, caption: "The run ends here."})
	}
}
