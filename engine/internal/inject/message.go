package inject

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"tabletop/engine/netsim"
	"tabletop/engine/sim"
	"tabletop/engine/trace"
	"tabletop/engine/trace/fault"
)

var messageActions = map[string]func(c *Cluster, m *netsim.Message, args []string, command trace.EventID){
	fault.DropMessage: func(c *Cluster, m *netsim.Message, _ []string, command trace.EventID) {
		c.Network.Withdraw(m)
		c.Process(m.To).Discard(m)
		c.Record.Explain(c.Network.Drop(m), []trace.EventID{command}, "A command dropped this one message.")
	},
	fault.DelayMessage: func(c *Cluster, m *netsim.Message, args []string, _ trace.EventID) {
		by, _ := trace.ParseDuration(args[2]) // The engine has checked the arguments.
		c.Network.Delay(m, by)
	},
	fault.DuplicateMessage: func(c *Cluster, m *netsim.Message, _ []string, command trace.EventID) {
		c.Network.Send(m, command)
	},
}

// messageVerb returns a verb that acts on one unread message. A command identifies the message by its sender, receiver
// and label. An event number would refer to a different message under another seed.
func (c *Cluster) messageVerb(row *fault.Verb) sim.Verb {
	fixed, _ := row.Args.Count()
	return sim.Verb{
		Check: func(args []string) error {
			_, _, err := parseSelector(args[fixed:])
			return err
		},
		Do: func(args []string, _ trace.EventID) error {
			m, err := c.findMessage(args[0], args[1], args[fixed:])
			if err != nil {
				return err
			}
			if row.Name == fault.DelayMessage && slices.Contains(c.Process(m.To).Unread(), m) {
				return fmt.Errorf("%q has arrived already", m.Name)
			}
			command := c.recordCommand(row.Name + " " + strings.Join(args, " "))
			messageActions[row.Name](c, m, args, command)
			return nil
		},
		Done: func(args []string) string {
			subject := "A message"
			if label, _, _ := parseSelector(args[fixed:]); label != "" {
				subject = "The message “" + label + "”"
			}
			return row.Sentence(append(slices.Clone(args[:fixed]), subject)...)
		},
	}
}

// parseSelector reads "[LABEL] [nth=N]".
func parseSelector(words []string) (label string, nth int, err error) {
	nth = 1
	if last := len(words) - 1; last >= 0 && strings.HasPrefix(words[last], "nth=") {
		nth, err = strconv.Atoi(words[last][len("nth="):])
		if err != nil || nth < 1 {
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
	err = cmp.Or(errFrom, errTo, err)
	if err != nil {
		return nil, err
	}
	all := c.Network.Pending(from, to, c.Process(to).Unread())
	all = slices.DeleteFunc(all, func(m *netsim.Message) bool { return label != "" && m.Name != label })
	if nth > len(all) {
		return nil, fmt.Errorf("no such message is on its way from %s to %s", sender, receiver)
	}
	return all[nth-1], nil
}
