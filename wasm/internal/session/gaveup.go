package session

import (
	"tabletop/engine/trace"
	"tabletop/render/view"
)

// giveUp adds when the clients of a history stopped waiting for operations that stay open for the checker.
func (s *Session) giveUp(c *capture) {
	if len(c.GaveUp) == 0 {
		return
	}
	t := s.Trace()
	s.model.GaveUp = map[trace.EventID]view.GaveUp{}
	for i, o := range trace.Operations(t) {
		if g, ok := c.GaveUp[t.Events[o.Invoke].Index]; ok {
			s.model.GaveUp[o.Invoke] = view.GaveUp{At: o.Call + g.WaitedUS, Words: g.Words()}
			s.report.Operations[i].GaveUp, s.report.Operations[i].WaitedUS = g.Words(), g.WaitedUS
		}
	}
}
