// Trial does all that tuning could break, and prints what came of it. The test adds the function mazes.
package main

import (
	"bytes"
	"fmt"
	"iter"
	"runtime"
	"strings"
)

func main() {
	for i, maze := range mazes() {
		results := make(chan uint64)
		for seed := range uint64(8) {
			go func() { results <- maze(seed) }()
		}
		sum := uint64(0)
		for range 8 {
			sum += <-results
		}
		fmt.Println("maze", i, sum)
	}
	for how := range 7 {
		fmt.Println("recovered", recovers(how, nil, []int{1}))
	}
	fmt.Println("pulled", pulled())
	searches()
	for by := range 40 {
		fmt.Println("moved", moved(by))
	}
}

// aside has its caller resume: after other goroutines, on a stack that has moved, or after a collection.
func aside(x uint64) uint64 {
	switch x >> 20 % 64 {
	case 0:
		runtime.GC()
	case 1, 2, 3:
		return x + deep(300)
	}
	runtime.Gosched()
	return x + 1
}

func deep(n uint64) uint64 {
	if n == 0 {
		return 0
	}
	return n ^ deep(n-1)
}

//go:noinline
func recovers(how int, p *int, one []int) (told string) {
	for i := range 3 { // a loop keeps deferred calls from being written in line
		defer func() { told += fmt.Sprint(i, recover(), ownLines()) }()
		switch how * i {
		case 2:
			how += *p
		case 3:
			how += one[how]
		case 4:
			one = one[how:]
		case 5:
			how /= len(one) - 1
		case 6:
			how <<= -how
		}
	}
	return "nothing"
}

// ownLines returns the lines of this program that are on the stack.
func ownLines() (lines []int) {
	for i := 0; ; i++ {
		_, file, line, ok := runtime.Caller(i)
		if !ok {
			return lines
		}
		if strings.HasSuffix(file, "trial.go") {
			lines = append(lines, line)
		}
	}
}

func pulled() (words []string) {
	next, stop := iter.Pull(strings.FieldsSeq("a coroutine resumes as well"))
	defer stop()
	for word, ok := next(); ok; word, ok = next() {
		words = append(words, word)
	}
	return words
}

// searches has the one byte that differs in front of a slice, at each place in it, and behind it.
func searches() {
	for _, c := range []byte{0, '\n', 0xff} {
		for size := range 100 {
			var found []any
			for at := range size + 4 {
				a, b := bytes.Repeat([]byte{'x'}, size+4), bytes.Repeat([]byte{'x'}, size)
				a[at] = c
				a = a[2 : 2+size]
				found = append(found, bytes.IndexByte(a, c), strings.IndexByte(string(a), 'x'), bytes.Equal(a, b))
			}
			fmt.Println("searched", c, size, found)
		}
		fmt.Println("searched", bytes.IndexByte(nil, c), bytes.Equal(nil, []byte{}))
	}
}

//go:noinline
func moved(by int) (b [1024]byte) {
	for i := range b {
		b[i] = byte(i)
	}
	*(*[17]byte)(b[by:]) = [17]byte(b[20:])
	*(*[40]byte)(b[100+by:]) = [40]byte(b[120:])
	*(*[256]byte)(b[200+by:]) = [256]byte(b[220:])
	*(*[33]byte)(b[600+by:]) = [33]byte{}
	*(*[255]byte)(b[700+by:]) = [255]byte{}
	return b
}
