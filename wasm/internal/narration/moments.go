package narration

import (
	"cmp"
	"slices"
	"strings"

	"tabletop/assets/sorting"
	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/engine/trace/coordination"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/service"
	"tabletop/engine/trace/vocab"
	"tabletop/scenes"
	"tabletop/wasm/internal/inspect"
)

// This file chooses the stops of a scene that retells the run. A stop is at the event that its sentence is about, however
// long that sentence has waited for the headline.

// occasion is a step in which a fact began or changed, with the facts that shared its sentence then.
type occasion struct {
	*fact
	story story
	first trace.EventID // the step's first event
	last  trace.EventID // the step's last event
	move  trace.EventID // the user's last action
}

// noteOccasions records the news that has begun in this step, and that makes a headline sooner or later.
func (n *Narrator) noteOccasions() {
	var facts []*fact
	for _, it := range n.news.items {
		if !it.isNew || it.isMinor || !it.awaits && !n.news.isInHeadline(it) {
			continue
		}
		for _, other := range n.news.items[len(facts):] {
			facts = append(facts, other.fact)
		}
		o := occasion{fact: it.fact, story: storyOf(it.fact, facts), first: n.step.first, last: n.step.last, move: n.news.move}
		n.occasions = append(n.occasions, o)
	}
}

// moment is a stop, with what it was made from.
type moment struct {
	scenes.Moment
	about  *fact
	move   trace.EventID
	isCost bool   // whether it tells only what the outage has cost that its fact has ended
	key    string // the key of a ring that it is about, or ""
}

// Moments returns the stops for a scene that retells the run: the cluster before the user's first action, each headline and
// each grave trouble once between two actions, and the user's own notes. The alarms are the findings that show a failure.
func (n *Narrator) Moments(alarms []check.Finding) (all []scenes.Moment) {
	told := slices.Concat(n.headlineMoments(alarms), n.troubleMoments(), n.noteMoments())
	for i := range told {
		n.putAfterCauses(&told[i], told)
	}
	sorting.SortStableFunc(told, func(a, b moment) int {
		return cmp.Or(cmp.Compare(a.Event, b.Event), cmp.Compare(rows[a.about.kind], rows[b.about.kind]))
	})
	if first := slices.IndexFunc(told, func(m moment) bool { return m.about.kind.isMove() }); first >= 0 {
		const caption = "This is the cluster before the first action."
		opening := scenes.Moment{Event: told[first].move - 1, Caption: caption, Opens: true, OfState: true}
		if told = told[first:]; opening.Event > query.Started(n.trace) {
			all = append(all, opening)
		}
	}
	told = append(told, n.closingMoment(told, alarms)...)
	n.keepKeys(told)
	for i, m := range told {
		m.Caption = strings.TrimSpace(m.Caption + " " + n.unexplained(m))
		if isInTotal := m.isCost && i+1 < len(told) && told[i+1].about.kind == allWell; !isInTotal {
			all = append(all, m.Moment)
		}
	}
	return all
}

func (n *Narrator) headlineMoments(alarms []check.Finding) (all []moment) {
	for _, o := range n.occasions {
		if !n.canBeDrawn(o) {
			continue
		}
		m := n.momentOf(o, alarms)
		if o.kind == allWell {
			if m.Event = n.calmAfter(o); m.Event == trace.NoEvent {
				continue
			}
		}
		i := slices.IndexFunc(all, func(old moment) bool {
			isSameRequest := o.kind != request || old.about.event == o.event && old.about.peer == o.peer && old.about.finished == o.finished
			return old.move == m.move && old.isCost == m.isCost && shareSentence(old.about, o.fact) && isSameRequest
		})
		switch {
		case i < 0:
			all = append(all, m)
		// A sentence grows as other tablets follow the first, and as the requests of an outage get their results.
		case m.isCost && (o.kind != served || o.costs[0].occasions > 1), o.kind == allWell,
			n.trace.TimeOf(m.Event) < n.trace.TimeOf(all[i].Event)+second/2:
			all[i] = m
		case o.kind == givenUp, o.kind == copying: // One tablet shows the steps of a repair, and a later stop has the result for all.
		case o.kind.rank().comes == inItsTurn && o.topic != all[i].about.topic && o.story.has(all[i].about.topic):
			all[i] = m
		case !slices.ContainsFunc(all, func(old moment) bool { return old.move == m.move && old.about.topic == o.topic }):
			all = append(all, m)
		}
	}
	return all
}

// canBeDrawn reports whether a still picture can show what the sentence about an occasion says.
func (n *Narrator) canBeDrawn(o occasion) bool {
	if o.outbids.rival != 0 {
		// A higher ballot only adds to the stop at which the client asks. A stop of its own would look like a second request.
		return !o.outbids.isRetry && o.move == o.request && n.firstPromise(o) != trace.NoEvent
	}
	return o.kind != rejoined || !o.group.isTablet() // The picture has neither the logs of a tablet nor their messages.
}

// calmAfter returns the event for the stop that says that all is well. That is a little after the recovery, so that the
// timeline has some successes to show. It returns NoEvent if the user acted again before the sentence had its turn.
func (n *Narrator) calmAfter(o occasion) trace.EventID {
	const calm = 3 * second
	last, wasTold := n.trace.At(n.trace.TimeOf(o.last)+calm), false
	for _, b := range n.bulletins[max(0, n.Edition(o.last)):] {
		if b.move != o.move || len(b.troubles) > 0 && b.since > o.last || slices.ContainsFunc(b.facts, (*fact).isHarm) {
			if !wasTold {
				return trace.NoEvent
			}
			return max(o.last, min(last, b.since-1))
		}
		wasTold = wasTold || b.headline == o.fact
	}
	return last
}

func (n *Narrator) momentOf(o occasion, alarms []check.Finding) moment {
	b := n.bulletinAt(o.last)
	w := n.wordingOf(b)
	w.alarms = alarms
	m := moment{about: o.fact, move: o.move, isCost: len(o.costs) > 0 && o.kind != allWell}
	m.Event, m.Node, m.Caption = o.event, o.node, w.sentence(o.story)
	// Most facts are states, which the picture shows only once the step is over.
	if m.OfState = o.event < o.first || m.isCost || !o.kind.hasOwnEvent(); m.OfState {
		m.Event = o.last
	}
	if o.finished != nil && o.event < o.first { // The picture has the other request, and an earlier stop has told of the failure.
		m.Caption = w.finish(o.finished)
	}
	if promise := n.firstPromise(o); promise != trace.NoEvent {
		m.Event, m.Node, m.OfState = promise, n.trace.Events[promise].Peer, true
	}
	if o.kind == hintsDelivered {
		m.Node = o.replica
	}
	if m.isCost && o.kind != served {
		m.Caption = w.cost(o.story.costs())
	}
	for _, f := range b.facts {
		if f.kind == staleLeader && o.kind == fault && f.node == o.node && n.trace.Events[o.event].Kind == trace.Resume {
			m.Caption += " " + w.sentence(storyOf(f, b.facts))
			break
		}
	}
	if m.View, m.key = n.viewOf(o.fact); !m.isCost {
		m.Points = w.points(o.story)
	}
	return m
}

// firstPromise returns the first answer to the higher ballot that a sentence names, or NoEvent. No card has that ballot before.
func (n *Narrator) firstPromise(o occasion) trace.EventID {
	if o.outbids.rival == 0 {
		return trace.NoEvent
	}
	for id, end := o.last, n.trace.At(n.trace.TimeOf(o.last)+second/4); id <= end; id++ {
		if e := &n.trace.Events[id]; e.Kind == trace.Answer && query.InvokeBehind(n.trace, id) == o.request {
			if asked := query.MessageOf(n.trace, e.Cause); asked >= 0 && n.trace.Events[asked].Term == o.outbids.ballot {
				return id
			}
		}
	}
	return trace.NoEvent
}

// hasOwnEvent reports whether a kind of fact is shown by one event, and not by the state that a step leaves behind.
func (k kind) hasOwnEvent() bool { return k == fault || k == request || k == elected }

// troubleMoments returns each grave trouble at the event at which it became the gravest, if it stayed that for long enough
// to be read.
func (n *Narrator) troubleMoments() (all []moment) {
	type gist struct {
		effect   effect
		obstacle obstacle
		groups   int
	}
	gistAt := func(i int) gist {
		if i < 0 || len(n.bulletins[i].troubles) == 0 {
			return gist{effect: noEffectOnGroups}
		}
		t := n.bulletins[i].troubles[0]
		if t.effect == requestsWait {
			return gist{effect: t.effect, obstacle: t.waits[0].obstacle}
		}
		return gist{effect: t.effect, groups: len(t.groups)}
	}
	told := map[gist]trace.EventID{} // the action after which each was last told
	for i := range n.bulletins {
		b, g := &n.bulletins[i], gistAt(i)
		move, wasTold := told[g]
		isNew := g != gistAt(i-1) && !(wasTold && move == b.move)
		if !b.hasBegun || len(b.troubles) == 0 || !b.troubles[0].isGrave() || !isNew {
			continue
		}
		// A wait that gets another reason just after a recovery is about to end.
		if g.effect == requestsWait && (b.since == b.move || gistAt(n.lastEditionWithin(i, second)) != g) {
			continue
		}
		told[g] = b.move
		t := b.troubles[0]
		m := moment{about: &fact{topic: topic{kind: noMajority}}, move: b.move}
		m.Event, m.Caption, m.OfState = b.last, n.wordingOf(b).effect(t), true
		if len(t.groups) > 0 {
			m.about.group = t.groups[0]
		}
		if m.View, m.key = n.viewOf(m.about); g.effect == requestsWait {
			m.Node = t.waits[0].peer
		}
		m.Points = n.wordingOf(b).pointsOfTrouble(t)
		if end, key := n.firstShortfall(i); end != trace.NoEvent {
			m.Event, m.key, m.Points = end, key, append(m.Points, "quorums")
		}
		all = append(all, m)
	}
	return all
}

// firstShortfall returns the end of the first request of a workload that gets too few answers because of a bulletin's gravest
// trouble, and its key. Only a request shows a ring's lack of a quorum. It returns NoEvent if the user acts before that.
func (n *Narrator) firstShortfall(edition int) (trace.EventID, string) {
	b := &n.bulletins[edition]
	t := b.troubles[0]
	for id := b.last + 1; t.effect == majorityLost && t.groups[0].isKey() && int(id) < len(n.trace.Events); id++ {
		if n.trace.Events[id].Kind != trace.Return {
			continue
		}
		later := n.bulletinAt(id)
		if later.move != b.move || len(later.troubles) == 0 || !slices.Equal(later.troubles[0].groups, t.groups) {
			break
		}
		p, _ := coordination.AtEnd(n.trace, id)
		isOfKey := func(g groupName) bool { return g.key == p.Key }
		if vocab.FromWorkload(n.trace, id) && len(p.Agreed) < p.Needed && slices.ContainsFunc(t.groups, isOfKey) {
			return id, p.Key
		}
	}
	return trace.NoEvent, ""
}

// closingMoment returns a stop with the costs of a run that is saved in the midst of a trouble, if requests have failed since
// the last stop that gave figures.
func (n *Narrator) closingMoment(told []moment, alarms []check.Finding) []moment {
	last := trace.EventID(len(n.trace.Events) - 1)
	b, now := n.bulletinAt(last), service.Instant{Event: last, At: n.trace.TimeOf(max(0, last))}
	if len(told) == 0 || len(b.troubles) == 0 {
		return nil
	}
	var counted trace.Time
	for _, m := range told {
		if m.isCost || m.about.kind == allWell {
			counted = n.trace.TimeOf(m.Event)
		}
	}
	var log service.Log
	log.Read(n.trace)
	if !slices.ContainsFunc(log.Series, func(s *service.Series) bool { return s.Routine && s.CostSince(counted, now).Failed > 0 }) {
		return nil
	}
	total, w := totalOf(&log, counted, now), n.wordingOf(b)
	total.event, w.alarms = last, alarms
	m := moment{about: &fact{topic: topic{kind: outage}}, move: b.move}
	m.Event, m.OfState, m.View = last, true, timelineView
	m.Caption = w.withTotal("The run ends here, before the cluster has recovered.", &total)
	return []moment{m}
}

func (n *Narrator) noteMoments() (all []moment) {
	for _, a := range n.run.Journal {
		if id := trace.EventID(a.Before); a.Command.Verb == "annotate" && id >= n.options.First && a.Before < len(n.trace.Events) {
			note := scenes.Moment{Event: id, Caption: inspect.Caption(n.trace, id)}
			all = append(all, moment{Moment: note, about: &fact{topic: topic{kind: fault}}, move: id})
		}
	}
	return all
}

// putAfterCauses moves a stop to the event of a cause that is recorded a moment later. For example, a former leader drops
// its entries and steps down on reading one message, and the trace has the entries first.
func (n *Narrator) putAfterCauses(m *moment, all []moment) {
	for _, other := range all {
		isClose := m.about.kind == allWell || n.trace.TimeOf(other.Event) < n.trace.TimeOf(m.Event)+longestLull
		if other.move == m.move && other.Event > m.Event && m.about.follows(other.about) && isClose {
			m.Event, m.OfState = other.Event, true
		}
	}
}
