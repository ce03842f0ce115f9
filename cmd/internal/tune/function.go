package tune

import (
	"bytes"
	"slices"
	"strings"
)

// Go's locals and globals.
const (
	localPC  = 0 // the one parameter: where the function is entered, 0 in a call
	localSP  = 1 // a copy of globalSP
	globalSP = 0
)

// function is one that Go has written in this form:
//
//	block                           left when the goroutine is put aside; missing if nothing is called
//	  loop                          missing if nothing jumps
//	    block block block
//	      local.get pc  br_table
//	    end  BASIC BLOCK 0
//	    end  BASIC BLOCK 1          a jump is: i32.const N  local.set pc  br loop
//	    end  BASIC BLOCK 2
//	  end
//	  unreachable
//	end
//	i32.const 1
type function struct {
	before []byte // its locals, and the instructions that set localSP
	table  []int  // by program counter: its basic block, in rising order
	blocks []block
	loops  bool
}

// unwinding is the end of a function that calls others, from "unreachable" on.
const unwinding = "\x00\x0b\x41\x01\x0b"

// block is a basic block. Its jumps are opBr, and opBrIf is the way out for a goroutine that is put aside.
type block struct {
	code []instruction // the operand of an opBr is the basic block that it leads to
	// resumes says that a goroutine may go on here: behind a call, or at that of runtime.deferreturn when it has recovered.
	resumes bool
}

// parseFunction reads the body of a function, given the names of all; false if it has another form.
func parseFunction(body []byte, names map[int]string) (*function, bool) {
	r := &reader{rest: body}
	for kinds := r.number(); kinds > 0 && !r.failed; kinds-- { // of locals
		r.number()
		r.byte()
	}
	if !r.skip(opGlobalGet, globalSP, opLocalSet, localSP) {
		return nil, false
	}
	f := &function{before: body[:len(body)-len(r.rest)]}
	calls := bytes.HasSuffix(body, []byte(unwinding)) && r.skip(opBlock, noResult)
	f.loops = r.skip(opLoop, noResult)
	for r.skip(opBlock, noResult) {
		f.blocks = append(f.blocks, block{})
	}
	if !r.skip(opLocalGet, localPC, opBrTable) {
		return nil, false
	}
	for n := r.number(); n >= 0 && !r.failed; n-- { // one more than it says, for all higher counters
		f.table = append(f.table, r.number())
	}
	if !r.skip(opEnd) || !f.countsBlocks() {
		return nil, false
	}
	for i := range f.blocks {
		f.parseBlock(r, i, names)
	}
	return f, !r.failed && f.endsIn(string(r.rest), calls)
}

// endsIn reports whether what is left behind the last basic block is what belongs there. Without a loop,
// that one has gone on to the next end.
func (f *function) endsIn(rest string, calls bool) bool {
	switch {
	case calls && f.loops:
		return rest == unwinding
	case f.loops:
		return rest == unwinding[:2]
	case calls:
		return rest == unwinding[2:]
	}
	return rest == ""
}

// countsBlocks reports whether the table leads to each basic block in turn, and nowhere else.
func (f *function) countsBlocks() bool {
	return slices.IsSorted(f.table) && f.table[len(f.table)-1] == len(f.blocks)-1 &&
		len(slices.Compact(slices.Clone(f.table))) == len(f.blocks)
}

// parseBlock reads a basic block.
func (f *function) parseBlock(r *reader, i int, names map[int]string) {
	b := &f.blocks[i]
	for depth := 0; !r.failed; {
		in := r.instruction()
		outermost := len(f.blocks) - 1 - i + depth // the label around those of the basic blocks
		switch in.op {
		case opIf:
			depth++
		case opEnd:
			if depth--; depth < 0 {
				return
			}
		case opI32Const:
			if pc := in.operand; f.loops && pc >= 0 && r.skip(appendNumber([]byte{opLocalSet, localPC, opBr}, outermost)...) {
				in = instruction{op: opBr, operand: f.table[min(pc, len(f.table)-1)]}
			}
		case opBr:
			r.fail()
		case opCall:
			b.resumes = b.resumes || names[in.operand] == "runtime.deferreturn"
		case opBrIf:
			if f.loops {
				outermost++
			}
			switch n := len(b.code) - 2; { // a call is followed by two instructions that set localSP
			case in.operand != outermost || i+1 == len(f.blocks) || n < 1:
				r.fail()
			case b.code[n-1].op == opCall && neverReturns(names[b.code[n-1].operand]):
				b.code, in = b.code[:n], instruction{op: opReturn, written: []byte{opReturn}}
			default:
				f.blocks[i+1].resumes = true
			}
		}
		b.code = append(b.code, in)
	}
}

// neverReturns reports whether a function ends only by putting its goroutine aside, which does not go on behind the call. A
// browser that knows it saves no registers for each check of a pointer, an index or the stack.
func neverReturns(name string) bool {
	switch name {
	case "runtime.morestack", "runtime.morestack_noctxt", "runtime.sigpanic", "runtime.panicdivide", "runtime.panicshift":
		return true
	}
	return strings.HasPrefix(name, "runtime.goPanic") // of an index or a slice
}

// pc returns the first program counter of a basic block.
func (f *function) pc(i int) int {
	pc, _ := slices.BinarySearch(f.table, i)
	return pc
}
