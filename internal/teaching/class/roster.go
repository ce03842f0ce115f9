package class

import (
	"cmp"
	"fmt"
	"slices"

	"tabletop/assets/sorting"
)

// progress is what a link says that its learner has done. A browser only adds to it, so the progress in a learner's later
// link contains that in an earlier one. Links have no date, and this is the only way to tell which is the later.
type progress map[achievement]string

// achievement identifies a lesson, a challenge, a question or a drill. The value in progress is the first answer to it.
type achievement struct{ kind, scene, id string }

// progressOf returns the progress in a link, given the challenges whose solutions were verified. It ignores how a
// challenge was solved, because the page replaces the solution when a learner solves it again.
func progressOf(r identifiedResult, solved []string) progress {
	p := progress{}
	for _, id := range r.Done {
		p[achievement{kind: "lesson", scene: id}] = ""
	}
	for _, id := range solved {
		p[achievement{kind: "challenge", scene: id}] = ""
	}
	// Going backwards leaves the first answer in the map, which is the one that is graded.
	for _, g := range slices.Backward(r.Guesses) {
		question := cmp.Or(g.QuestionID, fmt.Sprint(g.Stop))
		p[achievement{kind: "question", scene: g.Scene, id: question}] = cmp.Or(g.OptionID, fmt.Sprint(g.Option))
	}
	for _, a := range slices.Backward(r.Drills) {
		p[achievement{kind: "drill", id: fmt.Sprint(a.Set, " ", a.Seed)}] = a.Cause + " " + a.Node
	}
	return p
}

// continues reports whether l has all the progress of another row.
func (l Learner) continues(earlier Learner) bool {
	for what, answer := range earlier.progress {
		if later, has := l.progress[what]; !has || later != answer {
			return false
		}
	}
	return true
}

// sender identifies the learner of a link: by name, or else by the browser. For the zero value nothing does.
type sender struct{ name, browser string }

func (l Learner) sender() sender {
	if l.Name != "" {
		return sender{name: l.Name}
	}
	return sender{browser: l.browser}
}

// roster has the rows of a class. No row continues another of the same sender.
type roster struct {
	rows  map[sender][]Learner
	links int
}

// add adds the row of a link in place of the rows that it continues. It adds nothing if a row continues the link.
func (r *roster) add(l Learner) {
	r.links++
	l.position = r.links
	rows := r.rows[l.sender()]
	switch {
	case l.sender() == sender{}:
	case slices.ContainsFunc(rows, l.continues):
		for _, row := range rows {
			if l.continues(row) {
				l.position = min(l.position, row.position)
			}
		}
		rows = slices.DeleteFunc(rows, l.continues)
	case slices.ContainsFunc(rows, func(row Learner) bool { return row.continues(l) }):
		return
	}
	r.rows[l.sender()] = append(rows, l)
}

// learners returns the rows with their labels, and with a note on each row whose name another row has too.
func (r *roster) learners() []Learner {
	all, named := []Learner{}, map[string][]Learner{}
	for from, rows := range r.rows {
		all = append(all, rows...)
		for _, row := range rows {
			if from.name != "" && row.browser != "" {
				named[row.browser] = append(named[row.browser], row)
			}
		}
	}
	// A learner who forgot their name sends the link again with it.
	all = slices.DeleteFunc(all, func(l Learner) bool {
		return l.Name == "" && slices.ContainsFunc(named[l.browser], func(row Learner) bool { return row.continues(l) })
	})
	sorting.SortFunc(all, func(a, b Learner) int { return a.position - b.position })
	for i := range all {
		l := &all[i]
		rows := len(r.rows[l.sender()])
		l.label = l.Name
		switch {
		case l.Name == "":
			l.label = fmt.Sprintf("no name (%s)", l.source)
		case rows > 1:
			l.label = fmt.Sprintf("%s (%s)", l.Name, l.source)
			l.Notes = append(slices.Clone(l.Notes), fmt.Sprintf(
				"%d rows have the same name, because none of their links continues another: this one is from %s", rows, l.source))
		}
	}
	return all
}
