package runprint

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"text/tabwriter"

	"tabletop/cmd/tabletop/internal/escape"
	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// workloadThread holds the results of one thread of a Kudu workload. A thread either writes to one tablet or opens the
// table.
type workloadThread struct {
	first             trace.Operation
	succeeded, failed int
	longestWait       trace.Time // The longest time from a call to the next success, or to the end of the thread.
	waitingSince      trace.Time // The time of the first call after the last success, or notWaiting.
}

const notWaiting trace.Time = -1

func tableOf(o trace.Operation) string {
	table, _, _ := strings.Cut(o.Target, " ")
	return table
}

func operationName(o trace.Operation) string {
	if o.Tablet == 0 {
		return o.Op
	}
	return fmt.Sprintf("%s %s", o.Verb, vocab.TabletName{Table: tableOf(o), Number: o.Tablet})
}

// workloadThreads groups the operations of workloads by thread. It also returns the operations to list individually:
// those of the script, and those of a workload that did not succeed.
func workloadThreads(all []trace.Operation, end trace.Time) (threads []*workloadThread, listed []trace.Operation) {
	type workload struct {
		client trace.NodeID
		table  string
	}
	runs := map[workload]bool{}
	for _, o := range all {
		if o.Tablet != 0 {
			runs[workload{o.Client, tableOf(o)}] = true
		}
	}
	for _, o := range all {
		opensItsTable := o.Verb == "open" && o.MayTimeOut && runs[workload{o.Client, o.Target}]
		ofWorkload := o.Tablet != 0 || opensItsTable
		if !ofWorkload || o.Result != vocab.ResultOK {
			listed = append(listed, o)
		}
		if !ofWorkload {
			continue
		}
		i := slices.IndexFunc(threads, func(t *workloadThread) bool {
			return t.first.Client == o.Client && t.first.Tablet == o.Tablet && t.first.Op == o.Op
		})
		if i < 0 {
			i = len(threads)
			threads = append(threads, &workloadThread{first: o, waitingSince: notWaiting})
		}
		threads[i].count(o, end)
	}
	return threads, listed
}

func (t *workloadThread) count(o trace.Operation, end trace.Time) {
	if t.waitingSince == notWaiting {
		t.waitingSince = o.Call
	}
	if !o.Open() {
		end = o.Return
	}
	t.longestWait = max(t.longestWait, end-t.waitingSince)
	switch {
	case o.Result == vocab.ResultOK:
		t.succeeded++
		t.waitingSince = notWaiting
	case !o.Open():
		t.failed++
	}
}

func writeWorkload(w io.Writer, t *trace.Trace, threads []*workloadThread) {
	if len(threads) == 0 {
		return
	}
	escape.Fprintf(w, "\nWorkload (--json lists each success too)\n")
	table := tabwriter.NewWriter(w, 0, 0, 2, ' ', 0)
	escape.Fprintf(table, "  client\toperation\tsucceeded\tfailed\tlongest wait for a success\n")
	for _, thread := range threads {
		wait := trace.Duration(thread.longestWait)
		if thread.waitingSince != notWaiting {
			wait = fmt.Sprintf("at least %s; no call since %s has succeeded", wait, trace.Duration(thread.waitingSince))
		}
		escape.Fprintf(table, "  %s\t%s\t%d\t%d\t%s\n", t.Node(thread.first.Client).Name, operationName(thread.first),
			thread.succeeded, thread.failed, wait)
	}
	_ = table.Flush() // The function Main reports write errors.
}
