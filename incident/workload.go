package incident

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"tabletop/engine/trace"
)

// Workload is a client of etcd that puts and gets a key of its own at one member, again and again.
type Workload struct {
	At     string     // the member
	Every  trace.Time // the pause after each pair
	Stands int        // for so many recorded clients that waited at once
}

// The pause of a workload. A faster one shows nothing more, and slows each run.
const shortestPause, usualPause, longestPause = 100_000, 300_000, 5e6

// readWorkloads puts a client at each member that had one. Without a history each gets one, for a disk that is never written is never slow.
func (r *reader) readWorkloads() {
	asked, usual := map[string][]trace.Operation{}, map[trace.NodeID]trace.NodeID{}
	for i := range r.ops {
		o := &r.ops[i]
		o.Server = cmp.Or(o.Server, usual[o.Client]) // a run's trace has no server for a request that failed
		if usual[o.Client] = o.Server; o.Call >= r.window.from-reach && o.Call <= r.window.to {
			asked[r.names[o.Server]] = append(asked[r.names[o.Server]], *o)
		}
	}
	assumed := !slices.ContainsFunc(r.Members, func(m Node) bool { return len(asked[m.Name]) > 0 })
	for _, m := range r.Members {
		l, was := Workload{At: m.Name, Every: usualPause, Stands: 1}, ""
		if ops := asked[m.Name]; len(ops) > 0 {
			l.Stands, was = r.atOnce(ops), r.trace.Node(ops[0].Client).Name
			r.IDs[client+"-"+m.Name] = r.trace.Node(ops[0].Client).ID
			l.Every = min(max(pace(ops, l.Stands), shortestPause), longestPause)
		} else if !assumed {
			continue
		}
		if l.Stands > 1 {
			r.remark(Assumed, "that one client at a member stands for all that it had, so failed requests are counted for one")
		}
		r.Workloads, r.Clients = append(r.Workloads, l), append(r.Clients, Node{client + "-" + m.Name, was})
	}
	if assumed {
		r.remark(Assumed, "a client at each member, as the logs have none in that time")
		r.assumedClients = true
	} else {
		r.remark(Logged, "clients at "+trace.Counted(len(r.Workloads), "member")+", and their pace")
	}
	r.remark(Unmodelled, "the data: each client puts and gets a key of its own")
	r.readStaleReads()
}

// atOnce estimates how many clients used a member at the same time: those that it answered within its busiest election timeout.
func (r *reader) atOnce(ops []trace.Operation) int {
	most, slot, seen := 1, trace.Time(-1), map[trace.NodeID]bool{}
	for _, o := range ops {
		if at := o.Call / r.electionTimeout(); at != slot {
			slot = at
			clear(seen)
		}
		if !failed(o) {
			seen[o.Client] = true
			most = max(most, len(seen))
		}
	}
	return most
}

// pace is the usual time in which one of some clients makes two requests, 0 if they make too few to tell.
func pace(ops []trace.Operation, clients int) trace.Time {
	var gaps []trace.Time
	for i := 2 * clients; i < len(ops); i++ {
		gaps = append(gaps, ops[i].Call-ops[i-2*clients].Call)
	}
	return cmp.Or(median(gaps)/10_000*10_000, longestPause)
}

// readStaleReads adds the serializable reads that got a wrong answer, each with the write that it missed.
func (r *reader) readStaleReads() {
	r.Read = readIndex
	stale := slices.DeleteFunc(slices.Clone(r.ops), func(o trace.Operation) bool {
		return o.Call < r.window.from || o.Call > r.window.to || !r.misled(o) || !strings.HasSuffix(o.Op, " serializable") || r.names[o.Server] == ""
	})
	for i, o := range spread(stale, mostMisled) {
		if w := lastWrite(r.ops, o); w != nil && r.names[w.Server] != "" {
			r.Read = "local"
			key, by := fmt.Sprintf("stale-%d", i+1), r.Clients[0].Name
			r.Causes = append(r.Causes,
				Cause{At: max(w.Call, r.window.from), Verb: "put", Value: key, Nodes: []string{r.names[w.Server]}, Client: by, Source: Logged},
				Cause{At: o.Call, Verb: "get", Value: key, Nodes: []string{r.names[o.Server]}, Client: by, Source: Logged})
		}
	}
}

// workloads writes the lines that start the clients.
func (s *script) workloads() {
	for i := range s.Workloads {
		s.workload("", i, s.Workloads[i].At)
	}
}

func (s *script) workload(prefix string, i int, at string) {
	s.line("%sworkload key-%d every=%s at=%s by=%s within=%s", prefix, i+1, duration(s.Workloads[i].Every), at, s.Clients[i].Name, duration(s.Patience))
}

// request writes a single operation of a client of etcd.
func (s *script) request(c Cause) {
	options := fmt.Sprintf("at=%s by=%s within=%s", c.Nodes[0], c.Client, duration(s.Patience))
	if c.Verb == "put" {
		s.line("put %s 1 %s", c.Value, options)
		return
	}
	s.line("%sget %s serializable %s", s.allBut(readIndex), c.Value, options)
	s.line("[%s] get %s %s", readIndex, c.Value, options)
}

// refuge returns a member that no fault touches, empty if there is none.
func (in *Incident) refuge() string {
	for _, m := range in.Members {
		if !in.touched(m.Name) {
			return m.Name
		}
	}
	return ""
}

func (in *Incident) touched(member string) bool {
	return slices.ContainsFunc(in.Causes, func(c Cause) bool { return c.Client == "" && c.Verb != handOver && slices.Contains(c.Nodes, member) })
}

// moveAfter is how long clients take to notice that their member is of no use.
func (in *Incident) moveAfter() trace.Time { return min(in.Patience, 2e6) }

// moveClients has the clients of the members with a fault use another one, in the variant of that cure.
func (s *script) moveClients() {
	for i, l := range s.Workloads {
		if s.touched(l.At) {
			s.workload("["+otherMember+"] ", i, s.refuge())
		}
	}
}
