package scenes

import (
	"strings"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
)

// whyPlaceholder is the placeholder for the rule that the page's button Why? shows at a stop. The rule is taken from
// each run, because it contains that run's names and numbers.
const whyPlaceholder = "why?"

// asksWhy reports whether the scene uses whyPlaceholder, so that its runs must record the engine's reasons.
func (s *Scene) asksWhy() bool { return strings.Contains(s.Text, "{"+whyPlaceholder+"}") }

// why returns the rule that caused the event at the cursor, or "" if the engine has recorded none.
func why(c *trace.Cursor) string {
	if c.Event() == trace.NoEvent {
		return ""
	}
	return query.DecidingRule(c.Trace(), c.Event())
}
