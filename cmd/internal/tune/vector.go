package tune

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// replacement returns a body for a function of Go's internal/bytealg, nil for all others.
//
// The last bytes are read together with those in front of them, which are shifted out of the result. Memory may end behind a
// slice, but not before one: Go leaves the first page empty.
func replacement(name string) []byte {
	switch name {
	case "memchr":
		return assemble("at byte size", "found:i32 wanted:v128", memchr)
	case "memeqbody":
		return assemble("a64 b64 size64", "a:i32 b:i32 size:i32", memeq)
	}
	return nil
}

// memchr returns the address of a byte, 0 if there is none.
const memchr = `
	get byte  i8x16.splat  set wanted
	loop
		get size  i32.const 32  i32.gt_u
		if
			` + find32 + `  tee found
			if
				get at  get found  i32.ctz  i32.add  return
			end
			get at  i32.const 32  i32.add  set at
			get size  i32.const 32  i32.sub  set size
			br 1
		end
	end
	get size  i32.eqz
	if
		i32.const 0  return
	end
	get at
	get at  i32.const 32  get size  i32.sub  tee size  i32.sub  set at
	` + find32 + `  get size  i32.shr_u  tee found
	i32.ctz  i32.add  i32.const 0  get found  select`

// find32 has a bit set for each of the next 32 bytes that is wanted.
const find32 = `
	get at  v128.load 0   get wanted  i8x16.eq  i8x16.bitmask
	get at  v128.load 16  get wanted  i8x16.eq  i8x16.bitmask  i32.const 16  i32.shl  i32.or`

// memeq returns 1 if the bytes at two addresses are equal, else 0.
const memeq = `
	get a64  i32.wrap_i64  tee a  get b64  i32.wrap_i64  tee b  i32.eq
	get size64  i32.wrap_i64  tee size  i32.eqz  i32.or
	if
		i64.const 1  return
	end
	loop
		get size  i32.const 32  i32.gt_u
		if
			get a  v128.load 0   get b  v128.load 0   v128.xor
			get a  v128.load 16  get b  v128.load 16  v128.xor  v128.or  v128.any_true
			if
				i64.const 0  return
			end
			get a  i32.const 32  i32.add  set a
			get b  i32.const 32  i32.add  set b
			get size  i32.const 32  i32.sub  set size
			br 1
		end
	end
	i32.const 32  get size  i32.sub  set size
	get a  get size  i32.sub  set a
	get b  get size  i32.sub  set b
	get a  v128.load 0   get b  v128.load 0   i8x16.ne  i8x16.bitmask
	get a  v128.load 16  get b  v128.load 16  i8x16.ne  i8x16.bitmask  i32.const 16  i32.shl  i32.or
	get size  i32.shr_u  i32.eqz  i64.extend_i32_u`

// routine copies or fills a certain number of bytes. Go has memory.copy and memory.fill do that for each struct of more than two
// or four words, for which V8 leaves the compiled code and calls the C library.
type routine struct{ does, size int } // memoryCopy or memoryFill

const (
	routineType = "\x60\x02\x7f\x7f\x00" // two parameters of 32 bits, no result
	vectorSize  = 16
	maxRoutine  = 16 * vectorSize // as many as there are registers
)

// routines are those that are added to a program, behind its own functions.
type routines struct {
	first int // the index of all[0]
	all   []routine
}

// use has some code call routines.
func (rs *routines) use(code []instruction) []instruction {
	for i := 1; i < len(code); i++ {
		r := routine{does: code[i].operand, size: code[i-1].operand}
		if code[i].op != opPrefix || r.does != memoryCopy && r.does != memoryFill ||
			code[i-1].op != opI32Const || r.size < vectorSize || r.size > maxRoutine {
			continue
		}
		if !slices.Contains(rs.all, r) {
			rs.all = append(rs.all, r)
		}
		index := rs.first + slices.Index(rs.all, r)
		code[i-1], code[i] = instruction{op: opNop}, instruction{opCall, index, appendNumber([]byte{opCall}, index)}
	}
	return code
}

// body reads all before it writes anything, as the two places may overlap.
func (r routine) body() []byte {
	var reads, writes string
	for at := 0; at < r.size; at += vectorSize {
		at := min(at, r.size-vectorSize)
		if r.does == memoryCopy {
			reads += fmt.Sprintf(" get to  get from  v128.load %d", at)
		} else {
			reads += " get to  get from  i8x16.splat"
		}
		writes = fmt.Sprintf(" v128.store %d", at) + writes
	}
	return assemble("to from", "", reads+writes)
}

// assemble returns the body of a function. Its code is in the words of the text format, but that "local." is left out and that an
// access has its offset behind it. Constants are below 64, where those with and without a sign are written alike.
func assemble(parameters, locals, code string) []byte {
	encodings := map[string]string{
		"i32": "\x7f", "v128": "\x7b",
		"loop": "\x03\x40", "if": "\x04\x40", "end": "\x0b", "br": "\x0c", "return": "\x0f", "select": "\x1b",
		"get": "\x20", "set": "\x21", "tee": "\x22", "i32.const": "\x41", "i64.const": "\x42",
		"i32.eqz": "\x45", "i32.eq": "\x46", "i32.gt_u": "\x4b", "i32.ctz": "\x68", "i32.add": "\x6a", "i32.sub": "\x6b",
		"i32.or": "\x72", "i32.shl": "\x74", "i32.shr_u": "\x76", "i32.wrap_i64": "\xa7", "i64.extend_i32_u": "\xad",
		"v128.load": "\xfd\x00\x00", "v128.store": "\xfd\x0b\x00", "v128.or": "\xfd\x50", "v128.xor": "\xfd\x51",
		"v128.any_true": "\xfd\x53", "i8x16.splat": "\xfd\x0f", "i8x16.eq": "\xfd\x23", "i8x16.ne": "\xfd\x24",
		"i8x16.bitmask": "\xfd\x64",
	}
	names := strings.Fields(parameters)
	out := appendNumber(nil, len(strings.Fields(locals)))
	for local := range strings.FieldsSeq(locals) {
		name, kind, _ := strings.Cut(local, ":")
		names, out = append(names, name), append(append(out, 1), encodings[kind]...)
	}
	for word := range strings.FieldsSeq(code) {
		if encoding, ok := encodings[word]; ok {
			out = append(out, encoding...)
		} else if i := slices.Index(names, word); i >= 0 {
			out = appendNumber(out, i)
		} else if n, err := strconv.Atoi(word); err == nil {
			out = appendNumber(out, n)
		} else {
			panic("tune: no instruction or local " + word)
		}
	}
	return append(out, opEnd)
}
