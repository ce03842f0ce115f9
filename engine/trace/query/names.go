package query

import (
	"cmp"
	"slices"
	"strings"
)

// Names holds the display names that pictures use for a run's values and operations. They do not affect the run. A nil
// Names renames nothing.
type Names struct {
	Values map[string]string
	// Callers maps an operation to the name that the client has while it performs that operation.
	Callers map[string]string
	// Rows maps a key to the display name of its row. Columns holds the display name of a ring's only column, v.
	Rows, Columns map[string]string
}

// Row returns the display name of the row with a key.
func (n *Names) Row(key string) string {
	if n == nil || n.Rows[key] == "" {
		return "key " + key
	}
	return n.Rows[key]
}

// Column returns what the value of a row is called.
func (n *Names) Column() string {
	if n == nil {
		return "row"
	}
	return cmp.Or(n.Columns["v"], "row")
}

// Value returns what a value is called.
func (n *Names) Value(value string) string {
	if n == nil {
		return value
	}
	return cmp.Or(n.Values[value], value)
}

// InText replaces the values in an operation, a result or a message with their display names.
func (n *Names) InText(text string) string {
	if n == nil {
		return text
	}
	words := strings.Split(text, " ")
	for i, word := range words {
		words[i] = n.Value(word)
	}
	return strings.Join(words, " ")
}

// InRing returns a copy of a ring whose values are replaced with their display names.
func (n *Names) InRing(r Ring) Ring {
	if n == nil {
		return r
	}
	r.Nodes, r.Quorums = slices.Clone(r.Nodes), slices.Clone(r.Quorums)
	for i := range r.Nodes {
		node := &r.Nodes[i]
		node.Accepted.Value, node.Committed.Value = n.Value(node.Accepted.Value), n.Value(node.Committed.Value)
	}
	for i := range r.Quorums {
		r.Quorums[i].Value = n.Value(r.Quorums[i].Value)
	}
	return r
}

// Caller returns the display name of the client that performs an operation, or "" if the client keeps its own name.
func (n *Names) Caller(operation string) string {
	if n == nil {
		return ""
	}
	return n.Callers[operation]
}
