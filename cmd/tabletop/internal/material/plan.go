package material

import (
	"fmt"
	"strings"

	"tabletop/engine/trace"
	"tabletop/internal/teaching/course"
)

// Plan returns the parts of a course as lines of text, with the minutes of each part, of each chapter and of the whole.
func Plan(c *course.Course) string {
	var plan strings.Builder
	for _, chapter := range c.Chapters() {
		if chapter.Title != "" {
			fmt.Fprintf(&plan, "%s (%d min)\n", chapter.Title, chapter.Minutes())
		}
		for i, p := range chapter.Parts {
			fmt.Fprintf(&plan, "  part %2d  %3d min  %s\n", chapter.First+i, p.Minutes, p.Heading())
		}
	}
	fmt.Fprintf(&plan, "The whole takes about %s.\n", trace.Counted(c.Minutes(), "minute"))
	return plan.String()
}
