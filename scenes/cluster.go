package scenes

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"tabletop/assets/prose"
	"tabletop/assets/sorting"
	"tabletop/engine"
	"tabletop/engine/trace"
)

// nodes parses one line of the section "cluster": a kind of node, followed by the nodes of that kind.
func (p *parser) nodes(at int, text string) error {
	if _, err := p.scene.cluster().FindSystem(); err != nil && p.scene.System != "" {
		return p.errorf(p.lines["system"], "%s", err)
	}
	system, words := p.scene.system(), strings.Fields(text)
	i := slices.IndexFunc(system.Kinds, func(k engine.NodeKind) bool { return k.Name == words[0] })
	if i < 0 {
		var names []string
		for _, k := range system.Kinds {
			names = append(names, k.Name)
		}
		return p.errorf(at, "unknown kind of node %q: want %s", words[0], prose.Or(names))
	}
	if words[len(words)-1] == "..." {
		words = words[:len(words)-1]
		last := words[len(words)-1]
		prefix := strings.TrimRight(last, "0123456789")
		if prefix == last || system.Kinds[i].NameOf == nil {
			return p.errorf(at, "%s: ... must follow a numbered server, such as M3", words[0])
		}
		p.scene.numberings = append(p.scene.numberings, numbering{replaces: system.Kinds[i].NameOf(0), prefix: prefix})
	}
	switch most := system.Kinds[i].Most; {
	case len(p.scene.cluster().Of(words[0])) > 0:
		return p.errorf(at, "%s stand twice", words[0])
	case len(words) == 1 || len(words)-1 > most:
		return p.errorf(at, "%s: want 1 to %d nodes", words[0], most)
	}
	p.scene.setNodes(words[0], words[1:])
	p.lines[words[0]] = at
	all := nodeIDs(system, p.scene.cluster())
	if i := slices.IndexFunc(all, engine.IsRole); i >= 0 {
		return p.errorf(at, "%s is a role and cannot be a node's name", all[i])
	}
	n := len(all)
	sorting.Sort(all)
	if len(slices.Compact(all)) != n {
		return p.errorf(at, "%s: a name stands twice", words[0])
	}
	// Ignore errors about settings, because the section "settings" has not been parsed yet.
	if err := system.Check(p.scene.cluster()); err != nil && !errors.As(err, new(*engine.SettingError)) {
		return p.errorf(at, "%s", err)
	}
	return nil
}

func (p *parser) findSetting(key string) (engine.Setting, error) {
	var keys []string
	for _, k := range p.scene.availableSettings() {
		if k.Key == key {
			return k, nil
		}
		keys = append(keys, k.Key)
	}
	return engine.Setting{}, fmt.Errorf("unknown setting %q: want one of %s", key, strings.Join(keys, ", "))
}

// startProbeCluster creates a cluster from the sections parsed so far. The parser checks the script's verbs and nodes
// against that cluster.
func (p *parser) startProbeCluster(at int) error {
	s := p.scene
	if s.System == "" {
		return p.errorf(at, "the script stands before the scene's system is known: want it in section %q above", "-- scene --")
	}
	system, err := s.cluster().FindSystem()
	if err != nil {
		return p.errorf(p.lines["system"], "%s", err)
	}
	first := system.Kinds[0].Name
	if len(s.cluster().Of(first)) == 0 {
		return p.errorf(at, "the script stands before any %s: want them in section %q above",
			strings.TrimSuffix(first, "s"), "-- cluster --")
	}
	probed := s.config(Variant{}, 1, s.nodeSettings())
	for _, v := range s.Variants {
		settings, _ := s.settings(v, nil) // cannot fail: only given values are checked, and there are none
		config := s.config(v, 1, settings)
		if err := system.Check(config); err != nil {
			return p.errorf(p.lineOf(err, v, first), "%s", err)
		}
		if system.Check(probed) != nil { // The default settings alone give no valid cluster, so use this variant's.
			probed = config
		}
	}
	if p.cluster, err = engine.New(probed); err != nil {
		return p.errorf(at, "%s", err)
	}
	return nil
}

// lineOf returns the line number to blame for an invalid configuration: the line that set the offending setting, or
// else the line that lists the nodes.
func (p *parser) lineOf(err error, v Variant, nodes string) int {
	e, ok := errors.AsType[*engine.SettingError](err)
	switch {
	case !ok:
	case slices.ContainsFunc(v.set, func(set trace.Setting) bool { return set.Key == e.Key }):
		return p.lines["variant "+v.ID]
	case p.lines["setting "+e.Key] > 0:
		return p.lines["setting "+e.Key]
	}
	return p.lines[nodes]
}

// numbering says how to name extra nodes when a setting raises their count. It applies to a line of the section
// "cluster" that ends in "...". For example, M4 and M5 follow M3.
type numbering struct {
	replaces string // the first default name, which identifies the kinds to rename; masters and spare masters share it
	prefix   string
}

// nameOf returns the i-th candidate name for an added node of the given kind.
func (s *Scene) nameOf(kind engine.NodeKind, i int) string {
	for _, n := range s.numberings {
		if n.replaces == kind.NameOf(0) {
			return n.prefix + strconv.Itoa(i+1)
		}
	}
	return kind.NameOf(i)
}
