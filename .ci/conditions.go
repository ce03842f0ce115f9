// Conditions reads the names of Go files from standard input, and fails if any line joins five or more conditions.
package main

import (
	"bufio"
	"fmt"
	"go/scanner"
	"go/token"
	"log"
	"os"
)

const maxConditions = 4

func main() {
	status := 0
	for names := bufio.NewScanner(os.Stdin); names.Scan(); {
		source, err := os.ReadFile(names.Text())
		if err != nil {
			log.Fatal(err)
		}
		for _, line := range crowdedLines(source) {
			fmt.Printf("%s:%d: more than %d conditions on one line: give some of them names\n", names.Text(), line, maxConditions)
			status = 1
		}
	}
	os.Exit(status)
}

// crowdedLines returns the numbers of the lines with too many conditions.
// It counts tokens, so that operators in strings and comments are ignored.
func crowdedLines(source []byte) (lines []int) {
	file := token.NewFileSet().AddFile("", -1, len(source))
	var tokens scanner.Scanner
	tokens.Init(file, source, nil, 0)
	operators := map[int]int{}
	for {
		position, kind, _ := tokens.Scan()
		switch kind {
		case token.EOF:
			return lines
		case token.LAND, token.LOR:
			line := file.Line(position)
			operators[line]++
			if operators[line] == maxConditions { // There is one more condition than there are operators.
				lines = append(lines, line)
			}
		}
	}
}
