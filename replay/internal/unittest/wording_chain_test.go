package unittest

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"tabletop/replay/internal/read/wording"
)

// lostStream ends in parentheses that hold no error, so ChainEnd must return all of it.
const lostStream = "lost the TCP streaming connection with peer b2 (stream MsgApp v2 reader)"

var chains = map[string]string{
	"dial tcp: lookup etcd-2 on 192.0.2.53:53: no such host":                               "no such host",
	"Invalid argument: Failed to ping master at m:1: unable to find SASL plugin: GSSAPI":   "unable to find SASL plugin: GSSAPI",
	"failed to dial b2 on stream Message (dial tcp 192.0.2.2:2380: too many open files)":   "too many open files",
	"Network error: unable to resolve address for m: Name or service not known (error -2)": "Name or service not known (error -2)",

	lostStream:    lostStream,
	"unbalanced)": "unbalanced)",
	"":            "",
}

func TestChainEnd(t *testing.T) {
	for message, want := range chains {
		assert.Equal(t, want, wording.ChainEnd(message))
	}
}

func FuzzChainEnd(f *testing.F) {
	for message := range chains {
		f.Add(message)
	}
	f.Fuzz(func(t *testing.T, message string) { assert.Contains(t, message, wording.ChainEnd(message)) })
}
