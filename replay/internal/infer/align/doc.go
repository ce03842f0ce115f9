// Package align estimates the offsets between the nodes' clocks, corrects the times of the facts, and tells later
// stages how uncertain those times are.
//
// A message arrives after it was sent, so each matched pair of lines bounds the offset between two clocks. Clocks that
// contradict no pair are not changed. The others get an offset, a drift of up to 500 ppm if needed, and an error bound.
// The two lines about a new connection form a pair that is accurate only to 250 ms, and Cassandra's logs have no other
// pairs.
//
// A clock that was stepped is reported as a finding. Times that go back within one file are left as they were logged,
// because lines that were pasted out of order look the same.
package align
