// Package toolview chooses what the operator's view shows of a session's run.
package toolview

import (
	"tabletop/engine/operator"
	"tabletop/engine/trace/query"
	"tabletop/wasm/internal/session"
)

// Tool returns the name of the operator's tool for the run that is shown, or "". Logs have none, because they do not show
// what a node would have answered. Nor has a lesson that draws Kudu's masters as a plain Raft group.
func Tool(s *session.Session) string {
	if _, err := s.Run.Simulation(); err != nil || s.Tree.Scene.IsDrill() || s.Tree.Scene.Omitted()&query.OmitCatalog != 0 {
		return ""
	}
	return operator.Tool(s.Trace())
}

// Checked returns what the operator's tool has printed at the stop that is shown, if that is such a check of a drill.
func Checked(s *session.Session) *operator.Output {
	if stop, stops := s.Player.StopInSight(), s.Data().Stops; 0 < stop && stop <= len(stops) {
		return stops[stop-1].Printed
	}
	return nil
}

// Output returns what the operator's tool would print at the instant that is drawn, or nil.
func Output(s *session.Session) *operator.Output {
	if checked := Checked(s); checked != nil || Tool(s) == "" {
		return checked
	}
	drawn := s.Display.DrawnState()
	if drawn.Event() < query.Started(drawn.Trace()) {
		return nil
	}
	return new(operator.At(drawn))
}
