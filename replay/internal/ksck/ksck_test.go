package ksck_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/replay/internal/ksck"
)

const output = `Tablet Summary
Tablet 0123456789abcdef0123456789abcdef of table 'impala::shop.orders' is unavailable: 2 replica(s) not RUNNING
 Config source | Replicas | Current term
 master        | A B* C   | 7

Summary by table
  Name               | RF | Status      | Total Tablets | Healthy
---------------------+----+-------------+---------------+--------
 impala::shop.orders | 3  | UNAVAILABLE | 12            | 11

Tablet Replica Count Summary
 Minimum | 1 | 2 | 3
`

func TestRead(t *testing.T) {
	for _, ending := range []string{"\n", "\r\n"} {
		text := strings.ReplaceAll(output, "\n", ending)
		require.True(t, ksck.Begins([]byte(text)))
		r, err := ksck.Read(strings.NewReader(text))
		require.NoError(t, err)
		assert.Equal(t, map[string]string{"0123456789abcdef0123456789abcdef": "impala::shop.orders"}, r.Tables)
		assert.Equal(t, map[string]int{"impala::shop.orders": 12}, r.Sizes)
	}
}

func FuzzRead(f *testing.F) {
	f.Add(output)
	f.Add("Master Summary\n")
	f.Fuzz(func(t *testing.T, text string) {
		r, err := ksck.Read(strings.NewReader(text))
		if err != nil {
			return
		}
		require.NotZero(t, len(r.Tables)+len(r.Sizes))
		for id, table := range r.Tables {
			require.Contains(t, text, id)
			require.Contains(t, text, table)
		}
	})
}
