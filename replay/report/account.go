package report

import (
	"cmp"
	"slices"
)

// Account is what is told of one incident. The brief, the page, the ticket and the post-mortem only lay it out.
type Account struct {
	Number   int    `json:"number"` // of the incident, from 1; 0 for a cluster that has none
	Cluster  int    `json:"cluster"`
	From     string `json:"from,omitempty"`
	To       string `json:"to,omitempty"`
	Headline string `json:"headline,omitempty"`
	// Parts are the harm, the cause and the end state, as far as there are any.
	Parts []Part `json:"parts"`
	Chart *Chart `json:"chart,omitempty"`
	// Steps are the few turning points that matter most, by time.
	Steps []Step `json:"steps,omitempty"`
	// Lines are worth reading beside the steps: fatal ones, and unusual ones where the cause is unknown.
	Lines []GraveLine `json:"lines,omitempty"`
	// Others are the next worst incidents, and More counts the rest.
	Others   []OtherIncident `json:"others,omitempty"`
	More     int             `json:"more,omitempty"`
	NextStep *NextStep       `json:"next_step,omitempty"`
	Missing  string          `json:"missing,omitempty"` // which logs would settle an unknown cause
	KnownAs  string          `json:"known_as,omitempty"`
}

// Part is a sentence with which an account opens.
type Part struct {
	Kind  PartKind `json:"kind"`
	Label string   `json:"label"`
	Text  string   `json:"text"`
	Refs  []Ref    `json:"refs,omitempty"`
	// Quotes says that the text has the words of its first line.
	Quotes bool `json:"quotes,omitempty"`
}

// PartKind says what a Part tells.
type PartKind string

// The kinds of parts, in their order.
const (
	PartOverview   PartKind = "overview"
	PartHarm       PartKind = "harm"
	PartCause      PartKind = "cause"
	PartTwoLeaders PartKind = "two-leaders"
	PartEnd        PartKind = "end"
)

// OtherIncident names one by its harm.
type OtherIncident struct {
	Number  int    `json:"number"`
	Cluster int    `json:"cluster"`
	From    string `json:"from"`
	Text    string `json:"text"`
}

// mostOthers is how many other incidents an account names.
const mostOthers = 50

// Ranked returns the indexes of the incidents, the worst first. Earlier releases marked only the main ones.
func (r *Report) Ranked() (indexes []int) {
	for _, main := range []bool{true, false} {
		for i := range r.Incidents {
			if r.Incidents[i].Main == main {
				indexes = append(indexes, i)
			}
		}
	}
	slices.SortStableFunc(indexes, func(a, b int) int { return r.Incidents[a].Rank - r.Incidents[b].Rank })
	return indexes
}

// AddOverviews gives each main incident the headline that sums up its cluster, where there is one.
func (r *Report) AddOverviews(headlines []Headline) {
	for _, h := range headlines {
		if main := r.MainIncident(h.Cluster); main >= 0 && h.Topic == TopicOverview && r.Incidents[main].Overview == "" {
			r.Incidents[main].Overview = h.Text
		}
	}
}

// Account returns that of an incident, by its index.
func (r *Report) Account(index int) Account {
	n := &r.Incidents[index]
	a := r.accountOf(n.Cluster, index)
	a.From, a.To, a.Headline, a.KnownAs = n.From, n.To, n.Headline, n.KnownAs
	a.Parts = append(n.parts(), a.Parts...)
	a.Chart = r.chart(n.Cluster, n)
	a.Steps = n.keySteps()
	a.Lines = r.linesBeside(n, a.Steps)
	a.NextStep = cmp.Or(n.NextStep, a.NextStep)
	if n.Missing != nil {
		a.Missing = n.Missing.Text
	}
	return a
}

// QuietAccount returns what there is to tell of a cluster without an incident.
func (r *Report) QuietAccount(cluster int) Account {
	a := r.accountOf(cluster, -1)
	a.Chart = r.chart(cluster, nil)
	return a
}

// accountOf has what does not depend on the incident, whose index is given to leave it out of the others.
func (r *Report) accountOf(cluster, index int) Account {
	a := Account{Number: index + 1, Cluster: cluster, Parts: []Part{}}
	hasNodes := slices.ContainsFunc(r.Nodes, func(n Node) bool { return n.Cluster == cluster })
	for _, end := range r.AtEnd {
		if end.Cluster == cluster && hasNodes {
			a.Parts = append(a.Parts, Part{Kind: PartEnd, Label: "At the end", Text: cmp.Or(end.State, end.Text)})
			a.NextStep = end.NextStep
		}
	}
	for _, line := range r.GraveLines {
		a.NextStep = cmp.Or(a.NextStep, line.NextStep)
	}
	for _, i := range r.Ranked() {
		n := &r.Incidents[i]
		switch {
		case i == index:
		case len(a.Others) == mostOthers:
			a.More++
		default:
			a.Others = append(a.Others, OtherIncident{Number: i + 1, Cluster: n.Cluster, From: n.From, Text: cmp.Or(n.Title, n.Headline)})
		}
	}
	return a
}

func (n *Incident) parts() (all []Part) {
	if n.Overview != "" {
		all = append(all, Part{Kind: PartOverview, Label: "Overview", Text: n.Overview})
	}
	if n.Harm != "" {
		all = append(all, Part{Kind: PartHarm, Label: "Harm", Text: n.Harm})
	}
	cause := Part{Kind: PartCause, Label: "Cause", Text: cmp.Or(n.Because, n.Headline), Refs: n.Cause.Refs, Quotes: n.Quotes}
	if n.Cause.Evidence == Inferred && n.Cause.Kind != CauseUnknown {
		cause.Label = "Likely cause"
	}
	all = append(all, cause)
	if n.TwoLeaders != "" {
		all = append(all, Part{Kind: PartTwoLeaders, Label: "Two leaders", Text: n.TwoLeaders})
	}
	return all
}

// keySteps quotes no line twice, nor the one whose words the cause has. Earlier releases marked no step as key.
func (n *Incident) keySteps() []Step {
	steps := n.Timeline()
	if n.Because != "" {
		steps = slices.DeleteFunc(steps, func(s Step) bool { return !s.Key })
	}
	quoted := n.quotedByCause()
	for i, s := range steps {
		if s.Quote == nil {
			continue
		}
		if slices.Contains(quoted, s.Quote.Ref) {
			steps[i].Quote, steps[i].Excerpt = nil, ""
		}
		quoted = append(quoted, s.Quote.Ref)
	}
	if len(steps) == 1 && steps[0].Kind == StepCause && steps[0].Quote == nil { // the cause has said all that it would
		return nil
	}
	return steps
}

func (n *Incident) quotedByCause() []Ref {
	if !n.Quotes {
		return nil
	}
	return slices.Clone(n.Cause.Refs[:min(1, len(n.Cause.Refs))])
}

// linesBeside returns the lines that may say more than an incident's steps. Where the cause is known, warnings are its
// effects or routine, and are only counted.
func (r *Report) linesBeside(n *Incident, steps []Step) []GraveLine {
	all := slices.Clone(r.GraveLines)
	unknown := n.Cause.Kind == CauseUnknown && len(n.Cause.Candidates) == 0
	for _, u := range n.Unusual {
		listed := len(u.Refs) == 0 || slices.ContainsFunc(all, func(l GraveLine) bool { return l.Ref == u.Refs[0] })
		if unknown && !listed {
			all = append(all, GraveLine{Quote: Quote{Ref: u.Refs[0], Stamp: timeOf(u.At).Format("15:04:05"), Text: u.Text}, Count: 1})
		}
	}
	quoted := n.quotedByCause()
	for _, s := range steps {
		if s.Quote != nil {
			quoted = append(quoted, s.Quote.Ref)
		}
	}
	all = slices.DeleteFunc(all, func(l GraveLine) bool { return slices.Contains(quoted, l.Ref) })
	for i, l := range all {
		if l.Level == LevelWarning && !unknown {
			all[i].Text = ""
		}
	}
	return all
}
