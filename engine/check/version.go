package check

import (
	"cmp"
	"math"
	"slices"
	"strconv"
	"strings"

	"tabletop/assets/sorting"
)

// Saved traces contain versionMark, so it must not change.
const versionMark = " <version "

// WithVersion returns the result of a read, a write or a cas together with the version that the register had
// afterwards. Each write raises the version by one.
func WithVersion(result string, version int64) string {
	return result + versionMark + strconv.FormatInt(version, 10) + ">"
}

func cutVersion(result string) (string, version) {
	if i := strings.LastIndex(result, versionMark); i >= 0 && strings.HasSuffix(result, ">") {
		if n, err := strconv.ParseInt(result[i+len(versionMark):len(result)-1], 10, 64); err == nil {
			return result[:i], version{true, n}
		}
	}
	return result, version{}
}

// version counts the writes to a register. The zero value allows any count.
type version struct {
	known bool
	n     int64
}

func (v version) next() version {
	if v.known {
		v.n++
	}
	return v
}

// match combines the known version with the one that an answer reports. It returns the version known afterwards, and
// whether the two agree.
func (v version) match(reported version) (version, bool) {
	if !reported.known {
		return v, true
	}
	return reported, !v.known || v == reported
}

// versionSearch prunes the linearizability search of one register, using the version numbers in the answers. Without
// it, the search would try every subset of the unanswered writes at every step. With it, an unanswered write may
// produce a version only if no answered write produced that version, or if it is above all reported versions. A nil
// versionSearch prunes nothing.
type versionSearch struct {
	written map[int64]bool
	values  map[int64]string
	reads   map[int64]int
	highest int64
	// floors gives, for each operation, the highest version that was reported before the operation began.
	floors map[int]int64
	// reach limits the versions that an unanswered write may produce: at most this much above the write's entry in
	// floors.
	reach int64
}

// allows reports whether a write may lead from one state to the next.
func (s *versionSearch) allows(a *action, before, after registerState) bool {
	n := after.version.n
	switch {
	case s == nil || !before.version.known:
		return true
	case before.reads < s.reads[before.version.n]:
		// Some reads returned the old version and are not yet placed in the order. They must come before this write.
		return false
	case a.answer != unknown || n > s.highest:
		return true
	}
	value, seen := s.values[n]
	return !s.written[n] && (!seen || value == after.value) && n-s.floors[a.operation] <= s.reach
}

func (s *versionSearch) allReached(v version) bool { return s == nil || !v.known || v.n >= s.highest }

func hasVersion(a action) bool { return a.version.known }

// countsVersions reports whether the answers about a register report versions, and those versions can only increase. It
// is false if the register has an unchecked operation, which may have deleted the key and so reset the version.
func countsVersions(part []action) bool {
	return slices.ContainsFunc(part, hasVersion) && !slices.ContainsFunc(part, isAnyWrite)
}

// withFirstVersion makes a register's version start at 0, if some answer reports a version and the first action sets
// the initial value. Otherwise the version stays unknown, because counting writes would only add states to the search.
func withFirstVersion(part []action) []action {
	if isStart(part[0]) && slices.ContainsFunc(part, hasVersion) {
		part[0].version = version{known: true}
	}
	return part
}

// searchVersions reports whether a register's actions are linearizable, like search, but uses their reported versions
// to prune. Most unanswered writes take effect soon or never, so it first allows each only the next 16 versions. If
// that finds no valid order, it searches again without the limit.
func searchVersions(part []action) *bool {
	s := &versionSearch{written: map[int64]bool{}, values: map[int64]string{},
		reads: map[int64]int{}, floors: versionFloors(part)}
	part = slices.Clone(part)
	for i, a := range part {
		part[i].versions = s
		if a.answer == unknown || !a.version.known || isStart(a) {
			continue
		}
		agrees := s.add(a)
		if !agrees {
			return new(false)
		}
	}
	for _, s.reach = range []int64{16, math.MaxInt64} {
		if ok := searchUpTo(part, stepLimit(len(part))); ok != nil && (*ok || s.reach == math.MaxInt64) {
			return ok
		}
	}
	return nil
}

// add records an answered action, and reports whether its version and value agree with those recorded before.
func (s *versionSearch) add(a action) bool {
	holds := func(n int64, value string) bool {
		other, seen := s.values[n]
		s.values[n] = value
		return !seen || other == value
	}
	n, floor := a.version.n, s.floors[a.operation]
	s.highest = max(s.highest, n)
	if !mayWrite(a) {
		s.reads[n]++
		return n >= floor && (a.nilRead || holds(n, a.value))
	}
	twice := s.written[n]
	s.written[n] = true
	versionIsNew := !twice && n > floor
	return versionIsNew && holds(n, a.value) && (a.verb != "cas" || holds(n-1, a.expected))
}

func versionFloors(part []action) map[int]int64 {
	byCall := sorting.SortedFunc(slices.Values(part), func(a, b action) int { return cmp.Compare(a.call, b.call) })
	byReturn := sorting.SortedFunc(slices.Values(part), func(a, b action) int { return cmp.Compare(a.ret, b.ret) })
	floors, floor := map[int]int64{}, int64(0)
	for _, a := range byCall {
		for ; byReturn[0].ret < a.call && len(byReturn) > 1; byReturn = byReturn[1:] {
			floor = max(floor, byReturn[0].version.n)
		}
		floors[a.operation] = floor
	}
	return floors
}
