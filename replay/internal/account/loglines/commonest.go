package loglines

import (
	"bufio"
	"bytes"
	"io"
	"math"
	"strings"

	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/severity"
	"tabletop/replay/text"
)

// Repetition is the lines of one message in one log.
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

// Commonest counts the message of level info that a sample of the log has most often. The import has counted only the
// warnings. The result is empty if no message has a good part of the sample, because counting reads the whole log again.
func (p *Pages) Commonest() (r Repetition) {
	const leastLetters = 12 // A shorter message may be a part of others.
	template := p.commonestInSample()
	if len(strings.ReplaceAll(template, "*", "")) < leastLetters {
		return r
	}
	r.pieces = bytes.Split([]byte(template), []byte("*"))
	// Parsing takes longer than counting. Unless the stamps jump back, the two outer lines are enough.
	jumpsBack := len(p.log.Sink.Parts) > 1
	var last []byte
	lines, lastNumber := bufio.NewReaderSize(io.NewSectionReader(p.log.Entry, 0, math.MaxInt64), 256<<10), 0
	for number := 0; ; number++ {
		line, more, err := lines.ReadLine()
		if err != nil {
			break
		}
		if r.Has(line) {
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
		return Repetition{} // These are continuation lines.
	}
	r.include(final)
	return r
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
