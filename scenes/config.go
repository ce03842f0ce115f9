package scenes

import (
	"maps"
	"slices"
	"strconv"

	"tabletop/engine"
	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// system returns the scene's entry in the table of systems. A recorded scene of another system is read with Kudu's words, and so
// are the sections that stand before the system is named.
func (s *Scene) system() engine.System {
	if system, err := s.cluster().FindSystem(); err == nil && s.Kind != Recorded {
		return system
	}
	return engine.Systems()[0]
}

// knobs returns the settings that a scene may offer: the engine's, and those that choose how many nodes there are.
func (s *Scene) knobs() []engine.Setting {
	system := s.system()
	all := slices.Clone(system.Settings)
	for _, kind := range system.Kinds {
		if kind.Count.Key != "" {
			all = append(all, kind.Count)
		}
	}
	return append(all, engine.DrawsSetting())
}

// sandboxOnly reports whether a key is one of those that add nodes.
func (s *Scene) sandboxOnly(key string) bool {
	return key == "workload" || slices.ContainsFunc(s.system().Kinds, func(k engine.NodeKind) bool { return k.Count.Key == key })
}

// nodeSettings returns the defaults of the settings that decide which nodes a script can name, and whether the cluster can be made.
func (s *Scene) nodeSettings() (all []trace.Setting) {
	for _, k := range s.Settings {
		if s.sandboxOnly(k.Key) || k.Key == "clients" || k.Key == "replication-factor" {
			all = append(all, trace.Setting{Key: k.Key, Value: k.Default})
		}
	}
	return all
}

// setNodes keeps the nodes of a kind in the field of that name, if there is one.
func (s *Scene) setNodes(kind string, words []string) {
	if field := map[string]*[]string{"masters": &s.Masters, "joining": &s.Joining, "servers": &s.Servers, "clients": &s.Clients}[kind]; field != nil {
		*field = words
		return
	}
	if s.Nodes == nil {
		s.Nodes = map[string][]string{}
	}
	s.Nodes[kind] = words
}

// cluster returns a configuration with the nodes as the scene's file has them.
func (s *Scene) cluster() engine.Config {
	return engine.Config{System: s.System, Custom: s.custom, Masters: s.Masters, Joining: s.Joining, Servers: s.Servers, Clients: s.Clients, Nodes: s.Nodes}
}

func nodeIDs(system engine.System, c engine.Config) (ids []string) {
	for _, kind := range system.Kinds {
		for _, word := range c.Of(kind.Name) {
			ids = append(ids, kind.ID(word))
		}
	}
	return ids
}

// config returns the engine's configuration for a run. The settings that the scene offers come last: they have the variant's values
// already, unless the viewer has chosen others.
func (s *Scene) config(v Variant, seed uint64, settings []trace.Setting) engine.Config {
	given := slices.DeleteFunc(slices.Concat(v.set, engine.Settings(settings)), func(set trace.Setting) bool {
		// A duration under such a key is the script's own.
		return s.sandboxOnly(set.Key) && slices.ContainsFunc(s.Settings, func(k engine.Setting) bool { return k.Key == set.Key && k.Type == "duration" })
	})
	sized, system := *s, s.system()
	for _, kind := range system.Kinds {
		if kind.Count.Key == "" || !slices.ContainsFunc(given, func(set trace.Setting) bool { return set.Key == kind.Count.Key }) {
			continue
		}
		n, _ := strconv.Atoi(given.Get(kind.Count.Key))
		words := sized.cluster().Of(kind.Name)
		sized.Nodes = maps.Clone(sized.Nodes)
		words = slices.Clone(words[:min(n, len(words))])
		sized.setNodes(kind.Name, words)
		for i := 0; len(words) < n; i++ {
			if !slices.Contains(nodeIDs(system, sized.cluster()), s.nameOf(kind, i)) {
				words = append(words, s.nameOf(kind, i))
				sized.setNodes(kind.Name, words)
			}
		}
	}
	c := sized.cluster()
	c.Settings = given
	c.Header = trace.Header{Producer: "tabletop", System: s.System, Scene: s.ID, Variant: v.ID, Seed: seed, Settings: settings}
	// A master's beliefs are drawn by this setting, so the trace needs it even if only the variant has it.
	if vocab.UnresponsiveIn(given) != vocab.UnresponsiveIn(settings) {
		set := trace.Setting{Key: vocab.UnresponsiveSetting, Value: given.Get(vocab.UnresponsiveSetting)}
		c.Header.Settings = append(slices.Clip(settings), set)
	}
	return c
}

// Default returns the value that one of the scene's settings has in a variant unless another is chosen.
func (v Variant) Default(k engine.Setting) string {
	for _, set := range slices.Backward(v.set) {
		if set.Key == k.Key && k.Check(set.Value) == nil { // else the key is that of one of the script's own durations
			return set.Value
		}
	}
	return k.Default
}
