package kudu

import (
	"tabletop/engine/catalog"
	"tabletop/engine/sim"
)

// rowVerbs returns the requests of a client that keeps running, as an application's does, whatever the setting client is.
func (s *System) rowVerbs() []sim.Verb {
	if !s.options.whole() {
		return nil
	}
	one := [2]int{1, 1}
	write := sim.Verb{Name: "write-row", Usage: "TABLE", Args: one, Help: "a client that remembers locations writes one new row"}
	read := sim.Verb{Name: "read-rows", Usage: "TABLE", Args: one, Help: "a client that remembers locations counts the rows"}
	return []sim.Verb{
		s.client(write, func(a *arguments) (order, error) {
			what := writeRowOrder(a.words[0], "", s.keys.next)
			return a.order(what.text, what.body), nil
		}),
		s.client(read, func(a *arguments) (order, error) {
			rows := useRows{table: a.words[0], scan: true, remembers: true}
			return a.order("scan "+rows.table, rows), nil
		}),
	}
}

// writeRowOrder writes one row. With the table's id the write finds the table even after a rename, as one to an open table does.
func writeRowOrder(table, tableID string, key int64) order {
	rows := useRows{table: table, tableID: tableID, keys: []int64{key}, remembers: true}
	return order{text: "write " + table + " 1", body: rows}
}

// rowKeys are the keys that clients have been asked to write. A new row gets another key, so that rows can be counted.
type rowKeys struct {
	used map[int64]bool
	next int64 // above every used key
}

func (k *rowKeys) use(keys ...int64) {
	if k.used == nil {
		k.used = map[int64]bool{}
	}
	for _, key := range keys {
		k.used[key] = true
		k.next = max(k.next, key+1)
	}
}

// newKeyIn takes the first unused key of a tablet, from a given key on. If its range is full, it returns a used key.
func (k *rowKeys) newKeyIn(tablet catalog.Location, from int64) int64 {
	found := from
	for key := from; tablet.Range.All() || key < tablet.Range.To; key++ {
		if !tablet.Holds(key) {
			continue
		}
		found = key
		if !k.used[key] {
			break
		}
	}
	k.use(found)
	return found
}
