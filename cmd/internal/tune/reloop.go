package tune

import "slices"

// span is the basic blocks from first to last.
type span struct{ first, last int }

func (s span) has(i int) bool { return s.first <= i && i <= s.last }

// label is what a branch can lead to: the beginning of some basic blocks, or of the loop that they are.
type label struct {
	span
	kind labelKind
}

type labelKind uint8

const (
	ahead labelKind = 1 + iota // the end of a block
	again                      // the beginning of a loop
)

// writer writes a function with a loop wherever jumps lead back. A loop can only be entered at its beginning, so one that has
// other entries begins with a table of those, which it passes by if the program counter is 0.
type writer struct {
	*function
	ends     []int // by basic block: the last one of the loop that begins with it, -1 if none does
	earliest []int // by basic block: the first one that jumps forwards to it; -1 if goroutines resume there, else itself
	labels   []label
	out      []byte
}

// relooped returns the body of the function.
func (f *function) relooped() []byte {
	w := &writer{function: f, out: append(slices.Clone(f.before), opBlock, noResult)}
	w.findLoops()
	all := span{0, len(f.blocks) - 1}
	w.sequence(all, w.parts(all, false))
	return append(w.out, unwinding...)
}

func (w *writer) findLoops() {
	for i := range w.blocks {
		w.ends, w.earliest = append(w.ends, -1), append(w.earliest, i)
		if w.blocks[i].resumes {
			w.earliest[i] = -1
		}
	}
	for i, b := range w.blocks {
		for _, in := range b.code {
			if to := in.operand; in.op == opBr && to <= i {
				w.ends[to] = i
			} else if in.op == opBr {
				w.earliest[to] = min(w.earliest[to], i)
			}
		}
	}
	for first := range w.ends { // loops must nest: one in which another begins lasts to the end of that
		for i := first; i <= w.ends[first]; i++ {
			w.ends[first] = max(w.ends[first], w.ends[i])
		}
	}
}

// part is a basic block or a whole loop.
type part struct {
	span
	loops bool
}

// parts returns what a function consists of, or the inside of a loop.
func (w *writer) parts(s span, inside bool) (all []part) {
	for i := s.first; i <= s.last; i = all[len(all)-1].last + 1 {
		if w.ends[i] < 0 || inside && i == s.first {
			all = append(all, part{span{i, i}, false})
		} else {
			all = append(all, part{span{i, w.ends[i]}, true})
		}
	}
	return all
}

// entries returns the basic blocks of a span, but for its first, that are reached from outside.
func (w *writer) entries(s span) (all []int) {
	for i := s.first + 1; i <= s.last; i++ {
		if w.earliest[i] < s.first {
			all = append(all, i)
		}
	}
	return all
}

// sequence writes the parts of a span, with a label for each that is reached otherwise than from the one before it.
func (w *writer) sequence(s span, parts []part) {
	entries := w.entries(s)
	labelled := func(p part) bool {
		if p.first == s.first {
			return len(entries) > 0
		}
		return slices.Min(w.earliest[p.first:p.last+1]) < p.first
	}
	for _, p := range slices.Backward(parts) {
		if labelled(p) {
			w.open(opBlock, label{p.span, ahead})
		}
	}
	if len(entries) > 0 {
		w.dispatch(entries)
	}
	for _, p := range parts {
		if p.first > s.first {
			w.aim(p.span, p.first)
		}
		if labelled(p) {
			w.close()
		}
		if p.loops {
			w.open(opLoop, label{p.span, again})
			w.sequence(p.span, w.parts(p.span, true))
			w.close()
		} else {
			w.block(w.blocks[p.first])
		}
	}
}

// dispatch writes the table that leads from the program counter to entries. The counter 0 leads to the innermost label, that of
// the first basic block.
func (w *writer) dispatch(entries []int) {
	from, to := w.pc(entries[0]), w.pc(entries[len(entries)-1]+1)
	w.out = append(w.out, opLocalGet, localPC, opI32Eqz, opBrIf, 0, opLocalGet, localPC)
	w.out = append(appendConstant(w.out, from), opI32Sub)
	w.write(opBrTable, to-from)
	for _, i := range w.table[from:to] {
		if i > entries[0] {
			entries = entries[1:]
		}
		depth, _ := w.find(entries[0])
		w.out = appendNumber(w.out, depth)
	}
	w.out = append(w.out, 0)
}

func (w *writer) block(b block) {
	for i := 0; i < len(b.code); i++ {
		switch in := b.code[i]; {
		case in.op == opIf && b.code[i+1].op == opBr && b.code[i+2].op == opEnd:
			w.jump(opBrIf, b.code[i+1].operand)
			i += 2
		case in.op == opIf:
			w.open(opIf, label{})
		case in.op == opEnd:
			w.close()
		case in.op == opBr:
			w.jump(opBr, in.operand)
		case in.op == opBrIf:
			w.write(opBrIf, len(w.labels))
		case in.op != opNop:
			w.out = append(w.out, in.written...)
		}
	}
}

func (w *writer) jump(op byte, to int) {
	depth, l := w.find(to)
	w.aim(l.span, to)
	w.write(op, depth)
}

// aim has the table at the beginning of a span, if there is one, lead to one of its basic blocks.
func (w *writer) aim(s span, to int) {
	if to != s.first {
		w.out = append(appendConstant(w.out, w.pc(to)), opLocalSet, localPC)
	} else if len(w.entries(s)) > 0 {
		w.out = append(appendConstant(w.out, 0), opLocalSet, localPC)
	}
}

// find returns the label by which a basic block is reached from here.
func (w *writer) find(to int) (depth int, l label) {
	for i, l := range slices.Backward(w.labels) {
		if l.kind == ahead && l.has(to) || l.kind == again && l.first == to {
			return len(w.labels) - 1 - i, l
		}
	}
	panic("tune: a jump has no label")
}

func (w *writer) open(op byte, l label) {
	w.out, w.labels = append(w.out, op, noResult), append(w.labels, l)
}

func (w *writer) close() { w.out, w.labels = append(w.out, opEnd), w.labels[:len(w.labels)-1] }

func (w *writer) write(op byte, operand int) {
	w.out = appendNumber(append(w.out, op), operand)
}
