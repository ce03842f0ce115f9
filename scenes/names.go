package scenes

import (
	"errors"
	"strings"

	"tabletop/engine/trace/query"
)

// displayName reads "value VALUE : NAME" or "operation OPERATION : NAME".
func (p *parser) displayName(text string) error {
	before, name := claim(text)
	kind, thing, _ := strings.Cut(strings.Join(strings.Fields(before), " "), " ")
	if p.scene.names == nil {
		p.scene.names = &query.Names{Values: map[string]string{}, Callers: map[string]string{}}
	}
	names := map[string]map[string]string{"value": p.scene.names.Values, "operation": p.scene.names.Callers}[kind]
	if names == nil || thing == "" || name == "" || kind == "value" && strings.Contains(thing+name, " ") {
		return errors.New("want value WORD : WORD, or operation OPERATION : WHO ASKS FOR IT")
	}
	names[thing] = name
	return nil
}
