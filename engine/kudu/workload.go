package kudu

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"tabletop/engine/catalog"
	"tabletop/engine/proc"
	"tabletop/engine/sim"
	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// workload is an application that keeps using a table through one client. It has a thread that opens the table, and a
// thread for each tablet that writes new rows to it. Each thread waits for its result, rests, and begins again. So the
// opens show what a fault of the masters costs, and the writes show which tablets suffer.
type workload struct {
	workloadPlan
	system  *System
	client  *Client
	within  trace.Time     // the deadline of a write
	masters []trace.NodeID // that the client knows of; none: all
	threads []*workloadThread
	routine vocab.Workload
}

// workloadPlan holds the arguments of the command "workload".
type workloadPlan struct {
	table string
	rest  trace.Time // between the writes to one tablet
}

type workloadThread struct {
	operation uint64 // the number of its latest operation

	// The other fields are zero for the thread that opens the table.
	tableID   string
	number    int // of its tablet
	partition catalog.Location
	lastKey   int64
}

const (
	defaultWriteRest     = 250_000
	shortestWriteRest    = 10_000
	defaultWriteDeadline = 5_000_000
	openRest             = 1_000_000
)

func (s *System) workloadVerbs() []sim.Verb {
	if !s.options.whole() {
		return nil
	}
	start := sim.Verb{Name: "workload", Usage: "TABLE [every=DURATION]", Args: [2]int{1, 1},
		Help: "a client keeps writing rows to each tablet of a table, and keeps opening the table"}
	stop := sim.Verb{Name: "stop-workload", Help: "clients begin no further operations of their workloads", Do: s.stopWorkloads}
	return []sim.Verb{s.client(start, workloadOrder), stop}
}

func workloadOrder(a *arguments) (order, error) {
	plan := workloadPlan{table: a.words[0], rest: defaultWriteRest}
	if i := slices.IndexFunc(a.options, func(option [2]string) bool { return option[0] == "every" }); i >= 0 {
		text := a.options[i][1]
		rest, err := trace.ParseDuration(text)
		if err != nil || rest < shortestWriteRest {
			return order{}, fmt.Errorf("every: %q: want a duration of at least 10ms", text)
		}
		plan.rest = rest
		a.options = slices.Delete(a.options, i, i+1)
	}
	return a.order("", plan), nil
}

// startWorkload gives a client a workload, in place of any that it has.
func (s *System) startWorkload(c *Client, plan workloadPlan, given order, cause trace.EventID) error {
	if c.process.State() != trace.Running {
		return errors.New("the client is not running")
	}
	_, err := s.findTable(plan.table)
	if err != nil && !s.isBeingCreated(plan.table) {
		return err
	}
	c.stopWorkload()
	c.workload = &workload{
		workloadPlan: plan,
		system:       s,
		client:       c,
		within:       cmp.Or(given.within, defaultWriteDeadline),
		masters:      given.masters,
		threads:      []*workloadThread{{}},
		routine:      vocab.Workload{Since: c.process.Now()},
	}
	c.workload.run(0, cause)
	return nil
}

// HasWorkload reports whether any client runs a workload.
func (s *System) HasWorkload() bool {
	return slices.ContainsFunc(s.clients, func(c *Client) bool { return c.workload != nil })
}

func (s *System) stopWorkloads([]string, trace.EventID) error {
	if !s.HasWorkload() {
		return errors.New("no client has a workload")
	}
	for _, c := range s.clients {
		c.stopWorkload()
	}
	return nil
}

// stopWorkload lets the operations that are under way end by themselves.
func (c *Client) stopWorkload() {
	if c.workload == nil {
		return
	}
	for i := range c.workload.threads {
		c.process.Disarm(proc.Timer{Kind: restTimer, Arg: uint64(i)})
	}
	c.workload = nil
	c.record.Annotate(c.id, 0, vocab.WorkloadStopped{})
}

// run begins the next operation of a thread.
func (w *workload) run(index int, cause trace.EventID) {
	thread := w.threads[index]
	if thread.number == 0 {
		w.begin(thread, order{text: "open " + w.table, body: openTable{w.table}}, cause)
		w.addWriters(cause)
		return
	}
	// The thread ends with its tablet. It goes on if the masters have lost the catalog, since the tablet still serves.
	tablets := w.system.tabletsOf(thread.tableID)
	if thread.number <= len(tablets) && tablets[thread.number-1].State.Gone() {
		return
	}
	thread.lastKey = w.system.keys.newKeyIn(thread.partition, thread.lastKey)
	write := writeRowOrder(w.table, thread.tableID, thread.lastKey)
	write.within, write.tablet = w.within, thread.number
	w.begin(thread, write, cause)
}

func (w *workload) begin(thread *workloadThread, what order, cause trace.EventID) {
	what.timeOut, what.masters = true, w.masters
	what.routine = &w.routine
	w.client.begin(what, cause)
	thread.operation = w.client.numbers
}

// addWriters starts a thread for each tablet that has none yet. An application knows how its table is partitioned, so this
// asks no master. The client still has to find out where the tablets are.
func (w *workload) addWriters(cause trace.EventID) {
	table, err := w.system.findTable(w.table)
	if err != nil {
		return
	}
	for i, tablet := range w.system.tabletsOf(table.ID) {
		if slices.ContainsFunc(w.threads, func(t *workloadThread) bool { return t.partition.Tablet == tablet.ID }) {
			continue
		}
		w.threads = append(w.threads, &workloadThread{
			tableID:   table.ID,
			number:    i + 1,
			partition: catalog.Location{Tablet: tablet.ID, Range: tablet.Range, Bucket: tablet.Bucket, Buckets: table.Hash},
			lastKey:   tablet.Range.From,
		})
		if w.threads[len(w.threads)-1].hasKeys() {
			w.run(len(w.threads)-1, cause)
		}
	}
}

// hasKeys is false for a tablet whose range is so narrow that none of its keys falls into the tablet's bucket.
func (t *workloadThread) hasKeys() bool {
	for offset := range int64(max(1, t.partition.Buckets)) {
		if t.partition.Holds(t.partition.Range.From + offset) {
			return true
		}
	}
	return false
}

// ended is called after each of the client's operations. If a thread began the operation, that thread now rests.
func (w *workload) ended(o *operation) {
	index := slices.IndexFunc(w.threads, func(t *workloadThread) bool { return t.operation == o.number })
	if index < 0 {
		return
	}
	rest := w.rest
	if index == 0 {
		rest = openRest
	}
	process := w.client.process
	process.Arm(proc.Timer{Kind: restTimer, Arg: uint64(index)}, process.Local()+rest)
}
