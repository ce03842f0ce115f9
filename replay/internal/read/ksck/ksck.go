// Package ksck reads the saved output of `kudu cluster ksck`, Kudu's health check, as text or JSON. It provides the
// names and sizes of tables, and the servers that hold each tablet. The health that ksck reports is not placed on the
// logs' timeline, because the output does not say when ksck ran.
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

// Report is what one run of ksck found out about the cluster's tables and servers.
type Report struct {
	Tablets []Tablet       // In its concise text format, ksck lists only unhealthy tablets.
	Sizes   map[string]int // This maps each table's name to its number of tablets.
	// Unavailable are the addresses of the masters and tablet servers that did not answer.
	Unavailable []string
	IsJSON      bool
}

// Tablet is ksck's description of one tablet and its replicas.
type Tablet struct {
	ID, Table string
	Voters    []string // These are the UUIDs of the servers that hold voting replicas.
	// Health is the tablet's state in ksck's words, such as "under-replicated".
	Health string
	// Failing lists the servers whose voting replicas are not running, by address if it is known and otherwise by UUID.
	Failing []string
}

// ErrNoTables is returned for ksck output that lists no table, tablet or unavailable server.
var ErrNoTables = errors.New("this output of ksck names no table, and is set aside: " +
	"save it with `kudu cluster ksck MASTERS --ksck_format=plain_full`")

var (
	heading     = regexp.MustCompile(`(?m)^\s*(Master Summary|Tablet Server Summary|Tablet Summary|Summary by table)\s*$`)
	tabletLine  = regexp.MustCompile(`Tablet ([0-9a-f]{32}) of table '(.+?)' ?(?:is |'s )([a-z-]*)`)
	replicaLine = regexp.MustCompile(`^\s*([0-9a-f]{32})(?: \((\S+)\))?: (RUNNING)?`)
)

// Begins reports whether a sample from the start of a file looks like ksck's output.
func Begins(sample []byte) bool {
	// This runs for every input file, so do a fast substring search before the slow regular expression.
	hasHeading := bytes.Contains(sample, []byte("Summary")) && heading.Match(sample)
	return hasHeading || beginsJSON(sample) || tabletLine.Match(sample)
}

// longestName is the length at which table names are truncated. The log parser uses the same limit, so that the names
// match.
const longestName = 200

// Read parses ksck's output, and detects by itself whether that is text or JSON.
func Read(from io.Reader) (*Report, error) {
	buffered := bufio.NewReaderSize(from, 64<<10)
	head, _ := buffered.Peek(buffered.Size()) // Ignore the error: the next read returns it again.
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
	sizeColumn := -1 // This is the index of the column "Total Tablets", or -1 outside the table that has it.
	for lines.Scan() {
		line := lines.Bytes()
		if bytes.Contains(line, []byte(" of table '")) {
			if m := tabletLine.FindSubmatch(line); m != nil {
				r.Tablets = append(r.Tablets, Tablet{ID: string(m[1]), Table: clipName(string(m[2])), Health: string(m[3])})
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
			r.Unavailable = append(r.Unavailable, clipName(cells[1]))
		case column > 0:
			sizeColumn = column
		case len(cells) == 1 && !strings.HasPrefix(cells[0], "-") && cells[0] != "":
			sizeColumn = -1
		case 0 < sizeColumn && sizeColumn < len(cells):
			if size, err := strconv.ParseUint(cells[sizeColumn], 10, 24); err == nil {
				r.Sizes[clipName(cells[0])] = int(size)
			}
		}
	}
	return lines.Err()
}

func clipName(s string) string { return strings.TrimSpace(s[:min(len(s), longestName)]) }
