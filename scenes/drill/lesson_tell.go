package drill

import (
	"cmp"
	"fmt"
	"strings"

	"tabletop/assets/prose"
	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
)

// The indexes of the checks in the set Lessons. mastersStop is the first of three stops, one for each master.
const (
	requestStop = iota
	leadersStop
	mastersStop
	serversStop   = mastersStop + 3
	knowledgeStop = serversStop + 1
)

const countedWords = "in the 10 s before the request"

func (ev lessonEvidence) complaint() string {
	if ev.request.Verb == "alter" {
		return "alice says that her change to the table “orders” hangs. Why?"
	}
	return "bob says that the new table “invoices” was not there. Why?"
}

func (ev lessonEvidence) story() string {
	system := "a Kudu cluster"
	if ev.mapsLeaders {
		system = "a cluster of the early Kudu"
	}
	return "You look after " + system + ": the masters A, B and C, and three tablet servers. " + task
}

// stops returns one stop for each check. The stops come after the incident, each at a different time.
func (ev lessonEvidence) stops(t *trace.Trace) []Stop {
	const apart trace.Time = 1_000_000 // longer than the heartbeat interval
	all := []Stop{ev.requestStop(t), ev.leadersStop(t)}
	for _, traffic := range ev.masters {
		all = append(all, traffic.stop(t, countedWords))
	}
	all = append(all, ev.serversStop(t), ev.knowledgeStop(t), ev.writeStop(t))
	for i := range all {
		all[i].Event = t.At(ev.write.Return + trace.Time(i)*apart)
		all[i].Watch = "Next check: " + Lessons.CheckTitles()[i] + "."
	}
	return all
}

func (ev lessonEvidence) requestStop(t *trace.Trace) Stop {
	s := Stop{Note: "An alter goes from the leading master to the tablet's leader, which needs a majority of its replicas."}
	requests := []trace.Operation{ev.request}
	if ev.request.Verb != "alter" {
		s.Note = "A master answers such a question from its memory, if it believes that it leads."
		requests = []trace.Operation{ev.previous, ev.request}
	}
	var sentences []string
	for _, o := range requests {
		client := t.Node(o.Client).Name
		if failed(o) {
			sentences = append(sentences, fmt.Sprintf("%s waited %s for the %s to end, and gave up.", client, lasted(o), o.Verb))
			s.Subjects = append(s.Subjects, nodeSubject(o.Client, o.Verb+": not done in "+lasted(o)))
			continue
		}
		table, _, _ := strings.Cut(o.Target, " ")
		answer := cmp.Or(map[string]string{"OK": table + " exists", "NotFound": "no " + table}[o.Result], o.Result)
		sentences = append(sentences, fmt.Sprintf("%s told %s: “%s”.", t.Node(o.Server).Name, client, answer))
		s.Subjects = append(s.Subjects, nodeSubject(o.Server, "to "+client+": "+answer))
	}
	s.Caption = strings.Join(sentences, " Later ")
	return s
}

func (ev lessonEvidence) leadersStop(t *trace.Trace) Stop {
	s := Stop{Note: "A master that becomes leader has the catalog on its disk. The rest it must learn from reports."}
	var terms []string
	for i, e := range ev.elections {
		words := "led term %d"
		if i == len(ev.elections)-1 {
			words = "leads term %d"
		}
		terms = append(terms, fmt.Sprintf("%s in term %d", t.Node(e.Node).Name, e.Term))
		s.Subjects = append(s.Subjects, nodeSubject(e.Node, fmt.Sprintf(words, e.Term)))
	}
	s.Caption = "The masters elected " + strings.Join(terms, ", then ") + "."
	if len(terms) == 1 {
		s.Caption = t.Node(ev.leader()).Name + " has led the masters all the time."
	}
	return s
}

func (ev lessonEvidence) serversStop(t *trace.Trace) Stop {
	s := Stop{Note: "A tablet server that runs sends the leading master a heartbeat at least each second. Each holds a replica."}
	var heard []string
	for _, traffic := range ev.servers {
		flow := traffic.To[0]
		s.Subjects = append(s.Subjects, flow.arrow(traffic.Node))
		if flow.Read > 0 {
			heard = append(heard, t.Node(traffic.Node).Name)
		}
	}
	from := "only from " + prose.And(heard)
	switch len(heard) {
	case 0:
		from = "from no tablet server"
	case len(ev.servers):
		from = "from all three tablet servers"
	}
	s.Caption = fmt.Sprintf("The leader %s heard %s %s.", t.Node(ev.leader()).Name, from, countedWords)
	return s
}

func (ev lessonEvidence) knowledgeStop(t *trace.Trace) Stop {
	leader := ev.leader()
	name := t.Node(leader).Name
	if !ev.mapsLeaders {
		return Stop{
			Caption:  fmt.Sprintf("The leader %s has the tables %s in its memory.", name, prose.And(ev.tables)),
			Note:     "A leader loads the catalog from its disk, and then adds what it commits.",
			Subjects: []query.Subject{nodeSubject(leader, "memory: "+strings.Join(ev.tables, ", "))},
		}
	}
	disk, memory := cmp.Or(ev.tablet.Leader, "no server"), cmp.Or(ev.tablet.MappedLeader, "no server")
	return Stop{
		Caption: fmt.Sprintf("Who leads the tablet? The disk of %s names %s, and its memory names %s.", name, disk, memory),
		Note:    "To send an alter, the early Kudu looks for the leader only in the master's memory, which reports fill.",
		Subjects: []query.Subject{
			nodeSubject(leader, "disk: "+leads(ev.tablet.Leader)),
			nodeSubject(leader, "memory: "+leads(ev.tablet.MappedLeader)),
		},
	}
}

func leads(server string) string {
	if server == "" {
		return "names no server"
	}
	return server + " leads"
}

func (ev lessonEvidence) writeStop(t *trace.Trace) Stop {
	return Stop{
		Caption:  writeCaption(t, ev.write),
		Note:     "The client asks the leading master who leads the tablet of orders, and writes a row there.",
		Subjects: []query.Subject{nodeSubject(cmp.Or(ev.write.Server, ev.write.Client), "write: "+took(ev.write))},
	}
}
