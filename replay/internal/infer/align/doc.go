// Package align is the fifth stage of an import. It estimates the nodes' clocks from pairs of lines of which one caused the other,
// corrects the facts, and tells later stages how far two times may be trusted.
//
// Each matched pair of lines bounds the offset between two clocks. Clocks that contradict no pair are not changed. The
// others get an offset, a drift of up to 500 ppm if needed, and an error bound. The ends of a connection are a coarse
// pair, ± 250 ms; Cassandra's logs have no others. A clock that was set gives a finding. Where it was set back by over
// a second, the order of a process's lines outranks their stamps.
package align
