package navigator

import (
	"cmp"
	"encoding/json"
	"fmt"

	"tabletop/internal/teaching/course"
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/syllabus"
)

// chooseCourse sets the lessons that a trainer has chosen, and the packed course, which is given as JSON. Without
// lessons the default course is used.
func (n *Navigator) chooseCourse(lessons []string, text string) error {
	var packed course.Packed
	if err := json.Unmarshal([]byte(cmp.Or(text, "{}")), &packed); err != nil {
		return fmt.Errorf("course: %w", err)
	}
	if err := n.session.Library.UseArchived(packed.ArchivedTexts); err != nil {
		return fmt.Errorf("course: %w", err)
	}
	n.lessons, n.packed = lessons, packed
	clear(n.takenWays)
	n.choice.Part = min(n.choice.Part, len(packed.Parts))
	n.readCourse()
	return nil
}

func (n *Navigator) readCourse() { n.course = syllabus.New(n.session.Library.Entries(), n.lessons) }

// Results grades what the browser has stored, given as the JSON of a result link.
func (n *Navigator) Results(stored string) protocol.CourseResults {
	var r syllabus.Stored
	err := json.Unmarshal([]byte(stored), &r)
	if err != nil { // A partly decoded guess would be graded as a different guess.
		r = syllabus.Stored{Done: r.Done}
	}
	out := n.course.Results(r, n.session.Library.Find)
	if err != nil {
		out.Problem = "The answers that this browser has stored are damaged, so only the lessons done are shown."
	}
	return out
}
