package eventtext

import (
	"cmp"
	"slices"
	"strings"

	"tabletop/engine/trace"
	"tabletop/engine/trace/label"
	"tabletop/engine/trace/vocab"
	"tabletop/render/view/internal/frame/viewmodel"
	"tabletop/render/view/internal/parts/paint"
)

// Text returns the operation or the result in a client's event, shortened and with the scene's names for values. Text
// from imported logs is returned unchanged.
func Text(f *viewmodel.Frame, id trace.EventID) string {
	text := f.Trace().Text(f.Trace().Events[id].Text)
	if f.Logged {
		return text
	}
	return f.Focus.Names.InText(vocab.ShortResult(text))
}

// Operation returns what a client has asked for, with the names that the scene gives to values.
func Operation(f *viewmodel.Frame, invoke trace.EventID) label.Operation {
	return label.ParseOperation(Text(f, invoke))
}

// Caller returns a client's display name. A scene can give the client a different name depending on its current
// request.
func Caller(c *viewmodel.Client) string {
	t := c.Frame.Trace()
	if c.Invoke == trace.NoEvent {
		return Name(t, c.ID)
	}
	return cmp.Or(c.Frame.Focus.Names.Caller(t.Text(t.Events[c.Invoke].Text)), Name(t, c.ID))
}

// Says returns a short sentence that states a client's latest answer, such as "orders is created." It returns "" while
// the client is waiting.
func Says(c *viewmodel.Client) string {
	if c.Return == trace.NoEvent {
		return ""
	}
	f := c.Frame
	operation, result := Operation(f, c.Invoke), Text(f, c.Return)
	verb, table, what := operation.Verb, operation.Object, operation.Target()
	if told, ok := Conclusion(f.Traits, operation, result); ok {
		return told
	}
	switch traits := f.Traits; {
	case what == "" || !traits.Catalog && !traits.Ring && !f.Logged:
		// Show the plain result. The cases below word it in terms of tables and rows, which do not apply to this
		// request or system.
		return paint.Clip(result, 24)
	case result == vocab.ResultNotFound:
		return "No " + paint.Clip(table, 14) + " here."
	case result == vocab.ResultAlreadyPresent:
		return paint.Clip(what, 14) + " exists."
	case result == vocab.ResultTimedOut:
		return "No answer in time."
	case result == vocab.ResultTooFewServers:
		return "Too few servers."
	case result == vocab.ResultConfigurationError:
		return "No leader there."
	case result == vocab.ResultOK && verb == label.Create:
		return paint.Clip(what, 12) + " is created."
	case result == vocab.ResultOK && verb == label.Open:
		return "I have " + paint.Clip(what, 14) + "."
	case traits.Ballots && result == vocab.ResultNoRow:
		return "There is no row."
	case verb == label.AddMaster && result == vocab.ResultUnrecoverable:
		return paint.Clip(table, 12) + " cannot catch up."
	case traits.Ballots && refusedFor(result) != "":
		return "Refused: already " + paint.Clip(refusedFor(result), 8)
	case result == vocab.ResultOK && traits.Catalog && doneWords[verb] != "":
		return paint.Clip(table, 12) + " " + doneWords[verb] + "."
	case traits.Catalog && !f.Logged && Refusal(result) != "":
		why := Refusal(result)
		return strings.ToUpper(why[:1]) + why[1:] + "."
	}
	const most = 24
	isTooLong := len(verb)+len(": ")+len(result) > most
	isConditional := verb == label.Insert || verb == label.CompareAndSet
	// Leave out the operation, because the result matters more.
	if isTooLong || isConditional {
		return paint.Clip(result, most)
	}
	return string(verb) + ": " + result
}

// doneWords has, for each operation, the phrase that follows the name of the table or master when the operation
// succeeds.
var doneWords = map[label.Verb]string{
	label.Alter: "is altered", label.Rename: "is renamed", label.Delete: "is deleted", label.Write: "has the rows",
	label.AddMaster: "is added", label.RemoveMaster: "is removed",
}

// refusedFor returns the existing value that made a conditional write fail. It returns "" for any other result.
func refusedFor(result string) string {
	if _, refused := vocab.ParseNotApplied(result); !refused {
		return ""
	}
	_, row := vocab.CarriedValue(result)
	return row
}

// KeepsWorking is the label of a client that runs a workload, shown instead of each single answer. Unserved takes its
// place while the requests do not succeed.
const KeepsWorking = "keeps asking"

// Unserved is the label of a client whose workload's latest requests have not succeeded. It is empty for any other client.
func Unserved(c *viewmodel.Client) string {
	switch stuck, failed := c.Unserved(); {
	case failed > 0:
		return "requests fail"
	case stuck > 0:
		return trace.Counted(stuck, "request") + " stuck"
	}
	return ""
}

// OpensAreStuck is the label of a client whose workload gets no answer from the masters.
const OpensAreStuck = "opens stuck"

// Writers summarizes a client's continuous writes to tablets in two labels. The label progress is set if the writes to
// any tablet succeed. The label trouble says what the other writes are waiting for. Either may be empty.
func Writers(t *trace.Trace, writers []viewmodel.Writer) (progress, trouble string) {
	var stuck []viewmodel.Writer
	for _, w := range writers {
		if w.State == viewmodel.Writing {
			progress = "keeps writing"
		} else {
			stuck = append(stuck, w)
		}
	}
	differs := func(w viewmodel.Writer) bool {
		return w.State != stuck[0].State || w.State == viewmodel.Waiting && w.Server != stuck[0].Server
	}
	switch {
	case len(stuck) == 0:
		return progress, ""
	case slices.ContainsFunc(stuck, differs):
		return progress, trace.Counted(len(stuck), "write") + " stuck"
	case stuck[0].State == viewmodel.Waiting:
		return progress, "waits for " + Name(t, stuck[0].Server)
	}
	return progress, "seeks a leader"
}
