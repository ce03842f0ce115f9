package scenes

import (
	"slices"
	"strings"

	"tabletop/engine"
)

// bind returns a command with a node's id in place of each name that has one, be it an argument or the value of the option at=.
func bind(c engine.Command, node func(name string) (id string, ok bool)) engine.Command {
	c.Args = slices.Clone(c.Args)
	for i, arg := range c.Args {
		name := strings.TrimPrefix(arg, "at=")
		if id, ok := node(name); ok {
			c.Args[i] = strings.TrimSuffix(arg, name) + id
		}
	}
	return c
}
