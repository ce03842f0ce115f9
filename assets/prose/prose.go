// Package prose joins words into the lists that sentences have.
package prose

import "strings"

// And joins items as in "A, B and C".
func And(items []string) string { return List(items, "and") }

// Or joins items as in "A, B or C".
func Or(items []string) string { return List(items, "or") }

// List joins items with commas, and puts a conjunction before the last.
func List(items []string, conjunction string) string { return join(items, " "+conjunction+" ") }

// Clauses joins clauses as in "A is down, and B leads".
func Clauses(clauses []string) string { return join(clauses, ", and ") }

func join(items []string, beforeLast string) string {
	last := len(items) - 1
	if last < 1 {
		return strings.Join(items, "")
	}
	return strings.Join(items[:last], ", ") + beforeLast + items[last]
}
