package eventtext

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/label"
	"tabletop/engine/trace/vocab"
	"tabletop/render/view/internal/parts/paint"
)

// Conclusion returns a sentence that states the result of an operation on a key, such as "x = 1 is stored." It reports
// false if the system's traits do not declare the operation, or if the result is not one that such an operation
// normally has.
func Conclusion(traits *trace.Traits, o label.Operation, result string) (string, bool) {
	if why, isRefused := paint.MemberRefusals[result]; isRefused {
		return "Refused: " + why + ".", true
	}
	if o.Verb.ChangesMembers() {
		return changeOfMembers(o, result)
	}
	i := slices.IndexFunc(traits.Operations, func(m trace.OperationModel) bool { return m.Verb == string(o.Verb) })
	if i < 0 || o.Object == "" || slices.Contains(traits.Operations[i].Refusals, result) {
		return "", false
	}
	key, short := paint.Clip(o.Object, 10), func(value string) string { return paint.Clip(value, 10) }
	switch effect := traits.Operations[i].Effect; {
	case result == vocab.ResultTimedOut:
		return "No answer in time.", true
	case result == vocab.ResultUnavailable:
		return "No connection.", true
	case result == vocab.ResultNotFound:
		return "There is no " + key + ".", true
	case effect == trace.Reads:
		return key + " is " + short(result) + ".", true
	case effect == trace.Writes && result == vocab.ResultOK:
		return key + " = " + short(o.Value) + " is stored.", true
	case effect == trace.Deletes && result == vocab.ResultOK:
		return key + " is deleted.", true
	case effect == trace.Swaps && result == vocab.ResultApplied && len(o.Arguments) == 2:
		return key + " = " + short(o.Arguments[1]) + " is stored.", true
	case effect == trace.Swaps && result == vocab.ResultNotApplied:
		return key + " is not changed.", true
	}
	return "", false
}

func changeOfMembers(o label.Operation, result string) (string, bool) {
	switch {
	case result == vocab.ResultTimedOut && o.Verb == label.MemberRemove:
		return "Removing " + o.Object + " timed out.", true
	case result == vocab.ResultTimedOut && o.Verb == label.MemberPromote:
		return "Promoting " + o.Object + " timed out.", true
	case result == vocab.ResultTimedOut:
		return "Adding " + o.Object + " timed out.", true
	case result != vocab.ResultOK:
		return "", false
	case o.Verb == label.MemberRemove:
		return o.Object + " is removed.", true
	case o.AddsLearner():
		return o.Object + " is a learner.", true
	}
	return o.Object + " is a voter.", true
}
