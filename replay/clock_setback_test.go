package replay_test

import (
	"bytes"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"tabletop/internal/shortrun"
	"tabletop/replay"
	"tabletop/replay/capturetest"
	"tabletop/replay/report"
)

// setBack changes the stamps of some nodes' logs from a moment on, as if their clocks had been set back then.
func setBack(t *testing.T, all []captured, etcd bool, from string, by time.Duration, nodes ...string) (out []captured) {
	t.Helper()
	moment := when(t, from)
	stamp, layout := stampPattern(etcd)
	return eachLog(all, func(c captured) []captured {
		if node := c.name[:2]; !slices.Contains(nodes, node) {
			return []captured{c}
		}
		var b []byte
		for line := range bytes.Lines(c.data) {
			if at := stamp.FindSubmatchIndex(line); at != nil {
				was, err := time.Parse(layout, string(line[at[2]:at[3]]))
				require.NoError(t, err)
				if !was.Before(moment) {
					line = slices.Concat(line[:at[2]], []byte(was.Add(-by).Format(layout)), line[at[3]:])
				}
			}
			b = append(b, line...)
		}
		return []captured{{c.name, b}}
	})
}

// A clock that is set back has its lines put behind one another as they stand in the file: what happened comes out as if it
// had not been set.
func TestClocksSetBack(t *testing.T) {
	shortrun.Skip(t)
	t.Parallel()
	masters := []string{"m1", "m2", "m3"}
	everybody := append([]string{"t1", "t2", "t3"}, masters...)
	for name, c := range map[string]struct {
		path, from string
		by         time.Duration
		nodes      []string
		steps      []string
	}{
		"local time ends its summer": {mastersDir, "2026-11-21T20:13:15Z", time.Hour, masters, []string{
			"m2 was set back by 1 h", "m3 was set back by 1 h", "m1 was set back by 1 h"}},
		"one of etcd": {accidentsDir, "2026-11-21T20:02:38.3Z", time.Hour, masters[1:2], []string{
			"m2 was set back by 1 h"}},
		"six times KUDU-3266, an hour": {"captures/kudu/run1-3266", "2026-11-21T05:05:00Z", time.Hour, everybody, []string{
			"t1 was set back by 1 h", "t3 was set back by 1 h", "t2 was set back by 1 h", "m2 was set back by 1 h",
			"m3 was set back by 1 h", "m1 was set back by 1 h"}},
		"six times KUDU-3266, one": {"captures/kudu/run1-3266", "2026-11-21T05:05:06Z", time.Minute, masters[1:2], []string{
			"m2 was set back by 60 s (±"}},
		"with its warnings apart, and started anew later": {"captures/kudu/run2-ddl", "2026-11-21T05:06:00Z", time.Hour, masters[1:2],
			[]string{"m2 was set back by 1 h"}},
		"a run of etcd": {"captures/etcd/run1", "2026-11-21T01:51:30Z", time.Hour, masters, []string{
			"m2 was set back by 1 h", "m1 was set back by 1 h", "m3 was set back by 1 h"}},
	} {
		t.Run(name, func(t *testing.T) {
			path := c.path
			if strings.HasPrefix(path, "captures") {
				path = capturetest.Path(t, path)
			}
			all := slices.DeleteFunc(capturedBelow(t, path), func(c captured) bool { return strings.HasSuffix(c.name, ".ndjson") })
			set := setBack(t, all, strings.Contains(path, "etcd"), c.from, c.by, c.nodes...)
			clean, m := read(t, all, options()).Report, read(t, set, options())
			requireStory(t, clean, m.Report, nil)
			told := texts(m.Report, "clock-step")
			require.Len(t, told, len(c.steps))
			for i, step := range c.steps {
				require.True(t, strings.HasPrefix(told[i], "the clock of "+step), told[i])
			}
			for _, f := range m.Report.Findings {
				if f.Kind == "clock-step" {
					require.Equal(t, f.Refs[0].Line+1, f.Refs[1].Line)
				}
			}
			o := options()
			o.RegionSize, o.Workers = 977, 3
			require.Equal(t, m.Report.TraceHash, read(t, set, o).Report.TraceHash, "wherever the file is cut")
		})
	}
}

// A clock that is set back between a kill and the next start, or in a pause shortly before, is set back there, and changes nothing
// of what came before: the file says which process was first, and not the stamps.
func TestClockSetBackBesideARestart(t *testing.T) {
	shortrun.Skip(t)
	t.Parallel()
	for _, c := range []struct{ path, node, from string }{
		{accidentsDir, "m1", "2026-11-21T20:02:40Z"},
		{accidentsDir, "m2", "2026-11-21T20:02:45Z"}, // it led when it was killed
		{accidentsDir, "m1", "2026-11-21T20:02:36Z"}, // it is cut off, and started anew 3 s after its next line
		{"captures/etcd/run1", "m1", "2026-11-21T01:51:41Z"},
		{"captures/etcd/run3-debug", "m1", "2026-11-21T01:58:50Z"}, // while it is paused, 4 s before the start
	} {
		for by, words := range map[time.Duration]string{10 * time.Second: "10 s (±", 45 * time.Second: "45 s (±", 2 * time.Minute: "2 min (±",
			time.Hour: "1 h: "} {
			t.Run(c.path+" "+c.node+" "+c.from+" "+by.String(), func(t *testing.T) {
				path := c.path
				if strings.HasPrefix(path, "captures") {
					path = capturetest.Path(t, path)
				}
				all := slices.DeleteFunc(capturedBelow(t, path), func(c captured) bool { return strings.HasSuffix(c.name, ".ndjson") })
				clean, got := read(t, all, options()).Report, read(t, setBack(t, all, true, c.from, by, c.node), options()).Report
				requireStory(t, clean, got, nil)
				steps := texts(got, "clock-step")
				require.Len(t, steps, 1)
				require.True(t, strings.HasPrefix(steps[0], "the clock of "+c.node+" was set back by "+words), steps[0])
				requireOneFindingMore(t, clean, got)
			})
		}
	}
}

// requireOneFindingMore compares what is found when a clock was set with what is found without: that it was set, and nothing else.
func requireOneFindingMore(t *testing.T, clean, got report.Report) {
	t.Helper()
	want := counted(clean)
	want["clock-step"]++
	require.Equal(t, want, counted(got))
	require.Len(t, texts(got, "dual-leader"), len(texts(clean, "dual-leader")))
}

// A clock that is set by less than its node was down leaves no sign in its file; the others' lines show it within a time in which
// the node started once. It was set then: a leader that was killed does not lead on.
func TestClockSetByLessThanItsNodeWasDown(t *testing.T) {
	shortrun.Skip(t)
	t.Parallel()
	for _, c := range []struct {
		path, node, from string
		by               []time.Duration // back
	}{
		{accidentsDir, "m1", "2026-11-21T20:02:40Z", []time.Duration{time.Second, 3 * time.Second, -2 * time.Second, -5 * time.Second}},
		{accidentsDir, "m2", "2026-11-21T20:02:45Z", []time.Duration{time.Second, 3 * time.Second, -2 * time.Second, -5 * time.Second}},
		{"captures/kudu/run2-ddl", "m1", "2026-11-21T05:06:45Z", []time.Duration{2 * time.Second, 5 * time.Second, -2 * time.Second}},
	} {
		t.Run(c.path+" "+c.node, func(t *testing.T) {
			path := c.path
			if strings.HasPrefix(path, "captures") {
				path = capturetest.Path(t, path)
			}
			all := slices.DeleteFunc(capturedBelow(t, path), func(c captured) bool { return strings.HasSuffix(c.name, ".ndjson") })
			clean := read(t, all, options()).Report
			for _, by := range c.by {
				got := read(t, setBack(t, all, strings.Contains(path, "etcd"), c.from, by, c.node), options()).Report
				requireStory(t, clean, got, nil)
				requireOneFindingMore(t, clean, got)
			}
		})
	}
}

// Where each process writes files of its own only their stamps say which was first, and those may lie: terms do not.
func TestClockSetBackBetweenFiles(t *testing.T) {
	shortrun.Skip(t)
	t.Parallel()
	var recorded []captured
	for _, c := range kuduLogs(t, kuduNodes...) {
		switch c.name {
		case "m3.log":
			c.name = "m3/kudu-master.vm.root.log.INFO.20261121-201300.100"
		case "m3-again.log":
			c.name = "m3/kudu-master.vm.root.log.INFO.20261121-201337.200"
		}
		recorded = append(recorded, c)
	}
	for _, by := range []time.Duration{20 * time.Second, 45 * time.Second, 2 * time.Minute, time.Hour} {
		requireSetBackBetweenFiles(t, recorded, "m3", "2026-11-21T20:13:30Z", by)
	}
	set := setBack(t, recorded, false, "2026-11-21T20:13:30Z", 45*time.Second, "m3")
	want := read(t, set, options()).Report
	for i, c := range set {
		set[i].data = regexp.MustCompile(`(?m)^([IWEF])2026(\d{4} )`).ReplaceAll(c.data, []byte("$1$2"))
	}
	got := read(t, set, options()).Report
	require.Equal(t, texts(want, "clock-step"), texts(got, "clock-step"), "without a year in its stamps")
	require.Equal(t, want.Restarts, got.Restarts)
	ddl := slices.DeleteFunc(capturedBelow(t, capturetest.Path(t, "captures/kudu/run2-ddl")), func(c captured) bool { return strings.HasSuffix(c.name, ".ndjson") })
	for _, by := range []time.Duration{10 * time.Second, 45 * time.Second, 2 * time.Minute, time.Hour} {
		requireSetBackBetweenFiles(t, ddl, "m1", "2026-11-21T05:06:45Z", by)
		requireSetBackBetweenFiles(t, ddl, "m2", "2026-11-21T05:06:58Z", by)
	}
}

// requireSetBackBetweenFiles reads logs of which one node's clock was set back, and compares them with what they tell without. Where
// no line says how late the process started at most, it started behind the end of the one before, and no later than in truth.
func requireSetBackBetweenFiles(t *testing.T, all []captured, node, from string, by time.Duration) {
	t.Helper()
	clean, got := read(t, all, options()).Report, read(t, setBack(t, all, false, from, by, node), options()).Report
	i := slices.IndexFunc(got.Findings, func(f report.Finding) bool { return f.Kind == "clock-step" })
	require.GreaterOrEqual(t, i, 0)
	step := got.Findings[i]
	require.True(t, strings.HasPrefix(step.Text, "the clock of "+node+" was set back by "), step.Text)
	require.Contains(t, step.Text, "its timestamps go back from one process to the next")
	require.Len(t, step.Refs, 2)
	require.Less(t, step.Refs[0].File, step.Refs[1].File)
	requireOneFindingMore(t, clean, got)
	if strings.Contains(step.Text, " by at least ") {
		require.Len(t, got.Restarts, len(clean.Restarts))
		for i, r := range clean.Restarts {
			late := when(t, r.At).Sub(when(t, got.Restarts[i].At))
			require.Equal(t, r.Node, got.Restarts[i].Node)
			require.True(t, -8*time.Millisecond < late && late < 6*time.Second, "%s: %s", r.At, late)
		}
		got.Restarts = clean.Restarts
	}
	requireStory(t, clean, got, nil)
}

// How long a process was silent where its clock was set back its file does not tell; the others' lines do, as sure as they are
// close.
func TestSilenceWhereAClockWasSetBack(t *testing.T) {
	all := kuduLogs(t, kuduNodes...)
	clean := read(t, all, options()).Report
	got := read(t, setBack(t, all, false, "2026-11-21T20:13:09Z", time.Minute, "m1"), options()).Report
	require.Equal(t, []string{"the clock of m1 was set back by 59.95 s (± 73 ms): its timestamps go back from one line to the next. Its " +
		"later lines are moved after the earlier ones"}, texts(got, "clock-step"))
	require.Empty(t, texts(got, "clock-unrepairable"))
	const off = 73 * time.Millisecond
	require.Len(t, got.Restarts, len(clean.Restarts))
	require.Len(t, got.Leaders, len(clean.Leaders))
	for i, l := range clean.Leaders {
		require.Equal(t, l.Node, got.Leaders[i].Node)
		require.WithinDuration(t, when(t, l.From), when(t, got.Leaders[i].From), off)
		if l.To != nil {
			require.WithinDuration(t, when(t, *l.To), when(t, *got.Leaders[i].To), off)
		}
	}
	require.Len(t, got.Pauses, len(clean.Pauses))
	for i, p := range clean.Pauses {
		require.WithinDuration(t, when(t, *p.To), when(t, *got.Pauses[i].To), off)
	}
}

const accidentsDir = "testdata/etcd-accidents"

// One file tells by itself that its clock was set back, and its lines are shown in the time that is told of them.
func TestOneFileTellsThatItsClockWasSetBack(t *testing.T) {
	all := setBack(t, kuduLogs(t, "m1"), false, "2026-11-21T20:13:15Z", time.Hour, "m1")
	m := read(t, all, options())
	require.Len(t, texts(m.Report, "clock-step"), 1)
	require.Empty(t, texts(m.Report, "term-regression"))
	require.Len(t, m.Report.Restarts, 0)
	last, at := "", int64(0)
	for _, l := range m.Lines(replay.Around{At: when(t, "2026-11-21T20:13:30Z").UnixMicro(), Before: 1000, After: 1000}) {
		require.GreaterOrEqual(t, l.At, at, "%s\n%s", last, l.Text)
		last, at = l.Text, l.At
	}
	require.True(t, strings.HasPrefix(last, "I20261121 19:13:"), "the text stays as it is: %s", last)
	require.Equal(t, "2026-11-21T20:13", time.UnixMicro(at).UTC().Format("2006-01-02T15:04"))
}

// Stamps that go back for another reason are no steps of a clock.
func TestStampsThatGoBackWithoutAStep(t *testing.T) {
	logs := map[string][]byte{}
	for _, c := range kuduLogs(t, kuduNodes...) {
		logs[c.name] = c.data
	}
	half := bytes.Index(logs["m1.log"], []byte("I20261121 20:13:1"))
	require.Positive(t, half)
	header := bytes.IndexByte(logs["m1.log"], 'I')
	wrongOrder := slices.Concat(logs["m1.log"][half:], logs["m1.log"][header:half])
	warnings := bytes.Join(slices.DeleteFunc(bytes.SplitAfter(logs["m1.log"], []byte("\n")), func(line []byte) bool {
		return !bytes.HasPrefix(line, []byte("W"))
	}), nil)
	at := bytes.Index(logs["m1.log"], []byte("I20261121 20:13:25"))
	require.Positive(t, at)
	late := []byte("I20261121 20:13:20.900000 12050 consensus_queue.cc:1] T " + strings.Repeat("0", 32) + " P 1923a77b92f041bdb925ddc5d62c335e [LEADER]: written late\n")
	next := at + bytes.IndexByte(logs["m1.log"][at:], '\n') + 1
	for name, b := range map[string][]byte{
		"two files of a process, one behind the other": slices.Concat(logs["m1.log"], warnings),
		"its process starts again, by another clock":   slices.Concat(logs["m3-again.log"], logs["m3.log"]),
		"pieces in the wrong order":                    wrongOrder,
		"two nodes":                                    slices.Concat(logs["m1.log"], logs["m2.log"]),
		"a line that a thread wrote when it woke":      slices.Concat(logs["m1.log"][:next], late, logs["m1.log"][next:]),
	} {
		require.Empty(t, texts(read(t, []captured{{"a.log", b}}, options()).Report, "clock-step"), name)
	}
	for _, c := range accidents(t, func(name string) bool { return name == "m2.log" }) {
		if started := bytes.Index(c.data, []byte(`{"level":"info","ts":"2026-11-21T20:02:45`)); c.name == "m2.log" {
			require.Positive(t, started)
			swapped := slices.Concat(c.data[started:], c.data[:started])
			require.Empty(t, texts(read(t, []captured{{c.name, swapped}}, options()).Report, "clock-step"), "two processes in the wrong order")
		}
	}
	year := overNewYear(nodeA)
	require.Empty(t, texts(read(t, []captured{{"a.log", []byte(year)}}, options()).Report, "clock-step"))
}

// What a node writes while its clock may have been set already is off by as much as the clock was.
func TestTimesBesideAStepAreNoSurerThanTheStepIsLarge(t *testing.T) {
	t.Parallel()
	path := capturetest.Path(t, "captures/kudu/run1-3266")
	all := slices.DeleteFunc(capturedBelow(t, path), func(c captured) bool { return strings.HasSuffix(c.name, ".ndjson") })
	clean := read(t, all, options()).Report
	for _, by := range []time.Duration{2 * time.Second, -2 * time.Second} {
		got := read(t, setBack(t, all, false, "2026-11-21T05:05:06Z", by, "m2"), options()).Report
		require.Len(t, texts(got, "clock-step"), 1)
		require.Len(t, got.Pauses, len(clean.Pauses))
		for i, p := range clean.Pauses {
			q := got.Pauses[i]
			require.Equal(t, p.Node, q.Node)
			us := time.Microsecond
			require.WithinDuration(t, when(t, p.From), when(t, q.From), us*time.Duration(*q.FromBoundUS+*p.FromBoundUS), "%s", q.From)
			require.WithinDuration(t, when(t, *p.To), when(t, *q.To), us*time.Duration(*q.ToBoundUS), "%s", *q.To)
		}
	}
}

// A clock that goes to and fro is named, with how far and the lines that show it: no offset, drift or step explains it.
func TestTheClockThatNothingExplainsIsNamed(t *testing.T) {
	all := slices.DeleteFunc(capturedBelow(t, capturetest.Path(t, "captures/kudu/run1-3266")), func(c captured) bool { return c.name[0] != 'm' })
	stamp, layout := stampPattern(false)
	for i, c := range all {
		if !strings.HasPrefix(c.name, "m2/") {
			continue
		}
		all[i].data = restamped(t, c.data, stamp, layout, func(was time.Time) time.Time {
			if was.Second()/4%2 > 0 {
				return was.Add(900 * time.Millisecond)
			}
			return was
		})
	}
	require.Equal(t, []string{"by their timestamps, 8 lines were written before the lines that led to them. At worst, a line of m1 was written 900 ms before " +
		"one of m2. The clock of m2, which is in each of those pairs, was wrong in a way that an offset, a drift or a few " +
		"steps do not explain. The times of m1, m2 and m3 are shown as they were logged"}, texts(read(t, all, options()).Report, "clock-unrepairable"))
}

// Two files of a node tell of one step: that with the more lines tells how far it was.
func TestTwoFilesTellOfOneStep(t *testing.T) {
	all := slices.DeleteFunc(capturedBelow(t, capturetest.Path(t, "captures/cassandra/run1-lwt")), func(c captured) bool { return !isLog(c.name) })
	clean := read(t, all, options()).Report
	const layout = "2006-01-02 15:04:05,000"
	stamp := regexp.MustCompile(`^\w+ +\[[^\]]*\] (\d{4}-\d\d-\d\d \d\d:\d\d:\d\d,\d{3}) `)
	for i, c := range all {
		if !strings.HasPrefix(c.name, "n2/") {
			continue
		}
		all[i].data = restamped(t, c.data, stamp, layout, func(was time.Time) time.Time {
			if was.After(when(t, "2026-11-21T05:19:00Z")) {
				return was.Add(-time.Minute)
			}
			return was
		})
	}
	got := read(t, all, options()).Report
	told := texts(got, "clock-step")
	require.Len(t, told, 1)
	require.Contains(t, told[0], "was set back by 59.99 s (± 528 ms)")
	require.Len(t, got.Restarts, len(clean.Restarts))
	require.Len(t, got.Pauses, len(clean.Pauses))
	for i, r := range clean.Restarts {
		require.WithinDuration(t, when(t, r.At), when(t, got.Restarts[i].At), 528*time.Millisecond)
	}
}

// The clock that was set back is that of the node that wrote the log, also where it calls itself by a name that no other log has.
func TestClockOfANodeWithANameOfItsOwn(t *testing.T) {
	line := func(node, clock, words string) string {
		return "DEBUG [" + node + "_isolatedExecutor:4] " + node + " 2026-11-21 " + clock + " " + words + "\n"
	}
	const ranges = "DiskBoundaryManager.java:93 - Got local ranges [Full(/%s:7000,(-9223372036854775808,-9223372036854775808])] (ringVersion = 45)"
	const down, up = "Gossiper.java:1253 - InetAddress /10.9.0.1:7000 is now DOWN", "Gossiper.java:1253 - InetAddress /10.9.0.1:7000 is now UP"
	first := line("node1", "06:00:00,000", fmt.Sprintf(ranges, "10.9.0.1"))
	second := line("node2", "06:03:23,540", fmt.Sprintf(ranges, "10.9.0.2")) + line("node2", "06:03:25,540", down) +
		line("node2", "06:01:25,540", up) + line("node2", "06:01:26,540", down)
	r := read(t, []captured{{"a.log", []byte(first)}, {"b.log", []byte(second)}}, options()).Report
	require.Len(t, r.Nodes, 2)
	for _, f := range r.Findings {
		if f.Kind == "clock-step" {
			require.Equal(t, []string{"10.9.0.2"}, f.Nodes)
		}
	}
	require.Len(t, texts(r, "clock-step"), 1)
}
