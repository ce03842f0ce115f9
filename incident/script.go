package incident

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"tabletop/engine/check"
	"tabletop/engine/trace"
)

// script writes the section of that name. Causes stand at their times. Nothing waits for an effect: each is claimed before the next
// fault, by a condition that looks back.
type script struct {
	*Incident
	choice
	out     *strings.Builder
	now     trace.Time
	offered []variant
	planned []plannedLines    // by time
	called  map[string]string // what the script calls a member at present
	hit     map[string]bool   // members under a fault, who keep their names
	lets    int
	changed bool // the leader was hit, so who leads is up to the engine from here on
	claims  int
	effects []effect
}

// plannedLines are those of a cure, which stand between the recorded causes.
type plannedLines struct {
	at    trace.Time
	write func()
}

func (s *script) plan(at trace.Time, write func()) {
	s.planned = append(s.planned, plannedLines{at, write})
	slices.SortStableFunc(s.planned, func(a, b plannedLines) int { return cmp.Compare(a.at, b.at) })
}

func (s *script) offers(id string) bool {
	return slices.ContainsFunc(s.offered, func(v variant) bool { return v.id == id })
}

// effect is a claim about something that was logged at a time.
type effect struct {
	at                 trace.Time
	condition, caption string
}

func (s *script) line(format string, args ...any) { fmt.Fprintf(s.out, format+"\n", args...) }

func (s *script) write() {
	s.called, s.hit, s.effects = map[string]string{}, map[string]bool{}, s.loggedEffects()
	if s.Leader != "" {
		s.line("lead %s", s.Leader)
		if !s.hasTablets() {
			s.stop("ready "+s.Leader+" within 1s", "{"+s.Leader+"} leads. This is a simulation, made from "+s.origin()+".")
		}
		if !s.KeyValue && (!s.hasTablets() || s.Recording.History) {
			s.line("create-table %s by=%s%s", firstTable, s.Clients[0].Name, s.replicas())
		}
	}
	if s.hasTablets() {
		s.createTables()
		s.showPlacement()
	}
	s.workloads()
	if s.offers(otherMember) {
		s.plan(s.Recording.From+s.moveAfter(), s.moveClients)
	}
	if s.offers(replaceMaster) && !s.faultless {
		s.planReplacement()
	}
	if len(s.operatorCures()) > 0 {
		s.plan(s.worstMoment(), s.showWorst)
	}
	marked := false
	for _, c := range s.Causes {
		s.until(c.At)
		if c.Client != "" {
			s.operation(c)
			continue
		}
		if !marked {
			s.line("mark start")
			marked = true
		}
		const settled = 1e6 // the engine may take longer than the real cluster did
		if s.claimEffects(c.At - settled); !s.faultless {
			s.fault(c)
		}
	}
	if s.KeyValue { // so that no request is open at the end
		s.until(s.End - s.Patience)
		s.line("stop-workload")
	}
	s.until(s.End)
	s.claimEffects(s.End)
	if s.offers(waitForKsck) {
		s.stopLater()
	}
	if s.hasTablets() {
		s.stop("process "+s.Clients[0].Name+" running within 0s", "This is how the tablets are at the end.")
	}
	condition, text := s.expectation()
	s.line("%sexpect %s : %s", s.prefix(), condition, text)
	s.line("count %s : the logged finding", condition)
	if len(s.operatorCures()) > 0 {
		s.line("bad %s", s.badRun())
	}
}

func (in *Incident) origin() string {
	if in.Simulated {
		return "the trace of another run"
	}
	return "the logs of a real cluster"
}

func (s *script) until(at trace.Time) {
	for len(s.planned) > 0 && s.planned[0].at <= at {
		next := s.planned[0]
		s.planned = s.planned[1:]
		s.advance(next.at)
		next.write()
	}
	s.advance(at)
}

func (s *script) advance(at trace.Time) {
	if at > s.now {
		s.line("until %s", duration(at))
		s.now = at
	}
}

func (s *script) replicas() string {
	if n := len(s.Servers); n == 1 || n == 2 {
		return " replicas=1"
	}
	return ""
}

func (s *script) operation(c Cause) {
	if s.KeyValue {
		s.request(c)
		return
	}
	options := ""
	if c.Verb == "create-table" {
		options = s.replicas()
	}
	s.line("%s %s by=%s within=%s%s", c.Verb, c.Value, c.Client, duration(s.Patience), options)
}

// allBut limits a line to the other variants.
func (s *script) allBut(id string) string {
	var others []string
	for _, v := range s.offered {
		if v.id != id {
			others = append(others, v.id)
		}
	}
	return "[" + strings.Join(others, ",") + "] "
}

// prefix limits the next claim to the variants in which it comes true with the scene's seed.
func (s *script) prefix() string {
	s.claims++
	if variants := s.holdsIn[s.claims-1]; variants != nil {
		return "[" + strings.Join(variants, ",") + "] "
	}
	return ""
}

func (s *script) stop(condition, caption string) {
	s.line("%sstop %s", s.prefix(), condition)
	s.line("  caption  %s", caption)
	if s.hasTablets() {
		s.line("  show     tablets")
	}
}

func (s *script) claimEffects(upTo trace.Time) {
	for ; len(s.effects) > 0 && s.effects[0].at <= upTo; s.effects = s.effects[1:] {
		e := s.effects[0]
		s.stop(e.condition+" within 0s", e.caption)
		s.line("  note     In the recording this happened at %s.", trace.Duration(e.at))
	}
}

func (s *script) loggedEffects() (all []effect) {
	for i, e := range s.Elections {
		all = append(all, effect{e.At, fmt.Sprintf("elections %d since start", i+1), "{leader} is elected in term {leader.term}."})
	}
	if s.expectsWrongAnswer() {
		i := slices.IndexFunc(append(all, effect{at: never}), func(e effect) bool { return e.at > s.Finding.At })
		all = slices.Insert(all, i, effect{s.Finding.At, "wrong-answer", "A client gets a wrong answer."})
	}
	return all
}

func (in *Incident) expectsWrongAnswer() bool { return check.Contradicts(in.Finding.Kind) }

// expectation is the logged finding as a condition, and in words.
func (in *Incident) expectation() (condition, text string) {
	loss, lostLeader := in.Recording.lossOfLeader()
	switch f := in.Finding; {
	case in.expectsWrongAnswer():
		return "wrong-answer", "a client gets a wrong answer"
	case in.hasTablets():
		return in.expectedHealth()
	case lostLeader && loss.LeastUS > 3*in.electionTimeout():
		return leaderlessFor(loss.LeastUS)
	case in.KeyValue && len(in.Elections) > 0: // what the other findings mean in a run depends on the fault that is commanded
		return fmt.Sprintf("elections %d since start", len(in.Elections)), "a leader is elected at least " + times(len(in.Elections))
	case f.Kind == check.DualLeader || f.Kind == check.StaleLeader:
		return "two-leaders since start", "two nodes believe at once that they lead"
	case f.Kind == check.LostQuorum && f.Length >= 2000:
		return leaderlessFor(f.Length)
	case f.Kind == check.LeaderDeposed && len(in.Elections) == 0:
		return "elections 1 since start", "the leader is deposed"
	case len(in.Elections) > 0:
		return fmt.Sprintf("elections %d since start", len(in.Elections)), "the leader changes at least " + times(len(in.Elections))
	case slices.ContainsFunc(in.Causes, func(c Cause) bool { return c.Verb == "crash" && c.hitsLeader() }):
		return "leaderless 1ms since start", "there is a time without a working leader"
	}
	return "not elections 1 since start", "no other leader is elected"
}

// leaderlessFor expects half of a logged time without a leader, since a run's elections take their own time.
func leaderlessFor(logged trace.Time) (condition, text string) {
	return "leaderless " + duration(min(logged, longestGap)/2000*1000) + " since start", "the cluster is left without a working leader"
}

func times(n int) string {
	if n == 1 {
		return "once"
	}
	return fmt.Sprintf("%d times", n)
}

func (s *script) fault(c Cause) {
	words, shown := []string{c.Verb}, []string{}
	for _, node := range c.Nodes {
		words = append(words, s.name(node, c))
		shown = append(shown, "{"+words[len(words)-1]+"}")
		s.hit[node] = !undoes(c.Verb) && c.Verb != handOver
	}
	if c.Verb == "heal" {
		clear(s.hit)
	}
	s.changed = s.changed || c.hitsLeader()
	switch c.Verb {
	case slowDisk:
		s.line("%s%s %s %s", s.allBut(fasterDisk), slowDisk, words[1], c.Value)
		s.line("[%s] %s %s %s", fasterDisk, slowDisk, words[1], duration(goodSync))
	case fastDisk:
		s.line("%s %s 0s", slowDisk, words[1])
	default:
		variants := ""
		if cure := s.leftOutIn(c); cure != "" {
			variants = s.allBut(cure)
		}
		s.command(variants, c, strings.Join(append(words[1:], c.Value), " "))
	}
	condition, caption := "process "+s.Clients[0].Name+" running", "A fault of the network: "+strings.Join(slices.Concat([]string{c.Verb}, shown), " ")+"."
	if told, ok := map[string][2]string{"pause": {"paused", "is paused"}, "resume": {"running", "is resumed"}, "crash": {"crashed", "stops"},
		"restart": {"running", "starts again"}, "wipe": {"crashed", "loses its disk"}, wipeServer: {"crashed", "loses its disk"}}[c.Verb]; ok {
		condition, caption = "process "+words[1]+" "+told[0], shown[0]+" "+told[1]+"."
	} else if c.Verb == "split" {
		caption = "The network cuts " + strings.Join(shown, " and ") + " off from the other servers."
	} else if c.Verb == "partition" {
		caption = "The link between " + strings.Join(shown, " and ") + " is cut."
	} else if d, _ := trace.ParseDuration(c.Value); c.Verb == slowDisk {
		caption = "From here the recorded disk of " + shown[0] + " takes " + trace.Duration(d) + " for a sync."
	} else if c.Verb == fastDisk {
		caption = "The disk of " + shown[0] + " is back to normal."
	} else if c.Verb == handOver {
		caption = "The leader is told to stop, and hands over to " + shown[0] + "."
	} else if undoes(c.Verb) {
		caption = "The network heals."
	}
	if c.Silent && !undoes(c.Verb) {
		caption = shown[0] + " falls silent. Why is unknown; here it is paused."
	} else if c.Source == Inferred {
		caption += " That is inferred: no log line says so."
	}
	s.stop(condition+" within 0s", caption)
}

// name returns what the script calls a node. The engine may elect other members than the real cluster did, so a fault goes to whoever has
// the role that its node had. Where no leader runs, as with a longer timeout, it still happens, to another node.
func (s *script) name(node string, c Cause) string {
	member := slices.ContainsFunc(s.Members, func(m Node) bool { return m.Name == node })
	let := func(role, as string) {
		s.lets++
		s.called[node] = fmt.Sprintf("%s-%d", as, s.lets)
		s.line("let %s = %s", s.called[node], role)
	}
	switch {
	case !s.byRole || !member:
		return node
	case s.called[node] != "" && (s.hit[node] || undoes(c.Verb)):
	case node == c.Leads:
		let("leader or other-follower", "leader")
	case s.called[node] != "":
	case s.changed:
		let("other-follower", "follower")
	default:
		s.called[node] = node
	}
	return s.called[node]
}
