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
)

// addNode starts a spare node and makes it join the cluster. If no spare node is left, it first reruns the scene with
// one more.
func (s *Session) addNode(which sim.Shortcut) (err error) {
	if !s.tree.Scene.Sandbox {
		return errors.New("add-node: nodes are added in a sandbox")
	}
	setting := "spare-"
	if which == sim.AddServer {
		setting = spareServers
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
			err = s.act(text, false)
		}
	}
	if err == nil && len(commands) > 1 {
		s.tree.JoinWithParent()
	}
	if err != nil && s.player != before.player {
		*s = before
		return err
	}
	s.notice = ""
	if playing {
		s.player.Play()
	}
	return err
}

func (s *Session) addSpare(prefix string) error {
	settings := s.run.Data().Settings
	i := slices.IndexFunc(settings, func(set trace.Setting) bool { return strings.HasPrefix(set.Key, prefix) })
	if i < 0 {
		return errors.New("no node can be added: the scene has no setting for spare nodes")
	}
	have, _ := strconv.Atoi(settings[i].Value) // An empty value means 0.
	if err := s.set(settings[i].Key, strconv.Itoa(have+1)); err != nil {
		return fmt.Errorf("no more nodes can be added: %w", err)
	}
	return nil
}

const spareServers = "spare-servers"

// addsServers reports whether the sandbox's button adds a tablet server.
func (s *Session) addsServers() bool {
	offered := slices.ContainsFunc(s.tree.Scene.Settings, func(set engine.Setting) bool { return set.Key == spareServers })
	return offered && s.Menus().WorksWithRows()
}
