package protocol_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"tabletop/engine/protocol"
	"tabletop/engine/trace"
	"tabletop/scenes"
)

type silent struct{}

func (silent) Start(*protocol.Env)                     {}
func (silent) Request(*protocol.Env, protocol.Request) {}
func (silent) Receive(*protocol.Env, string, any)      {}
func (silent) Timer(*protocol.Env, string)             {}

func TestAnOperationNeedsANameOfItsOwn(t *testing.T) {
	const text = "-- scene --\nid test\ntitle Test\nsystem mine\n-- cluster --\nnodes A\nclients c\n" +
		"-- variants --\ndefault clean linearizable Test.\n-- script --\nwait 1s\n"
	parse := func(verb string) error {
		system := protocol.System(protocol.Spec{
			Name:       "mine",
			NewNode:    func() protocol.Node { return silent{} },
			Operations: []trace.OperationModel{{Verb: "get", Effect: trace.Reads}, {Verb: verb, Effect: trace.Deletes}},
		})
		_, err := scenes.ParseWith("test.scene", []byte(text), system)
		return err
	}
	require.NoError(t, parse("remove"))
	for _, verb := range []string{"drop", "annotate", "suspend", "get"} {
		require.ErrorContains(t, parse(verb), `operation "`+verb+`" has the name of another command`)
	}
}
