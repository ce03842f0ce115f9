package analyze

import (
	"math"
	"slices"
	"strings"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/replay/clock"
	"tabletop/replay/internal/align"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/format"
	"tabletop/replay/internal/logfile"
	"tabletop/replay/internal/roster"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/internal/timeline"
	"tabletop/replay/internal/tracegen"
	"tabletop/replay/text"
)

// later writes how much later one node was than another, "about" where their clocks tell no more.
func (j *pass) later(early roster.NodeIndex, from corrected.Time, late roster.NodeIndex, to corrected.Time) string {
	off, known := j.Apart(early, from, late, to)
	return check.Roughly(trace.Time(max(0, to.Sub(from))), trace.Time(off), known, false)
}

// clockDoubts finds the groups of nodes whose clocks could not be brought together without setting lines aside, or not
// at all.
func (j *pass) clockDoubts() {
	var components []int
	of := map[int][]align.Outlier{} // by component, those of what was to be taken up
	for _, d := range j.Outliers {
		a, b := j.Corrected(d.Nodes[0], d.Raw[0]), j.Corrected(d.Nodes[1], d.Raw[1])
		if min(a, b) < j.facts[0].At || max(a, b) > j.last {
			continue
		}
		if len(of[d.Component]) == 0 {
			components = append(components, d.Component)
		}
		of[d.Component] = append(of[d.Component], d)
	}
	for _, k := range components {
		v := draft{kind: check.ClockUnrepairable, from: 1<<62 - 1, to: -1 << 62}
		for n, d := range of[k] {
			for i, node := range d.Nodes {
				at := j.Corrected(node, d.Raw[i])
				v.from, v.to = min(v.from, at), max(v.to, at)
				v.nodes = append(v.nodes, node)
			}
			const most = 20 // pairs of lines to show
			if n < most {
				v.refs = append(v.refs, d.Before, d.After)
			}
		}
		slices.Sort(v.nodes)
		v.text = j.doubtText(of[k], v.nodes)
		j.add(v)
	}
}

// doubtText says of pairs of lines that the clocks do not explain what is wrong with them, how far, and whose clock it may be.
func (j *pass) doubtText(all []align.Outlier, nodes []roster.NodeIndex) string {
	worst, far, contradictory := all[0], int64(0), false
	for _, d := range all {
		contradictory = contradictory || d.Contradictory
		if by := j.Corrected(d.Nodes[0], d.Raw[0]).Sub(j.Corrected(d.Nodes[1], d.Raw[1])); by > far {
			worst, far = d, by
		}
	}
	asked, answered := j.name(worst.Nodes[0]), j.name(worst.Nodes[1])
	before := "before"
	if far > 0 {
		before = format.Duration(far) + " before"
	}
	words := "by its timestamp, a line of " + answered + " was written " + before + " the line of " + asked + " that led to it"
	if n := len(all); n > 1 {
		words = "by their timestamps, " + format.Number(uint64(n)) + " lines were written before the lines that led to them; at worst, one of " + answered + " " +
			before + " one of " + asked
	}
	whose := "the clock of " + asked + " or " + answered
	if n, ok := suspect(all); ok {
		whose = "the clock of " + j.name(n) + ", which is in each of those pairs,"
	}
	if contradictory {
		return words + ": " + whose + " was wrong in a way that an offset, a drift or a few steps do not explain; the times of " +
			j.names(nodes) + " are shown as they were logged"
	}
	return words + ", although all their other lines agree: " + whose + " was wrong at that time, or the lines do not belong together; " +
		"they were left out when the clocks were compared"
}

// suspect returns the one node that is in all of several pairs of lines.
func suspect(all []align.Outlier) (node roster.NodeIndex, ok bool) {
	for _, n := range all[0].Nodes {
		if !slices.ContainsFunc(all, func(d align.Outlier) bool { return d.Nodes[0] != n && d.Nodes[1] != n }) {
			if ok {
				return roster.None, false
			}
			node, ok = n, true
		}
	}
	return node, ok
}

// clockSteps tells of clocks that were set while a node ran. No line says so, and all that it wrote afterwards is moved.
func (j *pass) clockSteps() {
	for i, s := range j.Fit.Steps {
		if j.Trusted[j.Fit.Lines[s.Node].Component] || j.Fit.Slewed(i) {
			continue
		}
		n := j.Timing.NodeOf[s.Node]
		if last := j.slewEnd(i); last > i {
			j.slewed(n, j.Fit.Steps[i:last+1])
			continue
		}
		v := draft{kind: check.ClockStep, from: corrected.Time(j.Fit.Correct(s.Node, s.After)), to: corrected.Time(j.Fit.Correct(s.Node, s.At)), nodes: []roster.NodeIndex{n},
			refs: j.beside(n, s.After, s.At)}
		way := "forward"
		if s.JumpUS < 0 {
			way = "back"
		}
		v.text = "the clock of " + j.name(n) + " was set " + way + " by " + format.Duration(int64(math.Abs(s.JumpUS)))
		if !math.IsInf(s.BoundUS, 0) {
			v.text += " (± " + format.Duration(int64(math.Ceil(s.BoundUS))) + ")"
		}
		v.text += " at some point within " + format.Duration(v.to.Sub(v.from)) + "; what it logged after that time is corrected by as much"
		j.add(v)
	}
}

// slewEnd returns the last step of the slew that begins with one, that one itself if it is none.
func (j *pass) slewEnd(step int) int {
	for step+1 < len(j.Fit.Steps) && j.Fit.Slewed(step+1) {
		step++
	}
	return step
}

// slewed tells of a clock that went the same way again and again.
func (j *pass) slewed(n roster.NodeIndex, steps []clock.Step) {
	first, last, by, most := steps[0], steps[len(steps)-1], 0.0, 0.0
	for _, s := range steps {
		by, most = by+s.JumpUS, max(most, math.Abs(s.JumpUS))
	}
	way := "forward"
	if by < 0 {
		way = "back"
	}
	v := draft{kind: check.ClockStep, from: corrected.Time(j.Fit.Correct(first.Node, first.After)), to: corrected.Time(j.Fit.Correct(last.Node, last.At)), nodes: []roster.NodeIndex{n},
		refs: append(j.beside(n, first.After, first.At), j.beside(n, last.After, last.At)...)}
	v.text = "the clock of " + j.name(n) + " went " + way + " by about " + format.Duration(int64(math.Abs(by))) + " in all within " + format.Duration(v.to.Sub(v.from)) +
		": little by little, as NTP does, or in " + trace.Counted(len(steps), "step") + "; what it logged in that time is corrected, but may still be off by up to " +
		format.Duration(int64(most))
	j.add(v)
}

// backSteps tells of the steps back that a file shows by itself. How long its process was silent there messages may tell.
func (j *pass) backSteps() {
	for i, l := range j.roster.Logs {
		n, ok := j.roster.Index[l.SoleWriter]
		for _, s := range l.BackSteps {
			if !ok || s.By == 0 || s.Again {
				continue
			}
			at := j.Corrected(n, s.At)
			last, next := i, "line"
			if s.From != nil {
				last, next = slices.Index(j.roster.Logs, s.From), "process"
			}
			v := draft{kind: check.ClockStep, from: at, to: at, nodes: []roster.NodeIndex{n},
				refs: []logfile.Ref{{Log: int32(last), Line: int32(s.Before)}, {Log: int32(i), Line: int32(s.Line)}}}
			v.text = "the clock of " + j.name(n) + " was set back by "
			idle, off, known := j.IdleAt(n, s.At)
			v.from = min(at, at.Add(-idle))
			if v.text += format.Duration(s.By + idle); known && !s.Whole {
				v.text += " (± " + format.Duration(off) + ")"
			} else if !s.Whole {
				v.text += " or more"
			}
			v.text += ": its timestamps go back from one " + next + " to the next; its later lines are moved after the earlier ones"
			j.add(v)
		}
	}
}

// beside returns the last line of a node by which its clock was judged up to a stamp, and the first one from another on.
func (j *pass) beside(n roster.NodeIndex, after, at int64) (refs []logfile.Ref) {
	var last, first *timeline.Fact
	for _, i := range j.byNode[n] {
		f := &j.facts[i]
		if stepTime(f) <= after && (last == nil || stepTime(f) >= stepTime(last)) {
			last = f
		}
		if stepTime(f) >= at && (first == nil || stepTime(f) < stepTime(first)) {
			first = f
		}
	}
	for _, f := range []*timeline.Fact{last, first} {
		if f != nil {
			refs = append(refs, f.Ref)
		}
	}
	return refs
}

// stepTime returns the stamp of a fact by which its clock was judged.
func stepTime(f *timeline.Fact) int64 {
	if f.Kind == text.Accepts {
		return f.Raw - align.AcceptDelay
	}
	return f.Raw
}

// slowDisks finds disks that were slow in a process that ran: a write that spans a pause took long for another reason. What
// is slow is what the system itself warns of. Warnings that follow each other within 30 s are one finding.
func (j *pass) slowDisks(n roster.NodeIndex) {
	const together = 30_000_000
	var run []*timeline.Fact
	flush := func() {
		if len(run) == 0 {
			return
		}
		v := draft{kind: check.SlowDisk, from: run[0].At.Add(-run[0].Statement.Length), to: run[len(run)-1].At, nodes: []roster.NodeIndex{n}}
		worst := run[0]
		for _, f := range run {
			v.refs = append(v.refs, f.Ref)
			v.from = min(v.from, f.At.Add(-f.Statement.Length))
			if f.Statement.Length > worst.Statement.Length {
				worst = f
			}
		}
		v.from = max(v.from, j.facts[0].At)
		v.text = "the disk of " + j.name(n) + " took " + format.Duration(worst.Statement.Length)
		if len(run) > 1 {
			v.text = "the disk of " + j.name(n) + " was slow " + tracegen.Times(len(run)) + " within " + format.Duration(v.to.Sub(v.from)) +
				" and took up to " + format.Duration(worst.Statement.Length) + ", median " + format.Duration(median(durations(run)))
		}
		if worst.Statement.Text != "" {
			v.text += " (" + format.Clip(worst.Statement.Text) + ")"
		}
		if wrote := func(f *timeline.Fact) bool { return f.Statement.Length >= threshold.ShortestPause && !j.mute(f) }; j.mute(worst) && !slices.ContainsFunc(run, wrote) {
			v.text += "; " + j.name(n) + " logged nothing else in that time, so it may have been paused"
		}
		j.add(v)
		run = nil
	}
	for _, i := range j.byNode[n] {
		f := &j.facts[i]
		if !f.Says(text.SlowDisk) || f.Statement.Length <= 0 || j.paused(n, f.At.Add(-f.Statement.Length), f.At) {
			continue
		}
		if len(run) > 0 && f.At.Add(-f.Statement.Length).Sub(run[len(run)-1].At) > together {
			flush()
		}
		run = append(run, f)
	}
	flush()
}

// mute reports whether a node was silent for most of the second or more that a line says something took.
func (j *pass) mute(f *timeline.Fact) bool {
	at := j.Corrected(f.Node, f.Raw)
	return f.Statement.Length >= threshold.ShortestPause && j.longest(f.Node, at.Add(-f.Statement.Length), at) >= f.Statement.Length*8/10
}

// rivals says who led a draft's cluster at once in its time, if any did.
func (j *pass) rivals(v draft) string {
	from, to := trace.Time(v.from.Sub(j.origin)), trace.Time(v.to.Sub(j.origin))
	for _, f := range j.checked {
		if f.Kind == check.DualLeader && check.OfGroup(f.Group) == "" && f.Cluster == v.cluster && f.From <= to && from <= f.To {
			var all []roster.NodeIndex
			for _, n := range f.Nodes {
				all = append(all, roster.NodeIndex(n)-1)
			}
			return check.AllLed(j.names(all), len(all))
		}
	}
	return ""
}

// undated finds answers that stand in a log without a time, as a test prints them: that a table does not exist. They came
// between the lines around them. If the log shows that the table was deleted before, the answer was right.
func (j *pass) undated() {
	var a *undatedIndex // made for the first of them: few logs have any
	for i, l := range j.roster.Logs {
		for k := range l.Statements {
			st := &l.Statements[k]
			table, ok := strings.CutPrefix(st.Text, "open ")
			if !st.Undated || st.Kind != text.Answered || st.Won || !ok {
				continue
			}
			if a == nil {
				a = j.around()
			}
			before, after := a.beside(i, st.Line)
			if before == nil || j.Corrected(before.Node, st.At) > j.last {
				continue
			}
			v := draft{kind: check.NotFoundAfterCreate, from: corrected.Time(st.At), to: corrected.Time(st.At), inexact: true,
				cluster: j.roster.Nodes[before.Node].Cluster, refs: []logfile.Ref{{Log: int32(i), Line: int32(st.Line)}}}
			v.from = max(j.facts[0].At, j.Corrected(before.Node, st.At))
			v.to = v.from
			if after != nil && after.At > v.from {
				v.to = after.At
			}
			asked, deleted := a.created(i, v.cluster, table, v.to)
			if deleted {
				continue
			}
			v.text = "a client was told that table " + table + " does not exist"
			if asked != nil {
				v.refs = append(v.refs, asked.ref)
				v.text += ", although the cluster had been asked to create it"
				if asked.at < v.from {
					v.text += " " + j.later(asked.node, asked.at, before.Node, v.from) + " earlier"
				}
			} else {
				v.text += "; the log does not show who created it"
			}
			v.text += ". The line has no timestamp: its time is that of the lines around it"
			if rivals := j.rivals(v); rivals != "" {
				v.beside = true
				v.text += ". " + rivals
			}
			j.add(v)
		}
	}
}
