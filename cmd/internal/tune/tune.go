// Package tune makes a WebAssembly program that Go has linked faster and smaller.
//
// WebAssembly has no goto, and a goroutine must be able to resume in the middle of a function. Go solves both at once
// (cmd/internal/obj/wasm): a function is one loop around one table of all its basic blocks, and each jump goes round that loop. So
// a browser sees code in which any block may follow any other, and keeps next to nothing in registers. Here a jump becomes a branch
// to its target, and the table is left to goroutines that resume (reloop.go). Bytes are searched, compared, copied and cleared with
// the vector instructions that Go's assembler lacks (vector.go), and a place on the stack takes one instruction, not five (frame.go).
// The pieces of the program's data are joined, so that they compress better (data.go).
//
// The package never moves a basic block and never changes a program counter or a frame, so stack traces, the garbage collector and
// recover find what they expect. A function of any other form stays as it is.
//
//	if tune.Knows(goVersion) {
//		program, err = tune.Program(program)
//	}
package tune

import (
	"bytes"
	"errors"
	"fmt"
	"go/version"
	"slices"
)

// Knows reports whether programs of a version of Go, such as "go1.27.5", may be given to Program. Where goroutines resume is a
// matter between Go's compiler and its runtime: a version is added when the tests of this package pass with it.
func Knows(goVersion string) bool { return version.Lang(goVersion) == "go1.27" }

// Program returns a program that does the same as the one given, both in WebAssembly's binary format. It needs the names of the
// functions, which the linker's flag -s omits, and omits them itself. It fails without them, and if the program is cut short.
func Program(program []byte) ([]byte, error) {
	m, err := parseModule(program)
	if err != nil {
		return nil, err
	}
	names, imported := m.takeNames(), m.section(importSection).count
	types, signatures, code := m.section(typeSection), m.section(functionSection), m.section(codeSection)
	if len(names) == 0 {
		return nil, errors.New("expected the names of the functions: link the program without -s")
	}
	added := &routines{first: imported + code.count}
	r := reader{rest: code.content}
	code.content = make([]byte, 0, len(code.content))
	for i := range code.count {
		body := r.sized()
		if r.failed {
			return nil, fmt.Errorf("function %d: expected as much code as it says", imported+i)
		}
		if faster := replacement(names[imported+i]); faster != nil {
			body = faster
		} else if f, ok := parseFunction(body, names); ok {
			for i, b := range f.blocks {
				f.blocks[i].code = added.use(foldOffsets(b.code))
			}
			body = f.relooped()
		}
		code.content = appendSized(code.content, body)
	}
	for _, routine := range added.all {
		signatures.add(appendNumber(nil, types.count))
		code.add(appendSized(nil, routine.body()))
	}
	types.add([]byte(routineType))
	joinSegments(m.section(dataSection))
	return m.encoded(), nil
}

const preamble = "\x00asm\x01\x00\x00\x00"

// Sections, as the WebAssembly specification numbers them (section 5.5).
const (
	customSection   = 0
	typeSection     = 1
	importSection   = 2 // Go imports nothing but functions
	functionSection = 3
	codeSection     = 10
	dataSection     = 11
)

// module is a program, section by section.
type module []*section

// section begins with a count, as all do that Go writes: of its entries, or of the letters in a custom section's name.
type section struct {
	id      byte
	count   int
	content []byte
}

func (s *section) add(entry []byte) { s.count, s.content = s.count+1, append(s.content, entry...) }

func parseModule(program []byte) (m module, err error) {
	r := reader{rest: program}
	if !r.skip([]byte(preamble)...) {
		return nil, errors.New("byte 0: expected a WebAssembly module of version 1")
	}
	for len(r.rest) > 0 {
		at := len(program) - len(r.rest)
		id, inside := r.byte(), reader{rest: r.sized()}
		count := inside.number()
		if inside.failed {
			return nil, fmt.Errorf("byte %d: expected a section as long as it says", at)
		}
		m = append(m, &section{id, count, slices.Clip(inside.rest)})
	}
	return m, nil
}

// section returns an empty one if there is none such.
func (m module) section(id byte) *section {
	if i := slices.IndexFunc(m, func(s *section) bool { return s.id == id }); i >= 0 {
		return m[i]
	}
	return &section{}
}

// takeNames removes the names of the functions, and returns them by index.
func (m *module) takeNames() map[int]string {
	const title, ofFunctions = "name", "\x01"
	names := map[int]string{}
	*m = slices.DeleteFunc(*m, func(s *section) bool {
		content, ok := bytes.CutPrefix(s.content, []byte(title+ofFunctions))
		if s.id != customSection || s.count != len(title) || !ok {
			return false
		}
		r := reader{rest: (&reader{rest: content}).sized()}
		for n := r.number(); n > 0 && !r.failed; n-- {
			index := r.number()
			names[index] = string(r.sized())
		}
		return true
	})
	return names
}

func (m module) encoded() []byte {
	out := []byte(preamble)
	for _, s := range m {
		out = appendSized(append(out, s.id), append(appendNumber(nil, s.count), s.content...))
	}
	return out
}
