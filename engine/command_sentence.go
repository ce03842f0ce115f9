package engine

import (
	"strings"

	"tabletop/engine/sim"
	"tabletop/engine/trace"
)

// whatHappened tells a command that was noted in the trace as something that has happened.
func (c *Cluster) whatHappened(v sim.Verb, command trace.EventID) string {
	noted := c.record.Text(c.record.Events()[command].Text)
	if v.Done != nil {
		return v.Done(strings.Fields(noted)[1:])
	}
	words := append(strings.Fields(noted), "", "", "")
	verb, a, b, value := words[0], words[1], words[2], words[3]
	label := func(from int) string {
		text, _, _ := parseSelector(strings.Fields(strings.Join(words[from:], " ")))
		if text == "" {
			return "A message from " + a + " to " + b
		}
		return "The message “" + text + "” from " + a + " to " + b
	}
	link := "The link between " + a + " and " + b
	switch verb {
	case "isolate":
		return a + " is cut off from everyone, clients too."
	case "split":
		if nodes := strings.Fields(noted)[1:]; len(nodes) > 1 {
			last := len(nodes) - 1
			return strings.Join(nodes[:last], ", ") + " and " + nodes[last] + " are cut off from the other nodes. Clients reach both sides."
		}
		return a + " is cut off from the other nodes. Clients reach both sides."
	case "heal":
		return "Every link works again."
	case "partition":
		return link + " is cut."
	case "cut":
		return "Nothing gets from " + a + " to " + b + " any more. The way back still works."
	case "heal-link":
		return link + " works again."
	case "delay":
		return link + " now adds a delay of " + value + "."
	case "drop":
		return link + " now loses " + value + " of its messages."
	case "duplicate":
		return link + " now delivers " + value + " of its messages twice."
	case "clog":
		return link + " holds its messages back."
	case "unclog":
		return link + " delivers what it held back."
	case "drop-message":
		return label(3) + " is lost."
	case "delay-message":
		return label(4) + " is held for " + value + "."
	case "duplicate-message":
		return label(3) + " is sent a second time."
	}
	return "“" + noted + "” is carried out."
}
