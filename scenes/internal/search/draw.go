package search

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"tabletop/engine/sim"
	"tabletop/engine/trace"
	"tabletop/engine/trace/fault"
	"tabletop/engine/trace/vocab"
)

// Options change what is drawn. The zero value is what a search uses.
type Options struct {
	Moves   int  // faults, recoveries and requests; 0: from 4 to 14
	Clients bool // faults may hit clients too
}

// drawing is a script in the making. It is drawn while its run goes on, so that a fault can follow a change of state.
type drawing struct {
	*sim.Stream
	Table
	Options
	player *Player
	script Script

	active   []Step // the recoveries that are still to come
	mostOpen int    // of them
	newKeys  int64  // in how many of four writes the key is a new one
	patient  bool   // it lets each move take effect before the next, nearly always
	key      int
	value    int
	held     map[string]string // by key, the value that was drawn last
	involved []string          // the nodes that faults have named, the latest last
	victim   string            // the first node of the latest fault
	scanned  int               // events
	changes  int               // of state, among them
	open     int               // operations
}

// Draw draws a script and plays it, until the first failure. The same seed and run give the same script.
func Draw(p *Player, t Table, seed uint64, o Options) Script {
	d := &drawing{Stream: sim.New(seed).Stream("search"), Table: t, Options: o, player: p, held: map[string]string{}}
	// Faults that are all allowed in every run get in each other's way: a heal ends what a partition began.
	d.Faults = d.some(t.Faults, 1+int(d.Below(3))+o.Moves/8)
	if d.Moves == 0 {
		d.Moves = 4 + int(d.Below(longestRound-3))
	}
	if p.target == NoLeader {
		d.Idle = 0 // it would only make the runs longer
	}
	d.awaitLeader()
	if d.sleep(d.Between(0, d.Timeout)); d.chance(4) {
		d.sleep(d.Idle)
	}
	for i := 0; i < d.Moves && !p.over(); i++ {
		if i%longestRound == 0 {
			d.newRound()
		}
		d.move()
		d.wait()
	}
	if p.target == WrongAnswer && d.chance(2) {
		d.readBack()
	}
	if d.script.End = d.script.Last() + p.tail; p.target == NoLeader {
		p.Finish(p.now()+p.tail, nil)
	} else {
		p.Finish(d.script.End, func() bool { return p.target == WrongAnswer && d.scan().open == 0 })
	}
	d.script.End = max(d.script.End, p.now())
	return d.script
}

// longestRound is how many moves a search makes in a run. A longer script has several rounds.
const longestRound = 14

// newRound ends all faults, and draws the manner of the next moves.
func (d *drawing) newRound() {
	for len(d.active) > 0 {
		d.recover(0)
	}
	d.awaitLeader()
	d.mostOpen, d.newKeys, d.patient = 1+int(d.Below(4)), 2*d.Below(3), d.chance(2)
	if d.player.target == NoLeader {
		d.mostOpen += 2
	}
}

func (d *drawing) chance(oneIn int64) bool { return d.Below(oneIn) == 0 }

func pick[T any](d *drawing, of []T) T { return of[d.Below(int64(len(of)))] }

// some draws up to n faults. Each family is as likely as another, however many verbs it has.
func (d *drawing) some(of []Verb, n int) (chosen []Verb) {
	for of = slices.Clone(of); len(chosen) < n && len(of) > 0; {
		var families []string
		for _, v := range of {
			if !slices.Contains(families, v.Family) {
				families = append(families, v.Family)
			}
		}
		family := pick(d, families)
		v := pick(d, slices.DeleteFunc(slices.Clone(of), func(v Verb) bool { return v.Family != family }))
		chosen, of = append(chosen, v), slices.DeleteFunc(of, func(other Verb) bool { return other.Name == v.Name })
	}
	return chosen
}

// scan takes note of the events that are new.
func (d *drawing) scan() *drawing {
	c := d.player.Cluster()
	for events := c.Record().Events(); d.scanned < len(events); d.scanned++ {
		switch e := &events[d.scanned]; e.Kind {
		case trace.Invoke:
			d.open++
		case trace.Return:
			d.open--
			d.changes++
		case trace.Elected, trace.Campaign, trace.StepDown, trace.Ready:
			if e.Group == c.Group() {
				d.changes++
			}
		}
	}
	return d
}

func (d *drawing) sleep(t trace.Time) { d.player.advance(d.player.now()+t, nil) }

// await waits for something, but not for long. Then it lets the instant end, as a script's wait does.
func (d *drawing) await(happened func() bool) {
	d.player.advance(d.player.now()+4*d.Timeout, happened)
	d.sleep(0)
}

// led reports whether the system has a working leader, or needs none.
func (d *drawing) led() bool {
	c := d.player.Cluster()
	_, err := c.Resolve("leader")
	return c.Group() == 0 || err == nil && d.player.Leaderless(c.Now()-1) == 0
}

func (d *drawing) awaitLeader() { d.await(d.led) }

// wait lets the time between two moves pass: none, that of a race, that until something has changed, or about a timeout.
func (d *drawing) wait() {
	if d.patient && !d.chance(8) {
		d.settle()
		return
	}
	switch n := d.Below(20); {
	case n < 5:
		d.sleep(0)
	case n < 7:
		d.sleep(d.Between(0, 1_000<<d.Below(5)))
	case n < 9:
		before := d.scan().changes
		d.await(func() bool { return d.scan().changes > before })
	case n < 15:
		d.settle()
	case n < 17:
		d.sleep(d.Between(0, 200<<d.Below(8)))
	default:
		d.sleep(d.duration())
	}
}

// settle waits for what the last move has set off: an election, or an answer.
func (d *drawing) settle() {
	if before := d.scan().open; d.lastKind(Request) {
		d.await(func() bool { return d.scan().open < before })
	} else if d.player.target == NoLeader {
		d.player.Finish(d.player.now()+d.player.tail, nil)
		d.sleep(0)
	} else if d.afterFault() {
		d.sleep(1) // a leader's absence is counted from then on
		d.awaitLeader()
	}
}

func (d *drawing) lastKind(k StepKind) bool {
	return len(d.script.Steps) > 0 && d.script.Steps[len(d.script.Steps)-1].Kind == k
}

func (d *drawing) afterFault() bool { return d.lastKind(Fault) }

// duration draws one of about a heartbeat, or of about one or two timeouts.
func (d *drawing) duration() trace.Time {
	if d.chance(3) {
		return d.Between(d.Timeout/20, d.Timeout/2)
	}
	return d.Between(d.Timeout/2, 3*d.Timeout)
}

func (d *drawing) move() {
	fault, recovery, write, read := int64(4), 2*int64(len(d.active)), int64(3), int64(2)
	if len(d.active) >= d.mostOpen || len(d.Faults) == 0 {
		fault = 0
	}
	if d.key == 0 { // there is nothing to be wrong about
		read = 0
	} else if d.lastKind(Recovery) { // a node that is back may not have caught up
		read = 8
	} else if len(d.active) > 0 && d.lastKind(Request) { // nor may one with a fault
		read = 5
	}
	if d.afterFault() { // what is written now, the nodes with the fault miss
		write = 8
	}
	if d.player.target == NoLeader { // only faults that stay can keep a leader away
		fault, recovery, write = 4*fault, recovery/2, 1
	}
	switch n := d.Below(fault + recovery + write + read); {
	case n < fault:
		d.fault(pick(d, d.Faults))
	case n < fault+recovery:
		i := int(d.Below(int64(len(d.active))))
		if d.chance(3) {
			d.invert(d.active[i].Unit)
		}
		d.recover(i)
	case n < fault+recovery+write:
		d.request(d.Writes)
	default:
		d.request(d.Reads)
	}
}

// give adds a step to the script, if the cluster takes it now.
func (d *drawing) give(s Step) bool {
	s.At = d.player.now()
	if d.player.over() || !d.player.Give(s) {
		return false
	}
	d.script.Steps = append(d.script.Steps, s)
	d.sleep(0)
	return true
}

func (d *drawing) step(v Verb, kind StepKind) Step {
	s := Step{Verb: v.Name, Kind: kind, Unit: len(d.script.Steps)}
	s.Args, s.Placeholders = cutPattern(v.Args)
	for i, name := range s.Placeholders {
		if name == "node" || name == "process" {
			s.Values = append(s.Values, d.node(name == "process" && d.Clients && d.chance(8), s.Named()))
			s.Nodes = append(s.Nodes, i)
			continue
		}
		value := d.fill(name, v)
		if k := slices.Index(s.Placeholders[:i], "key"); k >= 0 && name == "held" {
			value = cmp.Or(d.held[s.Values[k]], value)
		} else if k >= 0 && name == "value" {
			d.held[s.Values[k]] = value
		}
		s.Values = append(s.Values, value)
	}
	return s
}

// fault gives a fault, and now and then the same to other nodes at once, or to other links of the same node: they may share a fuse
// or a switch.
func (d *drawing) fault(v Verb) {
	first := d.step(v, Fault)
	d.giveFault(first)
	if !d.chance(4) {
		return
	}
	for range 1 + d.Below(3) {
		s := d.step(v, Fault)
		if len(s.Nodes) > 1 && !slices.Contains(s.Named(), first.Named()[0]) {
			s.Values[s.Nodes[0]] = first.Named()[0]
		}
		d.giveFault(s)
	}
}

func (d *drawing) giveFault(s Step) {
	use := d.player.Cluster().Use(s.Verb)
	if use.Most > 0 {
		before := d.script.keep(func(_ int, o Step) bool { return o.Verb == s.Verb }).Steps
		if len(before) >= use.Most {
			return
		}
		if len(before) > 0 && len(s.Nodes) > 0 {
			s.Values[s.Nodes[0]] = before[0].Named()[0]
		}
	}
	if !d.give(s) {
		return
	}
	if nodes := s.Named(); len(nodes) > 0 {
		d.involved, d.victim = append(d.involved, nodes...), nodes[0]
	}
	if use.Recovery != "" {
		s.Verb, s.Args, _ = strings.Cut(use.Recovery, " ")
		s.Kind = Recovery
		d.active = append(d.active, s)
	}
}

// invert gives the fault that one node has to all of its peers, so that it comes back alone, with what it knew before.
func (d *drawing) invert(unit int) {
	step := d.script.Steps[unit]
	if len(step.Nodes) != 1 {
		return
	}
	c := d.player.Cluster()
	id, _ := c.Resolve(step.Named()[0]) // it has taken the fault
	for i, n := range c.Record().Nodes() {
		if trace.NodeID(i+1) != id && n.Kind == c.Record().Info(id).Kind {
			step.Unit = len(d.script.Steps)
			d.giveFault(step.Renamed(func(string) string { return n.ID }))
		}
	}
}

func (d *drawing) recover(i int) {
	if d.ChoosesFirst && d.active[i].Verb == fault.Resume {
		d.active[i] = d.withFirst(d.active[i])
	}
	d.give(d.active[i])
	d.involved = append(d.involved, d.active[i].Named()...)
	d.active = slices.Delete(d.active, i, i+1)
}

// withFirst has a resume name a sender. Mostly that is a client, which has just asked, so that something of it waits.
func (d *drawing) withFirst(resume Step) Step {
	ofClient := !d.chance(4)
	sender := d.node(ofClient, resume.Named())
	if sender == "" || slices.Contains(resume.Named(), sender) {
		return resume
	}
	if ofClient && d.key > 0 {
		d.request(d.Reads)
	}
	resume.Args += firstArgument
	resume.Nodes = append(slices.Clip(resume.Nodes), len(resume.Values))
	resume.Values = append(slices.Clip(resume.Values), sender)
	resume.Placeholders = append(slices.Clip(resume.Placeholders), "process")
	return resume
}

func (d *drawing) request(of []Verb) {
	if len(of) > 0 {
		d.give(d.step(pick(d, of), Request))
	}
}

// readBack ends some faults, or all, and reads: a write that was lost shows only then.
func (d *drawing) readBack() {
	all := d.chance(2)
	for i := len(d.active) - 1; i >= 0; i-- {
		if all || d.chance(2) {
			d.recover(i)
		}
	}
	d.sleep(1)
	d.awaitLeader()
	d.sleep(d.duration())
	if d.key > 0 {
		d.request(d.Reads)
	}
}

// fill draws the value of a placeholder of sim.Use that is no node.
func (d *drawing) fill(placeholder string, v Verb) string {
	switch placeholder {
	case "key":
		if v.Kind == sim.WriteRequest && (d.key == 0 || d.Below(4) < d.newKeys) {
			d.key++
		} else if d.key > 1 && d.chance(4) {
			return strconv.Itoa(1 + int(d.Below(int64(d.key))))
		}
		return strconv.Itoa(max(d.key, 1))
	case "value":
		d.value++
		return strconv.Itoa(d.value)
	case "held":
		return vocab.ResultNotFound
	case "old":
		return strconv.Itoa(d.value)
	case "duration":
		t := d.duration()
		return Written(t - t%leadingUnit(t))
	}
	return pick(d, strings.Split(placeholder, "|"))
}

// node draws the leader or else the latest victim, a node that a recent fault has named, or any.
func (d *drawing) node(client bool, taken []string) string {
	c := d.player.Cluster()
	var free []string
	for _, n := range c.Record().Nodes() {
		if (n.Kind == trace.Client) == client && !slices.Contains(taken, n.ID) {
			free = append(free, n.ID)
		}
	}
	var preferred string
	switch n := d.Below(10); {
	case n < 4:
		if id, err := c.Resolve("leader"); err == nil {
			preferred = c.Record().Info(id).ID
		} else {
			preferred = d.victim
		}
	case n < 6 && len(d.involved) > 0:
		preferred = pick(d, d.involved[max(0, len(d.involved)-3):])
	}
	if len(free) == 0 || slices.Contains(free, preferred) {
		return preferred // with nobody left, the command is refused
	}
	return pick(d, free)
}
