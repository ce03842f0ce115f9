package lab

import (
	"cmp"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"tabletop/assets/sorting"
)

// Waiting is a group of goroutines in a hung test. All have the same state and the same stack in the student's code.
type Waiting struct {
	Count  int
	State  string  // The state in Go's stack dump, such as "chan send" or "sync.Mutex.Lock".
	Frames []Frame // The frames in the student's code, the innermost first.
	InCall bool    // Whether the goroutines wait for the reply to an RPC.
}

// Frame is a stack frame in the student's code.
type Frame struct {
	Function, File string
	Line           int
}

var (
	goroutineLine = regexp.MustCompile(`^goroutine \d+ [^\[]*\[([^,\]]+)`)
	placeLine     = regexp.MustCompile(`^\t(.+\.go):(\d+)(?: |$)`)
)

// testerFiles are the files of the lab's tester that some editions keep in the student's package.
var testerFiles = []string{"config.go", "persister.go", "proxy.go", "server.go", "test.go"}

// Waiting groups the goroutines in the output of a hung test. Groups that may hold a lock come first, because they are
// the likely reason why others wait for it. Sleeping goroutines come last.
func (f *Folder) Waiting(output string) []Waiting {
	_, dump, _ := strings.Cut(output, timedOut)
	var all []Waiting
	for block := range strings.SplitSeq(strings.ReplaceAll(dump, "\r", ""), "\n\n") {
		w := f.goroutine(strings.Split(strings.TrimSpace(block), "\n"))
		same := func(o Waiting) bool { return o.State == w.State && slices.Equal(o.Frames, w.Frames) }
		if i := slices.IndexFunc(all, same); i >= 0 {
			all[i].Count++
		} else if len(w.Frames) > 0 {
			all = append(all, w)
		}
	}
	sorting.SortStableFunc(all, func(a, b Waiting) int { return cmp.Or(a.rank()-b.rank(), b.Count-a.Count) })
	return all
}

// ForLock reports whether the goroutines wait for a mutex.
func (w Waiting) ForLock() bool { return strings.Contains(w.State, "Mutex") || w.State == "semacquire" }

func (w Waiting) rank() int {
	switch {
	case w.State == "chan send":
		return 0
	case w.InCall:
		return 1
	case w.ForLock():
		return 2
	case w.State == "sleep":
		return 4
	}
	return 3
}

// goroutine parses the stack dump of one goroutine. After a heading, each frame has one line with the function and one
// with its file and line number.
func (f *Folder) goroutine(lines []string) (w Waiting) {
	heading := goroutineLine.FindStringSubmatch(lines[0])
	if heading == nil {
		return w
	}
	w.Count, w.State = 1, heading[1]
	for i := 2; i < len(lines) && !strings.HasPrefix(lines[i-1], "created by "); i++ {
		place := placeLine.FindStringSubmatch(lines[i])
		if place == nil {
			continue
		}
		function := path.Base(lines[i-1][:max(0, strings.LastIndexByte(lines[i-1], '('))])
		dir, file := path.Base(path.Dir(place[1])), path.Base(place[1])
		w.InCall = w.InCall || len(w.Frames) == 0 && strings.HasSuffix(function, "(*ClientEnd).Call")
		isTesters := strings.HasSuffix(file, "_test.go") || slices.Contains(testerFiles, file)
		if dir == filepath.Base(f.Raft) && !isTesters {
			line, _ := strconv.Atoi(place[2]) // The pattern matched only digits.
			_, function, _ = strings.Cut(function, ".")
			w.Frames = append(w.Frames, Frame{function, file, line})
		}
	}
	return w
}
