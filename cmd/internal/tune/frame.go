package tune

import (
	"math"
	"slices"
)

// foldOffsets has loads and stores add their place in the frame themselves. For each argument and result Go widens the stack
// pointer, adds to it and narrows it again.
func foldOffsets(code []instruction) []instruction {
	out := code[:0]
	for ; len(code) > 0; code = code[1:] {
		out = append(out, code[0])
		offset, ok := frameAddress(code)
		if !ok {
			continue
		}
		if access := accessor(code[addressLength:]); access != nil && access.operand <= math.MaxInt32-offset {
			access.operand += offset
			access.written = appendNumber(slices.Clone(access.written[:2]), access.operand) // behind its alignment
			code = code[addressLength-1:]
		}
	}
	return out
}

// addressLength is how many instructions frameAddress looks for.
const addressLength = 5

// frameAddress returns how far above the stack pointer the address lies that some code begins with.
func frameAddress(code []instruction) (offset int, ok bool) {
	if len(code) < addressLength || code[0].op != opLocalGet || code[0].operand != localSP || code[1].op != opI64ExtendU ||
		code[2].op != opI64Const || code[3].op != opI64Add || code[4].op != opI32Wrap {
		return 0, false
	}
	return code[2].operand, code[2].operand >= 0
}

// accessor returns the load or the store whose address is the value computed just before some code; nil if it may be used otherwise.
func accessor(code []instruction) *instruction {
	above := 0 // how many values lie on that one
	for i, in := range code {
		loads, stores := opFirstLoad <= in.op && in.op < opFirstStore, opFirstStore <= in.op && in.op <= opLastStore
		switch {
		case loads && above == 0, stores && above == 1:
			return &code[i]
		case in.op == opLocalGet, in.op == opGlobalGet, opI32Const <= in.op && in.op <= opF64Const:
			above++
		case above > 0 && (loads || in.op == opI32Wrap || in.op == opI64ExtendU):
		case above > 1 && opI64Add <= in.op && in.op <= opI64Rotr:
			above--
		default:
			return nil
		}
	}
	return nil
}
