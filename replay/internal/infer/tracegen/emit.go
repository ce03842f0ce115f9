// Package tracegen is the eighth stage of an import. It writes facts as events and cells, and marks what is inferred.
package tracegen

import (
	"cmp"
	"fmt"
	"math"
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
	"tabletop/replay/history"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/format"
	"tabletop/replay/internal/infer/election"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/infer/paxos"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/text"
)

// emitter tells the facts, in their order, as a trace.
type emitter struct {
	b             *trace.Builder
	roster        *roster.Roster
	facts         []timeline.Fact
	campaigns     []election.Campaign
	ids           []trace.NodeID // of the nodes
	origin        corrected.Time
	refs          []logfile.Ref
	starts        map[int]int                        // fact to 1 + campaign
	ends          map[int]int                        // fact to 1 + campaign
	received      map[int]*timeline.VoteExchange     // by fact
	heard         map[int][]*timeline.VoteExchange   // by fact
	sends         map[*timeline.VoteExchange]sending // the events
	refusals      map[int]int                        // RefusesOld to 1 + the fact that hears of it
	hears         map[int]trace.EventID              // by fact: the refusal it hears
	arrivals      []arrival                          // to come, by time
	calls         map[*history.Operation]trace.EventID
	asked         map[*text.Statement]*timeline.PaxosCall // in Paxos, by the lines about that
	ballots       map[string]uint32                       // their numbers
	kept          map[kept]uint64                         // the latest ballot of each
	catalogs      map[roster.NodeIndex]*catalogLog        // by node
	registrations map[*timeline.Fact]*registration        // by what either side says
	tablets       *tablets
	known         *evidence.Record
	mayHaveEnded  map[roster.NodeIndex]bool // that is why its process is not known, if it is not
	lostIDs       map[string]bool           // those that wiped servers had, so far
}

type sending struct{ call, answer trace.EventID }

// sent returns the events of a call so far. By clocks that are left as they stand it may be read before it was sent.
func (n *emitter) sent(v *timeline.VoteExchange) sending {
	if s, ok := n.sends[v]; ok {
		return s
	}
	return sending{call: trace.NoEvent, answer: trace.NoEvent}
}

// arrival is the moment at which something must have reached its receiver: soon after it was sent. No line says so.
type arrival struct {
	at   corrected.Time
	tell func()
}

// newEmitter returns an emitter for the facts of an import in their final order.
func newEmitter(b *trace.Builder, origin corrected.Time, c *roster.Roster, facts []timeline.Fact, campaigns []election.Campaign, calls []*timeline.PaxosCall) *emitter {
	n := &emitter{b: b, roster: c, facts: facts, campaigns: campaigns, origin: origin,
		starts: map[int]int{}, ends: map[int]int{}, received: map[int]*timeline.VoteExchange{}, heard: map[int][]*timeline.VoteExchange{},
		sends: map[*timeline.VoteExchange]sending{}, refusals: map[int]int{}, hears: map[int]trace.EventID{},
		calls: map[*history.Operation]trace.EventID{},
		asked: byLine(calls), ballots: paxos.BallotNumbers(calls, c), kept: map[kept]uint64{},
		catalogs: map[roster.NodeIndex]*catalogLog{}, registrations: registrations(facts),
		mayHaveEnded: map[roster.NodeIndex]bool{}, lostIDs: map[string]bool{}}
	for i := range roster.ByNode(c.Nodes) {
		p := &c.Nodes[i]
		n.ids = append(n.ids, b.AddNode(trace.Node{ID: p.ID, Name: p.Name, Kind: p.Kind, Cluster: p.Cluster, History: p.History}))
	}
	for _, call := range calls { // they may hold the events of an earlier trace of the same facts
		call.Call, call.Answer = trace.NoEvent, trace.NoEvent
	}
	for i := range campaigns {
		k := &campaigns[i]
		n.starts[k.Start] = i + 1
		if k.Decided >= 0 {
			n.ends[k.Decided] = i + 1
		}
		for j := range k.Voters {
			v := &k.Voters[j]
			if v.Received >= 0 {
				n.received[v.Received] = v
			}
			if v.Answered >= 0 {
				facts[v.Answered].Exchange = v
			}
			if v.Heard >= 0 && v.Answered >= 0 {
				n.heard[v.Heard] = append(n.heard[v.Heard], v)
			}
		}
	}
	for _, t := range election.TermRefusals(facts) {
		n.refusals[t.Refuses] = t.Hears + 1
	}
	return n
}

func (n *emitter) emitAll() {
	for i := range n.facts {
		f := &n.facts[i]
		n.arrive(f.At)
		n.assumeReplicas(f)
		before := n.b.Len()
		if f.Statement == nil || f.Ends {
			n.inferred(f)
		} else {
			n.stated(i, f)
			n.followReplica(f, n.b.Len() > before)
		}
		if n.b.Len() > before && f.InferredKind == 0 {
			if state := n.b.Node(n.ids[f.Node]); !state.Process.Known() {
				n.b.SetProcess(n.ids[f.Node], trace.Running)
			}
		}
	}
	n.arrive(math.MaxInt64)
}

// expect has something arrive at a moment.
func (n *emitter) expect(at corrected.Time, tell func()) {
	k, _ := slices.BinarySearchFunc(n.arrivals, at, func(a arrival, at corrected.Time) int { return cmp.Compare(a.at, at+1) })
	n.arrivals = slices.Insert(n.arrivals, k, arrival{at, tell})
}

// arrive tells of all that arrived before a moment.
func (n *emitter) arrive(before corrected.Time) {
	for len(n.arrivals) > 0 && n.arrivals[0].at < before {
		a := n.arrivals[0]
		n.arrivals = n.arrivals[1:]
		a.tell()
	}
}

// reaches has a call for a vote arrive at its receiver's socket.
func (n *emitter) reaches(v *timeline.VoteExchange, at corrected.Time) {
	f := timeline.Fact{At: at, Node: v.To, Provenance: trace.Inferred, Ref: logfile.Ref{Log: -1, Line: 0}}
	n.emit(&f, trace.Event{Kind: trace.Arrive, Cause: n.sent(v).call, Term: term32(v.Term), Group: n.b.Group(timeline.GroupOf(v.Group)),
		Peer: n.ids[v.From]}, vote(v.Pre))
}

// emit appends an event of a fact.
func (n *emitter) emit(f *timeline.Fact, e trace.Event, words string) trace.EventID {
	e.At = trace.Time(f.At.Sub(n.origin))
	e.Node = n.ids[f.Node]
	if e.Prov == trace.Simulated {
		e.Prov = f.Provenance
	}
	n.refs = append(n.refs, f.Ref)
	return n.b.EmitText(e, words)
}

// said is what the line of a fact says.
func (n *emitter) said(f *timeline.Fact) string { return n.roster.WithNames(f.Statement.Text) }

// name returns how a node is called in texts.
func (n *emitter) name(nodeIndex roster.NodeIndex) string {
	if nodeIndex == roster.None {
		return "nobody"
	}
	return n.roster.Nodes[nodeIndex].Name
}

// group returns the raft group of a fact, which a system with one group does not name.
func (n *emitter) group(f *timeline.Fact) trace.GroupID {
	return n.b.Group(timeline.GroupOf(f.Statement.Group))
}

func (n *emitter) state(f *timeline.Fact) trace.GroupState {
	if s := n.b.Node(n.ids[f.Node]).In(n.group(f)); s != nil {
		return *s
	}
	unknown := trace.Value{Source: trace.NoEvent}
	return trace.GroupState{Role: unknown, Term: unknown, Vote: unknown, Leader: unknown}
}

// set records the fields that a fact leads to.
func (n *emitter) set(f *timeline.Fact, field trace.Field, v uint64) {
	n.b.SetField(n.ids[f.Node], n.group(f), field, v)
}

// term records a term that is not lower than the known one: lines of other threads may be late. Whom the node followed in
// an earlier term it does not follow in this one.
func (n *emitter) term(f *timeline.Fact, term uint64) {
	s := n.state(f)
	if known, ok := s.Term.Get(); term > 0 && (!ok || term > known) {
		n.set(f, trace.FieldTerm, term)
		if ok && s.Leader.Known() {
			n.set(f, trace.FieldLeader, 0)
		}
	}
}

func role(s trace.GroupState) (trace.Role, bool) {
	v, ok := s.Role.Get()
	return trace.Role(v), ok
}

func (n *emitter) stated(i int, f *timeline.Fact) {
	if c := n.asked[f.Statement]; c != nil {
		n.paxos(f, c)
		return
	}
	st := f.Statement
	e := trace.Event{Cause: trace.NoEvent, Term: term32(st.Term)}
	if f.Peer != roster.None && st.Reason != text.ReasonTabletPlaced { // that is about all servers of a tablet
		e.Peer = n.ids[f.Peer]
	}
	switch f.Kind {
	case text.Start:
		n.emit(f, trace.Event{Kind: trace.Start, Cause: trace.NoEvent}, "")
		delete(n.catalogs, f.Node)
		n.restartReplicas(f.Node)
		n.b.SetProcess(n.ids[f.Node], trace.Running)
	case text.Stands:
		n.stands(i, f)
	case text.WasAsked:
		n.wasAsked(i, f)
	case text.Votes:
		n.votes(i, f, e)
	case text.HearsVote, text.Decided:
		n.decided(i, f)
	case text.RoleIs:
		n.roleIs(f, e)
	case text.TermIs:
		if known, ok := n.state(f).Term.Get(); !ok || st.Term > known {
			e.Kind, e.Group = trace.TermAdvanced, n.group(f)
			n.emit(f, e, "")
			n.term(f, st.Term)
		}
	case text.StepsDown:
		n.stepsDown(f, e)
	case text.LeaderIs:
		n.leaderIs(f, e)
	case text.RefusesOld, text.HearsTerm:
		n.termTalk(i, f, e)
	case text.Members:
		n.members(f)
	case text.Note:
		if !slices.Contains(withoutEvent, st.Reason) {
			n.note(f, e)
		}
	case text.Electorate:
		if len(st.Yes) == 0 { // else the promise that told of it is on the stage
			n.note(f, e)
		}
	case text.Named, text.FileDate, text.AsksVotes, text.Connects, text.Accepts, text.Boot, text.Alias, text.Called, text.Moved, text.Reuses, text.Admits, text.HangsUp, text.NewIdentity:
	default:
		n.note(f, e)
	}
}

// stands begins a campaign and sends its calls.
func (n *emitter) stands(i int, f *timeline.Fact) {
	at := n.starts[i] - 1
	if at < 0 {
		return
	}
	c := &n.campaigns[at]
	e := trace.Event{Kind: trace.Campaign, Cause: trace.NoEvent, Term: term32(c.Term), Group: n.group(f)}
	becomes := trace.Candidate
	if c.Pre {
		e.Kind, becomes = trace.PreCampaign, trace.PreCandidate
	}
	campaign := n.emit(f, e, n.said(f))
	n.set(f, trace.FieldRole, uint64(becomes))
	if !c.Pre {
		n.term(f, c.Term)
	}
	for k := range c.Voters {
		v := &c.Voters[k]
		if v.Received < 0 {
			continue // nobody tells that it arrived
		}
		s := n.sent(v)
		s.call = n.emit(f, trace.Event{Kind: trace.Request, Cause: campaign, Term: e.Term, Group: e.Group, Peer: n.ids[v.To]}, vote(c.Pre))
		n.sends[v] = s
		at := max(f.At, min(f.At+threshold.CallLatency, n.facts[v.Received].At-1))
		n.expect(at, func() { n.reaches(v, at) })
	}
}

// term32 is a term as an event has it. The few that do not fit, of hostile or broken lines, are all the highest there; the
// node's state has them whole.
func term32(term uint64) uint32 { return uint32(min(term, math.MaxUint32)) }

func vote(pre bool) string {
	if pre {
		return vocab.PreVote.String()
	}
	return vocab.Vote.String()
}

// wasAsked reads a call for a vote. One that matches no campaign of the logs is a note: its candidate's log is missing.
func (n *emitter) wasAsked(i int, f *timeline.Fact) {
	v := n.received[i]
	e := trace.Event{Kind: trace.Receive, Cause: trace.NoEvent, Term: term32(f.Statement.Term), Group: n.group(f)}
	if f.Peer != roster.None {
		e.Peer = n.ids[f.Peer]
	}
	if v == nil {
		e.Kind = trace.Note
		n.emit(f, e, "asked for its "+vote(f.Statement.Pre)+" for term "+format.Number(f.Statement.Term))
		return
	}
	e.Cause = n.sent(v).call
	n.emit(f, e, vote(v.Pre))
}

// votes answers a call.
func (n *emitter) votes(i int, f *timeline.Fact, e trace.Event) {
	if f.Peer == roster.None {
		return
	}
	if v := n.received[i]; v != nil { // one line for call and answer
		n.emit(f, trace.Event{Kind: trace.Receive, Cause: n.sent(v).call, Term: term32(v.Term), Group: n.group(f),
			Peer: n.ids[v.From]}, vote(v.Pre))
	}
	e.Group, e.Kind = n.group(f), trace.Vote
	if !f.Statement.Won {
		e.Kind = trace.VoteDenied
	}
	v, term := f.Exchange, f.Statement.Term
	if v != nil {
		term = v.Term
		e.Term = term32(term)
	}
	if f.Statement.Pre && f.Statement.Won {
		e.Kind = trace.Note
		n.emit(f, e, vocab.PreVoteNote(n.name(f.Peer), term))
	} else {
		n.emit(f, e, n.said(f))
	}
	if known, ok := n.state(f).Term.Get(); f.Statement.Won && !f.Statement.Pre && (!ok || term >= known) { // else it is written late
		n.term(f, term)
		n.set(f, trace.FieldVote, uint64(e.Peer))
	}
	if v == nil || v.Heard < i { // nobody heard it, or, by clocks that are left as they stand, before it was given
		return
	}
	answer := trace.Event{Kind: trace.Answer, Cause: n.sent(v).call, Term: term32(v.Term), Group: e.Group, Peer: n.ids[v.From]}
	words := vote(v.Pre)
	if !f.Statement.Won {
		answer.Kind, words = trace.Refusal, "vote denied"
	}
	s := n.sent(v)
	s.answer = n.emit(f, answer, words)
	n.sends[v] = s
}

// decided reads the answers that a decision rests on, and ends a campaign that was lost. One that comes when its
// candidate has long been something else changes nothing.
func (n *emitter) decided(i int, f *timeline.Fact) {
	for _, v := range n.heard[i] {
		s := n.sent(v)
		if s.answer == trace.NoEvent {
			continue
		}
		e := trace.Event{Kind: trace.Receive, Cause: s.answer, Term: term32(v.Term), Group: n.group(f), Peer: n.ids[v.To]}
		if f.Kind == text.Decided {
			e.Prov = trace.Inferred // the decision names its voters, not when they were heard
		}
		n.emit(f, e, vote(v.Pre))
	}
	at := n.ends[i] - 1
	if f.Kind != text.Decided || at < 0 || f.Statement.Won {
		return
	}
	c := &n.campaigns[at]
	s := n.state(f)
	was, ok := role(s)
	n.emit(f, trace.Event{Kind: trace.ElectionLost, Cause: trace.NoEvent, Term: term32(c.Term), Group: n.group(f)}, n.said(f))
	standing := ok && (was == trace.Candidate && !c.Pre || was == trace.PreCandidate && c.Pre)
	if standing && s.Term.V <= c.Term {
		n.set(f, trace.FieldRole, uint64(trace.Follower))
	}
}

// roleIs takes in a role: one that begins with its line, or one that only shows between lines.
func (n *emitter) roleIs(f *timeline.Fact, e trace.Event) {
	s := n.state(f)
	was, known := role(s)
	is := f.Statement.Role
	term, termKnown := s.Term.Get()
	if f.Statement.Term > 0 && termKnown && f.Statement.Term < term {
		return // written late by another thread
	}
	newer := f.Statement.Term > term || !termKnown && f.Statement.Term > 0
	if !f.Statement.Now {
		standing := known && (was == trace.Candidate || was == trace.PreCandidate)
		switch {
		case known && is == was && !newer, is == trace.Follower && standing && f.Statement.Term > 0 && !newer:
			return // nothing new; and Kudu calls a candidate a follower
		case f.Statement.Term == 0 && known && !(standing && is == trace.Follower):
			return // without a term it may be of long ago
		}
	} else if known && is == was && !newer {
		return
	}
	e.Group, e.Kind = n.group(f), trace.Note
	words := is.String()
	switch {
	case is == trace.Leader && (f.Statement.Now || n.wonBefore(f)):
		e.Kind, words = trace.Elected, ""
	case known && was == trace.Leader && is != trace.Leader && !newer:
		e.Kind, words = trace.StepDown, ""
		e.Term = term32(term)
	case newer && is == trace.Follower && known:
		e.Kind, words = trace.TermAdvanced, ""
	}
	if is == trace.Candidate || is == trace.PreCandidate {
		return // Stands tells of these
	}
	n.emit(f, e, words)
	n.set(f, trace.FieldRole, uint64(is))
	n.term(f, f.Statement.Term)
	if is == trace.Leader {
		n.set(f, trace.FieldLeader, uint64(n.ids[f.Node]))
	}
}

// wonBefore reports whether the node is known to have stood for the term in which it is said to lead.
func (n *emitter) wonBefore(f *timeline.Fact) bool {
	s := n.state(f)
	was, ok := role(s)
	return ok && was == trace.Candidate && s.Term.V == f.Statement.Term
}

func (n *emitter) stepsDown(f *timeline.Fact, e trace.Event) {
	if was, ok := role(n.state(f)); ok && was != trace.Leader {
		return
	}
	e.Kind, e.Group = trace.StepDown, n.group(f)
	n.emit(f, e, n.said(f))
	n.term(f, f.Statement.Term)
	n.set(f, trace.FieldRole, uint64(trace.Follower))
	n.set(f, trace.FieldLeader, 0)
}

func (n *emitter) leaderIs(f *timeline.Fact, e trace.Event) {
	s := n.state(f)
	term, ok := s.Term.Get()
	if f.Peer == f.Node || ok && f.Statement.Term > 0 && f.Statement.Term < term {
		return
	}
	if lead, known := s.Leader.Get(); known && lead == uint64(e.Peer) && (!ok || f.Statement.Term <= term) {
		return
	}
	e.Kind, e.Group = trace.LeaderKnown, n.group(f)
	n.emit(f, e, "")
	n.term(f, f.Statement.Term)
	n.set(f, trace.FieldLeader, uint64(e.Peer))
	if was, known := role(n.state(f)); e.Peer != 0 && (!known || was != trace.Leader && was != trace.Learner) {
		n.set(f, trace.FieldRole, uint64(trace.Follower))
	}
}

// termIs says what somebody is told of a term. That it steps down for one Kudu logs without the number.
func termIs(term uint64) string {
	if term == 0 {
		return "there is a higher term"
	}
	return "term is " + format.Number(term)
}

// termTalk tells how an old leader hears of a higher term: refused by one, it steps down.
func (n *emitter) termTalk(i int, f *timeline.Fact, e trace.Event) {
	e.Group = n.group(f)
	if f.Kind == text.HearsTerm {
		if refusal, ok := n.hears[i]; ok {
			e.Kind, e.Cause = trace.Receive, refusal
			n.emit(f, e, termIs(f.Statement.Term))
			return
		}
		n.note(f, e)
		return
	}
	own := f.Statement.Index
	if to := n.refusals[i] - 1; to >= 0 {
		e.Kind, e.Term = trace.Refusal, term32(own)
		n.hears[to] = n.emit(f, e, termIs(own))
	} else {
		e.Kind = trace.Note
		n.emit(f, e, fmt.Sprintf("refuses %s, which is still in term %d", n.name(f.Peer), f.Statement.Term))
	}
	n.term(f, own)
}

// note tells what has no place of its own.
func (n *emitter) note(f *timeline.Fact, e trace.Event) {
	if f.Kind == text.PeerUp && (n.sees(f, vocab.PeerUp) || n.sees(f, vocab.PeerRemoved)) || f.Kind == text.PeerDown && n.sees(f, vocab.PeerDown) {
		return // said before, in other words; or a test marks as alive whom it has made its node forget
	}
	e.Kind = trace.Note
	if f.Statement.Group != "" {
		e.Group = n.group(f)
	}
	if r := n.registrations[f]; r != nil {
		n.registers(f, r)
		return
	}
	n.emit(f, e, n.words(f))
	n.remembers(f)
	if f.Statement.Reason == text.ReasonFullReport {
		n.reportsAll(f)
	}
	node := n.ids[f.Node]
	switch f.Kind {
	case text.PeerUp:
		n.setPeer(f, vocab.PeerUp)
	case text.PeerDown:
		n.setPeer(f, vocab.PeerDown)
	case text.Unreachable:
		if down, _ := timeline.MarksPeer(f); down && f.Peer != roster.None && !n.sees(f, vocab.PeerDown) {
			n.setPeer(f, vocab.PeerDown)
		}
	case text.Phase:
		if f.Peer == roster.None {
			n.b.SetCell(node, 0, trace.Memory, vocab.KeyPhase, f.Statement.Text)
		} else if f.Statement.Reason == text.ReasonForgotten {
			n.setPeer(f, vocab.PeerRemoved)
		} else if timeline.IsNewPeer(f) || n.sees(f, vocab.PeerRemoved) && f.Statement.Reason != text.ReasonLeft { // it counts as down until it has answered
			n.setPeer(f, vocab.PeerDown)
		}
	}
}

// sees reports whether a node holds a peer to be in a state already.
func (n *emitter) sees(f *timeline.Fact, state vocab.PeerState) bool {
	return n.b.HasCell(n.ids[f.Node], 0, trace.Memory, vocab.Sees.Key(n.name(f.Peer)), string(state))
}

func (n *emitter) setPeer(f *timeline.Fact, state vocab.PeerState) {
	n.b.SetCell(n.ids[f.Node], 0, trace.Memory, vocab.Sees.Key(n.name(f.Peer)), string(state))
}

// words says in a few words what a note states.
func (n *emitter) words(f *timeline.Fact) string {
	return format.Clip(n.roster.WithNames(n.stating(f)))
}

// withoutEvent are the notes that only the report needs.
var withoutEvent = []text.Reason{
	text.ReasonConfigured, text.ReasonUnknownCandidate, text.ReasonPeerBootstraps,
	text.ReasonClusterIDGenerated, text.ReasonClusterIDLoaded,
}
