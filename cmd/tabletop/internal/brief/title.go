package brief

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/replay/report"
)

func parsed(stamp string) time.Time {
	at, _ := time.Parse(time.RFC3339Nano, stamp) // The import has already written or validated every timestamp.
	return at
}

func (w *writer) nodes() []report.Node {
	return slices.DeleteFunc(slices.Clone(w.report.Nodes), func(n report.Node) bool { return n.Cluster != w.cluster })
}

// files returns the files that have lines of the cluster.
func (w *writer) files() []report.File {
	ids := map[string]bool{}
	for _, n := range w.nodes() {
		ids[n.ID] = true
	}
	return slices.DeleteFunc(slices.Clone(w.report.Files), func(f report.File) bool {
		return !slices.ContainsFunc(f.Nodes, func(id string) bool { return ids[id] })
	})
}

// system returns the name of the system that wrote the cluster's logs, or "" if no file shows it.
func (w *writer) system() (name string) {
	for _, f := range w.files() {
		name = cmp.Or(name, f.System)
	}
	return name
}

// extent returns the first and the last corrected time of some files, both empty if they have none.
func extent(files []report.File) (first, last string) {
	for _, f := range files {
		from, to := cmp.Or(f.CorrectedFirst, f.First), cmp.Or(f.CorrectedLast, f.Last)
		if from != nil && to != nil {
			first, last = min(cmp.Or(first, *from), *from), max(last, *to)
		}
	}
	return first, last
}

func day(stamp string) string {
	at := parsed(stamp)
	if at.Year() == 0 {
		return at.Format("Jan 2")
	}
	return at.Format(time.DateOnly)
}

// clock formats a time, and adds its date if the logs span several days.
func (w *writer) clock(stamp, layout string) string {
	first, last := extent(w.report.Files)
	if day(first) != day(last) {
		layout = "01-02 " + layout
	}
	return parsed(stamp).Format(layout)
}

// title prints the first line of the brief: the system, the writers of the logs, and the time that the logs cover.
func (w *writer) title() {
	text := cmp.Or(w.writers(), "Client history")
	if system := w.system(); system != "" {
		logs := slices.DeleteFunc(w.files(), func(f report.File) bool { return f.System == "" })
		text = trace.Counted(len(logs), "log") + " of " + system + ": " + text
	}
	if w.report.Clusters > 1 {
		text += fmt.Sprintf(" (cluster %d)", w.cluster)
	}
	first, last := extent(w.files())
	if first != "" {
		from, to := parsed(first).Format(time.TimeOnly), parsed(last).Format(time.TimeOnly)
		if day(last) != day(first) {
			to = day(last) + ", " + to
		}
		text += ". " + day(first) + ", " + strings.Join(slices.Compact([]string{from, to}), " to ")
		if slices.ContainsFunc(w.files(), func(f report.File) bool { return !f.ZoneKnown }) {
			text += " (UTC assumed)"
		} else {
			text += " UTC"
		}
	}
	if w.Since != nil {
		text += ", told from " + w.clock(report.Stamp(*w.Since), time.TimeOnly)
	}
	if w.Until != nil {
		text += ", told up to " + w.clock(report.Stamp(*w.Until), time.TimeOnly)
	}
	w.add(row{text: text + w.corrections(), style: faint})
	for _, part := range w.aboutInput {
		w.add(row{text: part.Text, style: yellow})
	}
}

// corrections names the nodes whose times were moved by so much that a reader would not find them in the files.
func (w *writer) corrections() string {
	const noticeableUS = 5e6
	var moved []string
	for _, n := range w.nodes() {
		if n.OffsetUS != nil && math.Abs(*n.OffsetUS) >= noticeableUS {
			offset := time.Duration(math.Abs(*n.OffsetUS)) * time.Microsecond
			moved = append(moved, fmt.Sprintf("%s by about %s", n.Name, offset.Round(time.Second)))
		}
	}
	if len(moved) == 0 {
		return ""
	}
	return ". Clocks were corrected: " + strings.Join(moved, ", ")
}

func (w *writer) windowIsEmpty() bool {
	first, last := extent(w.report.Files)
	beginsAfterLogs := w.Since != nil && report.Stamp(*w.Since) > last
	endsBeforeLogs := w.Until != nil && report.Stamp(*w.Until) < first
	return first != "" && (beginsAfterLogs || endsBeforeLogs)
}

// writers names the nodes that have logs, or counts them if they are many. A name in a log is no proof of a member.
func (w *writer) writers() string {
	const shortList = 30
	var names []string
	counts, files := map[string]int{}, w.files()
	for _, n := range w.nodes() {
		if !slices.ContainsFunc(files, func(f report.File) bool { return slices.Contains(f.Nodes, n.ID) }) {
			continue
		}
		names = append(names, n.Name)
		if !n.KindAssumed {
			counts[n.Kind]++
		}
	}
	sorting.Sort(names)
	masters, servers := counts[trace.Master.String()], counts[trace.TabletServer.String()]
	switch list := strings.Join(names, ", "); {
	case masters > 0 && servers > 0 && masters+servers == len(names):
		return trace.Counted(masters, "master") + " and " + trace.Counted(servers, "tablet server")
	case len(list) <= shortList || len(names) == 1:
		return list
	}
	return trace.Counted(len(names), "node")
}
