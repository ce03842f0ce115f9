package vocab

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestTheNameOfAReplicaIsOneArgument(t *testing.T) {
	assert.Equal(t, []string{"partition", "leader of orders #12", "M1"}, Arguments("partition  leader of\torders #12 M1"))
	for _, text := range []string{"lead of orders #1", "lead a of orders 1", "lead a of orders #0", "lead a of orders #-1"} {
		assert.Equal(t, strings.Fields(text), Arguments(text))
	}
}

func FuzzArguments(f *testing.F) {
	f.Add("crash ts-1 of orders #1 leader of of #2")
	f.Fuzz(func(t *testing.T, text string) {
		arguments := Arguments(text)
		assert.Equal(t, strings.Join(strings.Fields(text), " "), strings.Join(arguments, " "))
		for _, argument := range arguments {
			name, isReplica := ParseReplicaName(argument)
			assert.Equal(t, strings.Contains(argument, " "), isReplica)
			if isReplica {
				again, _ := ParseReplicaName(name.String())
				assert.Equal(t, name, again)
			}
		}
	})
}
