// Command worker reads captured logs for the page, in a thread of its own so that the page never waits.
//
// It is fetched when a recorded scene or a log is opened first. It knows nothing of the screen: it is asked with one JSON
// object and answers with one; the bytes of logs stay in the worker, which hands out lines when they are looked at.
//
//	{"type":"recorded","scene":"kudu-3266-log"}            → the report on a scene's logs, and their trace
//	{"type":"open","raw_clocks":true}                      → the same of files that were given, no stamp corrected
//	{"type":"lines","at_us":1200,"before":60,"after":60}   → lines about a moment
package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"strings"

	"tabletop/engine/trace"
	"tabletop/replay"
	"tabletop/replay/formats"
	"tabletop/replay/report"
	"tabletop/replay/source"
	"tabletop/scenes/recorded"
)

// request is what the page asks for.
type request struct {
	Type    string `json:"type"`
	Scene   string `json:"scene"`
	Year    int    `json:"year"`
	Raw     bool   `json:"raw_clocks"`
	AtUS    int64  `json:"at_us"` // since the origin of the trace shown
	Before  int    `json:"before"`
	After   int    `json:"after"`
	Match   string `json:"match"`
	Node    string `json:"node"`
	Cluster int    `json:"cluster"`
}

// imported is the answer to an open, beside the trace: what the import reports.
type imported struct {
	Report reported   `json:"report"`
	Marks  []markJSON `json:"marks"`
	// Illegal are the wrong answers, as Import.Illegal returns them.
	Illegal map[int][]trace.EventID `json:"illegal"`
}

// reported is the report, and in words what the terminal tells as well.
type reported struct {
	report.Report
	Accidents []report.Accident `json:"accidents"`
	Places    map[string]string `json:"places"`
}

// markJSON is a line of a client history that is no operation.
type markJSON struct {
	AtUS int64  `json:"at_us"` // since the origin of the trace
	Node string `json:"node"`
	Text string `json:"text"`
}

// lineJSON is a log line.
type lineJSON struct {
	File string `json:"file"`
	Line int    `json:"line"`
	AtUS int64  `json:"at_us"` // since the origin asked for
	Node string `json:"node"`
	Text string `json:"text"`
	// Copies are its other places, in files of the same node.
	Copies []report.Ref `json:"copies,omitempty"`
}

// desk answers the page.
type desk struct {
	made *replay.Import
}

func (d *desk) options(x request, progress func(done, all int64)) replay.Options {
	o := formats.All()
	o.Year, o.RawClocks, o.Progress = x.Year, x.Raw, progress
	return o
}

// answer does what is asked and returns it as JSON, and the NDJSON form of the trace where one was made; what cannot be
// done is an object with the field error.
func (d *desk) answer(text string, files []source.File, progress func(done, all int64)) (answer string, ndjson []byte) {
	var x request
	if err := json.Unmarshal([]byte(text), &x); err != nil {
		return failed(err), nil
	}
	switch x.Type {
	case "recorded":
		for _, f := range recorded.Files(x.Scene) {
			files = append(files, source.File{Name: f.Name, Size: int64(len(f.Bytes)), ReaderAt: bytes.NewReader(f.Bytes)})
		}
		if len(files) == 0 {
			return failed(fmt.Errorf("%s: no logs of this scene are here", x.Scene)), nil
		}
		return d.open(x, files, progress)
	case "open":
		return d.open(x, files, progress)
	case "lines":
		return d.lines(x), nil
	}
	return failed(fmt.Errorf("worker: unknown request %q: recorded, open or lines is expected", x.Type)), nil
}

func (d *desk) open(x request, files []source.File, progress func(done, all int64)) (answer string, ndjson []byte) {
	made, err := replay.Read(files, d.options(x, progress))
	if err != nil {
		var why []string
		for _, f := range made.Report.Files {
			if f.Error != "" {
				why = append(why, f.Path+": "+f.Error)
			}
		}
		return failed(fmt.Errorf("%w. %s", err, strings.Join(why, " · "))), nil
	}
	d.made = made
	var b bytes.Buffer
	if err := trace.Write(&b, made.Trace); err != nil {
		return failed(err), nil
	}
	marks := []markJSON{}
	for _, k := range made.Marks() {
		marks = append(marks, markJSON{k.At - made.Origin, k.Node, k.Text})
	}
	return encode(imported{reported{made.Report, made.Report.Accidents(), made.Report.Places()}, marks, made.Illegal()}), b.Bytes()
}

func (d *desk) lines(x request) string {
	lines := []lineJSON{}
	if d.made == nil {
		return encode(lines)
	}
	origin := d.made.Origin + int64(d.made.Trace.Begins()[x.Cluster])
	for _, l := range d.made.Lines(replay.Around{At: origin + x.AtUS, Before: min(x.Before, 200), After: min(x.After, 200),
		Match: x.Match, Node: x.Node, Cluster: x.Cluster}) {
		lines = append(lines, lineJSON{l.File, l.Number, l.At - origin, l.Node, l.Text, l.Copies})
	}
	return encode(lines)
}

func failed(err error) string { return encode(map[string]string{"error": err.Error()}) }

func encode(v any) string {
	text, err := json.Marshal(v)
	if err != nil {
		panic("worker: " + err.Error())
	}
	return string(text)
}
