package engine

import (
	"fmt"
	"strings"
)

// UnknownVerbError is returned for a command whose verb the cluster does not have.
type UnknownVerbError struct {
	Verb  string
	Known []string
}

func (e *UnknownVerbError) Error() string {
	return fmt.Sprintf("unknown command %q: want one of %s", e.Verb, strings.Join(e.Known, ", "))
}
