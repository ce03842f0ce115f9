package cure

import (
	"slices"
	"strings"

	"tabletop/incident/internal/format"
	"tabletop/incident/internal/recorded"
)

// Scope says which part of a large cluster or of a long incident is simulated. It is empty if everything is.
func Scope(in *recorded.Incident) string {
	var sentences []string
	if in.HasTablets() && in.Placement.Reduction() != "" {
		sentences = append(sentences, in.Placement.Reduction())
	}
	if !in.Recording.Uncut {
		sentences = append(sentences, "Long times in which nothing happened are cut short, so the simulated times may be too.")
	}
	if in.Recording.Repaired {
		sentences = append(sentences, "The simulation leaves out the forced repair of tablets.")
	}
	if slices.ContainsFunc(in.Causes, func(c recorded.Cause) bool { return c.Silent }) {
		sentences = append(sentences, "The logs do not show why a node fell silent. It is simulated as paused.")
	}
	return strings.Join(sentences, " ")
}

// Caveat returns a warning that the simulated figures come from made-up clients, with a description of those clients.
// It is empty if the scene repeats the recorded clients.
func Caveat(in *recorded.Incident) string {
	const counted = " A client counts as not served from a request that fails or takes over half a second, " +
		"until its next success."
	patience := format.Seconds(in.Patience)
	switch {
	case in.HasTablets() && in.TouchesMembers() && !in.Recording.History:
		return "The figures are those of an assumed client that keeps writing to every tablet and opening the tables. " +
			"It creates no table, so it does not notice a leading master that has lost its majority." + counted
	case in.HasTablets():
		return "The figures are those of an assumed client that keeps writing to every tablet." + counted
	case in.Recording.History:
		return ""
	case in.KeyValue:
		return "Without a client history, the figures are those of an assumed client at each member, which waits " +
			patience + " for an answer." + counted
	}
	return "Without a client history, the figures are those of two assumed clients. One keeps creating tables, and waits " +
		patience + " for each. The other keeps opening the newest, at the leader that it knows." + counted
}
