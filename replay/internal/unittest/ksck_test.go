package unittest

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/replay/internal/read/ksck"
)

const output = `Tablet Summary
Tablet 0123456789abcdef0123456789abcdef of table 'impala::shop.orders' is unavailable: 2 replica(s) not RUNNING
  aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa (192.0.2.1:7050): RUNNING [LEADER]
  bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb: TS unavailable
  cccccccccccccccccccccccccccccccc (192.0.2.3:7050): RUNNING [NONVOTER]
 Config source | Replicas | Current term
 master        | A B* C   | 7

Summary by table
  Name               | RF | Status      | Total Tablets | Healthy
---------------------+----+-------------+---------------+--------
 impala::shop.orders | 3  | UNAVAILABLE | 12            | 11

Tablet Replica Count Summary
 Minimum | 1 | 2 | 3
`

const asJSON = "W1229 05:01:00.000000 1 ksck.cc:1] a warning\n" + `{"tablet_summaries": [{
  "id": "0123456789abcdef0123456789abcdef", "table_name": "impala::shop.orders", "range_key_begin": "` + "\xff" + `",
  "replicas": [
    {"ts_uuid": "aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa", "is_voter": true},
    {"ts_uuid": "bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb", "is_voter": true},
    {"ts_uuid": "cccccccccccccccccccccccccccccccc", "is_voter": false}]}],
"table_summaries": [{"name": "impala::shop.orders", "total_tablets": 12}]}`

func TestDamagedJSONIsRefused(t *testing.T) {
	_, err := ksck.Read(strings.NewReader(asJSON[:200]))
	assert.ErrorContains(t, err, "this JSON of ksck is damaged")
}

func TestRead(t *testing.T) {
	for _, text := range []string{output, strings.ReplaceAll(output, "\n", "\r\n"), asJSON} {
		require.True(t, ksck.Begins([]byte(text)))
		r, err := ksck.Read(strings.NewReader(text))
		require.NoError(t, err)
		if text != asJSON {
			assert.Equal(t, "unavailable", r.Tablets[0].Health)
			assert.Equal(t, []string{strings.Repeat("b", 32)}, r.Tablets[0].Failing)
			r.Tablets[0].Health, r.Tablets[0].Failing = "", nil
		}
		assert.Equal(t, []ksck.Tablet{{
			ID:     "0123456789abcdef0123456789abcdef",
			Table:  "impala::shop.orders",
			Voters: []string{strings.Repeat("a", 32), strings.Repeat("b", 32)},
		}}, r.Tablets)
		assert.Equal(t, map[string]int{"impala::shop.orders": 12}, r.Sizes)
	}
}

func FuzzRead(f *testing.F) {
	f.Add(output)
	f.Add(asJSON)
	f.Add("Master Summary\n")
	f.Fuzz(func(t *testing.T, text string) {
		r, err := ksck.Read(strings.NewReader(text))
		if err != nil {
			return
		}
		require.NotZero(t, len(r.Tablets)+len(r.Sizes)+len(r.Unavailable))
		for table, size := range r.Sizes {
			require.LessOrEqual(t, len(table), 200)
			require.GreaterOrEqual(t, size, 0)
		}
	})
}
