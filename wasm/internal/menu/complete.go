package menu

import (
	"slices"
	"strings"

	"tabletop/wasm/internal/protocol"
)

// Complete returns the ways to finish the last word of a command line.
func (t Table) Complete(line string) protocol.Completion {
	start := strings.LastIndex(line, " ") + 1
	done, begun := strings.Fields(line[:start]), line[start:]
	out := protocol.Completion{Choices: []protocol.Choice{}}
	offer := func(word, label string) {
		if strings.HasPrefix(word, begun) {
			out.Choices = append(out.Choices, protocol.Choice{Value: line[:start] + word + " ", Label: label})
		}
	}
	for _, o := range t.Offers {
		if len(done) == 0 {
			offer(o.Name, o.Name+": "+o.Help)
		}
		if len(done) == 0 || done[0] != o.Name {
			continue
		}
		out.Usage = o.Name + " " + o.Usage
		for _, p := range following(o.Usage, len(done)-1) {
			for _, c := range t.argument(o, p, "").Choices {
				namedAlready := p.repeats && slices.Contains(done[1:], c.Value)
				keyGiven := p.key != "" && strings.Contains(line[:start], " "+p.prefix())
				if c.Value != "" && !namedAlready && !keyGiven {
					offer(p.prefix()+c.Value, p.prefix()+c.Label)
				}
			}
		}
	}
	return out
}

// following returns the parameters that may come after the given number of arguments.
func following(usage string, given int) []parameter {
	all := parameters(usage)
	if given < len(all) && !all[given].optional {
		return all[given : given+1]
	}
	return slices.DeleteFunc(all, func(p parameter) bool { return !p.optional && !p.repeats })
}
