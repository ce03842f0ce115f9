package vocab_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"tabletop/engine/trace/vocab"
)

func TestTheNameOfAReplicaIsOneArgument(t *testing.T) {
	assert.Equal(t, []string{"partition", "leader of orders #12", "M1"}, vocab.Arguments("partition  leader of\torders #12 M1"))
	for _, text := range []string{"lead of orders #1", "lead a of orders 1", "lead a of orders #0", "lead a of orders #-1"} {
		assert.Equal(t, strings.Fields(text), vocab.Arguments(text))
	}
}

func FuzzArguments(f *testing.F) {
	f.Add("crash ts-1 of orders #1 leader of of #2")
	f.Fuzz(func(t *testing.T, text string) {
		arguments := vocab.Arguments(text)
		assert.Equal(t, strings.Join(strings.Fields(text), " "), strings.Join(arguments, " "))
		for _, argument := range arguments {
			name, isReplica := vocab.ParseReplicaName(argument)
			assert.Equal(t, strings.Contains(argument, " "), isReplica)
			if isReplica {
				again, _ := vocab.ParseReplicaName(name.String())
				assert.Equal(t, name, again)
			}
		}
	})
}
