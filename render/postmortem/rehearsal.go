package postmortem

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/replay/report"
)

// IncidentOf returns the number that the report gives to the incident which a trace shows. It returns 0 if the trace's
// header has no summary of an incident.
func IncidentOf(t *trace.Trace) int {
	account := report.ReadAccount(t.Header.Lesson.Account)
	if account == nil {
		return 0
	}
	return account.Number
}

// WithRehearsal returns a copy of the trace whose account includes the result of a rehearsal. If result is nil or the
// trace has no account, it returns t itself.
func WithRehearsal(t *trace.Trace, result *report.Rehearsal) *trace.Trace {
	account := report.ReadAccount(t.Header.Lesson.Account)
	if result == nil || account == nil {
		return t
	}
	account.Rehearsal = result
	lesson, kept := *t.Header.Lesson, *t
	lesson.Account = account.Stored()
	kept.Header.Lesson = &lesson
	return &kept
}

// rehearsal writes the section on which changes would have helped.
func (p *page) rehearsal(result *report.Rehearsal) {
	p.raw(`<section class="cures">`)
	p.element("h2", "", "What would have helped (simulated, not measured)")
	p.raw("<table>")
	for i, row := range slices.Concat([][]string{result.Head}, result.Rows) {
		p.raw("<tr>")
		for _, cell := range row[:min(len(row), len(result.Head))] {
			if i == 0 {
				p.element("th", "", cell)
			} else {
				p.raw("<td>")
				p.text(cell)
				p.raw("</td>")
			}
		}
		p.raw("</tr>")
	}
	p.raw("</table>")
	for _, remark := range result.Remarks {
		p.element("p", "note", remark)
	}
	p.raw("</section>\n")
}
