// Package ksck reads the saved output of `kudu cluster ksck`, as text or JSON: the names and sizes of tables, and the
// servers of tablets. What it says of health is not joined with logs, as it does not tell when it ran.
package ksck

import (
	"bufio"
	"bytes"
	"cmp"
	"errors"
	"io"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// Report is what one run of ksck tells of tables.
type Report struct {
	Tablets []Tablet       // the concise text lists only those that are not healthy
	Sizes   map[string]int // how many tablets each table has
	// Unavailable are the addresses of the masters and tablet servers that did not answer.
	Unavailable []string
	IsJSON      bool
}

// Tablet is where ksck found one.
type Tablet struct {
	ID, Table string
	Voters    []string // the UUIDs of their servers
	// Health is ksck's word for it, and Failing are the hosts whose replicas do not run.
	Health  string
	Failing []string
}

// ErrNoTables is the error of output in which no table is named.
var ErrNoTables = errors.New("this output of ksck names no table, and is set aside: " +
	"save it with `kudu cluster ksck MASTERS --ksck_format=plain_full`")

var (
	heading     = regexp.MustCompile(`(?m)^\s*(Master Summary|Tablet Server Summary|Tablet Summary|Summary by table)\s*$`)
	tabletLine  = regexp.MustCompile(`Tablet ([0-9a-f]{32}) of table '(.+?)' ?(?:is |'s )([a-z-]*)`)
	replicaLine = regexp.MustCompile(`^\s*([0-9a-f]{32})(?: \((\S+)\))?: (RUNNING)?`)
)

// Begins reports whether the beginning of a file is like ksck's output.
func Begins(sample []byte) bool {
	// Every log is asked, and the expression alone would try each of its lines.
	hasHeading := bytes.Contains(sample, []byte("Summary")) && heading.Match(sample)
	return hasHeading || beginsJSON(sample) || tabletLine.Match(sample)
}

// longestName is how much of a table's name the lines of logs are read for.
const longestName = 200

// Read reads ksck's output.
func Read(from io.Reader) (*Report, error) {
	buffered := bufio.NewReaderSize(from, 64<<10)
	head, _ := buffered.Peek(buffered.Size()) // an error comes again with the next read
	r := &Report{Sizes: map[string]int{}}
	var err error
	if at := jsonStart.FindIndex(head); at != nil {
		_, _ = buffered.Discard(at[0] + bytes.IndexByte(head[at[0]:], '{'))
		r.IsJSON = true
		err = r.readJSON(buffered)
	} else {
		err = r.readText(buffered)
	}
	if err != nil {
		return nil, err
	}
	if len(r.Tablets)+len(r.Sizes)+len(r.Unavailable) == 0 {
		return nil, ErrNoTables
	}
	return r, nil
}

func (r *Report) readText(from io.Reader) error {
	lines := bufio.NewScanner(from)
	lines.Buffer(nil, 1<<20)
	sizeColumn := -1 // while in the summary by table
	for lines.Scan() {
		line := lines.Bytes()
		if bytes.Contains(line, []byte(" of table '")) {
			if m := tabletLine.FindSubmatch(line); m != nil {
				r.Tablets = append(r.Tablets, Tablet{ID: string(m[1]), Table: name(string(m[2])), Health: string(m[3])})
			}
			continue
		}
		if m := replicaLine.FindSubmatch(line); m != nil && len(r.Tablets) > 0 {
			if tablet := &r.Tablets[len(r.Tablets)-1]; !bytes.Contains(line, []byte("[NONVOTER]")) {
				tablet.Voters = append(tablet.Voters, string(m[1]))
				if len(m[3]) == 0 {
					tablet.Failing = append(tablet.Failing, cmp.Or(string(m[2]), string(m[1])))
				}
			}
			continue
		}
		cells := strings.Split(string(line), "|")
		for i := range cells {
			cells[i] = strings.TrimSpace(cells[i])
		}
		switch column := slices.Index(cells, "Total Tablets"); {
		case sizeColumn < 0 && len(cells) > 2 && cells[2] == "UNAVAILABLE":
			r.Unavailable = append(r.Unavailable, name(cells[1]))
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
	return lines.Err()
}

func name(s string) string { return strings.TrimSpace(s[:min(len(s), longestName)]) }
