package engine

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"tabletop/engine/netsim"
	"tabletop/engine/sim"
	"tabletop/engine/trace"
)

// messageVerbs returns the verbs on one unread message. A message is named by its ends and its label, not by an event number,
// so that a scene means the same under another seed.
func (c *Cluster) messageVerbs() []sim.Verb {
	network := c.system.Network()
	verb := func(name, usage, help string, fixed int, do func(m *netsim.Message, args []string)) sim.Verb {
		return sim.Verb{Name: name, Usage: usage, Help: help, Args: [2]int{fixed, -1},
			Check: func(args []string) error {
				_, _, err := parseSelector(args[fixed:])
				return err
			},
			Do: func(args []string, _ trace.EventID) error {
				m, err := c.findMessage(args[0], args[1], args[fixed:])
				if err != nil {
					return err
				}
				if name == "delay-message" && slices.Contains(c.system.Process(m.To).Unread(), m) {
					return fmt.Errorf("%q has arrived already", m.Name)
				}
				c.Note(trace.Command, Command{Verb: name, Args: args}.String())
				do(m, args)
				return nil
			}}
	}
	return []sim.Verb{
		verb("drop-message", "SENDER RECEIVER [LABEL] [nth=N]", "lose one message, on the wire or in a socket", 2, func(m *netsim.Message, _ []string) {
			command := c.last()
			network.Withdraw(m)
			c.system.Process(m.To).Discard(m)
			c.record.Explain(network.Drop(m), []trace.EventID{command}, "A command dropped this one message.")
		}),
		verb("delay-message", "SENDER RECEIVER DURATION [LABEL] [nth=N]", "hold one message on the wire; later ones overtake it", 3,
			func(m *netsim.Message, args []string) {
				by, _ := trace.ParseDuration(args[2]) // checked by the usage
				network.Delay(m, by)
			}),
		verb("duplicate-message", "SENDER RECEIVER [LABEL] [nth=N]", "send one message a second time", 2, func(m *netsim.Message, _ []string) {
			network.Send(m, c.last())
		}),
	}
}

// parseSelector reads "[LABEL] [nth=N]".
func parseSelector(words []string) (label string, nth int, err error) {
	nth = 1
	if last := len(words) - 1; last >= 0 && strings.HasPrefix(words[last], "nth=") {
		if nth, err = strconv.Atoi(words[last][len("nth="):]); err != nil || nth < 1 {
			return "", 0, fmt.Errorf("%s: want a number from 1", words[last])
		}
		words = words[:last]
	}
	return strings.Join(words, " "), nth, nil
}

func (c *Cluster) findMessage(sender, receiver string, selector []string) (*netsim.Message, error) {
	from, errFrom := c.Resolve(sender)
	to, errTo := c.Resolve(receiver)
	label, nth, err := parseSelector(selector)
	if err = cmp.Or(errFrom, errTo, err); err != nil {
		return nil, err
	}
	all := c.system.Network().Pending(from, to, c.system.Process(to).Unread())
	all = slices.DeleteFunc(all, func(m *netsim.Message) bool { return label != "" && m.Name != label })
	if nth > len(all) {
		return nil, fmt.Errorf("no such message is on its way from %s to %s", sender, receiver)
	}
	return all[nth-1], nil
}
