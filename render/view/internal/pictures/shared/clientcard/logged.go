package clientcard

import (
	"slices"

	"tabletop/engine/trace/chronicle"
	"tabletop/engine/trace/query"
	"tabletop/render/view/internal/frame/viewmodel"
	"tabletop/render/view/internal/parts/part"
	"tabletop/render/view/internal/text/eventtext"
)

// ofChronicle returns the rows of a client that stands for all clients of a chronicle: the answer in the picture, and the
// earlier one that a wrong answer contradicts or is going to. It reports false if the card shows the trace's client instead.
func ofChronicle(c *viewmodel.Client) (rows []Row, ok bool) {
	f := c.Frame
	if !f.Chronicled() {
		return nil, false
	}
	latest, done := f.LastLine(func(e *chronicle.Event) bool { return e.Kind.IsOfClient() })
	isAboutAnswer := slices.ContainsFunc(f.Focus.Subjects, c.Answer().Includes)
	if latest == nil && (isAboutAnswer || f.AllMessages) {
		return nil, false
	}
	if earlier := f.Moment().Contradicted(); earlier != nil && earlier != latest {
		rows = append(rows, loggedAnswer(c, earlier))
	}
	switch {
	case latest == nil:
		return rows, true
	case done < 1:
		return append(rows, Awaited("waits: "+latest.Words, "waits")), true
	case rows != nil:
		return after(rows[0], loggedAnswer(c, latest)), true
	}
	return []Row{loggedAnswer(c, latest)}, true
}

func loggedAnswer(c *viewmodel.Client, e *chronicle.Event) Row {
	told := part.Told{Wordings: eventtext.LoggedAnswer(c.Frame, e), State: part.Held, Sign: part.Tick}
	if e.From != 0 && !e.Inferred { // The arrow's label says that a sender is inferred.
		told.Heading = c.Frame.Logs.Node(e.From).Name + " said"
	}
	if e.Kind != chronicle.Answer {
		told.Tone, told.Sign = part.Alarm, part.Cross
	}
	if e.Kind == chronicle.WrongAnswer {
		told.Wordings = slices.Insert(told.Wordings, 0, "Wrong answer: "+told.Wordings[0], "Wrong: "+told.Wordings[0])
	}
	return Row{Told: told, Subjects: []query.Subject{c.Answer()}}
}
