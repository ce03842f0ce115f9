package narration

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"tabletop/engine/trace"
	faults "tabletop/engine/trace/fault"
	"tabletop/engine/trace/label"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/service"
	"tabletop/engine/trace/vocab"
	"tabletop/scenes"
	"tabletop/wasm/internal/protocol"
)

// judge checks sentences against the state that the picture is drawn from. It sees only their text, and shares no code
// with the narrator's model of the cluster.
type judge struct {
	answerShown trace.Time // when the first line last had the answer to a request of the user's
	query.State
	trace *trace.Trace
	main  trace.GroupID
	log   service.Log
	links faults.State
	wipes []trace.EventID
	// inTurn says that the workload sends each request to the next member.
	inTurn bool
}

func newJudge(s sandbox) *judge {
	j := &judge{trace: s.trace, main: s.run.Group(), State: new(query.Index).At(s.trace.Cursor())}
	j.log.Read(s.trace)
	j.inTurn = slices.ContainsFunc(s.run.Journal, func(a scenes.Action) bool { return takesTurns(a.Command) })
	for i, e := range s.trace.Events {
		if e.Kind == trace.Wipe && e.Group == 0 {
			j.wipes = append(j.wipes, trace.EventID(i))
		}
	}
	j.moveTo(s.trace.End())
	return j
}

func (j *judge) moveTo(at trace.Time) {
	j.SeekTime(at)
	j.moveToEvent(j.Event())
}

func (j *judge) moveToEvent(id trace.EventID) {
	j.Seek(id)
	j.links = faults.State{}
	for _, id := range j.trace.Commands() {
		if id <= j.Event() {
			j.links.Read(j.trace.Text(j.trace.Events[id].Text), id, j.trace.Nodes())
		}
	}
}

func (j *judge) now() service.Instant {
	return service.Instant{Event: j.Event(), At: j.trace.TimeOf(j.Event())}
}

func items(list string) []string { return strings.Split(strings.ReplaceAll(list, " and ", ", "), ", ") }

func every[T any](all []T, holds func(T) bool) bool {
	return !slices.ContainsFunc(all, func(item T) bool { return !holds(item) })
}

func (j *judge) groups(words string) (all []trace.GroupID) {
	noun, numbers, _ := strings.Cut(words, " ")
	if strings.EqualFold(noun, "the") {
		return []trace.GroupID{j.main}
	}
	for _, tablet := range j.AllTablets().All {
		if slices.Contains(items(numbers), strconv.Itoa(tablet.Number)) {
			all = append(all, tablet.Group)
		}
	}
	return all
}

func (j *judge) is(name string, process trace.Process) bool {
	state, _ := j.Process(j.trace.Lookup(name))
	return state == process
}

func (j *judge) believesItLeads(name string, g trace.GroupID) bool {
	role, _, known := j.Role(j.trace.Lookup(name), g)
	return known && role == trace.Leader
}

func (j *judge) leads(name string, g trace.GroupID) bool {
	return j.believesItLeads(name, g) && j.is(name, trace.Running) && j.LaterTerm(j.trace.Lookup(name), g) == 0
}

func (j *judge) wipesOf(name string) (count int) {
	for _, id := range j.wipes {
		if id <= j.Event() && j.trace.Events[id].Node == j.trace.Lookup(name) {
			count++
		}
	}
	return count
}

func (j *judge) intactVoters(g trace.GroupID) (names []string) {
	for _, voter := range j.LatestConfig(g).Voters {
		if j.wipesOf(voter.Node) == voter.Generation {
			names = append(names, voter.Node)
		}
	}
	return names
}

func (j *judge) isCut(a, b string) bool {
	from, to := j.trace.Lookup(a), j.trace.Lookup(b)
	return j.links.Blocked(from, to) || j.links.Blocked(to, from)
}

func (j *judge) hasSlowLink(name string) bool {
	node := j.trace.Lookup(name)
	return slices.ContainsFunc(j.links.Faulty, func(l faults.FaultyLink) bool {
		return l.Verb.Effect == faults.Delays && (l.From == node || l.To == node)
	})
}

func (j *judge) works(voter vocab.Member, g trace.GroupID) bool {
	_, _, hasRole := j.Role(j.trace.Lookup(voter.Node), g)
	return hasRole && j.is(voter.Node, trace.Running) && j.wipesOf(voter.Node) == voter.Generation
}

func (j *judge) reachedBy(name string, g trace.GroupID) (count int) {
	for _, voter := range j.LatestConfig(g).Voters {
		if j.works(voter, g) && !j.isCut(name, voter.Node) {
			count++
		}
	}
	return count
}

func (j *judge) anyVoter(g trace.GroupID, holds func(name string) bool) bool {
	return slices.ContainsFunc(j.LatestConfig(g).Voters, func(v vocab.Member) bool { return j.works(v, g) && holds(v.Node) })
}

func (j *judge) hasQuorum(name string, g trace.GroupID) bool {
	return j.reachedBy(name, g) >= j.LatestConfig(g).Majority()
}

func (j *judge) hasMajority(g trace.GroupID) bool {
	return j.anyVoter(g, func(name string) bool { return j.hasQuorum(name, g) })
}

func (j *judge) canCoordinate(node trace.NodeID, key string) bool {
	ring, name, reached := j.Ring(node, key, j.now().At), j.trace.Node(node).ID, 0
	for _, id := range slices.Concat(ring.Natural, ring.Pending) {
		if replica := j.trace.Node(id).ID; j.is(replica, trace.Running) && !j.isCut(name, replica) {
			reached++
		}
	}
	isMember := slices.ContainsFunc(ring.Nodes, func(n query.RingNode) bool { return n.Node == node && n.Own.OwnsTokens() })
	return isMember && j.is(name, trace.Running) && reached > len(ring.Natural)/2+len(ring.Pending)
}

func (j *judge) hasWorking(count string, g trace.GroupID) bool {
	return j.anyVoter(g, func(name string) bool { return strconv.Itoa(j.reachedBy(name, g)) == count })
}

func (j *judge) lastHeartbeat(master, server string) trace.Time {
	cell, _ := query.Find(j.trace, j.Node(j.trace.Lookup(master)), trace.Memory, vocab.Server.Key(server))
	return j.trace.TimeOf(cell.Source)
}

func (j *judge) hasHappened(kind trace.Kind, names string) bool {
	return every(items(names), func(name string) bool {
		node := j.trace.Lookup(name)
		return slices.ContainsFunc(j.trace.Events[:j.Event()+1], func(e trace.Event) bool {
			return e.Kind == kind && e.Node == node
		})
	})
}

// claim is a pattern for part of a sentence, with a check of what that part says. The check runs for each group that
// the part names.
type claim struct {
	pattern *regexp.Regexp
	holds   func(words []string, g trace.GroupID) bool
}

func pattern(text string) *regexp.Regexp {
	const node = `\b(?:ts-\d|M\d|node\d|[A-C])\b`
	return regexp.MustCompile(strings.NewReplacer(
		"NODES", "("+node+"(?:(?:, | and )"+node+")*)",
		"GROUPS", `(?P<groups>[Tt]ablets? \d(?:(?:, | and )\d)*|[Tt]he masters|[Tt]he cluster)`,
	).Replace(text))
}

func (j *judge) claims() (all []claim) {
	type id = trace.GroupID
	add := func(text string, holds func([]string, id) bool) {
		all = append(all, claim{pattern: pattern(text), holds: holds})
	}
	add(`NODES (?:now leads?|leads|is elected to lead) GROUPS`, func(w []string, g id) bool {
		return slices.ContainsFunc(items(w[1]), func(name string) bool { return j.leads(name, g) })
	})
	add(`NODES is elected in term`, func(w []string, g id) bool { return j.leads(w[1], g) })
	add(`keeps asking NODES`, func(w []string, g id) bool { return j.believesItLeads(w[1], g) })
	add(`GROUPS ha\w+ no majority, as too many disks`, func(_ []string, g id) bool {
		return len(j.intactVoters(g)) < j.LatestConfig(g).Majority()
	})
	add(`GROUPS ha\w+ no majority`, func(_ []string, g id) bool { return !j.hasMajority(g) })
	add(`GROUPS ha\w+ a majority again`, func(_ []string, g id) bool { return j.hasMajority(g) })
	add(`needs a majority of the masters`, func(_ []string, g id) bool { return !j.hasMajority(g) })
	add(`GROUPS needs? a new leader`, func(_ []string, g id) bool {
		return !j.anyVoter(g, func(name string) bool { return j.leads(name, g) && j.hasQuorum(name, g) })
	})
	add(`NODES [a-z ]+, and still believes that it leads GROUPS`, func(w []string, g id) bool {
		return j.LaterTerm(j.trace.Lookup(w[1]), g) != 0
	})
	add(`NODES (?:hears of a later term, and stops leading|stops leading|steps down as the leader of) GROUPS`,
		func(w []string, g id) bool { return !j.believesItLeads(w[1], g) })
	add(`NODES hears of term \d+ from \S+ and steps down`, func(w []string, g id) bool { return !j.believesItLeads(w[1], g) })
	add(`(?:sends it|follows) the leader NODES|the leader NODES sends`,
		func(w []string, g id) bool { return j.believesItLeads(w[1]+w[2], g) })
	add(`GROUPS, but the others still hear from NODES`, func(w []string, g id) bool { return j.leads(w[2], g) })
	add(`NODES campaigns to lead GROUPS, but cannot`, func(w []string, g id) bool {
		return j.is(w[1], trace.Running) && !j.hasQuorum(w[1], g)
	})
	add(`GROUPS ha\w+ (\d)`, func(w []string, g id) bool { return j.hasWorking(w[2], g) })
	add(`GROUPS lacks? a replica`, func(_ []string, g id) bool { return j.hasMajority(g) })
	add(`[Kk]eys? (\d)[ and\d]* ha\w+ (no|a) quorum`, func(w []string, _ id) bool {
		serves := func(n trace.NodeID) bool { return j.canCoordinate(n, w[1]) }
		return slices.ContainsFunc(j.NodesOf(trace.Member), serves) == (w[2] == "a")
	})
	add(`NODES(?:, which)? cannot reach a quorum`, func(w []string, _ id) bool {
		return every(items(w[1]), func(name string) bool { return !j.canCoordinate(j.trace.Lookup(name), "0") })
	})
	add(`One more lost`, func(_ []string, g id) bool { return j.hasWorking("2", g) })
	add(`GROUPS \w+ healthy again`, func(_ []string, g id) bool {
		return j.hasWorking("3", g) || j.hasWorking("4", g) // The replaced server may have come back.
	})
	add(`NODES cop(?:y|ies) GROUPS`, func(w []string, g id) bool {
		return slices.ContainsFunc(j.LatestConfig(g).Members(), func(m vocab.Member) bool {
			return slices.Contains(items(w[1]), m.Node) && j.is(m.Node, trace.Running)
		})
	})
	add(`NODES(?: is paused|: a paused server)`, func(w []string, _ id) bool { return j.is(w[1], trace.Paused) })
	add(`NODES(?: crashes| is down|, which has (?:crashed|exited))`, func(w []string, _ id) bool { return j.is(w[1], trace.Crashed) })
	add(`NODES (?:restarts|wakes|is back|is awake)`, func(w []string, _ id) bool { return j.is(w[1], trace.Running) })
	add(`NODES (?:crashed|exited)`, func(w []string, _ id) bool { return j.hasHappened(trace.Crash, w[1]) })
	add(`NODES w\w+ paused`, func(w []string, _ id) bool { return j.hasHappened(trace.Pause, w[1]) })
	add(`NODES lost its disk`, func(w []string, _ id) bool { return j.wipesOf(w[1]) > 0 })
	add(`link to NODES is cut`, func(w []string, _ id) bool { return j.isCut("client", w[1]) })
	add(`link to NODES is slow`, func(w []string, _ id) bool { return j.hasSlowLink(w[1]) })
	add(`NODES reaches a \w+ only over a slow link`, func(w []string, _ id) bool { return j.hasSlowLink(w[1]) })
	add(`NODES presumes NODES dead`, func(w []string, g id) bool {
		longest := vocab.UnresponsiveIn(j.trace.Header.Settings)
		isSilent := func(server string) bool { return j.now().At-j.lastHeartbeat(w[1], server) >= longest }
		return j.leads(w[1], g) && every(items(w[2]), isSilent)
	})
	add(`NODES (?:has rebuilt its memory|knows a tablet server[a-z ]+): (\d)`, func(w []string, _ id) bool {
		known := slices.Collect(query.Cells(j.trace, j.Node(j.trace.Lookup(w[1])), trace.Memory, vocab.Server))
		return strconv.Itoa(len(known)) == w[2]
	})
	return all
}

// told is all that a viewer reads at one instant.
type told struct {
	news     *protocol.News
	troubles []protocol.Trouble
}

func (t told) text() (text string) {
	if t.news != nil {
		text = t.news.Main.Text
	}
	if t.news != nil && t.news.Aside != nil {
		text += " " + t.news.Aside.Text
	}
	for _, trouble := range t.troubles {
		text += " " + trouble.Text + " " + trouble.Outlook
	}
	return text
}

func (t told) graveText() (text string) {
	for _, trouble := range t.troubles {
		if trouble.Grave {
			text += " " + trouble.Text
		}
	}
	return text
}

// contradictions returns the parts of a text that are false now.
func (j *judge) contradictions(text string, claims []claim) (all []string) {
	for _, c := range claims {
		for _, words := range c.pattern.FindAllStringSubmatch(text, -1) {
			groups := []trace.GroupID{j.main}
			if i := c.pattern.SubexpIndex("groups"); i >= 0 {
				groups = j.groups(words[i])
			}
			if !every(groups, func(g trace.GroupID) bool { return c.holds(words, g) }) {
				all = append(all, "false: "+words[0])
			}
		}
	}
	return all
}

var (
	lastingOutage = regexp.MustCompile(`([^.]*) are (?:waiting|failing|stuck)`)
	pastWait      = regexp.MustCompile(`^[^.]* stopped for .*none failed`)
	pastOutage    = regexp.MustCompile(`(?:waited|stopped for) (?:up to )?\d|were interrupted`)
)

// misreportedOutages compares the outages that a text reports with the outages in the service log.
func (j *judge) misreportedOutages(text string) (all []string) {
	suffering, waited := sufferingIn(text), strings.ToLower(pastWait.FindString(text))
	for _, series := range j.log.Series {
		name := nameOfSeries(series)
		lasts, mayBeUntold := false, false
		for _, o := range series.OutagesAt(j.now()) {
			// With a client that takes turns, only neglectedOutages can tell a lasting outage from one member's silence.
			lasts, mayBeUntold = !o.Over, !o.Over && j.inTurn
		}
		// Where every request is slow, the sentence about the last one also stands for the one that waits now.
		isAnotherWait := lasts && strings.Contains(waited, name)
		if series.Routine && lasts != strings.Contains(suffering, name) && !isAnotherWait && !mayBeUntold {
			all = append(all, fmt.Sprintf("outage of %s lasts: %t", name, lasts))
		}
	}
	return all
}

// isOfSomeMembers reports whether an outage in the service log may be one of some members only. That is so until a client
// that takes them in turn has tried all three, and wherever the text says which share of its requests hangs.
func (j *judge) isOfSomeMembers(o service.Outage, text string) bool {
	const members = 3
	return j.inTurn && (o.Last-o.First+1 < members || strings.Contains(text, "takes the members in turn"))
}

// sufferingIn returns the phrases that name the requests which a text calls waiting, failing or stuck.
func sufferingIn(text string) (suffering string) {
	for _, words := range lastingOutage.FindAllStringSubmatch(text, -1) {
		suffering += strings.ToLower(words[1]) + ";"
	}
	return suffering
}

func nameOfSeries(series *service.Series) string {
	if series.Tablet != 0 {
		return strconv.Itoa(series.Tablet)
	}
	return map[label.Verb]string{label.Open: "opens", label.Get: "reads", label.Put: "writes", label.CompareAndSet: "writes"}[series.Verb]
}

var explainedOutage = regexp.MustCompile(
	`(?:no majority|no quorum|a new leader|no election will come)[^.]*\.[^.]* are (?:waiting|failing)|` +
		`[^.]* are (?:stuck at|[a-z ]+(?:, because|:))`)

// neglectedOutages returns the present outages that no grave trouble names, and those whose cause no line gives.
func (j *judge) neglectedOutages(shown told) (all []string) {
	explained := strings.Join(explainedOutage.FindAllString(shown.text(), -1), ". ")
	for _, series := range j.log.Series {
		outages, name := series.OutagesAt(j.now()), nameOfSeries(series)
		if len(outages) == 0 || outages[len(outages)-1].Over || j.isOfSomeMembers(outages[len(outages)-1], shown.text()) {
			continue
		}
		if !strings.Contains(sufferingIn(shown.graveText()), name) {
			all = append(all, fmt.Sprintf("outage of %s is not a grave trouble", name))
		}
		if !strings.Contains(sufferingIn(explained), name) {
			all = append(all, fmt.Sprintf("outage of %s has no cause", name))
		}
	}
	return all
}

var (
	ofSuccess = regexp.MustCompile(`none failed|succeed again|healthy again|All is well`)
	ofPresent = regexp.MustCompile(
		`All is well|cop(y|ies) |presumes|waits|is idle|workload ends| are (waiting|failing|stuck)|a new leader|in turn`)
)

// misplacedHeadline complains if the first line passes over an outage, or tells of an event that is no longer recent.
func (j *judge) misplacedHeadline(shown told) (all []string) {
	if shown.news == nil {
		return nil
	}
	main, now := shown.news.Main, j.now().At
	isTrouble := slices.ContainsFunc(shown.troubles, func(t protocol.Trouble) bool { return t.Text == main.Text })
	tellsOfGrave := func(text string) bool {
		return slices.ContainsFunc(shown.troubles, func(t protocol.Trouble) bool { return t.Grave && strings.Contains(text, t.Text) })
	}
	happened := j.trace.TimeOf(protocol.EventID(main.Event))
	for _, series := range j.log.Series {
		outages, name := series.OutagesAt(j.now()), nameOfSeries(series)
		for _, o := range outages {
			if o.Over && pastOutage.MatchString(main.Text) {
				happened = max(happened, o.To)
			}
		}
		if !series.Routine || j.inTurn || len(outages) == 0 || outages[len(outages)-1].Over {
			continue
		}
		isOfHarm := sufferingIn(main.Text) != "" || tellsOfGrave(main.Text)
		// One short outage may follow another, and the second line then tells of the new one.
		isOfLastOutage := len(outages) > 1 && strings.Contains(strings.ToLower(main.Text), name)
		// One election ends the outages of several tablets, some milliseconds apart.
		isOfLastOutage = isOfLastOutage || strings.Contains(main.Text, "now leads tablets")
		hasLasted := now-outages[len(outages)-1].From > lastingTime+second
		// The answer to a user's own request and a regained majority come first, as long as the second line tells of the harm.
		isRepair := strings.Contains(main.Text, " a majority again") || strings.Contains(main.Text, " a quorum again")
		if aside := shown.news.Aside; aside != nil && (isRepair || strings.HasPrefix(main.Text, "Client ")) {
			isOfHarm = sufferingIn(aside.Text) != "" || tellsOfGrave(aside.Text)
		}
		if !isOfHarm && (hasLasted || ofSuccess.MatchString(main.Text) && !isOfLastOutage) {
			all = append(all, "the first line is not about the outage of "+name)
		}
	}
	if strings.HasPrefix(main.Text, "Client asked") { // Other news does not age while the user's own answer is being read.
		j.answerShown = now
	} else {
		happened = max(happened, j.answerShown)
	}
	if now-happened > recentTime+second && !isTrouble && !ofPresent.MatchString(main.Text) {
		all = append(all, "the first line tells of an old event")
	}
	return all
}
