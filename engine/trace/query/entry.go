package query

import "tabletop/engine/trace/label"

// Operation returns what the entry does.
func (e Entry) Operation() label.Operation { return label.ParseOperation(e.Name) }
