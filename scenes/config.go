package scenes

import (
	"maps"
	"slices"
	"strconv"
	"strings"

	"tabletop/engine"
	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// system returns the scene's entry in the table of systems. It falls back to Kudu, the first entry, for a recorded
// scene and for a scene whose system is unknown or not yet named.
func (s *Scene) system() engine.System {
	if system, err := s.cluster().FindSystem(); err == nil && s.Kind != Recorded {
		return system
	}
	return engine.Systems()[0]
}

// availableSettings returns the settings that a scene may offer: the system's own, the node counts, and the setting for
// random draws.
func (s *Scene) availableSettings() []engine.Setting {
	system := s.system()
	all := slices.Clone(system.Settings)
	for _, kind := range system.Kinds {
		if kind.Count.Key != "" {
			all = append(all, kind.Count)
		}
	}
	return append(all, engine.DrawsSetting())
}

// settings returns the settings that the scene offers, with the given values in place of their defaults. Any other
// given settings of its system follow.
func (s *Scene) settings(v Variant, given []trace.Setting) ([]trace.Setting, error) {
	all := make([]trace.Setting, 0, len(s.Settings))
	for _, k := range s.Settings {
		all = append(all, trace.Setting{Key: k.Key, Value: v.Default(k)})
	}
	for _, g := range given {
		k, err := s.setting(g.Key)
		if err != nil {
			return nil, err
		}
		if err := k.Check(g.Value); err != nil {
			return nil, &UsageError{err.Error()}
		}
		i := slices.IndexFunc(all, func(set trace.Setting) bool { return set.Key == g.Key })
		if i < 0 {
			all = append(all, g)
		} else {
			all[i] = g
		}
	}
	return all, nil
}

// setting finds a setting that a user may give. A scene must offer a node count itself, because its script names nodes.
func (s *Scene) setting(key string) (engine.Setting, error) {
	var keys []string
	for _, k := range slices.Concat(s.Settings, s.system().Settings, []engine.Setting{engine.DrawsSetting()}) {
		if k.Key == key {
			return k, nil
		}
		if !slices.Contains(keys, k.Key) {
			keys = append(keys, k.Key)
		}
	}
	isCount := func(kind engine.NodeKind) bool { return kind.Count.Key == key }
	if key != "" && slices.ContainsFunc(s.system().Kinds, isCount) {
		return engine.Setting{}, usage("%s has fixed nodes, so it has no setting %q: want one of %s",
			s.ID, key, strings.Join(keys, ", "))
	}
	return engine.Setting{}, usage("unknown setting %q of %s: want one of %s", key, s.ID, strings.Join(keys, ", "))
}

// sandboxOnly reports whether a setting adds nodes to the cluster, as the node counts and "workload" do.
func (s *Scene) sandboxOnly(key string) bool {
	return key == "workload" || slices.ContainsFunc(s.system().Kinds, func(k engine.NodeKind) bool { return k.Count.Key == key })
}

// nodeSettings returns the default values of the settings that affect which nodes exist or whether there are enough of
// them, such as the node counts and the replication factor.
func (s *Scene) nodeSettings() (all []trace.Setting) {
	for _, k := range s.Settings {
		if s.sandboxOnly(k.Key) || k.Key == "clients" || k.Key == "replication-factor" {
			all = append(all, trace.Setting{Key: k.Key, Value: k.Default})
		}
	}
	return all
}

// setNodes stores the nodes of one kind in the Scene field for that kind, or in Nodes if there is no such field.
func (s *Scene) setNodes(kind string, words []string) {
	fields := map[string]*[]string{"masters": &s.Masters, "joining": &s.Joining, "servers": &s.Servers, "clients": &s.Clients}
	if field := fields[kind]; field != nil {
		*field = words
		return
	}
	if s.Nodes == nil {
		s.Nodes = map[string][]string{}
	}
	s.Nodes[kind] = words
}

// cluster returns a configuration with only the system and the nodes that the scene file lists.
func (s *Scene) cluster() engine.Config {
	return engine.Config{
		System: s.System, Custom: s.custom,
		Masters: s.Masters, Joining: s.Joining, Servers: s.Servers, Clients: s.Clients, Nodes: s.Nodes,
	}
}

func nodeIDs(system engine.System, c engine.Config) (ids []string) {
	for _, kind := range system.Kinds {
		for _, word := range c.Of(kind.Name) {
			ids = append(ids, kind.ID(word))
		}
	}
	return ids
}

// config returns the engine's configuration for a run of a variant. The argument settings overrides the variant's own
// values, so it must repeat them wherever the user has chosen nothing else.
func (s *Scene) config(v Variant, seed uint64, settings []trace.Setting) engine.Config {
	given := slices.DeleteFunc(slices.Concat(v.set, engine.Settings(settings)), func(set trace.Setting) bool {
		// A scene may define a duration for its script under a key, such as "workload", that the engine uses for a
		// setting that adds nodes. Leave such a duration out, so that the engine does not misread it.
		isScriptDuration := func(k engine.Setting) bool { return k.Key == set.Key && k.Type == "duration" }
		return s.sandboxOnly(set.Key) && slices.ContainsFunc(s.Settings, isScriptDuration)
	})
	sized, system := *s, s.system()
	for _, kind := range system.Kinds {
		setsCount := func(set trace.Setting) bool { return set.Key == kind.Count.Key }
		if kind.Count.Key == "" || !slices.ContainsFunc(given, setsCount) {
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
	// The picture of a master's beliefs depends on this setting, so record it in the trace even if only the variant
	// sets it.
	if vocab.UnresponsiveIn(given) != vocab.UnresponsiveIn(settings) {
		set := trace.Setting{Key: vocab.UnresponsiveSetting, Value: given.Get(vocab.UnresponsiveSetting)}
		c.Header.Settings = append(slices.Clip(settings), set)
	}
	return c
}

// Default returns the default value of one of the scene's settings in this variant.
func (v Variant) Default(k engine.Setting) string {
	for _, set := range slices.Backward(v.set) {
		// k may be a duration that the script defines, and share only its key with the engine setting that the variant
		// sets. Check then rejects the variant's value.
		if set.Key == k.Key && k.Check(set.Value) == nil {
			return set.Value
		}
	}
	return k.Default
}
