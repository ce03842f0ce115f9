package unittest

import (
	"testing"

	"github.com/stretchr/testify/require"

	"tabletop/engine/internal/kudu/wire"
)

func TestTabletsOfOneBeginningHaveLongerNames(t *testing.T) {
	n := wire.TabletNames{}
	require.Equal(t, "ab12", n.Of("ab12cd"))
	require.Equal(t, "ab123", n.Of("ab123d"))
	require.Equal(t, "ab12", n.Of("ab12cd"))
	require.Equal(t, "x", n.Of("x"))
	require.Equal(t, "6 tablets", n.List([]string{"1", "2", "3", "4", "5", "6"}))
}
