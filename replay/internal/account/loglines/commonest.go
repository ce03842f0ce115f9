package loglines

import (
	"bufio"
	"bytes"
	"io"
	"math"
	"slices"
	"strings"

	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/severity"
	"tabletop/replay/text"
)

// Repetition is the lines of one message.
type Repetition struct {
	First, Last Line // These are the earliest and the latest of the lines.
	Count       int
	pieces      [][]byte // These are the parts of the message between its figures and IDs.
}

// Has reports whether a line is one of the repeated ones.
func (r *Repetition) Has(line []byte) bool {
	for _, piece := range r.pieces {
		var found bool
		if _, line, found = bytes.Cut(line, piece); !found {
			return false
		}
	}
	return len(r.pieces) > 0
}

// include moves First or Last to a line that lies outside them. A continuation line, which has no text, changes nothing.
func (r *Repetition) include(l Line) {
	switch {
	case l.Text == "":
	case l.At < r.First.At:
		r.First = l
	case l.At >= r.Last.At:
		r.Last = l
	}
}

// Overlaps reports whether the times of two repetitions overlap. The pieces of a rotated log may share one stamp, which is
// no overlap.
func (r *Repetition) Overlaps(other Repetition) bool {
	precedes := func(a, b *Repetition) bool { return a.Last.At <= b.First.At && a.First.At < b.Last.At }
	return r.Count > 0 && other.Count > 0 && !precedes(r, &other) && !precedes(&other, r)
}

// Add merges the lines of the same message from another log into r.
func (r *Repetition) Add(other Repetition) {
	if r.Count == 0 {
		*r = other
		return
	}
	r.Count += other.Count
	r.include(other.First)
	r.include(other.Last)
}

// Commonest counts the message of level info that a sample of the log has most often. The import has counted only the
// warnings. The result is empty if no message has a good part of the sample, because counting reads the whole log again.
func (p *Pages) Commonest() Repetition {
	const leastLetters = 12 // A shorter message may be a part of others.
	template := p.commonestInSample()
	if len(strings.ReplaceAll(template, "*", "")) < leastLetters {
		return Repetition{}
	}
	return p.Count(Repetition{pieces: bytes.Split([]byte(template), []byte("*"))})
}

// Count returns the lines of this log that have the same message as a repetition, which may be from another log. It
// leaves out the lines within the time of a repetition that is already counted.
func (p *Pages) Count(same Repetition, counted ...Repetition) Repetition {
	r := Repetition{pieces: same.pieces}
	// Parsing takes longer than counting. Unless the stamps jump back, the two outer lines are enough.
	jumpsBack := len(p.log.Sink.Parts) > 1
	var last []byte
	lines, lastNumber := bufio.NewReaderSize(io.NewSectionReader(p.log.Entry, 0, math.MaxInt64), 256<<10), 0
	for number := 0; ; number++ {
		line, more, err := lines.ReadLine()
		if err != nil {
			break
		}
		if r.Has(line) && !p.isDuring(counted, line, number) {
			if r.Count++; r.Count == 1 {
				r.First, _ = p.parse(line, number)
				r.Last = r.First
			} else if jumpsBack {
				l, _ := p.parse(line, number)
				r.include(l)
			}
			last, lastNumber = append(last[:0], line...), number
		}
		for more {
			_, more, _ = lines.ReadLine() // Reading the next line returns any error again.
		}
	}
	final, isRecord := p.parse(last, lastNumber)
	if r.First.Text == "" || !isRecord {
		return Repetition{} // There are no such lines, or they are continuation lines.
	}
	r.include(final)
	return r
}

func (p *Pages) isDuring(repetitions []Repetition, line []byte, number int) bool {
	if len(repetitions) == 0 {
		return false
	}
	l, _ := p.parse(line, number)
	return slices.ContainsFunc(repetitions, func(r Repetition) bool { return r.First.At <= l.At && l.At <= r.Last.At })
}

// commonestInSample returns the template of a message of level info that a third of the sampled lines have, or "".
func (p *Pages) commonestInSample() (commonest string) {
	const places, sampleSize, sampleBytes = 12, 48, 48 << 10
	marks, counts, sampled := p.log.Sink.Marks, map[string]int{}, 0
	n := min(places, len(marks))
	buffer := make([]byte, sampleBytes/max(1, n))
	for i := range n {
		read, _ := p.log.Entry.ReadAt(buffer, marks[i*len(marks)/n].Offset) // A part is sample enough.
		lines := bytes.Split(buffer[:read], []byte("\n"))
		for k := 0; k < len(lines)-1; k += 1 + len(lines)*n/sampleSize {
			level := severity.Of(lines[k])
			if level != severity.Unknown {
				sampled++
			}
			if level != severity.Info {
				continue
			}
			template := text.Template(logfile.Words(string(lines[k])))
			if counts[template]++; counts[template] > counts[commonest] {
				commonest = template
			}
		}
	}
	if 3*counts[commonest] < sampled {
		return ""
	}
	return commonest
}
