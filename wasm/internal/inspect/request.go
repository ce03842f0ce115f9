package inspect

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/engine/trace/label"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
)

// request is a client's operation, as far as it has progressed. This file builds every sentence that a learner reads
// about one.
type request struct {
	trace.Operation
	what label.Operation
	t    *trace.Trace
}

// requestAt returns the request that an event begins or ends, with only what is known at that event.
func requestAt(t *trace.Trace, id trace.EventID) request {
	e, invoke := t.Events[id], id
	if e.Kind == trace.Return {
		invoke = e.Cause
	}
	o := trace.ParseOperation(t.Text(t.Events[invoke].Text))
	o.Client, o.Invoke = e.Node, invoke
	if id != invoke {
		o.End, o.Server, o.Result = id, e.Peer, t.Text(e.Text)
	}
	return request{Operation: o, what: label.OperationOf(t, invoke), t: t}
}

// RequestSentence describes the request that an event begins or ends, and reports whether an alarm shows its answer to
// be wrong.
func RequestSentence(t *trace.Trace, id trace.EventID, alarms []check.Finding) (text string, wrong bool) {
	asked := requestAt(t, id)
	_, wrong = asked.contradicted(alarms)
	return asked.sentence(alarms), wrong
}

// RetrySentence describes an open request that the client has sent again, to another server.
func RetrySentence(t *trace.Trace, invoke trace.EventID, server trace.NodeID) string {
	r := requestAt(t, invoke)
	return fmt.Sprintf("%s now asks %s %s, and waits.", nameOf(t, r.Client), nameOf(t, server), r.wording().goal())
}

// AnswerSubject returns the place in a client's card that shows how a request has ended, and the words of
// RequestSentence that say the same. The event is the request's Return.
func AnswerSubject(t *trace.Trace, id trace.EventID) (subject query.Subject, phrase string) {
	r := requestAt(t, id)
	subject = query.Subject{Kind: query.AnswerSubject, Node: r.Client, Event: trace.NoEvent}
	w := r.wording()
	sentence := r.sentence(nil)
	// Each of these can word the outcome. Return the first one that the sentence contains.
	for _, phrase := range []string{r.failedStep(), r.failure(w), r.claim(), w.done, "got it"} {
		if phrase != "" && strings.Contains(sentence, phrase) {
			return subject, phrase
		}
	}
	return subject, ""
}

// Alarm describes one of a run's alarms, and returns the event that shows it.
func Alarm(t *trace.Trace, f check.Finding, alarms []check.Finding) (trace.EventID, string) {
	answers := answersIn(t, f)
	if len(answers) == 0 {
		return f.Events[len(f.Events)-1], check.Caption(f.Kind, f.Text)
	}
	wrong := answers[len(answers)-1]
	return wrong, requestAt(t, wrong).sentence(alarms)
}

// sentence says who asked whom for what, and how the request ended. For a wrong answer it also names the contradicting
// answer from the findings.
func (r request) sentence(findings []check.Finding) string {
	client, w := nameOf(r.t, r.Client), r.wording()
	if r.Open() && r.usesRows() { // Name no server, because the client asks a different one at each step.
		return fmt.Sprintf("%s wants %s, and waits.", client, w.goal())
	}
	if step := r.failedStep(); step != "" {
		return fmt.Sprintf("%s wanted %s, but %s.", client, w.goal(), step)
	}
	if r.Open() {
		return fmt.Sprintf("%s asks %s %s, and waits.", client, r.asked(), w.goal())
	}
	begun := fmt.Sprintf("%s asked %s %s", client, r.asked(), w.goal())
	if failure := r.failure(w); failure != "" {
		return begun + ", but " + failure + "." + r.differenceFromKudu()
	}
	other, wrong := r.contradicted(findings)
	switch {
	case r.what.Verb == label.List:
		return begun + ", and got it."
	case !wrong && w.done != "" && r.succeeded() && r.askedNoMaster():
		return begun + ", and " + w.done + ". It needed no master: it already knew where the tablets are."
	case !wrong && w.done != "" && r.succeeded():
		return begun + ", and " + w.done + "."
	case r.metOwnChange():
		return fmt.Sprintf("%s, and was told that %s: its first attempt survived, but was never confirmed.", begun, r.claim())
	case !wrong:
		return fmt.Sprintf("%s, and was told that %s.", begun, r.claim())
	case other.End < r.Invoke:
		return fmt.Sprintf("%s, and was told that %s, which is wrong: %s had already said that %s.",
			begun, r.claim(), other.asked(), other.claim())
	}
	return fmt.Sprintf("%s, and was told that %s, which cannot be: %s has just said that %s.",
		begun, r.claim(), other.asked(), other.claim())
}

// differenceFromKudu returns a further sentence if the request timed out only because the model runs etcd's raft. There a
// removal needs a majority of the old voters, whereas Kudu counts only those that remain.
func (r request) differenceFromKudu() string {
	if r.what.Verb != label.RemoveMaster {
		return ""
	}
	if step, _ := query.UnfinishedStep(r.t, r.End); step != vocab.AskingMaster {
		return ""
	}
	cursor := r.t.Cursor()
	cursor.Seek(r.End)
	if len(new(query.Index).At(cursor).LatestConfig(r.t.MainGroup()).Voters) != 2 {
		return ""
	}
	return " Unlike this model, real Kudu can remove the dead follower of two masters."
}

func (r request) usesRows() bool {
	return vocab.TraitsOf(r.t).Catalog && (r.what.Verb == label.Write || r.what.Verb == label.Scan)
}

// askedNoMaster reports whether a request for rows has ended without a message to any master.
func (r request) askedNoMaster() bool {
	toMaster := func(e trace.Event) bool {
		return e.Node == r.Client && e.Kind == trace.Request && e.Peer != 0 && r.t.Node(e.Peer).Kind == trace.Master
	}
	isSimulated := !r.t.Header.Origin.Known // Logs do not record every message.
	return isSimulated && r.usesRows() && !slices.ContainsFunc(r.t.Events[r.Invoke:r.End], toMaster)
}

// failedStep says at which step a request for rows timed out. It is empty for any other request.
func (r request) failedStep() string {
	if r.Open() || !r.usesRows() {
		return ""
	}
	step, tablet := query.UnfinishedStep(r.t, r.End)
	switch {
	case step == vocab.FindingMaster:
		return "found no leading master to ask where the tablets are"
	case step == vocab.AskingMaster:
		return "the master did not say in time where the tablets are"
	case step == vocab.AskingTablet && r.what.Verb == label.Write:
		return fmt.Sprintf("tablet %d did not confirm it in time, so it may or may not have happened", tablet.Number)
	case step == vocab.AskingTablet:
		return fmt.Sprintf("tablet %d did not answer in time", tablet.Number)
	}
	return ""
}

// contradicted returns the request whose answer cannot be true together with this one's.
func (r request) contradicted(findings []check.Finding) (request, bool) {
	for _, f := range findings {
		if answers := answersIn(r.t, f); len(answers) > 1 && answers[len(answers)-1] == r.End {
			return requestAt(r.t, answers[0]), true
		}
	}
	return request{}, false
}

// answersIn returns the answers that contradict each other in a finding, the wrong one last.
func answersIn(t *trace.Trace, f check.Finding) []trace.EventID {
	if !check.Contradicts(f.Kind) {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(f.Events), func(e trace.EventID) bool { return t.Events[e].Kind != trace.Return })
}

// asked names the server that answered, or else the servers that the client contacted first. It ignores retries, which
// would change the sentence while the learner reads it.
func (r request) asked() string {
	// A scan is answered by several tablet servers, each of which has only some of the rows.
	answeredInPart := r.Server != 0 && r.what.Verb == label.Scan && r.t.Node(r.Server).Kind == trace.TabletServer
	if r.Server != 0 && !answeredInPart {
		return nameOf(r.t, r.Server)
	}
	var peers []trace.NodeID
	for _, e := range r.t.Events[r.Invoke+1:] {
		if e.At != r.t.TimeOf(r.Invoke) || e.Kind == trace.Invoke {
			break
		}
		if e.Node == r.Client && e.Kind == trace.Request && !slices.Contains(peers, e.Peer) {
			peers = append(peers, e.Peer)
		}
	}
	switch {
	case r.usesRows(): // A master only says where the rows are.
		return "the tablet servers"
	case len(peers) == 1:
		return nameOf(r.t, peers[0])
	case vocab.TraitsOf(r.t).Catalog:
		return allMasters
	}
	return wholeCluster
}

const allMasters, wholeCluster = "the masters", "the cluster"

// AsPlainRaft rewords a sentence about a request for a scene in which Kudu's masters are a plain Raft group.
func AsPlainRaft(sentence string) string {
	return strings.ReplaceAll(sentence, allMasters, wholeCluster)
}

// wording holds the parts of a sentence that depend on the request's verb. Either order or question is set.
type wording struct {
	object   string // the key or table that the request is about
	order    string // the request as an imperative, such as "create orders"
	question string // the words that follow "asks A" if there is no order, such as "whether orders exists"
	done     string // the words for a successful change; empty for a request that changes nothing
	fact     string // what a successful answer claims, as a clause that can stand alone
}

// goal returns the words that follow "asks A".
func (w wording) goal() string {
	if w.order != "" {
		return "to " + w.order
	}
	return w.question
}

func (r request) wording() wording {
	const stored = "it is stored"
	arguments := append(slices.Clone(r.what.Arguments), "", "") // A history may lack some arguments.
	object := r.what.Object
	if vocab.TraitsOf(r.t).Ring { // A ring's keys are bare numbers.
		object = "key " + object
	}
	order := func(order, done, fact string) wording {
		return wording{object: object, order: order, done: done, fact: fact}
	}
	question := func(question, fact string) wording { return wording{object: object, question: question, fact: fact} }
	switch r.what.Verb {
	case label.Create:
		return order("create "+object, stored, object+" is created")
	case label.Open:
		return question("whether "+object+" exists", object+" exists")
	case label.Delete:
		return order("delete "+object, "it is deleted", object+" is deleted")
	case label.Rename:
		return order("rename "+object+" to "+arguments[0], "the new name is stored", object+" is renamed to "+arguments[0])
	case label.Alter:
		return order("change "+object, "the change is stored", object+" is changed")
	case label.IsCreated, label.IsAltered:
		return order("say when "+object+" is ready", "", object+" is ready")
	case label.Write:
		n, _ := r.what.RowsWritten() // The verb is Write, so the count is valid.
		return order("write "+trace.Counted(n, "row")+" to "+object, "the write is stored", "the write is stored")
	case label.Scan:
		n, _ := label.ParseRowCount(r.Result) // The count is shown only if the result has one.
		return order("count the rows of "+object, "", object+" has "+trace.Counted(int(n), "row"))
	case label.List:
		return question("for a list of the "+cmp.Or(object, "tables"), "it has the list")
	case label.AddMaster:
		return order("add "+object+" as a master", "it is added", object+" is added")
	case label.RemoveMaster:
		return order("remove the master "+object, "it is removed", object+" is removed")
	case label.MemberAdd:
		if r.what.AddsLearner() {
			return order("add "+object+" as a learner", "it is added", object+" is added")
		}
		return order("add "+object+" as a voter", "it is added", object+" is added")
	case label.MemberPromote:
		return order("promote "+object, "it is a voter now", object+" is promoted")
	case label.MemberRemove:
		return order("remove "+object, "it is removed", object+" is removed")
	case label.Get, label.Read:
		if arguments[0] != "" {
			return question("for its own copy of "+object, object+" is "+r.Result)
		}
		return question("for "+object, object+" is "+r.Result)
	case label.Put:
		value := cmp.Or(r.Value, arguments[0]) // A ring's client writes the value without an equals sign.
		return order("set "+object+" to "+value, stored, object+" is set to "+value)
	case label.Insert:
		value := arguments[0]
		return order("set "+object+" to "+value+" if it is empty", stored, object+" was empty and is now "+value)
	case label.CompareAndSet:
		old, value := arguments[0], arguments[1]
		if old == vocab.ResultNotFound {
			old = "empty"
		}
		return order("set "+object+" to "+value+" if it is "+old, stored, object+" was "+old+" and is now "+value)
	}
	return wording{object: object, question: "for “" + r.Op + "”", done: "it is done", fact: "it is done"}
}

// gone is the result that a Kudu client reports for a change that succeeded on a table which has since been deleted.
const gone = "Gone"

func (r request) succeeded() bool {
	return r.Result == vocab.ResultOK || r.Result == vocab.ResultApplied || r.Result == gone
}

// claim returns what an answer says about the data, or "" if it says nothing.
func (r request) claim() string {
	w := r.wording()
	_, countsRows := label.ParseRowCount(r.Result)
	row, otherRow := vocab.ParseNotApplied(r.Result)
	switch {
	case vocab.IsMemberRefusal(r.Result):
	case r.Result == vocab.ResultNotFound, r.Result == vocab.ResultNoRow, row == vocab.ResultNoRow:
		return "there is no " + w.object
	case r.Result == vocab.ResultAlreadyPresent && r.what.Verb == label.Rename:
		return "the new name is taken"
	case r.Result == vocab.ResultAlreadyPresent && r.what.Verb == label.Alter:
		return w.object + " has that already"
	case r.Result == vocab.ResultAlreadyPresent:
		return w.object + " exists already"
	case otherRow:
		return w.object + " is " + row + " and stays so"
	case r.Result == vocab.ResultNotApplied:
		return w.object + " is something else and stays so"
	case r.succeeded(), r.what.Verb == label.Get, r.what.Verb == label.Read,
		r.what.Verb == label.Scan && countsRows,
		r.what.Verb == label.List && r.Server != 0:
		return w.fact
	}
	return ""
}

// MayHaveHappened ends the sentence about a write whose client cannot know whether it has taken effect.
const MayHaveHappened = ", so it may or may not have happened"

// failure says why a request has no answer about the data, or "" if it has one.
func (r request) failure(w wording) string {
	open := ""
	if w.done != "" {
		open = MayHaveHappened
	}
	exception, failed := vocab.ParseException(r.Result)
	timeouts := []vocab.Exception{vocab.CASWriteTimeout, vocab.WriteTimeout, vocab.ReadTimeout}
	switch {
	case slices.Contains(timeouts, exception): // Contention is reported as a timeout too, after milliseconds.
		return "was told of a timeout" + open
	case r.Result == vocab.ResultTimedOut:
		return "no answer came in time" + open
	case exception == vocab.Unavailable:
		return "was refused: " + r.asked() + " believes that too few of the key's replicas are up"
	case exception == vocab.NoHost:
		return "could not connect"
	case r.Server == 0 && (failed || r.Result == vocab.ResultUnavailable):
		return "the connection failed" + open
	case failed, r.Result == vocab.ResultUnavailable:
		return "it could not be finished" + open
	case r.claim() != "":
		return ""
	case vocab.IsMemberRefusal(r.Result):
		return "it was refused: " + r.memberRefusal() + " (“" + r.Result + "”)"
	}
	return "it was refused" + refusals[r.Result]
}

// memberRefusal says in plain words why etcd has refused a request.
func (r request) memberRefusal() string {
	switch r.Result {
	case vocab.ResultUnhealthy:
		return "too few voters have been connected for the last 5 s to make a majority after such a change"
	case vocab.ResultNotEnoughStarted:
		return "after that, too few voters would ever have started to make a majority"
	case vocab.ResultAddressInUse:
		return r.what.Object + " is a member already"
	case vocab.ResultNoSuchMember:
		return r.what.Object + " is not a member"
	case vocab.ResultNotLearner:
		return r.what.Object + " is a voter already"
	case vocab.ResultLearnerBehind:
		return r.what.Object + " has not caught up"
	case vocab.ResultTooManyLearners:
		return "there can be only one learner at a time"
	}
	return "a learner answers only local reads"
}

// refusals has the reasons for the refusals that the buttons and menus can lead to.
var refusals = map[string]string{
	vocab.ResultDropped:            ": the leader is handing over",
	vocab.ResultConfigurationError: ": no node that the client asked is the leader",
	vocab.ResultTooFewServers:      ": the master knows too few live tablet servers",
	"EVEN_REPLICATION_FACTOR":      ": the number of replicas must be odd",
	"TOO_MANY_TABLETS":             ": that would be too many tablets",
	"NotSupported":                 ": this version cannot do that",
}
