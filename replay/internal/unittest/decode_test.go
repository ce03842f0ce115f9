package unittest

import (
	"io"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/replay/decode"
)

func TestAByteOrderMarkChoosesTheEncodingAndIsRemoved(t *testing.T) {
	for file, want := range map[string]string{
		"": "", "a": "a", "Zoë \xff": "Zoë \xff", "\ufeffZoë": "Zoë",
		"\xff\xfeZ\x00\xeb\x00": "Zë", "\xfe\xff\x00Z\x00\xeb": "Zë", "\xff\xfeZ\x00\xeb": "Z\ufffd",
	} {
		assert.Equal(t, want, string(decode.Bytes([]byte(file))))
		streamed, err := io.ReadAll(decode.Reader(strings.NewReader(file)))
		require.NoError(t, err)
		assert.Equal(t, want, string(streamed))
	}
}
