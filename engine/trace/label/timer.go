package label

import "strings"

// NamesTimer reports whether the label of a Timer event is the timer's name, such as "election timer". Other labels
// say what the node does when its timer runs out.
func NamesTimer(text string) bool { return strings.HasSuffix(text, "timer") }
