package scenes

import (
	"slices"
	"strings"

	"tabletop/engine"
	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// bind returns a copy of a command with its variables filled in. Each $setting becomes the setting's value, and each
// name that the function node resolves becomes a node id. A name may be a whole argument, the server of a replica, or
// the value of at= or first=.
func bind(c engine.Command, settings []trace.Setting, node func(name string) (id string, ok bool)) engine.Command {
	c.Args = slices.Clone(c.Args)
	for i, arg := range c.Args {
		key, isSetting := strings.CutPrefix(arg, "$")
		if k := slices.IndexFunc(settings, func(s trace.Setting) bool { return s.Key == key }); isSetting && k >= 0 {
			c.Args[i] = settings[k].Value
		}
		if replica, ok := vocab.ParseReplicaName(arg); ok {
			if id, isNamed := node(replica.Node); isNamed {
				c.Args[i] = vocab.ReplicaName{Node: id, Tablet: replica.Tablet}.String()
			}
		}
		name := strings.TrimPrefix(strings.TrimPrefix(arg, "at="), "first=")
		if id, ok := node(name); ok {
			c.Args[i] = strings.TrimSuffix(arg, name) + id
		}
	}
	return c
}
