package scenes

import (
	"errors"
	"strings"

	"tabletop/engine/trace/query"
)

// displayName reads "value VALUE : NAME", "operation OPERATION : NAME", "row KEY : NAME" or "column v : NAME".
func (p *parser) displayName(text string) error {
	before, name := cutAtColon(text)
	kind, thing, _ := strings.Cut(strings.Join(strings.Fields(before), " "), " ")
	if p.scene.names == nil {
		p.scene.names = &query.Names{Values: map[string]string{}, Callers: map[string]string{},
			Rows: map[string]string{}, Columns: map[string]string{}}
	}
	all := p.scene.names
	names := map[string]map[string]string{
		"value": all.Values, "operation": all.Callers, "row": all.Rows, "column": all.Columns,
	}[kind]
	if kind == "column" && thing != "v" {
		return errors.New("want column v, which is the only one")
	}
	isIncomplete := names == nil || thing == "" || name == ""
	valueHasBlank := kind == "value" && strings.Contains(thing+name, " ")
	if isIncomplete || valueHasBlank {
		return errors.New("want value WORD : WORD, row KEY : TEXT, column v : TEXT, or operation OPERATION : WHO ASKS FOR IT")
	}
	names[thing] = name
	return nil
}
