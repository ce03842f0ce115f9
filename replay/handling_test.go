package replay_test

import (
	"bytes"
	"cmp"
	"fmt"
	"math/rand/v2"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"tabletop/internal/testkit/testsize"
	"tabletop/replay/internal/casefile"
	"tabletop/replay/report"
)

// These tests concatenate, wrap, cut and filter the recordings of every system, as users do before they share logs.

// mainResults returns the results that must not depend on how the logs are packed. It leaves out the nodes' names,
// since some of those come from the names of files.
func mainResults(r report.Report) (all []string) {
	for _, n := range r.Nodes {
		all = append(all, "node "+n.Kind+" "+n.ID)
	}
	for _, f := range nodeFaults(r) {
		all = append(all, fmt.Sprint(f.kind, " of ", f.node))
	}
	for _, end := range r.AtEnd {
		if end.Leader != nil {
			all = append(all, "leader "+*end.Leader)
		}
		for _, node := range end.Down {
			all = append(all, "down "+node)
		}
	}
	slices.Sort(all)
	return all
}

// split returns the servers' logs, and the other files.
func split(files []captured, whole report.Report) (logs, others []captured) {
	for _, c := range files {
		if slices.ContainsFunc(whole.Files, func(f report.File) bool { return f.Path == c.name && f.System != "" }) {
			logs = append(logs, c)
		} else {
			others = append(others, c)
		}
	}
	return logs, others
}

func concatenated(logs []captured, piece func(captured) string) []captured {
	var all strings.Builder
	for _, c := range logs {
		all.WriteString(strings.TrimSuffix(piece(c), "\n") + "\n")
	}
	return oneFile(all.String())
}

func rewritten(logs []captured, change func([]byte) []byte) (all []captured) {
	for _, c := range logs {
		all = append(all, captured{c.name, change(c.data)})
	}
	return all
}

// folded breaks lines as a terminal does, or at blanks as a mail program does.
func folded(log []byte, width int, atBlanks bool) (out []byte) {
	for line := range bytes.Lines(log) {
		for len(line) > width+1 {
			end, next := width, width
			if atBlanks {
				end = bytes.LastIndexByte(line[:width+1], ' ')
				if end <= 0 {
					end = bytes.IndexByte(line[1:], ' ') + 1
				}
				next = end + 1
				if end == 0 {
					break
				}
			}
			out, line = append(append(out, line[:end]...), '\n'), line[next:]
		}
		out = append(out, line...)
	}
	return out
}

// foldedKeepingBlanks breaks a line after its last blank, or in a word that is too long.
func foldedKeepingBlanks(log []byte, width int) (out []byte) {
	for line := range bytes.Lines(log) {
		for len(line) > width+1 {
			end := cmp.Or(bytes.LastIndexByte(line[:width], ' ')+1, width)
			out, line = append(append(out, line[:end]...), '\n'), line[end:]
		}
		out = append(out, line...)
	}
	return out
}

// inChunks interleaves the logs a few records at a time, as the parallel shell pdsh prints them.
func inChunks(logs []captured, withHostPrefix func(captured) string) []captured {
	const chunk = 20
	var hosts [][]string
	for _, c := range logs {
		lines := slices.Collect(strings.Lines(withHostPrefix(c)))
		host, _, _ := strings.Cut(withHostPrefix(c), ":")
		if i := slices.IndexFunc(hosts, func(h []string) bool { return len(h) > 0 && strings.HasPrefix(h[0], host+":") }); i >= 0 {
			hosts[i] = append(hosts[i], lines...)
		} else {
			hosts = append(hosts, lines)
		}
	}
	var all strings.Builder
	for len(hosts) > 0 {
		end := min(chunk, len(hosts[0]))
		for end < len(hosts[0]) && !casefile.TimeOfDay.MatchString(hosts[0][end]) {
			end++
		}
		all.WriteString(strings.Join(hosts[0][:end], ""))
		if rest := hosts[0][end:]; len(rest) > 0 {
			hosts = append(hosts, rest)
		}
		hosts = hosts[1:]
	}
	return oneFile(all.String())
}

const manifest = "apiVersion: v1\nkind: Event\nmessage: 'fatal error: the probe failed'\n"

// repacked returns the same logs packed in several ways, none of which loses a line.
func repacked(logs []captured, random *rand.Rand) map[string][]captured {
	logs = slices.Clone(logs)
	random.Shuffle(len(logs), func(i, k int) { logs[i], logs[k] = logs[k], logs[i] })
	// A shell lists the files in one server's folder in order.
	slices.SortStableFunc(logs, func(a, b captured) int {
		if path.Dir(a.name) == "." {
			return 0
		}
		return strings.Compare(a.name, b.name)
	})
	headed := func(c captured) string { return fmt.Sprintf("==> %s <==\n%s", c.name, c.data) }
	withHostPrefix := func(c captured) string {
		host, _, _ := strings.Cut(strings.TrimSuffix(c.name, ".log"), "/")
		return string(prefixed(c.data, host+": "))
	}
	foreign := func(name string) []captured { return []captured{{name, []byte(kubernetesLog)}} }
	width := 100 + random.IntN(100)
	// JSON records are long enough for a wide terminal to wrap them too.
	wide := 241 + random.IntN(30)
	wrapJSON := func(log []byte) []byte {
		if bytes.HasPrefix(log, []byte("{")) {
			return folded(log, wide, false)
		}
		return log
	}
	return map[string][]captured{
		"cat":                concatenated(logs, func(c captured) string { return string(c.data) }),
		"tail":               concatenated(logs, headed),
		"behind host names":  concatenated(logs, withHostPrefix),
		"in a bundle":        concatenated(slices.Concat(foreign("Last Start"), logs, foreign("kube-apiserver [1a]")), headed),
		"among other files":  slices.Concat(logs, foreign("kubelet.log"), []captured{{"events.yaml", []byte(manifest)}}),
		"interleaved":        inChunks(logs, withHostPrefix),
		"wrapped by fold -s": rewritten(logs, func(b []byte) []byte { return foldedKeepingBlanks(b, width) }),
		"wrapped and quoted": rewritten(logs, func(b []byte) []byte { return prefixed(folded(b, width, false), "> ") }),
		"wrapped":            rewritten(logs, func(b []byte) []byte { return folded(b, width, false) }),
		"JSON wrapped":       rewritten(logs, wrapJSON),
		"wrapped at blanks":  rewritten(logs, func(b []byte) []byte { return folded(b, width, true) }),
	}
}

// namedByPath reports whether a server of Kudu is identified only by its folder, because no line has its UUID.
func namedByPath(r report.Report) bool {
	const uuid = 32
	return len(r.Tables) > 0 && slices.ContainsFunc(r.Nodes, func(n report.Node) bool { return len(n.ID) < uuid })
}

func TestAllLinesGiveTheSameAccountHoweverTheyAreHandedIn(t *testing.T) {
	testsize.NeedsFull(t)
	eachRecording(t, func(t *testing.T, files []captured, whole report.Report) {
		logs, others := split(files, whole)
		for seed := range testsize.Seeds[uint64](1) {
			for how, changed := range repacked(logs, rand.New(rand.NewPCG(seed, 92))) {
				m := read(t, append(changed, others...), options())
				// Joining the logs loses the folder that identified a server, so the report may say less.
				if len(changed) == 1 && namedByPath(whole) {
					assert.Empty(t, contradictions(t, m.Report, whole), "%s, seed %d", how, seed)
					continue
				}
				assert.Equal(t, mainResults(whole), mainResults(m.Report), "%s, seed %d", how, seed)
			}
		}
	})
}

// cutOut replaces the lines between two times by a mark of omission.
func cutOut(c captured, from, to time.Time, mark string) captured {
	before := linesBetween(c, from.Truncate(24*time.Hour), from).data
	upTo := linesBetween(c, from.Truncate(24*time.Hour), to).data
	// A file that holds only the mark could not be attributed to any node.
	nothingLeft := len(headers(before)) == 0 && len(upTo) == len(c.data)
	if len(upTo) == len(before) || nothingLeft {
		return c
	}
	return captured{c.name, slices.Concat(before, []byte(mark), c.data[len(upTo):])}
}

// thinned returns several versions of the logs from which lines were cut or filtered out.
func thinned(t *testing.T, logs []captured, whole report.Report, random *rand.Rand) map[string][]captured {
	faults := nodeFaults(whole)
	around := *whole.Files[slices.IndexFunc(whole.Files, func(f report.File) bool { return f.First != nil })].First
	if len(faults) > 0 {
		around = faults[random.IntN(len(faults))].From
	}
	at, err := time.Parse(time.RFC3339Nano, around)
	assert.NoError(t, err)
	from := at.Add(time.Duration(random.IntN(20_000)-10_000) * time.Millisecond)
	to := from.Add(time.Duration(1000+random.IntN(15_000)) * time.Millisecond)
	server, _, _ := strings.Cut(logs[random.IntN(len(logs))].name, "/")
	when := from.Format(" from 15:04:05.000") + to.Format(" to 15:04:05.000")

	marks := []string{"[...]\n", "--\n", "--- 8< ---\n", "# skipped some lines\n"}
	mark := marks[random.IntN(len(marks))]

	all := map[string][]captured{}
	for _, c := range logs {
		cut := cutOut(c, from, to, mark)
		all["marked"+when] = append(all["marked"+when], cut)
		if !strings.HasPrefix(c.name, server) {
			cut = c
		}
		all["marked in "+server+when] = append(all["marked in "+server+when], cut)
	}
	patterns := []string{
		"raft", "(?i)leader", "(?i)elect|term",
		"(?i)error|warn|^[WE][0-9]", "(?i)fail|leader|down", "(?i)peer", "(?i)leader|elect",
	}
	pattern := patterns[random.IntN(len(patterns))]
	picked := rewritten(logs, func(b []byte) []byte { return casefile.Grep(b, regexp.MustCompile(pattern)) })
	// Replay does not recognise fewer lines than this as filtered, because so few may share a word by chance.
	const fewest = 16
	if bytes.Count(concatenated(picked, func(c captured) string { return string(c.data) })[0].data, []byte{'\n'}) >= fewest {
		all["grep "+pattern] = picked
	}
	return all
}

// contradictions lists the statements of a report on some lines that the report on all lines contradicts.
func contradictions(t *testing.T, part, whole report.Report) []string {
	all := unsupportedClaims(t, part, whole)
	for _, end := range part.AtEnd {
		const toTheSecond = len("2006-01-02T15:04:05")
		sameEnd := len(whole.AtEnd) == 1 && lastLine(part)[:toTheSecond] == lastLine(whole)[:toTheSecond]
		leaderless := end.Leaderless != nil && *end.Leaderless && whole.AtEnd[0].Leader != nil
		runs := func(id string) bool {
			isKnown := slices.ContainsFunc(whole.Nodes, func(n report.Node) bool { return n.ID == id })
			return isKnown && !slices.Contains(whole.AtEnd[0].Down, id)
		}
		if !sameEnd {
			continue
		}
		if leaderless || slices.ContainsFunc(end.Down, runs) {
			all = append(all, end.Text)
		}
	}
	if len(whole.Incidents) > 0 && len(whole.AtEnd) == 1 && strings.Contains(part.Summary[0], "No incident") {
		all = append(all, part.Summary[0])
	}
	return all
}

func TestSomeLinesSayNothingThatAllLinesContradict(t *testing.T) {
	eachRecording(t, func(t *testing.T, files []captured, whole report.Report) {
		logs, others := split(files, whole)
		for seed := range testsize.Seeds[uint64](1) {
			for how, changed := range thinned(t, logs, whole, rand.New(rand.NewPCG(seed, uint64(whole.Events)))) {
				m, hasNodes := readPart(t, append(changed, others...))
				if hasNodes {
					assert.Empty(t, contradictions(t, m.Report, whole), "%s, seed %d", how, seed)
				}
			}
		}
	})
}

// denial matches the sentences which say that something did not happen, or did not end.
var denial = regexp.MustCompile(`No incident|throughout|remained leader|all that time|until the (logs end|end of the log)` +
	`|(?i:no node is known to be down)`)

// sentencesOf returns the summary, the findings and the end states of a report.
func sentencesOf(r report.Report) []string {
	all := slices.Clone(r.Summary)
	for _, f := range r.Findings {
		all = append(all, f.Text)
	}
	for _, end := range r.AtEnd {
		all = append(all, end.Text)
	}
	return all
}

// startedAtAnyLine drops the beginning of each log, up to a line that is chosen at random. The cut may fall inside a
// record of several lines.
func startedAtAnyLine(logs []captured, random *rand.Rand) []captured {
	return rewritten(logs, func(log []byte) []byte {
		lines := slices.Collect(bytes.Lines(log))
		return bytes.Join(lines[random.IntN(max(1, len(lines))):], nil)
	})
}

func TestLogsThatStartAtAnyLineDenyNothingAndContradictNothing(t *testing.T) {
	eachRecording(t, func(t *testing.T, files []captured, whole report.Report) {
		logs, others := split(files, whole)
		for seed := range testsize.Seeds[uint64](2) {
			late := startedAtAnyLine(logs, rand.New(rand.NewPCG(seed, uint64(whole.Events))))
			m, hasNodes := readPart(t, append(late, others...))
			if !hasNodes {
				continue
			}
			assert.Empty(t, m.Report.Withheld, "seed %d", seed)
			assert.Empty(t, contradictions(t, m.Report, whole), "seed %d", seed)
			// A cut may happen to spare a start, such as that of a restarted process, and the logs are whole from there.
			if len(m.Report.Restarts) > 0 || len(whole.Restarts) > 0 || m.Report.AtEnd[0].Missing == "" {
				continue
			}
			assert.NotRegexp(t, `No incident|(?i:no node is known to be down)`, strings.Join(sentencesOf(m.Report), "\n"), "seed %d", seed)
		}
	})
}

func TestAMasterWhoseLogBeginsDuringItsFirstStartIsNotCutOff(t *testing.T) {
	testsize.NeedsFull(t)
	from := instant("2026-12-29T04:58:20.853Z")
	var late []captured
	for _, log := range ofNodes(recordedInput(t, "trials/kudu-operations/too-few").files, "m?") {
		late = append(late, linesBetween(log, from, from.Add(10*time.Second)))
	}
	assert.Empty(t, reportOf(t, late).Incidents)
}

func TestLogsWithoutAnyStartDenyNothing(t *testing.T) {
	eachRecording(t, func(t *testing.T, files []captured, whole report.Report) {
		if len(whole.Restarts) > 0 {
			return // The logs are whole again from each restart on.
		}
		logs, others := split(files, whole)
		lastQuarters := rewritten(logs, func(log []byte) []byte {
			lines := slices.Collect(bytes.Lines(log))
			return bytes.Join(lines[len(lines)*3/4:], nil)
		})
		m, hasNodes := readPart(t, append(lastQuarters, others...))
		if hasNodes {
			assert.NotRegexp(t, denial, strings.Join(sentencesOf(m.Report), "\n"))
		}
	})
}
