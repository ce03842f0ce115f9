package tune

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/internal/testkit/testsize"
)

// mazes writes functions whose jumps lead anywhere: into loops, out of several at once, and across each other.
func mazes(seed uint64, count int) []byte {
	dice := rand.New(rand.NewPCG(seed, 0))
	source := []byte("package main\nfunc mazes() []func(uint64) uint64 { return []func(uint64) uint64{\n")
	for range count {
		source = append(source, "func(x uint64) uint64 {\nsteps := uint64(0)\n"...)
		calls := dice.IntN(3)
		for i, to := range dice.Perm(1 + dice.IntN(20)) {
			source = fmt.Appendf(source, "l%d: x = x*6364136223846793005 + steps + %d; steps++\n", i, i)
			if dice.IntN(4) < calls {
				source = append(source, "x ^= aside(x) >> 7\n"...)
			}
			source = fmt.Appendf(source, "if steps < 40 && x>>63 == 0 { goto l%d }\n", to)
		}
		source = append(source, "return x },\n"...)
	}
	return append(source, "}}\n"...)
}

const mazeSeed = 1

// trial builds testdata/trial.go.txt.
func trial(t *testing.T, ldflags string) []byte {
	if !Knows(runtime.Version()) {
		require.NotContains(t, os.Getenv("TABLETOP_REQUIRE"), "tuning", "Knows does not have %s", runtime.Version())
		t.Skipf("programs of %s are not tuned", runtime.Version())
	}
	dir := t.TempDir()
	written, generated, wasm := filepath.Join(dir, "trial.go"), filepath.Join(dir, "mazes.go"), filepath.Join(dir, "trial.wasm")
	source, err := os.ReadFile("testdata/trial.go.txt")
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(written, source, 0o644))
	require.NoError(t, os.WriteFile(generated, mazes(mazeSeed, 200), 0o644))
	cmd := exec.Command("go", "build", "-ldflags="+ldflags, "-o", wasm, written, generated)
	cmd.Env = append(os.Environ(), "GOOS=js", "GOARCH=wasm")
	out, err := cmd.CombinedOutput()
	require.NoError(t, err, "%s", out)
	program, err := os.ReadFile(wasm)
	require.NoError(t, err)
	return program
}

// printed runs a program in node.
func printed(t *testing.T, program []byte) []string {
	if _, err := exec.LookPath("node"); err != nil {
		require.NotContains(t, os.Getenv("TABLETOP_REQUIRE"), "node", "node is not on PATH")
		t.Skip("running WebAssembly needs node on PATH")
	}
	root, err := exec.Command("go", "env", "GOROOT").Output()
	require.NoError(t, err)
	path := filepath.Join(t.TempDir(), "program.wasm")
	require.NoError(t, os.WriteFile(path, program, 0o644))
	cmd := exec.Command("node", filepath.Join(string(bytes.TrimSpace(root)), "lib", "wasm", "wasm_exec_node.js"), path)
	cmd.Env = []string{"PATH=" + os.Getenv("PATH")} // more may not fit beside the arguments
	var complaint strings.Builder
	cmd.Stderr = &complaint
	out, err := cmd.Output()
	require.NoError(t, err, "seed %d: %s", mazeSeed, &complaint)
	return strings.Split(string(out), "\n")
}

func TestATunedProgramDoesTheSame(t *testing.T) {
	testsize.NeedsRelease(t)
	program := trial(t, "")
	tuned, err := Program(program)
	require.NoError(t, err)
	want, got := printed(t, program), printed(t, tuned)
	require.Greater(t, len(want), 500)
	require.Equal(t, len(want), len(got))
	for i := range want {
		require.Equal(t, want[i], got[i], "seed %d", mazeSeed)
	}
}

// A function that is not recognized stays slow, and nothing else would tell.
func TestAllThatGoCompilesIsRecognized(t *testing.T) {
	testsize.NeedsFull(t)
	m, err := parseModule(trial(t, ""))
	require.NoError(t, err)
	names, code := m.takeNames(), m.section(codeSection)
	r, replaced, own := reader{rest: code.content}, 0, 0
	for i := range code.count {
		name, body := names[m.section(importSection).count+i], r.sized()
		if replacement(name) != nil {
			replaced++
		} else if strings.HasPrefix(name, "main.") || strings.HasPrefix(name, "fmt.") {
			_, ok := parseFunction(body, names)
			assert.True(t, ok, name)
			own++
		}
	}
	assert.Equal(t, 2, replaced)
	assert.Greater(t, own, 200)
}

func TestJoinedSegmentsFillTheMemoryAlike(t *testing.T) {
	sectionOf := func(segments ...segment) *section {
		data := &section{}
		for _, s := range segments {
			data.add(appendSized(append(appendConstant([]byte{0}, s.address), opEnd), s.bytes))
		}
		return data
	}
	far := segment{5000, []byte{4}}
	data := sectionOf(far, segment{100, []byte{1}}, segment{103, []byte{2, 3}})
	joinSegments(data)
	require.Equal(t, sectionOf(segment{100, []byte{1, 0, 0, 2, 3}}, far), data)

	overlapping := []segment{{101, []byte{1}}, {100, []byte{2, 3}}}
	data = sectionOf(overlapping...)
	joinSegments(data)
	require.Equal(t, sectionOf(overlapping...), data)
}

func TestWhatCannotBeTuned(t *testing.T) {
	testsize.NeedsFull(t)
	stripped := trial(t, "-s")
	for want, program := range map[string][]byte{
		"expected a WebAssembly module":         []byte("\x7fELF"),
		"expected a section as long as it says": stripped[:len(stripped)/2],
		"link the program without -s":           stripped,
	} {
		_, err := Program(program)
		assert.ErrorContains(t, err, want)
	}
}

func TestKnows(t *testing.T) {
	for version, want := range map[string]bool{"go1.27.0": true, "go1.27.5": true, "go1.28rc1": false, "devel": false} {
		assert.Equal(t, want, Knows(version), version)
	}
}

// FuzzProgram: whatever the bytes are, nothing panics, and what is written can be read again.
func FuzzProgram(f *testing.F) {
	const body = "\x01\x01\x7f\x23\x00\x21\x01\x02\x40\x03\x40\x02\x40\x02\x40\x02\x40\x20\x00\x0e\x02\x00\x01\x02\x0b" +
		"\x41\x00\x10\x00\x23\x00\x21\x01\x0d\x03\x0b" + // a call
		"\x20\x01\xad\x42\x08\x7c\xa7\x28\x02\x00\x04\x40\x41\x00\x21\x00\x0c\x02\x0b\x0b" + // back to it, if an argument says so
		"\x20\x01\x41\x00\x41\x28\xfc\x0b\x00\x0b" + unwinding // 40 bytes are cleared
	_, ok := parseFunction([]byte(body), nil)
	require.True(f, ok)
	f.Add(module{{codeSection, 1, appendSized(nil, []byte(body))}, {customSection, 4, []byte("name\x01\x04\x01\x00\x01f")}}.encoded())
	f.Fuzz(func(t *testing.T, program []byte) {
		if tuned, err := Program(program); err == nil {
			_, err = parseModule(tuned)
			require.NoError(t, err)
		}
	})
}
