package unittest

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"tabletop/replay/internal/read/wording"
)

func TestTheVersionIsFoundBetweenBlanksAndEmptyLines(t *testing.T) {
	for _, below := range []string{
		"--a=1\nMaster server version:\nkudu 1.17.1\n",
		" --a=1\n Master server version:\n kudu 1.17.1\n",
		"--a=1  \r\nMaster server version:  \r\n\nkudu 1.17.1  \r\n",
	} {
		assert.Equal(t, []string{"Master server version:", "kudu 1.17.1"}, wording.Version([]byte(below)), below)
	}
}
