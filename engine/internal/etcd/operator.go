package etcd

import (
	"fmt"

	"tabletop/engine/internal/client"
	"tabletop/engine/raftnode"
	"tabletop/engine/sim"
	"tabletop/engine/trace"
	"tabletop/engine/trace/label"
	"tabletop/engine/trace/vocab"
)

// These are the verbs of the operator's commands.
const (
	addVerb     = string(label.MemberAdd)
	promoteVerb = string(label.MemberPromote)
	removeVerb  = string(label.MemberRemove)
	replaceVerb = vocab.ReplaceMember
)

// commandTimeout is etcdctl's --command-timeout.
const commandTimeout = 5_000_000

// memberCommand is a command about a member, with the client and the options that it was given.
type memberCommand struct {
	system *System
	client *client.Client
	order  client.Order
}

// memberVerbs returns the commands that change the members.
func (s *System) memberVerbs(resolve sim.Resolver) []sim.Verb {
	verb := func(v sim.Verb, do func(c memberCommand, m *member, asLearner bool, cause trace.EventID)) sim.Verb {
		v.Use = uses[v.Name]
		v = s.operator.Verb(v, resolve, func(words []string) (client.Action, error) {
			if len(words) > 1 && words[1] != label.AsLearner {
				return nil, fmt.Errorf("%q: want %s, or nothing for a voter", words[1], label.AsLearner)
			}
			return func(c *client.Client, o client.Order, cause trace.EventID) {
				id, _ := resolve(words[0]) // Do has resolved it just before.
				do(memberCommand{s, c, o}, s.members[id-1], len(words) > 1, cause)
			}, nil
		})
		begin := v.Do
		v.Do = func(args []string, cause trace.EventID) error {
			if _, err := resolve(args[0]); err != nil {
				return err
			}
			return begin(args, cause)
		}
		return v
	}
	one := [2]int{1, 1}
	return []sim.Verb{
		verb(sim.Verb{Name: addVerb, Usage: "MEMBER [learner]", Args: [2]int{1, 2},
			Help: "etcdctl member add: a voter counts at once, although it runs only after a restart; a learner has no vote"},
			func(c memberCommand, m *member, asLearner bool, cause trace.EventID) {
				kind := raftnode.AddVoter
				if asLearner {
					kind = raftnode.AddNonVoter
				}
				c.ask(addVerb, kind, m, cause, nil)
			}),
		verb(sim.Verb{Name: promoteVerb, Usage: "MEMBER", Args: one,
			Help: "etcdctl member promote: a learner that has caught up becomes a voter"},
			func(c memberCommand, m *member, _ bool, cause trace.EventID) {
				c.ask(promoteVerb, raftnode.Promote, m, cause, nil)
			}),
		verb(sim.Verb{Name: removeVerb, Usage: "MEMBER", Args: one,
			Help: "etcdctl member remove: the member exits; if it is added again, it starts on an empty disk"},
			func(c memberCommand, m *member, _ bool, cause trace.EventID) {
				c.ask(removeVerb, raftnode.Remove, m, cause, nil)
			}),
		verb(sim.Verb{Name: replaceVerb, Usage: "MEMBER", Args: one,
			Help: "an operator removes a member, adds it again as a learner, starts it on an empty disk, and promotes it; " +
				"an error ends that"},
			func(c memberCommand, m *member, _ bool, cause trace.EventID) { c.replace(m, cause) }),
	}
}

// ask sends one command to the cluster. The function then gets its result, unless it is nil.
func (c memberCommand) ask(verb string, kind raftnode.ChangeKind, m *member, cause trace.EventID, then func(string, trace.EventID)) {
	o := operation{verb: verb, key: m.name, change: raftnode.Change{Kind: kind, Member: m.latestIdentity()}}
	c.order.Then = then
	c.system.operator.Once(o.text(), o)(c.client, c.order, cause)
}

const (
	// betweenSteps is how long the operator takes from an answer to the next step of a replacement.
	betweenSteps = 3_000_000
	// mostPromotions is how often the operator tries to promote a learner that is still behind.
	mostPromotions = 10
)

// next returns the function that takes the next step of a replacement, if this one has succeeded.
func (c memberCommand) next(step func(cause trace.EventID)) func(string, trace.EventID) {
	return func(result string, end trace.EventID) {
		if result == vocab.ResultOK {
			c.client.After(betweenSteps, func() { step(end) })
		}
	}
}

// replace follows etcd's manual: it removes first, so that the majority does not grow while a voter is missing. The new member
// takes the old one's name even if there is a spare process, so that adding a spare to a sandbox does not change its past.
func (c memberCommand) replace(m *member, cause trace.EventID) {
	c.ask(removeVerb, raftnode.Remove, m, cause, c.next(func(cause trace.EventID) {
		c.ask(addVerb, raftnode.AddNonVoter, m, cause, c.next(func(cause trace.EventID) {
			if m.identity() != m.latestIdentity() {
				m.process.Exit(cause) // It may have been paused or cut off, and so have missed its removal.
			}
			m.process.Restart(cause)
			c.client.After(betweenSteps, func() { c.promote(m, mostPromotions, cause) })
		}))
	}))
}

func (c memberCommand) promote(learner *member, tries int, cause trace.EventID) {
	c.ask(promoteVerb, raftnode.Promote, learner, cause, func(result string, end trace.EventID) {
		if result == vocab.ResultLearnerBehind && tries > 1 {
			c.client.After(betweenSteps, func() { c.promote(learner, tries-1, end) })
		}
	})
}
