package explore

import (
	"fmt"
	"slices"

	"tabletop/assets/prose"
	"tabletop/assets/sorting"
	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/engine/trace/fault"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/scenes"
	"tabletop/scenes/internal/search"
)

// cause is a known kind of failure. Its name is empty for a run that matches no known kind.
type cause struct {
	name     string   // appears in the story's title, after "Found: "
	adds     string   // a sentence to add to the engine's explanation of the failing event
	remember []string // general statements that hold for every failure of this kind
	lesson   string   // the id of the lesson that teaches this kind of failure; may be empty
}

func staleLeader() cause {
	return cause{name: "a stale leader", lesson: "kudu-3266", remember: []string{
		"A leader that has been replaced believes that it leads until it hears of the new term.",
		"If it answers reads without asking a majority, its answers can be stale."}}
}

func longLease() cause {
	return cause{name: "a lease that lasted too long", lesson: "lease-clock",
		adds: "But its clock has fallen behind another master's, and a new leader was elected meanwhile.", remember: []string{
			"A leader measures its lease with its own clock.",
			"If that clock falls behind the others, the lease outlasts the leadership, and answers can be stale."}}
}

func lostWrite() cause {
	return cause{name: "a lost write",
		adds: "But the earlier write is not in its log: a power cut took a copy that was not synced yet.", remember: []string{
			"A write that is acknowledged before it is synced can be lost in a power cut.",
			"A majority keeps a write safe only if each of its members has it on disk."}}
}

func staleRing(coordinator string, unknown []string) cause {
	return cause{name: "a stale ring", lesson: "cassandra-two-rings",
		adds: fmt.Sprintf("When %s was asked, its ring lacked %s.", coordinator, prose.And(unknown)), remember: []string{
			"Each coordinator takes the replicas of a key from its own ring.",
			"Two quorums of the same replicas always share a node. Quorums of different replicas may not."}}
}

func blockingLeader() cause {
	return cause{name: "a leader that blocks the others", lesson: "raft-livelock",
		adds: "A node that still gets the leader's heartbeats starts no election.", remember: []string{
			"A leader without a majority commits nothing.",
			"Unless it steps down, its heartbeats can keep the others from electing a new one."}}
}

// causeOf classifies the failure in a run of the scene that is being written, for example as "a stale leader".
func (t *storyWriter) causeOf(run *scenes.Run) cause {
	x := finishedRun{Run: run, index: &query.Index{}, group: run.Trace.MainGroup()}
	var c cause
	switch t.target {
	case search.WrongAnswer:
		c = x.ofWrongAnswer()
		if c.name == "" {
			c.remember = []string{"Each node can follow its rules, and two answers can still contradict each other."}
		}
	case search.NoLeader:
		c = x.ofNoLeader(t.table.Timeout)
		if c.name == "" {
			c.remember = []string{"A majority that runs and is connected does not always get a leader."}
		}
	}
	return c
}

// finishedRun is a run with an index, for looking up its state at any event.
type finishedRun struct {
	*scenes.Run
	index *query.Index
	group trace.GroupID
}

func (x finishedRun) at(e trace.EventID) query.State {
	cursor := x.Trace.Cursor()
	cursor.Seek(e)
	return x.index.At(cursor)
}

func (x finishedRun) has(key, value string) bool {
	return slices.Contains(x.Config.Settings, trace.Setting{Key: key, Value: value})
}

// contradicting returns the first wrong answer, and an earlier answer that it contradicts.
func contradicting(t *trace.Trace, findings []check.Finding) (earlier, wrong trace.EventID, found bool) {
	for _, f := range findings {
		isNoAnswer := func(e trace.EventID) bool { return t.Events[e].Kind != trace.Return }
		answers := slices.DeleteFunc(slices.Clone(f.Events), isNoAnswer)
		if n := len(answers); check.Contradicts(f.Kind) && n > 1 && (!found || answers[n-1] < wrong) {
			earlier, wrong, found = answers[0], answers[n-1], true
		}
	}
	return earlier, wrong, found
}

func (x finishedRun) ofWrongAnswer() cause {
	earlier, wrong, found := contradicting(x.Trace, x.Findings)
	if !found || x.Trace.Events[wrong].Peer == 0 || x.Trace.Events[earlier].Peer == 0 {
		return cause{}
	}
	if vocab.TraitsOf(x.Trace).Ring {
		return x.ofRing(earlier, wrong)
	}
	server, sent := x.Trace.Events[wrong].Peer, x.sendOf(wrong)
	lostUnsyncedData := x.has("sync", "after-ack") && x.powerCut(x.Trace.Events[earlier].Cause, sent)
	switch state := x.at(sent); {
	case lostUnsyncedData && x.lacksAppliedEntry(sent, x.sendOf(earlier)):
		return lostWrite()
	case state.LaterTerm(server, x.group) == 0 || !vocab.TraitsOf(x.Trace).Catalog || x.has("read", "read-index"):
		return cause{}
	case x.has("read", "clock-lease") && clockBehind(state, server, x.Trace.TimeOf(sent)):
		return longLease()
	}
	return staleLeader()
}

// sendOf returns the event in which the server sent an answer. The server's state may have changed by the time the
// client receives the answer.
func (x finishedRun) sendOf(answer trace.EventID) trace.EventID {
	end := x.Trace.Events[answer]
	for id := answer; id > end.Cause; id-- {
		e := x.Trace.Events[id]
		clientReceives := e.Kind == trace.Receive && e.Node == end.Node && e.Cause >= 0
		if clientReceives && x.Trace.Events[e.Cause].Node == end.Peer {
			return e.Cause
		}
	}
	return answer
}

func (x finishedRun) powerCut(from, to trace.EventID) bool {
	return slices.ContainsFunc(x.Journal, func(a scenes.Action) bool {
		return a.Command.Verb == fault.PowerOff && a.Before > int(from) && a.Before <= int(to)
	})
}

// lacksAppliedEntry reports whether the sender of the later message lacks the last log entry that the sender of the
// earlier message had applied.
func (x finishedRun) lacksAppliedEntry(later, earlier trace.EventID) bool {
	logOf := func(send trace.EventID) query.Log { return x.at(send).Log(x.Trace.Events[send].Node, x.group) }
	before := logOf(earlier)
	applied, now := before.Entries(before.Applied), logOf(later).Entries(before.Applied)
	return len(applied) > 0 && (len(now) == 0 || now[0].EntryID != applied[0].EntryID)
}

func clockBehind(s query.State, server trace.NodeID, now trace.Time) bool {
	isAhead := func(other trace.NodeID) bool { return s.Clock(other, now).Ahead > s.Clock(server, now).Ahead }
	return slices.ContainsFunc(s.NodesOf(trace.Master), isAhead)
}

// ofRing returns the cause "a stale ring" if the coordinator of one of the answers did not know every node of the ring
// when it was asked.
func (x finishedRun) ofRing(answers ...trace.EventID) cause {
	for _, id := range answers {
		answer := x.Trace.Events[id]
		var unknown []string
		for _, n := range x.at(answer.Cause).Ring(answer.Peer, "", x.Trace.TimeOf(answer.Cause)).Nodes {
			if n.Own.OwnsTokens() && n.Seen == "" && n.Node != answer.Peer {
				unknown = append(unknown, withoutBraces(x.Trace.Node(n.Node).Name))
			}
		}
		sorting.Sort(unknown)
		if unknown != nil {
			return staleRing(withoutBraces(x.Trace.Node(answer.Peer).Name), unknown)
		}
	}
	return cause{}
}

// ofNoLeader returns the cause "a leader that blocks the others" if, within one timeout of the run's end, a node
// received a heartbeat from a node that still believes that it leads.
func (x finishedRun) ofNoLeader(timeout trace.Time) cause {
	t := x.Trace
	end := x.at(trace.EventID(len(t.Events) - 1))
	for _, e := range t.Events[t.At(t.End()-timeout)+1:] {
		if e.Kind != trace.Receive || e.Cause < 0 {
			continue
		}
		sent := t.Events[e.Cause]
		isHeartbeat := sent.Kind == trace.Heartbeat && sent.Group == x.group
		if role, _, known := end.Role(sent.Node, x.group); isHeartbeat && known && role == trace.Leader {
			return blockingLeader()
		}
	}
	return cause{}
}

// explain classifies the failure in the first variant of the scene told. It stores the cause and the lesson that
// teaches it, and adds the cause's sentence to the note of the failing stop.
func (t *storyWriter) explain(told *scenes.Scene) error {
	run, err := told.Run(scenes.Options{})
	if err != nil {
		return err
	}
	t.cause = t.causeOf(run)
	t.story.Cause = t.cause.name
	for _, part := range t.variants[0].moments {
		for i := range part {
			if m := &part[i]; m.fails && t.cause.adds != "" {
				m.note += " " + t.cause.adds
			}
		}
	}
	if t.cause.lesson != "" {
		if t.story.Resembles, err = scenes.Find(t.cause.lesson); err != nil {
			return err
		}
	}
	return nil
}

// failingNote runs the story's file, and returns the note of the stop at which the run fails, with its placeholders
// filled in.
func (t *storyWriter) failingNote() (string, error) {
	told, err := scenes.ParseWith("the story", []byte(t.story.Scene), t.system)
	if err != nil {
		return "", err
	}
	run, err := told.Run(scenes.Options{})
	if err != nil {
		return "", err
	}
	moments := slices.Concat(t.variants[0].moments...)
	if i := slices.IndexFunc(moments, func(m moment) bool { return m.fails }); i >= 0 && len(run.Stops) >= len(moments) {
		// Count from the end, because the run begins with the stops of the scene that was searched.
		return run.Stops[len(run.Stops)-len(moments)+i].Note, nil
	}
	return "", nil
}
