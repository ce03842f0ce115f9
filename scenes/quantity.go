package scenes

import (
	"fmt"
	"slices"
	"strings"

	"tabletop/engine/check"
	"tabletop/engine/trace"
)

// QuantityKind is something that the engine measures in a run.
type QuantityKind uint8

// The kinds of quantity. All but MessageRate are times.
const (
	ReadTime QuantityKind = iota
	QuickestReadTime
	SlowestReadTime
	WriteTime
	SlowestWriteTime
	FailoverTime
	MessageRate // messages per second between two marks
	MarkedTime  // the time between two marks
)

// quantityWords has the keyword of each QuantityKind in a scene file.
var quantityWords = []string{
	ReadTime: "read", QuickestReadTime: "quickest-read", SlowestReadTime: "slowest-read", WriteTime: "write",
	SlowestWriteTime: "slowest-write", FailoverTime: "failover", MessageRate: "messages", MarkedTime: "time",
}

const (
	quantityForms = "read, quickest-read, slowest-read, write, slowest-write, failover, messages MARK to MARK, " +
		"or time MARK to MARK : LABEL"
	mostQuantities = 2 // per variant; no more fit below its picture
)

// Quantity is a measurement, chosen by the scene's author, that compares a variant with the default variant.
type Quantity struct {
	Kind     QuantityKind
	From, To string // the marks between which MessageRate and MarkedTime are measured
	Label    string // the text before the figure; if empty, the kind's default label is used
	// IsPrice is true if the quantity is a cost of the variant, and false if it is what the variant aims to improve.
	IsPrice bool
	line    int
}

// Of returns the quantity's value in a run, in microseconds or messages per second. It returns 0 if the run has no such
// value.
func (q Quantity) Of(r Result) int64 {
	from, to := r.Marks[q.From], r.Marks[q.To]
	if q.Kind == MessageRate {
		return messageRate(r.Messages, from.At, to.At)
	}
	// A stop between the marks was missed, so the time would measure the script's timeout, not the cluster.
	if q.Kind == MarkedTime && to.Missed > from.Missed {
		return 0
	}
	times := [...]trace.Time{
		ReadTime: r.Read, QuickestReadTime: r.QuickestRead, SlowestReadTime: r.SlowestRead, WriteTime: r.Write,
		SlowestWriteTime: r.SlowestWrite, FailoverTime: r.Failover, MarkedTime: max(0, to.At-from.At),
	}
	return int64(times[q.Kind])
}

// EndsInGivingUp reports whether the quantity's value in a run is merely the time after which a client gave up. It
// assumes so if the run timed out, the value is the duration of the slowest request, and the value is just over a whole
// number of seconds, as deadlines are.
func (q Quantity) EndsInGivingUp(r Result) bool {
	const second, noticedWithin = 1_000_000, 10_000
	took := trace.Time(q.Of(r))
	atDeadline := took >= second && took%second < noticedWithin
	return r.Outcome == check.Timeout && took == max(r.SlowestRead, r.SlowestWrite) && atDeadline
}

// messageRate returns the mean number of messages per second, over the whole seconds between two times.
func messageRate(bySecond []int, from, to trace.Time) int64 {
	const second = 1_000_000
	first, end := int((from+second-1)/second), min(int(to/second), len(bySecond))
	if first >= end {
		return 0
	}
	sum := 0
	for _, sent := range bySecond[first:end] {
		sum += sent
	}
	return int64(sum / (end - first))
}

// variantQuantity parses the rest of a line "measure" or "price": "ID QUANTITY [: LABEL]".
func (p *parser) variantQuantity(at int, key, text string) error {
	named, label := cutAtColon(text)
	words := strings.Fields(named)
	i := slices.IndexFunc(p.scene.Variants, func(v Variant) bool { return len(words) > 0 && v.ID == words[0] })
	if i < 1 || p.recorded() {
		return p.errorf(at, "%s: want the id of a simulated variant above, other than the first", key)
	}
	q, ok := readQuantity(words[1:], label)
	if !ok {
		return p.errorf(at, "%s %q: want %s", key, strings.Join(words[1:], " "), quantityForms)
	}
	v := &p.scene.Variants[i]
	if len(v.Quantities) == mostQuantities {
		return p.errorf(at, "%s: want at most %d measures and prices of a variant", key, mostQuantities)
	}
	q.IsPrice, q.line = key == "price", at
	v.Quantities = append(v.Quantities, q)
	return nil
}

func readQuantity(words []string, label string) (Quantity, bool) {
	if len(words) == 0 || !slices.Contains(quantityWords, words[0]) {
		return Quantity{}, false
	}
	q := Quantity{Kind: QuantityKind(slices.Index(quantityWords, words[0])), Label: label}
	if q.Kind != MessageRate && q.Kind != MarkedTime {
		return q, len(words) == 1
	}
	if len(words) != 4 || words[2] != "to" {
		return q, false
	}
	q.From, q.To = words[1], words[3]
	return q, label != "" || q.Kind == MessageRate
}

// completeQuantities checks that both marks of each quantity exist, in the right order, in the quantity's variant and
// in the default variant.
func (p *parser) completeQuantities() error {
	for _, v := range p.scene.Variants {
		for _, q := range v.Quantities {
			for _, id := range []string{v.ID, p.scene.DefaultVariant} {
				if err := p.scene.checkMarks(q, id); err != nil {
					return p.unexcused(p.errorf(q.line, "%s", err))
				}
			}
		}
	}
	return nil
}

func (s *Scene) checkMarks(q Quantity, variant string) error {
	if q.From == "" {
		return nil
	}
	place := func(mark string) int {
		return slices.IndexFunc(s.script, func(l line) bool { return l.mark == mark && l.in(variant) })
	}
	for _, mark := range []string{q.From, q.To} {
		if place(mark) < 0 {
			return fmt.Errorf("there is no mark %q in the variant %s", mark, variant)
		}
	}
	if place(q.From) >= place(q.To) {
		return fmt.Errorf("the mark %s is not before %s in the variant %s", q.From, q.To, variant)
	}
	return nil
}
