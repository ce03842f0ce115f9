package unittest

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"tabletop/engine/trace"
	"tabletop/engine/trace/label"
	"tabletop/engine/trace/vocab"
	"tabletop/render/view/internal/text/eventtext"
)

func TestConclusion(t *testing.T) {
	traits := &trace.Traits{Operations: []trace.OperationModel{
		{Verb: "get", Effect: trace.Reads, Refusals: []string{"busy"}},
		{Verb: "put", Effect: trace.Writes},
		{Verb: "delete", Effect: trace.Deletes},
	}}
	for _, c := range []struct{ verb, result, want string }{
		{"get", "7", "x is 7."},
		{"get", vocab.ResultNotFound, "There is no x."},
		{"get", vocab.ResultTimedOut, "No answer in time."},
		{"get", "busy", ""}, // A declared refusal is not a value.
		{"put", vocab.ResultOK, "x = 1 is stored."},
		{"put", "some error", ""},
		{"delete", vocab.ResultOK, "x is deleted."},
		{"undeclared", vocab.ResultOK, ""},
	} {
		got, ok := eventtext.Conclusion(traits, label.Operation{Verb: label.Verb(c.verb), Object: "x", Value: "1"}, c.result)
		assert.Equal(t, c.want, got, c)
		assert.Equal(t, c.want != "", ok, c)
	}
}
