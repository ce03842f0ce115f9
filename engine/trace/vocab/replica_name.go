package vocab

import (
	"strconv"
	"strings"
)

// ReplicaName is how commands and conditions name one replica of a tablet: "ts-1 of orders #2", "leader of orders #2".
type ReplicaName struct {
	Node   string     // Node is the server's id, or a role in the tablet.
	Tablet TabletName // Tablet has only its table and its number set.
}

func (n ReplicaName) String() string { return n.Node + " of " + n.Tablet.String() }

const replicaNameWords = 4

// ParseReplicaName reads a ReplicaName. Any other text is returned as the Node of a name without a tablet.
func ParseReplicaName(text string) (ReplicaName, bool) {
	plain := ReplicaName{Node: text}
	node, tablet, hasTablet := strings.Cut(text, " of ")
	if !hasTablet || strings.Count(text, " ") != replicaNameWords-1 {
		return plain, false
	}
	table, digits, _ := strings.Cut(tablet, " #")
	number, err := strconv.ParseUint(digits, 10, 31)
	if err != nil || number == 0 || node == "" || table == "" {
		return plain, false
	}
	return ReplicaName{Node: node, Tablet: TabletName{Table: table, Number: int(number)}}, true
}

// Arguments splits a command or a condition into words, but keeps each ReplicaName together. That way a replica can be
// named wherever a node can.
func Arguments(text string) []string {
	words := strings.Fields(text)
	arguments := make([]string, 0, len(words))
	for len(words) > 0 {
		count := 1
		// The first word is the verb, so it never begins a name.
		if len(arguments) > 0 && beginsWithReplicaName(words) {
			count = replicaNameWords
		}
		arguments = append(arguments, strings.Join(words[:count], " "))
		words = words[count:]
	}
	return arguments
}

func beginsWithReplicaName(words []string) bool {
	if len(words) < replicaNameWords {
		return false
	}
	_, ok := ParseReplicaName(strings.Join(words[:replicaNameWords], " "))
	return ok
}
