package scenes

import (
	"strings"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
)

// whyPlaceholder stands for the rule that the page's Why? gives at a stop. It is filled from each run, as it has names and numbers.
const whyPlaceholder = "why?"

// asksWhy reports whether a run has to keep the engine's reasons for the scene's texts.
func (s *Scene) asksWhy() bool { return strings.Contains(s.Text, "{"+whyPlaceholder+"}") }

// why returns the rule behind the event at a cursor, empty if the engine has recorded none.
func why(c *trace.Cursor) string {
	if c.Event() == trace.NoEvent {
		return ""
	}
	return query.DecidingRule(c.Trace(), c.Event())
}
