package store

import (
	"net/url"
	"strings"

	"tabletop/replay/internal/account/advice"
	"tabletop/replay/report"
)

const withdrawnAdvice = "Replay the original logs again before you act, and delete nothing. " +
	"An earlier release stored this report, and its advice has been withdrawn."

// withdrawAdvice replaces stored advice that this release no longer gives. Following some of it could lose data.
func (s *stored) withdrawAdvice() {
	for i := range s.Incidents {
		s.withdraw(s.Incidents[i].NextStep)
	}
	for _, end := range s.AtEnd {
		s.withdraw(end.NextStep)
	}
	for _, line := range s.GraveLines {
		s.withdraw(line.NextStep)
	}
}

// withdraw replaces a stored piece of advice with a notice if this release no longer gives that advice. It changes both
// the given step and any summary line that repeats it. The step's link would lead to the outdated procedure, so it is
// cut back to the site's home page.
func (s *stored) withdraw(step *report.NextStep) {
	if step == nil || advice.IsCurrent(*step) {
		return
	}
	old := *step
	*step = report.NextStep{Text: withdrawnAdvice}
	link, err := url.Parse(old.Link)
	if err == nil && link.Host != "" {
		step.Link = "https://" + link.Host + "/"
	}
	for i := range s.Headlines {
		before, after, found := strings.Cut(s.Headlines[i].Text, strings.TrimSuffix(old.Text, "."))
		if found {
			s.Headlines[i].Text = before + strings.TrimSuffix(step.Text, ".") + strings.Replace(after, old.Link, step.Link, 1)
		}
	}
}
