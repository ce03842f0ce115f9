package report

import (
	"slices"
	"strings"
)

// Look is what a bar of a chart shows.
type Look string

// The looks.
const (
	LookServing         Look = "serving"
	LookPresumablyLeads Look = "presumably-leads"
	LookLeads           Look = "leads"
	LookCopied          Look = "copied"
	LookUnderReplicated Look = "under-replicated"
	LookError           Look = "error"
	LookSlowDisk        Look = "slow-disk"
	LookBadLink         Look = "bad-link"
	LookUnknownFault    Look = "unknown-fault"
	LookKnowsNoLeader   Look = "knows-no-leader"
	LookServesNobody    Look = "serves-nobody"
	LookCutOff          Look = "cut-off"
	LookNoVote          Look = "no-vote"
	LookSealed          Look = "sealed"
	LookSilent          Look = "silent"
	LookPaused          Look = "paused"
	LookDown            Look = "down"
	LookRemoved         Look = "removed"
	LookWritesRefused   Look = "writes-refused"
	LookNoMajority      Look = "no-majority"
	LookNoLeader        Look = "no-leader"
	LookUnavailable     Look = "unavailable"
	LookFailed          Look = "failed"
	LookWrong           Look = "wrong"
)

// Tone says how bad a look is. Drawings that have colours choose them by it.
type Tone string

// The tones.
const (
	ToneCalm    Tone = "calm"
	ToneLeads   Tone = "leads"
	ToneTrouble Tone = "trouble" // the node or the tablet still serves
	ToneOut     Tone = "out"     // the node takes no part
	ToneHarm    Tone = "harm"    // clients are not served
)

type lookRow struct {
	look    Look
	sign    string // so that no drawing depends on colour
	tone    Tone
	meaning string
}

// looks go from the least grave. Where several fall into one place, the last counts.
var looks = []lookRow{
	{LookServing, "─", ToneCalm, "no fault seen"},
	{LookPresumablyLeads, "▓", ToneLeads, "presumably leads"},
	{LookLeads, "█", ToneLeads, "leads"},
	{LookCopied, "+", ToneTrouble, "replicas copied"},
	{LookUnderReplicated, "▂", ToneTrouble, "under-replicated"},
	{LookError, "e", ToneTrouble, "logs the error"},
	{LookSlowDisk, "~", ToneTrouble, "slow disk"},
	{LookBadLink, "\\", ToneTrouble, "bad link"},
	{LookUnknownFault, "?", ToneTrouble, "unknown fault"},
	{LookKnowsNoLeader, "n", ToneHarm, "knows no leader"},
	{LookServesNobody, "x", ToneHarm, "serves nobody"},
	{LookCutOff, "/", ToneOut, "cut off"},
	{LookNoVote, "o", ToneOut, "no vote"},
	{LookSealed, "s", ToneOut, "sealed"},
	{LookSilent, "…", ToneOut, "does not answer"},
	{LookPaused, "░", ToneOut, "paused"},
	{LookDown, "·", ToneOut, "down"},
	{LookRemoved, "r", ToneCalm, "removed"},
	{LookWritesRefused, "▅", ToneHarm, "writes refused"},
	{LookNoMajority, "▄", ToneHarm, "no majority"},
	{LookNoLeader, "▇", ToneHarm, "no leader"},
	{LookUnavailable, "▆", ToneHarm, "unavailable"},
	{LookFailed, "!", ToneHarm, "failed requests"},
	{LookWrong, "✗", ToneHarm, "wrong answers"},
}

var gravities = func() map[Look]int {
	all := map[Look]int{}
	for i, row := range looks {
		all[row.look] = i + 1
	}
	return all
}()

// gravity is 0 for a look that this release does not know.
func (l Look) gravity() int { return gravities[l] }

func (l Look) row() lookRow {
	if l.gravity() == 0 {
		return lookRow{sign: " ", tone: ToneCalm}
	}
	return looks[l.gravity()-1]
}

// Meaning returns the few words that a legend has for a look.
func (l Look) Meaning() string { return l.row().meaning }

// Tone returns how bad it is.
func (l Look) Tone() Tone { return l.row().tone }

// TextChart is a chart in signs of one width.
type TextChart struct {
	Axis   string
	Lanes  []string // in the order of the chart's
	Legend string
}

// Text draws the bars in so many cells. Coloured may wrap a run of signs in what gives it the colour of its tone.
func (c *Chart) Text(width int, coloured func(Tone, string) string) TextChart {
	text := TextChart{Axis: c.axisText(width)}
	used, inferred := map[Look]bool{}, map[Look]bool{}
	for _, lane := range c.Lanes {
		cells := lane.cells(width)
		var line strings.Builder
		for len(cells) > 0 {
			look, run := cells[0], 1
			for run < len(cells) && cells[run] == look {
				run++
			}
			line.WriteString(coloured(look.Tone(), strings.Repeat(look.row().sign, run)))
			used[look], cells = true, cells[run:]
		}
		for _, bar := range lane.Bars {
			inferred[bar.Look] = inferred[bar.Look] || bar.Inferred
		}
		text.Lanes = append(text.Lanes, line.String())
	}
	var legend []string
	for _, row := range looks {
		entry := row.sign + " " + row.meaning
		if inferred[row.look] {
			entry += " (inferred)"
		}
		if used[row.look] {
			legend = append(legend, entry)
		}
	}
	text.Legend = strings.Join(legend, ", ")
	return text
}

// cells returns the look of each, up to the last that has one. A leader's sign takes turns with that of its trouble.
func (l *Lane) cells(width int) []Look {
	cells := make([]Look, width)
	for _, bar := range l.Bars {
		first := max(0, min(bar.From*width/ChartWidth, width-1))
		for i := first; i < min(width, max(first+1, (bar.To*width+ChartWidth/2)/ChartWidth)); i++ {
			look := bar.Look
			if bar.Leads && i > first && i%2 == 0 {
				look = LookLeads
			}
			if look.gravity() > cells[i].gravity() {
				cells[i] = look
			}
		}
	}
	for len(cells) > 0 && cells[len(cells)-1] == "" {
		cells = cells[:len(cells)-1]
	}
	return slices.Clip(cells)
}

// axisText writes times that begin at their cells, and the last one that ends at its own.
func (c *Chart) axisText(width int) string {
	fill := func(text string, to int) string { return text + strings.Repeat(" ", max(1, to-len(text))) }
	line := c.Axis[0]
	if width >= 5*len(line) {
		line = fill(line, width/2) + c.Axis[1]
	}
	return fill(line, width-len(c.Axis[2])) + c.Axis[2]
}
