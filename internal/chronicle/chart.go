package chronicle

import (
	"encoding/json"
	"slices"
	"strings"
	"time"

	"tabletop/engine/trace"
)

// This file reads the chart of a chronicle. Package report chooses its bars, as it does for the chart of a brief.

// Lane is a row of the chart.
type Lane struct {
	Name string
	Of   Subject
	Bars []Bar
}

// Subject says what a lane is about.
type Subject uint8

// These are the subjects of lanes.
const (
	OfTable Subject = iota
	OfNode
	OfCluster
	OfClients
	OfCopies // The copies are those of tablets to other servers.
)

// subjectOf tells a lane's subject from the name that the report gave it.
func (c *Chronicle) subjectOf(name string) Subject {
	if slices.ContainsFunc(c.Nodes, func(n Node) bool { return n.Name == name }) {
		return OfNode
	}
	return map[string]Subject{"cluster": OfCluster, "masters": OfCluster, "clients": OfClients, "copies": OfCopies}[name]
}

// Bar is a state that lasted for some time.
type Bar struct {
	Span
	// Short stands in for Label where that does not fit. It may be empty.
	Label, Short  string
	Severity      Severity
	IsWrongAnswer bool
	Leads         bool // Leads is true if the lane's node led during the bar, with or without a fault.
}

// Severity is the tone of a bar in the report.
type Severity string

// These are the severities that a picture tells apart.
const (
	Leading Severity = "leads"
	Trouble Severity = "trouble" // The node or the tablet has a problem, but still serves clients.
	Out     Severity = "out"
	Harm    Severity = "harm"
)

// storedChart has the fields of report.Chart that a picture needs.
type storedChart struct {
	From, To time.Time
	Lanes    []struct {
		Name string
		Bars []struct {
			From, To    int64
			Look, Label string
			Tone        Severity
			Leads       bool
		}
	}
}

// chartWidth is report.ChartWidth, the unit in which the bars are stored.
const chartWidth = 1000

// lookServing marks the bars that only the accounts of earlier releases have, for times in which nothing was wrong.
const lookServing = "serving"

// lookWrong is report.LookWrong.
const lookWrong = "wrong"

// SetChart stores a *report.Chart that covers the chronicle's time.
func (c *Chronicle) SetChart(chart any) {
	c.Chart, _ = json.Marshal(chart) // Marshalling plain data cannot fail.
}

// Lanes returns the rows of the chart. The first release of chronicles stored none, and so the chart of a post-mortem's
// account stands in. The result is empty if neither can be read.
func (c *Chronicle) Lanes(t *trace.Trace) (all []Lane) {
	var stored struct{ Chart storedChart }
	whole := Span{To: c.End}
	if len(c.Chart) > 0 {
		if json.Unmarshal(c.Chart, &stored.Chart) != nil {
			return nil
		}
	} else {
		if t.Header.Lesson == nil || json.Unmarshal(t.Header.Lesson.Account, &stored) != nil {
			return nil
		}
		whole.From = trace.Time(stored.Chart.From.UnixMicro() - c.Began())
		whole.To = trace.Time(stored.Chart.To.UnixMicro() - c.Began())
	}
	timeOf := func(position int64) trace.Time {
		return whole.From + (whole.To-whole.From)*trace.Time(max(0, min(position, chartWidth)))/chartWidth
	}
	for _, row := range stored.Chart.Lanes {
		lane := Lane{Name: row.Name, Of: c.subjectOf(row.Name)}
		for _, b := range row.Bars {
			span := Span{From: timeOf(b.From), To: timeOf(b.To)}
			if span.To > 0 && span.From < c.End && b.Look != lookServing {
				short, _, _ := strings.Cut(b.Label, ", at least")
				lane.Bars = append(lane.Bars, Bar{
					Span: span, Label: b.Label, Short: short, Severity: b.Tone,
					Leads: b.Leads || b.Tone == Leading, IsWrongAnswer: b.Look == lookWrong,
				})
			}
		}
		all = append(all, lane)
	}
	return all
}

// Times returns when the chronicle begins and ends.
func (c *Chronicle) Times() (from, to time.Time) {
	return time.UnixMicro(c.Began()).UTC(), time.UnixMicro(c.Began() + int64(c.End)).UTC()
}
