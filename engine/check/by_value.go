package check

import (
	"cmp"
	"math"
	"slices"

	"tabletop/assets/sorting"
)

// This file decides most histories of plain writes and reads without a search. A client that does not wait for answers
// has dozens of requests open during an outage, and porcupine cannot try all of their orders.

// block is a write with the reads that returned its value. No other write can take effect between them.
type block struct {
	value                 string
	firstReturn, lastCall int64
}

// orderByValue returns whether a register's history is linearizable, or nil if that takes a search.
//
// One block must come before another if any of its actions returned before the other's last call. Unless two blocks
// must each come before the other, sorting by the sum of those two times gives a valid order.
func orderByValue(part []action) *bool {
	if slices.ContainsFunc(part, func(a action) bool { return !isPlain(a) }) {
		return nil
	}
	blocks := blocksOf(part)
	sorting.SortFunc(blocks, func(a, b block) int {
		return cmp.Compare(a.firstReturn+a.lastCall, b.firstReturn+b.lastCall)
	})
	latest := blocks[0]
	for _, b := range blocks[1:] {
		if b.firstReturn < latest.lastCall {
			return refute(part, latest.value, b.value)
		}
		if b.lastCall > latest.lastCall {
			latest = b
		}
	}
	return new(true)
}

func isPlain(a action) bool {
	isPutOrGet := a.family == values && (a.verb == "put" || a.verb == "get")
	return isPutOrGet && !a.nilRead && !a.version.known
}

// blocksOf assigns each read to the last write of its value that was called before the read returned. A read without
// such a write belongs to a block for the register's initial value. Times are limited to a range in which they can be added.
func blocksOf(part []action) (blocks []block) {
	const earliest, latest = math.MinInt64 / 2, math.MaxInt64 / 2
	writes := map[string][]int{} // the indexes in blocks of the writes of each value
	var calls []int64            // the call of each block's write
	begin := func(value string, call, ret int64) {
		writes[value], calls = append(writes[value], len(blocks)), append(calls, call)
		blocks = append(blocks, block{value: value, firstReturn: min(ret, latest), lastCall: call})
	}
	for _, a := range part {
		if a.verb == "put" {
			begin(a.value, a.call, a.ret)
		}
	}
	for _, a := range part {
		if a.verb != "get" {
			continue
		}
		source := -1
		for _, i := range writes[a.value] {
			if calls[i] <= a.ret && (source < 0 || calls[i] > calls[source]) {
				source = i
			}
		}
		if source < 0 {
			source = len(blocks)
			begin(a.value, earliest, earliest)
		}
		b := &blocks[source]
		b.firstReturn, b.lastCall = min(b.firstReturn, a.ret), max(b.lastCall, a.call)
	}
	return blocks
}

// refute returns false if the actions with two values are not linearizable by themselves, because the whole history
// then cannot be. Otherwise it returns nil: a value was written twice, and a read may belong to the other write.
func refute(part []action, one, other string) *bool {
	hasOtherValue := func(a action) bool { return a.value != one && a.value != other }
	if ok := search(slices.DeleteFunc(slices.Clone(part), hasOtherValue)); ok != nil && !*ok {
		return ok
	}
	return nil
}
