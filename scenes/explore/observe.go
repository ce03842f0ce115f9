package explore

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/scenes/internal/search"
)

// moment is something in a run that gets a stop.
type moment struct {
	at            trace.Time // since the end of the scene's own script
	conditions    []string
	caption, note string
	points        []string // what the sentences are about, as lines "point" have it
	fails         bool     // the run's failure
	// exact is for what no event marks: the script waits for its time, and then judges.
	exact bool
	// request is the Invoke of the operation that the moment sends, NoEvent for none.
	request  trace.EventID
	election bool
}

// account is what one variant's run did.
type account struct {
	given        []bool     // for each step, whether the cluster took a command
	commands     []string   // those, with the ids of their nodes
	moments      [][]moment // before the first step, and behind each
	failed       bool
	failedAt     trace.Time
	outcome      check.Outcome
	linearizable bool
	unchecked    bool // there were operations, and the checker has no verdict on them
}

// mostElections is how many elections between two commands get a stop.
const mostElections = 2

// observer follows a run, and words what happens.
type observer struct {
	*teller
	account
	p         *search.Player
	names     []string
	scanned   int
	term      uint32
	elections int
	idled     bool                     // the note about a long wait has been given
	asked     map[trace.EventID]bool   // the operations that steps began
	latest    map[string]trace.EventID // by what a condition calls it: a stop can ask only for the latest of these
}

func (t *teller) observe(p *search.Player, s search.Script) account {
	o := &observer{teller: t, p: p, asked: map[trace.EventID]bool{}, latest: map[string]trace.EventID{}}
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
	return o.account
}

func (o *observer) record() *trace.Builder { return o.p.Cluster().Record() }

func (o *observer) now() trace.Time { return o.p.Cluster().Now() - o.p.Start }

func (o *observer) present() *[]moment { return &o.moments[len(o.moments)-1] }

// last returns the latest moment since the last step, nil for none.
func (o *observer) last() *moment {
	if all := *o.present(); len(all) > 0 {
		return &all[len(all)-1]
	}
	return nil
}

func (o *observer) add(m moment) *moment {
	m.request = trace.NoEvent
	*o.present() = append(*o.present(), m)
	return o.last()
}

func (o *observer) runTo(at trace.Time) {
	_ = o.p.Until(o.p.Start+at, func() bool { o.look(); return false }) // a run that is too long has ended the search before
	if before := o.failed; o.look() && !before {
		o.last().exact = true
	}
}

// look words the events that are new, and reports whether the run has failed.
func (o *observer) look() bool {
	b := o.record()
	for ; o.scanned < b.Len(); o.scanned++ {
		switch e := b.Events()[o.scanned]; {
		case e.Kind == trace.Invoke:
			o.latest[o.subject(b.Text(e.Text))] = trace.EventID(o.scanned)
		case e.Kind == trace.Elected && e.Group == o.p.Cluster().Group() && e.Term > o.term:
			if o.term = e.Term; e.At >= o.p.Start {
				o.elected(e)
			}
		case e.Kind == trace.Return && e.At >= o.p.Start:
			o.answered(e)
		}
	}
	if !o.failed && o.p.Met() {
		caption := "The condition is met: " + literal(o.o.Find) + "."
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
	told := len(slices.DeleteFunc(slices.Clone(*o.present()), func(m moment) bool { return !m.election }))
	if told < mostElections && !o.failed {
		o.add(moment{at: e.At - o.p.Start, conditions: []string{fmt.Sprintf("elections %d since %s", o.elections, o.begin)},
			caption: "{leader} is elected leader of term {leader.term}.", points: []string{"leader"}, election: true})
	}
}

// subject returns the words by which a condition names an operation.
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
	// In one word, no part of a result can be taken for a word of the condition.
	condition := "answered " + subject + " " + strings.Join(strings.Fields(result), "*")
	what := "“" + literal(operation) + "”"
	m.caption = what + " ends without an answer: " + literal(result) + "."
	short := "It gets no answer: " + literal(result) + "."
	if e.Peer != 0 {
		server := o.word(b.Info(e.Peer).ID)
		condition += " by " + server
		m.caption = o.shown(server) + " answers " + what + ": " + literal(result) + "."
		short = o.shown(server) + " answers: " + literal(result) + "."
	}
	if subject == "" || result == "" || o.latest[subject] != e.Cause {
		return // no condition can ask for this answer; if it is wrong, look has a caption that claims less
	}
	m.conditions = []string{condition}
	if sent := o.last(); sent != nil && sent.request == e.Cause {
		*o.present(), m.caption = (*o.present())[:len(*o.present())-1], sent.caption+" "+short
	}
	if wrong {
		m.conditions, m.caption, m.note = append(m.conditions, WrongAnswer), m.caption+" That is wrong.", o.contradiction()
		o.fail(&m)
	}
	o.markAnswer(&m, e)
	o.add(m)
}

// contradiction says which earlier answer rules out the one that was just given.
func (o *observer) contradiction() string {
	t := o.record().Snapshot(o.p.Cluster().Now())
	id, _, found := contradicting(t, check.Findings(t))
	if !found {
		return ""
	}
	earlier := t.Events[id]
	return fmt.Sprintf("Earlier, “%s” was answered: %s.", literal(t.Text(t.Events[earlier.Cause].Text)), literal(t.Text(earlier.Text)))
}

// word returns what the script calls a node, so that a stop still holds when another seed has swapped the roles.
func (o *observer) word(id string) string {
	if i := slices.IndexFunc(o.names, func(name string) bool { return o.p.ID(name) == id }); i >= 0 {
		return o.names[i]
	}
	if leader, err := o.p.Cluster().Resolve("leader"); o.raft && err == nil && o.record().Info(leader).ID == id {
		return "leader"
	}
	return id
}

// shown returns a word of the script as a caption has it.
func (o *observer) shown(word string) string {
	if word == "leader" || slices.Contains(o.names, word) {
		return "{" + word + "}"
	}
	return literal(word)
}

// literal keeps a text from being read as a caption's placeholder.
func literal(text string) string { return strings.NewReplacer("{", "(", "}", ")").Replace(text) }

// state returns the condition that a node's process is as it is now.
func (o *observer) state(word string) string {
	id, _ := o.p.Cluster().Resolve(o.p.ID(word)) // a command has just taken it, or the record has named it
	return "process " + word + " " + trace.Process(o.record().Node(id).Process.V).String()
}

// anchor returns a condition that holds now, for a stop about no node.
func (o *observer) anchor() string {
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
	m := o.add(moment{at: step.At, caption: search.Fill(says, step.Renamed(o.shown).Values)})
	if idle := o.hints.Idle; idle > 0 && step.At >= idle && step.Kind == search.Fault && !o.idled {
		m.note, o.idled = literal(o.hints.IdleSays), true
	}
	o.markStep(m, step, unreachable)
	for _, node := range step.Named() {
		m.conditions = append(m.conditions, o.state(node))
	}
	if m.conditions == nil {
		m.conditions = []string{o.anchor()}
	}
	for id := before; id < o.record().Len(); id++ {
		if o.record().Events()[id].Kind == trace.Invoke {
			m.request, o.asked[trace.EventID(id)] = trace.EventID(id), true
		}
	}
}

// unanswered returns the last operation of a step that is still open and that a condition can ask for, empty for none.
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

// conclude says how a run ended, unless its failure has said that.
func (o *observer) conclude(end trace.Time) {
	tail := o.target.Tail(o.table.Timeout)
	leaderless := "leaderless " + search.Written(tail) + " since " + o.quiet
	switch last, unanswered := o.last(), o.unanswered(); {
	case o.failed:
	case o.p.Majority != nil:
		m := o.add(moment{at: end, exact: true, conditions: []string{leaderless},
			caption: "There has been no working leader for " + trace.Duration(tail) + "."})
		var names []string
		for _, id := range o.p.Majority {
			word := o.word(o.record().Info(id).ID)
			names, m.conditions = append(names, o.shown(word)), append(m.conditions, o.state(word))
		}
		m.note = "Yet " + listed(names) + " run and reach each other, and they are a majority."
		if id, err := o.p.Cluster().Resolve("leader"); err == nil && trace.Process(o.record().Node(id).Process.V) == trace.Running {
			m.conditions = append(m.conditions, "role leader leader")
			m.points = []string{"leader"}
			m.note += " {leader} still believes that it leads, but no majority both hears it and can answer."
		}
		o.fail(m)
	case o.target == search.WrongAnswer && unanswered != "":
		m := o.add(moment{at: end, exact: true, conditions: []string{"not answered " + o.subject(unanswered), "not " + WrongAnswer},
			caption: "No answer is wrong, but “" + literal(unanswered) + "” has none when the run ends."})
		m.points = o.aboutClientLinks(m, o.unreachable(), "The client cannot reach ", ".")
	case o.target == search.WrongAnswer && last != nil:
		last.conditions, last.caption = append(last.conditions, "not "+WrongAnswer), last.caption+" No answer is wrong."
	case o.target == search.WrongAnswer:
		o.add(moment{conditions: []string{"not " + WrongAnswer}, caption: "No answer is wrong."})
	case o.target == search.NoLeader && last != nil && last.election:
	case o.target == search.NoLeader && o.p.Leaderless(o.p.Start+end-tail) < tail:
		o.add(moment{at: end, exact: true, conditions: []string{"not " + leaderless}, caption: "This time there is a working leader."})
	default:
		o.add(moment{at: end, exact: true, conditions: []string{o.anchor()}, caption: "The run ends here."})
	}
}

// listed joins words as a sentence does.
func listed(words []string) string {
	if last := len(words) - 1; last > 0 {
		return strings.Join(words[:last], ", ") + " and " + words[last]
	}
	return strings.Join(words, "")
}
