package recorded

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"tabletop/assets/sorting"
	"tabletop/engine/check"
	"tabletop/engine/trace"
)

// These are the names of the clients in a scene of Kudu. The client "connected" keeps its connection to the leader that
// it knows. The client "writer" writes rows when "client" is busy with recorded requests.
const firstClient, connected, writer = "client", "connected", "writer"

// asker is the client that repeats a request whose wrong answer a log quotes. The writer creates its table.
const asker = "asker"

// FirstTable is the table that a Kudu scene creates before the first fault. The scene plays each recorded read as
// opening a table. That is FirstTable, unless the scene also plays the write that the read should see.
const FirstTable = "table-0"

const (
	longestPatience = 10e6
	mostWrongReads  = 6 // the most reads with a wrong answer that a scene repeats
	// mostOthers limits the other operations that a scene repeats. The reads with a wrong answer and the writes that
	// they missed do not count towards it.
	mostOthers = 12
)

// gotWrongAnswer reports whether an operation got a wrong answer.
func (r *reader) gotWrongAnswer(o trace.Operation) bool {
	return !o.Open() && r.wrong[o.End]
}

func keyOf(o trace.Operation) string {
	key, _, _ := strings.Cut(o.Target, " ")
	return key
}

// readOperations translates the recorded operations into operations of Kudu. Each write creates a table, and each read
// opens the table of the last write to its key. So a read that missed an acknowledged write is a wrong answer in the
// scene too, whatever data the real system stored.
func (r *reader) readOperations() {
	within := slices.DeleteFunc(slices.Clone(r.ops), func(o trace.Operation) bool {
		return o.Call < r.window.from || o.Call > r.window.to
	})
	// The scene plays recorded requests as requests to the masters. It leaves them out if the incident affects only
	// tablets, because they would show nothing.
	hasRequests := len(within) > 0 && r.Leader != "" && (!r.HasTablets() || r.TouchesMembers())
	r.Clients = []Node{{Name: firstClient}}
	if hasRequests || !r.HasTablets() {
		r.Clients = append(r.Clients, Node{Name: connected})
	}
	if hasRequests && r.HasTablets() {
		r.Clients = append(r.Clients, Node{Name: writer})
	}
	if !hasRequests {
		r.assumedClients = true
		r.remark(Assumed, "all client operations, as the logs have none in that time")
		return
	}
	kept, tables := r.chooseOperations(within), map[trace.EventID]string{}
	for i, o := range kept {
		c := Cause{At: max(o.Call, r.window.from), Verb: "open-table", Value: FirstTable, Client: firstClient, Source: Logged}
		if w := lastWrite(kept[:i], o); !o.Reads() && !r.gotWrongAnswer(o) {
			c.Verb, c.Value = "create-table", fmt.Sprintf("table-%d", len(tables)+1)
			tables[o.Invoke] = c.Value
		} else if w != nil && tables[w.Invoke] != "" {
			c.Value = tables[w.Invoke]
		}
		if r.gotWrongAnswer(o) {
			c.Client = connected
			r.connectBefore(connected, o.Call)
		}
		if by := &r.Clients[slices.IndexFunc(r.Clients, func(n Node) bool { return n.Name == c.Client })]; by.Was == "" {
			by.Was, r.IDs[by.Name] = r.trace.Node(o.Client).Name, r.trace.Node(o.Client).ID
		}
		r.Causes = append(r.Causes, c)
	}
	r.remark(Logged, fmt.Sprintf("%s in that time, of which the scene has %d",
		trace.Counted(len(within), "client operation"), min(len(kept), len(within))))
	r.remark(Unmodelled,
		"the data: a write is played as the creation of a table, and a read as opening the table of the write before it")
}

// readQuotedAnswer adds the requests behind a wrong answer that a log quotes, if there is no client history to repeat.
// The assumed clients cannot get that answer: they are still waiting for the old leader when the table is created.
//
// It adds them only if two masters claimed to lead at that time. Otherwise nothing says that the old leader answered.
func (r *reader) readQuotedAnswer(answer check.Finding) {
	const table, moment, toCreate = "missed", 1000, 250_000
	elected := Never
	for _, e := range r.Elections {
		if e.At < answer.From {
			elected = e.At
		}
	}
	isOfOldLeader := answer.Kind == check.NotFoundAfterCreate && answer.Beside && elected != Never
	if !r.assumedClients || r.HasTablets() || !isOfOldLeader {
		return
	}
	// The log dates only the answer. If the old leader had just woken, the request may have been waiting for it.
	asked := answer.From
	for _, c := range r.Causes {
		if c.Verb == "resume" && c.At <= answer.From && c.At > max(elected+moment, answer.From-r.Heartbeat) {
			asked = min(asked, c.At-moment)
		}
	}
	// The table is created late, because the simulated election may end later than the real one did.
	created := max(elected, asked-toCreate)
	r.Clients = append(r.Clients, Node{Name: writer}, Node{Name: asker})
	r.connectBefore(asker, asked)
	r.Causes = append(r.Causes,
		Cause{At: created, Verb: "create-table", Value: table, Client: writer, Source: Assumed},
		Cause{At: asked, Verb: "open-table", Value: table, Client: asker, Source: Assumed})
	r.remark(Logged, "a client's answer that a table does not exist")
	r.remark(Assumed, "that the new leader created this table shortly before")
}

// lastWrite returns the last write to an operation's key that was acknowledged before it began.
func lastWrite(before []trace.Operation, o trace.Operation) *trace.Operation {
	for i, w := range slices.Backward(before) {
		if !w.Reads() && !w.Open() && w.Return <= o.Call && keyOf(w) == keyOf(o) {
			return &before[i]
		}
	}
	return nil
}

// chooseOperations selects the operations that the scene repeats, in their original order. These are some reads with
// wrong answers, the writes that those reads missed, and a few others spread over the window.
func (r *reader) chooseOperations(within []trace.Operation) []trace.Operation {
	wrong := slices.DeleteFunc(slices.Clone(within), func(o trace.Operation) bool { return !r.gotWrongAnswer(o) })
	kept := spread(wrong, mostWrongReads)
	for _, o := range slices.Clone(kept) {
		if w := lastWrite(r.ops, o); w != nil {
			kept = append(kept, *w)
		}
	}
	for _, o := range spread(within, mostOthers) {
		// Skip an operation that repeats another at almost the same time. It adds nothing, and slows the check.
		isRepeated := func(k trace.Operation) bool { return k.Op == o.Op && max(k.Call-o.Call, o.Call-k.Call) < 100_000 }
		if !slices.ContainsFunc(kept, isRepeated) {
			kept = append(kept, o)
		}
	}
	sorting.SortFunc(kept, func(a, b trace.Operation) int { return cmp.Compare(a.Invoke, b.Invoke) })
	return slices.CompactFunc(kept, func(a, b trace.Operation) bool { return a.Invoke == b.Invoke })
}

func spread(all []trace.Operation, most int) (some []trace.Operation) {
	n := min(len(all), most)
	for i := range n {
		some = append(some, all[i*len(all)/n])
	}
	return some
}

// connectBefore makes sure that a client still has the old leader cached at the given time. For that it adds a read by
// this client, shortly before the fault that hit the most recently replaced leader.
func (r *reader) connectBefore(client string, at trace.Time) {
	const ahead = 300_000
	replaced := r.window.from
	for _, e := range r.Elections {
		if e.At <= at {
			replaced = e.At
		}
	}
	read := Cause{At: r.window.from - ahead, Verb: "open-table", Value: FirstTable, Client: client, Source: Assumed}
	for _, c := range r.Causes {
		if c.HitsLeader() && c.At < replaced {
			read.At = c.At - ahead
		}
	}
	if !slices.ContainsFunc(r.Causes, func(c Cause) bool { return c.Client == client && c.At == read.At }) {
		r.Causes = append(r.Causes, read)
	}
	r.remark(Assumed, "that the client named "+client+" still talks to the old leader, "+
		"for which the scene has it read once before the fault")
}

// HitsLeader reports whether the cause is a fault that hits the current leader.
func (c Cause) HitsLeader() bool {
	return c.Client == "" && !Undoes(c.Verb) && c.Verb != HandOver && slices.Contains(c.Nodes, c.Leads)
}
