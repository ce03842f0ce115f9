package check

import (
	"cmp"
	"math"
	"slices"
	"strconv"
	"strings"
)

// Saved traces hold versionMark, so it must not change.
const versionMark = " <version "

// WithVersion returns the result of a read, a write or a cas together with the version that the register had afterwards. Each write
// raises the version by one.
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

// match returns what is known once an answer has told a version, and whether both agree.
func (v version) match(told version) (version, bool) {
	if !told.known {
		return v, true
	}
	return told, !v.known || v == told
}

// versionSearch is what the answers say of a register's versions. It keeps the search from trying every subset of the unanswered
// writes at every step: until the highest version is reached, one is placed only where it fills a gap. Nil rules nothing out.
type versionSearch struct {
	written map[int64]bool
	values  map[int64]string
	reads   map[int64]int
	highest int64
	// floors are, by operation, the highest version that was told before it began.
	floors map[int]int64
	// reach is by how much a gap may lie above the floor of the write that fills it.
	reach int64
}

// allows reports whether a write may lead from one state to the next.
func (s *versionSearch) allows(a *action, before, after registerState) bool {
	n := after.version.n
	switch {
	case s == nil || !before.version.known:
		return true
	case before.reads < s.reads[before.version.n]:
		return false // the others could never be placed
	case a.answer != unknown || n > s.highest:
		return true
	}
	value, seen := s.values[n]
	return !s.written[n] && (!seen || value == after.value) && n-s.floors[a.operation] <= s.reach
}

func (s *versionSearch) allReached(v version) bool { return s == nil || !v.known || v.n >= s.highest }

func hasVersion(a action) bool { return a.version.known }

// countsVersions reports whether a partition has versions that only go up. An unchecked operation may have deleted the key.
func countsVersions(part []action) bool {
	return slices.ContainsFunc(part, hasVersion) && !slices.ContainsFunc(part, isAnyWrite)
}

// withFirstVersion has the start of a partition count from 0 if answers tell versions. In any other, counting writes would only
// multiply the states.
func withFirstVersion(part []action) []action {
	if isStart(part[0]) && slices.ContainsFunc(part, hasVersion) {
		part[0].version = version{known: true}
	}
	return part
}

// searchVersions is search for a partition that counts versions. Most unanswered writes take effect soon or never, so it tries that first.
func searchVersions(part []action) *bool {
	s := &versionSearch{written: map[int64]bool{}, values: map[int64]string{}, reads: map[int64]int{}, floors: versionFloors(part)}
	part = slices.Clone(part)
	for i, a := range part {
		part[i].versions = s
		if a.answer != unknown && a.version.known && !isStart(a) && !s.add(a) {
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

// add notes an answer, and reports whether it agrees with the others.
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
	return !twice && n > floor && holds(n, a.value) && (a.verb != "cas" || holds(n-1, a.expected))
}

func versionFloors(part []action) map[int]int64 {
	byCall := slices.SortedFunc(slices.Values(part), func(a, b action) int { return cmp.Compare(a.call, b.call) })
	byReturn := slices.SortedFunc(slices.Values(part), func(a, b action) int { return cmp.Compare(a.ret, b.ret) })
	floors, floor := map[int]int64{}, int64(0)
	for _, a := range byCall {
		for ; byReturn[0].ret < a.call && len(byReturn) > 1; byReturn = byReturn[1:] {
			floor = max(floor, byReturn[0].version.n)
		}
		floors[a.operation] = floor
	}
	return floors
}
