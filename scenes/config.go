package scenes

import (
	"slices"
	"strconv"
	"strings"

	"tabletop/engine"
	"tabletop/engine/trace"
)

// The settings that choose how many nodes there are, in place of the section cluster.
const (
	masterCount   = "master-count"
	spareMasters  = "spare-masters"
	tabletServers = "tablet-servers"
)

func sizes() []engine.Setting {
	count := func(key, preset string, least, most int, help string) engine.Setting {
		s := engine.Setting{Key: key, Type: "enum", Default: preset, Help: help}
		for n := least; n <= most; n++ {
			s.Values = append(s.Values, strconv.Itoa(n))
		}
		return s
	}
	return []engine.Setting{
		count(masterCount, "3", 1, mostMasters, "how many masters the cluster starts with"),
		count(spareMasters, "0", 0, mostMasters, "masters that are not members and do not run: restart one, then add it"),
		count(tabletServers, "0", 0, mostServers, "with tablet servers, tables have tablets, and rows can be written and scanned"),
	}
}

func sandboxOnly(key string) bool {
	return key == masterCount || key == spareMasters || key == tabletServers || key == "workload"
}

// nodeSettings returns the defaults of the settings that decide which nodes a script can name.
func (s *Scene) nodeSettings() (all []trace.Setting) {
	for _, k := range s.Settings {
		if sandboxOnly(k.Key) || k.Key == "clients" && s.Sandbox {
			all = append(all, trace.Setting{Key: k.Key, Value: k.Default})
		}
	}
	return all
}

// config returns the engine's configuration for a run.
func (s *Scene) config(v Variant, seed uint64, settings []trace.Setting) engine.Config {
	c := engine.Config{System: s.System, Masters: s.Masters, Joining: s.Joining, Servers: s.Servers, Clients: s.Clients,
		Header: trace.Header{Producer: "tabletop", System: s.System, Scene: s.ID, Variant: v.ID, Seed: seed, Settings: settings}}
	c.Settings = slices.DeleteFunc(slices.Concat(engine.Settings(settings), v.set), func(set trace.Setting) bool {
		// A duration under such a key is the script's own.
		return sandboxOnly(set.Key) && slices.ContainsFunc(s.Settings, func(k engine.Setting) bool { return k.Key == set.Key && k.Type == "duration" })
	})
	if !slices.ContainsFunc(c.Settings, func(set trace.Setting) bool { return sandboxOnly(set.Key) }) {
		return c
	}
	resize := func(ids *[]string, key string, name func(int) string) {
		n, err := strconv.Atoi(c.Settings.Get(key))
		if err != nil {
			return // the scene does not have this setting
		}
		*ids = slices.Clone((*ids)[:min(n, len(*ids))])
		for i := 0; len(*ids) < n; i++ {
			if !slices.Contains(slices.Concat(c.Masters, c.Joining, c.Servers, c.Clients), name(i)) {
				*ids = append(*ids, name(i))
			}
		}
	}
	letter := func(i int) string { return strings.Repeat(string(rune('A'+i%26)), 1+i/26) }
	resize(&c.Masters, masterCount, letter)
	resize(&c.Joining, spareMasters, letter)
	resize(&c.Servers, tabletServers, func(i int) string { return "ts-" + strconv.Itoa(i+1) })
	return c
}
