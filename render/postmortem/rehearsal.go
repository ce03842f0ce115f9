package postmortem

import (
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

// rehearsal writes the section on which changes would have helped. It writes the result's rows as a list, because a
// table would be too wide for paper.
func (p *page) rehearsal(result *report.Rehearsal) {
	p.raw(`<section class="cures">`)
	p.element("h2", "", "What would have helped (simulated, not measured)")
	p.raw("<ul>")
	for _, row := range result.Rows {
		p.raw("<li>")
		for i, cell := range row[:min(len(row), len(result.Head))] {
			switch {
			case i == 0:
				p.element("b", "", cell)
			case cell != "":
				p.raw("<br>")
				p.element("span", "note", result.Head[i]+": ")
				p.text(cell)
			}
		}
		p.raw("</li>")
	}
	p.raw("</ul>")
	for _, remark := range result.Remarks {
		p.element("p", "note", remark)
	}
	p.raw("</section>\n")
}
