package main

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/cmd/tabletop/internal/logfs"
	"tabletop/internal/rehearsal"
	"tabletop/internal/testkit/capturetest"
	"tabletop/internal/testkit/testsize"
	"tabletop/replay"
	"tabletop/replay/formats"
)

// printedQuotes match each format in which the terminal or a ticket prints a quote with its file and line.
var printedQuotes = map[string]*regexp.Regexp{
	"timeline": regexp.MustCompile(`(?m)^      (?P<file>\S+):(?P<line>\d+): (?P<text>.*)`),
	"warning":  regexp.MustCompile(`, (?:once|the first time): (?P<text>.*)\n +(?P<file>\S+):(?P<line>\d+)`),
	"ticket":   regexp.MustCompile(`\((?P<file>\S+):(?P<line>\d+)[^()\n]*\)\n  > (?P<text>.*)`),
}

var shortenedID = regexp.MustCompile(`[0-9a-f]{8}…`)

func terminalAndTickets(t *testing.T, dir string) (printed, folder string) {
	status, printed, stderr := call("replay", "--full", dir)
	require.Zero(t, status, stderr)
	files, _, err := logfs.Collect([]string{dir}, nil)
	require.NoError(t, err)
	defer logfs.Close(files)
	options := formats.All()
	options.FullPaths = true
	imported, err := replay.Read(files, options)
	require.NoError(t, err)
	for i := range imported.Report.Incidents {
		printed += rehearsal.Ticket(&imported.Report, i, nil, nil)
	}
	return printed, imported.Report.CommonFolder()
}

var timeOfDay = regexp.MustCompile(`\d\d:\d\d:\d\d`)

// recordAt returns a log line with its continuation lines, such as a stack trace or the timed steps of a Kudu trace.
func recordAt(lines []string, number int) string {
	end := number
	for end < len(lines) && (!timeOfDay.MatchString(lines[end]) || strings.Contains(lines[end], "us) ")) {
		end++
	}
	return strings.Join(lines[number-1:end], "\n")
}

// citedFile returns the one file below folder that a citation means. A long path is cited without its middle.
func citedFile(t *testing.T, folder, cited string) string {
	head, tail, shortened := strings.Cut(cited, "…")
	if dump, _, isSection := strings.Cut(folder, "/"+cited+"/"); isSection { // A dump is cited instead of its sections.
		return filepath.Join(dump, cited)
	}
	if !shortened {
		return filepath.Join(folder, cited)
	}
	var matches []string
	require.NoError(t, filepath.WalkDir(folder, func(path string, _ os.DirEntry, err error) error {
		slashed := filepath.ToSlash(path)
		if strings.Contains(slashed, "/"+head) && strings.HasSuffix(slashed, tail) {
			matches = append(matches, path)
		}
		return err
	}))
	require.Len(t, matches, 1, cited)
	return matches[0]
}

// The audit in package replay checks the report of every input. This checks what is printed of it.
func TestAPrintedQuoteIsInTheLineThatItCites(t *testing.T) {
	t.Parallel()
	folders := []string{
		capturetest.Path(t, "cases/made-up/bundle-with-events"),
		capturetest.Path(t, "cases/made-up/bundle-with-a-foreign-fatal-line"),
		capturetest.Path(t, "recovery/kudu/masters-join"),
		capturetest.Path(t, "recovery/kudu/failed-starts"),
	}
	// Replay reformats the times or strips the colours of these logs, so their quotes differ from the raw words.
	reformatted := []string{"formats/docker-swarm", "formats/etcd-3.3-in-a-json-journal", "formats/matches-coloured-by-grep"}
	// Only the cases are sampled, so that a new case cannot push out the recordings, which have every form of quote.
	for _, name := range testsize.Sample(t, capturetest.CasesWithLogs(t), 8) {
		if !slices.Contains(reformatted, name) {
			folders = append(folders, capturetest.CaseLogs(t, name))
		}
	}
	word, compared := regexp.MustCompile(`[[:alpha:]]+|\d+`), map[string]int{}
	for _, dir := range folders {
		printed, folder := terminalAndTickets(t, dir)
		for form, pattern := range printedQuotes {
			for _, m := range pattern.FindAllStringSubmatch(printed, -1) {
				part := func(name string) string { return m[pattern.SubexpIndex(name)] }
				file, err := os.ReadFile(citedFile(t, folder, strings.ReplaceAll(part("file"), `\`, "")))
				require.NoError(t, err)
				number, err := strconv.Atoi(part("line"))
				require.NoError(t, err)
				record := recordAt(strings.Split(string(file), "\n"), number)
				quoted := shortenedID.ReplaceAllString(part("text"), "")
				quoted = strings.ReplaceAll(quoted, `\t`, " ") // The terminal shows a tab as an escape sequence.
				assert.Subset(t, word.FindAllString(record, -1), word.FindAllString(quoted, -1), "%s: %s", dir, m[0])
				compared[form]++
			}
		}
	}
	assert.Len(t, compared, len(printedQuotes), "%v", compared)
}
