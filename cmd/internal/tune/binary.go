package tune

import (
	"bytes"
	"encoding/binary"
	"math"
)

// Instructions, as the WebAssembly specification encodes them (section 5.4).
const (
	opUnreachable  = 0x00
	opNop          = 0x01
	opBlock        = 0x02
	opLoop         = 0x03
	opIf           = 0x04
	opEnd          = 0x0b
	opBr           = 0x0c
	opBrIf         = 0x0d
	opBrTable      = 0x0e
	opReturn       = 0x0f
	opCall         = 0x10
	opCallIndirect = 0x11
	opDrop         = 0x1a
	opSelect       = 0x1b
	opLocalGet     = 0x20
	opLocalSet     = 0x21
	opLocalTee     = 0x22
	opGlobalGet    = 0x23
	opGlobalSet    = 0x24
	opFirstLoad    = 0x28
	opFirstStore   = 0x36
	opLastStore    = 0x3e
	opI32Const     = 0x41
	opI64Const     = 0x42
	opF32Const     = 0x43
	opF64Const     = 0x44
	opI32Eqz       = 0x45 // the first of those that compute, which have no operands in the code
	opI32Sub       = 0x6b
	opI64Add       = 0x7c // from here to opI64Rotr, all make one value of two
	opI64Rotr      = 0x8a
	opI32Wrap      = 0xa7
	opI64ExtendU   = 0xad
	opLastNumeric  = 0xc4
	opPrefix       = 0xfc

	// Behind opPrefix.
	lastSaturating = 7
	memoryCopy     = 10
	memoryFill     = 11

	noResult = 0x40 // the type of a block
)

// reader reads the binary format. Once it has failed, nothing is left and all that it reads is zero.
type reader struct {
	rest   []byte
	failed bool
}

func (r *reader) fail() { r.rest, r.failed = nil, true }

func (r *reader) take(n int) (b []byte) {
	if n > len(r.rest) {
		r.fail()
		return nil
	}
	b, r.rest = r.rest[:n], r.rest[n:]
	return b
}

func (r *reader) byte() byte {
	if b := r.take(1); b != nil {
		return b[0]
	}
	return 0
}

// number reads a count, a size or an index.
func (r *reader) number() int {
	v, n := binary.Uvarint(r.rest)
	if n <= 0 || v > math.MaxInt32 {
		r.fail()
		return 0
	}
	r.take(n)
	return int(v)
}

// signed reads a constant.
func (r *reader) signed() (v int64) {
	for shift := 0; ; shift += 7 {
		b := r.byte()
		if b < 0x80 {
			return v | int64(int8(b<<1)>>1)<<shift
		}
		v |= int64(b&0x7f) << shift
	}
}

func (r *reader) sized() []byte { return r.take(r.number()) }

// skip goes behind some bytes, if they come next.
func (r *reader) skip(b ...byte) (found bool) {
	r.rest, found = bytes.CutPrefix(r.rest, b)
	return found
}

// instruction is one as it is written, with its operand: a label, an index, an offset, what follows opPrefix, or a whole number,
// which is -1 unless it fits into 31 bits.
type instruction struct {
	op      byte
	operand int
	written []byte
}

// instruction reads one of those that Go's compiler writes into a basic block, and fails at any other.
func (r *reader) instruction() instruction {
	from := r.rest
	in := instruction{op: r.byte()}
	switch op := in.op; {
	case op == opUnreachable, op == opNop, op == opEnd, op == opReturn, op == opDrop, op == opSelect,
		opI32Eqz <= op && op <= opLastNumeric:
	case op == opIf && r.skip(noResult):
	case op == opBr, op == opBrIf, op == opCall, opLocalGet <= op && op <= opGlobalSet:
		in.operand = r.number()
	case op == opCallIndirect, opFirstLoad <= op && op <= opLastStore:
		r.number()
		in.operand = r.number()
	case op == opI32Const, op == opI64Const:
		in.operand = -1
		if v := r.signed(); 0 <= v && v <= math.MaxInt32 {
			in.operand = int(v)
		}
	case op == opF32Const:
		r.take(4)
	case op == opF64Const:
		r.take(8)
	case op == opPrefix && r.skip(memoryCopy, 0, 0):
		in.operand = memoryCopy
	case op == opPrefix && r.skip(memoryFill, 0):
		in.operand = memoryFill
	case op == opPrefix && r.number() <= lastSaturating:
	default:
		r.fail()
	}
	in.written = from[:len(from)-len(r.rest)]
	return in
}

func appendNumber(out []byte, n int) []byte { return binary.AppendUvarint(out, uint64(n)) }

func appendSized(out, b []byte) []byte { return append(appendNumber(out, len(b)), b...) }

// appendConstant appends the instruction for a number of 32 bits that is not negative.
func appendConstant(out []byte, v int) []byte {
	out = append(out, opI32Const)
	for ; v >= 0x40; v >>= 7 { // the highest of the last seven bits is the sign
		out = append(out, byte(v)|0x80)
	}
	return append(out, byte(v))
}
