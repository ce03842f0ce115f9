// Package narration decides what matters in a live run: what the viewer reads, where Step stops, which messages slow
// time down, and which long timer runs out next.
//
// A Narrator reads each event once, into a small model of the cluster. Whenever that model changes, it works out which
// facts hold, and keeps them as a bulletin. Going back in time is a search among the bulletins, and only the one that
// is shown is put into words.
//
// # Adding a sentence
//
//  1. Add a kind to fact.go, and its row to the table in ranking.go, which says what outranks what.
//  2. Find the fact. If one event shows it, call announce from noteEvent in occurrences.go, with a function that says
//     how long it stays true. If it is a state, keep that in cluster.go, set cluster.changed whenever it changes, and
//     call confirm from judge in conditions.go for as long as it holds.
//  3. Add its words to the method sentence in sentences.go. To colour a part of the picture with them, add a case to
//     subjects.go.
//  4. Add a case with the commands that lead to it to testdata/transcripts.txt, and run the command below. The diff shows
//     where the sentence appears, and which other sentences it has displaced.
//
// The command is:
//
//	go test ./wasm/internal/narration -run TestTranscripts -rewrite
package narration

import (
	"sort"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/engine/trace/service"
	"tabletop/scenes"
	"tabletop/wasm/internal/inspect"
	"tabletop/wasm/internal/live"
	"tabletop/wasm/internal/protocol"
)

const (
	second trace.Time = 1_000_000
	never  trace.Time = 1 << 62
)

// Options say how a run began.
type Options struct {
	// First is the first event after the script. There is no news before it.
	First trace.EventID
	// OutcomesOnly makes Step skip the messages that lead to a new leader or to an answer, as a lesson's stops do.
	OutcomesOnly bool
	// PlainRaft tells Kudu's masters as a plain Raft group, for a scene that has introduced neither masters nor the catalog.
	PlainRaft bool
}

// Narrator follows one live run.
type Narrator struct {
	options Options
	run     *live.Run
	trace   *trace.Trace

	step        step // the step that is being read, or else the last step
	actions     int  // how many of the journal's actions have been read
	annotations int  // how many of the trace's annotations have been read
	lastChanges int  // how many changes of the last event have been read

	cluster   cluster
	clients   clients
	news      news
	proposals []*proposal
	unsure    []*unsureWrite

	bulletins     []bulletin
	occasions     []occasion
	named         namedSubjects
	changes       []Change
	highlights    []Highlight
	slowed        []trace.EventID
	exchanges     []Exchange
	firstCampaign trace.Time    // when the main group's first campaign since the last command began, or 0
	afterAction   trace.EventID // the first event after the user's last command
	// exchangeCounts says how many exchanges of each purpose have begun since the last command.
	exchangeCounts [purposes]int
	examples       [purposes]int // how many messages of each purpose have been slowed since the last command

	// hadWorkload becomes true at a client's first request to a tablet, or when a ring gets a workload. There are then too
	// many small steps to list, so the highlights have the news items instead.
	hadWorkload bool
}

// step is a command of the user's, or what one node does at one instant. Narrator.judge runs only between steps.
type step struct {
	first, last trace.EventID
	at          trace.Time
	action      *scenes.Action // nil unless the step is a command
}

// New returns a narrator that has read a run up to its present.
func New(run *live.Run, options Options) *Narrator {
	n := &Narrator{options: options, run: run, step: step{last: trace.NoEvent}}
	n.cluster = newCluster(run.Trace(), run.Group())
	n.clients.workloads = map[*service.Series]*workloadState{}
	n.CatchUp()
	return n
}

// Follows reports whether a run is the one that the narrator reads.
func (n *Narrator) Follows(run *live.Run) bool { return n.run == run }

// UpTo returns a narrator that tells only what has happened in an earlier snapshot of the run. It cannot read on.
func (n *Narrator) UpTo(earlier *trace.Trace) *Narrator {
	end := trace.EventID(len(earlier.Events))
	past := &Narrator{options: n.options, run: n.run, trace: earlier, cluster: n.cluster}
	past.cluster.trace = earlier
	past.bulletins = before(n.bulletins, end, func(b bulletin) trace.EventID { return b.since })
	past.occasions = before(n.occasions, end, func(o occasion) trace.EventID { return o.last })
	past.changes = before(n.changes, end, func(c Change) trace.EventID { return c.End })
	past.highlights = before(n.highlights, end, func(h Highlight) trace.EventID { return h.End })
	past.slowed = n.slowed // It is only asked about events of the trace.
	return past
}

// before returns the items of a sorted list whose event comes before end.
func before[T any](list []T, end trace.EventID, eventOf func(T) trace.EventID) []T {
	return list[:sort.Search(len(list), func(i int) bool { return eventOf(list[i]) >= end })]
}

// CatchUp reads what the run has done since the last call.
func (n *Narrator) CatchUp() {
	n.trace = n.run.Trace()
	n.cluster.trace = n.trace
	n.clients.log.Read(n.trace)
	// The engine attaches a change of state that has no event to the previous event. So read the last known event
	// again, in case it has gained such changes.
	if n.step.last != trace.NoEvent {
		n.readEffects(n.step.last)
		n.judgeIfDue()
	}
	for int(n.step.last)+1 < len(n.trace.Events) {
		n.step = n.nextStep()
		n.readStep()
	}
}

func (n *Narrator) nextStep() step {
	events, journal := n.trace.Events, n.run.Journal
	first := n.step.last + 1
	s := step{first: first, last: first, at: events[first].At}
	for n.actions < len(journal) && journal[n.actions].After <= int(first) {
		n.actions++
	}
	end := len(events)
	if n.actions < len(journal) {
		action := &journal[n.actions]
		if action.Before <= int(first) {
			s.last, s.action = trace.EventID(action.After-1), action
			return s
		}
		end = action.Before
	}
	for int(s.last)+1 < end && continuesStep(&events[first], &events[s.last+1]) {
		s.last++
	}
	return s
}

func continuesStep(first, next *trace.Event) bool {
	beginsStep := next.Kind == trace.Arrive || next.Kind == trace.Receive || next.Kind == trace.Timer
	return !beginsStep && next.At == first.At && next.Node == first.Node
}

func (n *Narrator) readStep() {
	if n.step.action != nil {
		n.noteAction()
	}
	for id := n.step.first; id <= n.step.last; id++ {
		n.cluster.readEvent(id)
		n.noteEvent(id)
		n.followRequests(id)
		n.followProposals(id)
		n.followUnsureWrites(id)
		n.followReturns(id)
		n.lastChanges = 0
		n.readEffects(id)
	}
	n.noteCopyOfCatalog()
	n.markStep()
	n.judgeIfDue()
}

func (n *Narrator) readEffects(id trace.EventID) {
	for changes := n.trace.Changes(id); n.lastChanges < len(changes); n.lastChanges++ {
		n.cluster.readChange(&changes[n.lastChanges])
	}
	for all := n.trace.Annotations(); n.annotations < len(all) && all[n.annotations].Event <= id; n.annotations++ {
		n.cluster.readAnnotation(&all[n.annotations])
		n.noteRingAnnotation(&all[n.annotations])
	}
}

func (n *Narrator) isScripted() bool { return n.step.last < n.options.First }

func (n *Narrator) bulletinAt(here trace.EventID) *bulletin {
	if i := n.Edition(here); i >= 0 {
		return &n.bulletins[i]
	}
	return &bulletin{}
}

// Edition returns a number that changes whenever the news may have changed. It is -1 before the first news.
func (n *Narrator) Edition(here trace.EventID) int {
	return sort.Search(len(n.bulletins), func(i int) bool { return n.bulletins[i].since > here }) - 1
}

func (n *Narrator) wordingOf(b *bulletin) wording {
	return wording{trace: n.trace, namesTables: b.hasManyTables, keepsSecrets: n.options.OutcomesOnly, plainRaft: n.options.PlainRaft}
}

// NewsAt returns the narration at an instant, or nil if there is nothing to tell. The alarms are the findings that show
// a failure.
func (n *Narrator) NewsAt(here trace.EventID, alarms []check.Finding) *protocol.News {
	return n.newsOf(n.bulletinAt(here), here, alarms)
}

func (n *Narrator) newsOf(b *bulletin, here trace.EventID, alarms []check.Finding) *protocol.News {
	w := n.wordingOf(b)
	w.alarms = alarms
	out := w.news(b)
	if out == nil {
		return nil
	}
	// A wrong answer stays in the second line while the recovery is told, and the timeline keeps its mark afterwards.
	isOver := b.headline != nil && b.headline.kind == allWell
	for _, finding := range alarms {
		event, text := inspect.Alarm(n.trace, finding, alarms)
		if !isOver && b.move <= event && event <= here && int(event)+1 != out.Main.Event {
			out.Aside = &protocol.Sentence{Event: int(event) + 1, Text: w.request(text), Wrong: true}
		}
	}
	return out
}

// TroublesAt lists what is still wrong after an event, the gravest first.
func (n *Narrator) TroublesAt(here trace.EventID) []protocol.Trouble {
	b := n.bulletinAt(here)
	w := n.wordingOf(b)
	all := []protocol.Trouble{}
	for _, t := range b.troubles {
		all = append(all, w.trouble(t))
	}
	return all
}

// TimerAt returns the next long timer at an instant, or nil if there is none that is worth skipping to.
func (n *Narrator) TimerAt(here trace.EventID, now trace.Time) *protocol.Timer {
	const shortestSkip = 3 * second
	b := n.bulletinAt(here)
	if b.timer.kind == noTimer || b.timer.at-now < shortestSkip || b.timer.at > live.MaxTime {
		return nil
	}
	w := n.wordingOf(b)
	return &protocol.Timer{AtUs: b.timer.at, Text: w.timer(b.timer)}
}
