package etcd

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"

	"tabletop/engine/internal/client"
	"tabletop/engine/sim"
	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// Verbs returns the commands that are specific to etcd. The engine adds the faults that all systems share.
func (s *System) Verbs(resolve sim.Resolver) []sim.Verb {
	one := [2]int{1, 1}
	request := func(name, usage, help string, least, most int) sim.Verb {
		verb := sim.Verb{Name: name, Usage: usage, Help: help, Args: [2]int{least, most}, Use: uses[name]}
		return s.clients.Verb(verb, resolve, func(words []string) (client.Action, error) {
			o, err := parseOperation(name, words)
			return s.clients.Once(o.text(), o), err
		})
	}
	return []sim.Verb{
		request(putVerb, "KEY VALUE", "a client sets a key", 2, 2),
		request(getVerb, "KEY [serializable]",
			"a client reads a key; serializable: from the member's own state, which may be old", 1, 2),
		request(casVerb, "KEY OLD NEW", "a client sets a key if it has the old value; NotFound as OLD: if it has none", 3, 3),
		request(deleteVerb, "KEY", "a client deletes a key", 1, 1),
		s.clients.Verb(sim.Verb{Name: "workload", Usage: "KEY [every=DURATION]", Args: [2]int{1, 2},
			Help: "a client puts a new value and gets it, again and again, with a pause of 300ms or that of every="},
			resolve, s.workload),
		{Name: "stop-workload", Help: "all clients end their workloads", Do: s.stopWorkload},
		{Name: "campaign", Usage: "MEMBER", Help: "a member starts an election now", Args: one, Use: uses["campaign"],
			Do: s.atMember(resolve, func(m *member) error { m.raft.Campaign(); return nil })},
		{Name: "lead", Usage: "MEMBER", Args: one, Do: s.atMember(resolve, s.lead),
			Help: "a member is to lead: it starts an election now, and whoever leads already or wins it instead hands over"},
		{Name: "transfer-leadership", Usage: "MEMBER", Help: "the leader hands over to a member", Args: one,
			Use: uses["transfer-leadership"], Do: s.atMember(resolve, s.transfer)},
	}
}

func parseOperation(verb string, words []string) (operation, error) {
	o := operation{verb: verb, key: words[0]}
	err := client.CheckWord("key", o.key)
	switch verb {
	case getVerb:
		o.serializable = len(words) > 1
		if o.serializable && words[1] != "serializable" {
			return o, fmt.Errorf("%q: want serializable, or nothing for a linearizable read", words[1])
		}
	case casVerb:
		o.old = words[1]
		if o.old != vocab.ResultNotFound {
			err = cmp.Or(err, client.CheckWord("value", o.old))
		}
		fallthrough
	case putVerb:
		o.value = words[len(words)-1]
		err = cmp.Or(err, client.CheckWord("value", o.value))
	}
	return o, err
}

// These are the default and the minimum time that a workload waits between one put-and-get and the next. The default is
// that of the clients in our recordings of real clusters. A shorter wait than the minimum would make the simulation too
// slow.
const (
	usualPause    = 300_000
	shortestPause = 10_000
)

// workload parses the command "workload", which makes a client put and get one key over and over. A failed get is not
// retried, because the clients in our recordings of real clusters used etcd's HTTP gateway, which does not retry.
func (s *System) workload(words []string) (client.Action, error) {
	key, pause := words[0], trace.Time(usualPause)
	if len(words) > 1 {
		every, ok := strings.CutPrefix(words[1], "every=")
		var err error
		pause, err = trace.ParseDuration(every)
		if !ok || err != nil || pause < shortestPause {
			return nil, fmt.Errorf("%q: want every=DURATION, from 10ms on", words[1])
		}
	}
	return func(c *client.Client, given client.Order, cause trace.EventID) {
		reads := true
		c.Repeat(func() (client.Order, trace.Time) {
			order, o, wait := given, operation{verb: getVerb, key: key, noRetry: true}, pause
			reads = !reads
			if !reads {
				s.written[key]++
				o.verb, o.value, wait = putVerb, strconv.Itoa(s.written[key]), 0
			}
			order.Text, order.Body, order.Server = o.text(), o, cmp.Or(given.Server, s.defaultServer())
			return order, wait
		}, cause)
	}, client.CheckWord("key", key)
}

func (s *System) stopWorkload(_ []string, cause trace.EventID) error {
	err := fmt.Errorf("no client has a workload")
	for _, c := range s.clients.Clients {
		if c.Repeats() {
			c.Repeat(nil, cause)
			err = nil
		}
	}
	return err
}

// atMember builds a verb's Do function, which calls do on the member that the command names. That member must be
// running.
func (s *System) atMember(resolve sim.Resolver, do func(*member) error) func([]string, trace.EventID) error {
	return func(args []string, cause trace.EventID) error {
		id, err := resolve(args[0])
		switch {
		case err != nil:
			return err
		case int(id) > len(s.members):
			return fmt.Errorf("%s is not a member", args[0])
		case !s.members[id-1].running():
			return fmt.Errorf("%s is not running", s.members[id-1].name)
		}
		s.members[id-1].raft.Because(cause)
		return do(s.members[id-1])
	}
}

func (s *System) transfer(to *member) error {
	leader := s.leader()
	if leader == nil {
		return fmt.Errorf("nobody leads now")
	}
	if leader == to {
		return nil
	}
	leader.raft.Because(to.raft.Cause())
	return leader.raft.Transfer(to.process.ID)
}

func (s *System) lead(m *member) error {
	if s.leader() != nil {
		return s.transfer(m)
	}
	s.chosenLeader = m.process.ID
	m.raft.Campaign()
	return nil
}
