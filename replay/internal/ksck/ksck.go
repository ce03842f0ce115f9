// Package ksck reads the saved output of `kudu cluster ksck`, for the names and sizes of tables. What it says of health
// is left aside, as it does not tell when it ran.
package ksck

import (
	"bufio"
	"bytes"
	"errors"
	"io"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// Report is what one run of ksck tells of tables.
type Report struct {
	Tables map[string]string // by the id of a tablet. Only --ksck_format=plain_full lists the healthy ones
	Sizes  map[string]int    // how many tablets each table has
}

// ErrNoTables is the error of output in which no table is named.
var ErrNoTables = errors.New("this output of ksck names no table, and is set aside: " +
	"save it with `kudu cluster ksck --ksck_format=plain_full`")

var (
	heading    = regexp.MustCompile(`(?m)^\s*(Master Summary|Tablet Server Summary|Tablet Summary|Summary by table)\s*$`)
	tabletLine = regexp.MustCompile(`Tablet ([0-9a-f]{32}) of table '(.+)' (?:is |'s )`)
)

// Begins reports whether the beginning of a file is like ksck's output.
func Begins(sample []byte) bool {
	// Every log is asked, and the expression alone would try each of its lines.
	hasHeading := bytes.Contains(sample, []byte("Summary")) && heading.Match(sample)
	return hasHeading || tabletLine.Match(sample)
}

// longestName is how much of a table's name the lines of logs are read for.
const longestName = 200

// Read reads ksck's output.
func Read(from io.Reader) (*Report, error) {
	r := &Report{Tables: map[string]string{}, Sizes: map[string]int{}}
	lines := bufio.NewScanner(from)
	lines.Buffer(nil, 1<<20)
	sizeColumn := -1 // while in the summary by table
	for lines.Scan() {
		line := lines.Bytes()
		if bytes.Contains(line, []byte(" of table '")) {
			if m := tabletLine.FindSubmatch(line); m != nil {
				r.Tables[string(m[1])] = name(string(m[2]))
			}
			continue
		}
		cells := strings.Split(string(line), "|")
		for i := range cells {
			cells[i] = strings.TrimSpace(cells[i])
		}
		switch column := slices.Index(cells, "Total Tablets"); {
		case column > 0:
			sizeColumn = column
		case len(cells) == 1 && !strings.HasPrefix(cells[0], "-") && cells[0] != "":
			sizeColumn = -1
		case 0 < sizeColumn && sizeColumn < len(cells):
			if size, err := strconv.ParseUint(cells[sizeColumn], 10, 24); err == nil {
				r.Sizes[name(cells[0])] = int(size)
			}
		}
	}
	if err := lines.Err(); err != nil {
		return nil, err
	}
	if len(r.Tables)+len(r.Sizes) == 0 {
		return nil, ErrNoTables
	}
	return r, nil
}

func name(s string) string { return strings.TrimSpace(s[:min(len(s), longestName)]) }
