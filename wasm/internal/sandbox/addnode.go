package sandbox

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"tabletop/engine/sim"
	"tabletop/engine/trace"
	"tabletop/wasm/internal/session"
)

// addNode starts a spare node and makes it join the cluster. If no spare node is left, it first reruns the scene with
// one more.
func (s *Sandbox) addNode(which sim.Shortcut) (err error) {
	if !s.Tree.Scene.Sandbox {
		return errors.New("add-node: nodes are added in a sandbox")
	}
	setting := "spare-"
	if which == sim.AddServer {
		setting = session.SpareServers
	}
	playing := s.Player.Playing()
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
		s.Tree.JoinWithParent()
	}
	s.Notice = ""
	if playing {
		s.Player.Play()
	}
	return err
}

func (s *Sandbox) addSpare(prefix string) error {
	settings := s.Data().Settings
	i := slices.IndexFunc(settings, func(set trace.Setting) bool { return strings.HasPrefix(set.Key, prefix) })
	if i < 0 {
		return errors.New("no node can be added: the scene has no setting for spare nodes")
	}
	have, _ := strconv.Atoi(settings[i].Value) // An empty value means 0.
	if err := s.Set(settings[i].Key, strconv.Itoa(have+1)); err != nil {
		return fmt.Errorf("no more nodes can be added: %w", err)
	}
	return nil
}
