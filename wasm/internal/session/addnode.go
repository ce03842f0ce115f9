package session

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"tabletop/engine"
	"tabletop/engine/sim"
	"tabletop/engine/trace"
	"tabletop/wasm/internal/protocol"
)

// addNode starts a spare node and has it join. Where none is left, the run is computed again with one more.
func (s *Session) addNode(x protocol.Intent) (err error) {
	if !s.tree.scene.Sandbox {
		return errors.New("add-node: nodes are added in a sandbox")
	}
	which, setting := sim.AddNode, "spare-"
	if x.Type == "add-server" {
		which, setting = sim.AddServer, spareServers
	}
	before, playing := *s, s.player.Playing()
	commands, why := s.Menus().AddNode(which)
	if commands == nil && why == "" {
		if err := s.addSpare(setting); err != nil {
			return err
		}
		commands, why = s.Menus().AddNode(which)
	}
	if commands == nil {
		err = fmt.Errorf("no node can be added: %s", why)
	}
	for _, text := range commands {
		if err == nil {
			err = s.act(protocol.Intent{Text: text})
		}
	}
	if b := s.tree.branch(); err == nil && len(commands) > 1 { // one Undo takes both back
		first := s.tree.branches[b.parent]
		b.parent, b.from, b.at = first.parent, first.from, first.at
	}
	if err != nil && s.player != before.player {
		*s = before
	} else if s.notice = ""; playing {
		s.player.Play()
	}
	return err
}

func (s *Session) addSpare(prefix string) error {
	settings := s.run.data().Settings
	i := slices.IndexFunc(settings, func(set trace.Setting) bool { return strings.HasPrefix(set.Key, prefix) })
	if i < 0 {
		return errors.New("no node can be added: the scene has no setting for spare nodes")
	}
	have, _ := strconv.Atoi(settings[i].Value) // empty is none
	if err := s.set(protocol.Intent{Key: settings[i].Key, Value: have + 1}); err != nil {
		return fmt.Errorf("no more nodes can be added: %w", err)
	}
	return nil
}

const spareServers = "spare-servers"

// addsServers reports whether the sandbox's button adds a tablet server.
func (s *Session) addsServers() bool {
	offered := slices.ContainsFunc(s.tree.scene.Settings, func(set engine.Setting) bool { return set.Key == spareServers })
	return offered && s.Menus().WorksWithRows()
}
