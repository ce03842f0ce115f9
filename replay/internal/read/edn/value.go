package edn

import (
	"fmt"
	"math/big"
	"strconv"
	"strings"
	"time"

	"olympos.io/encoding/edn"

	"tabletop/assets/sorting"
)

// Value is a decoded EDN value.
type Value struct {
	// Text is the value in a canonical form. Values that are equal in Clojure have the same Text, however they were
	// written.
	Text string
	// Items holds the elements if the value is a vector or a list.
	Items []Value
	// Collection is true if the value is a vector, list, map or set, with or without a tag.
	Collection bool
}

// IsNil reports whether the value is nil.
func (v Value) IsNil() bool { return v.Text == "nil" }

// Decode decodes a value that Cut or Entries has returned.
func Decode(value string) (Value, error) {
	var decoded any
	if err := edn.UnmarshalString(value, &decoded); err != nil {
		return Value{}, fmt.Errorf("decode EDN: %w", err)
	}
	return valueOf(decoded), nil
}

func valueOf(decoded any) Value {
	var texts []string
	switch d := decoded.(type) {
	case *any: // The library uses a pointer for a map key that Go cannot hash.
		return valueOf(*d)
	case edn.Tag:
		v := valueOf(d.Value)
		return Value{Text: "#" + d.Tagname + " " + v.Text, Collection: v.Collection}
	case []any:
		items := make([]Value, len(d))
		for i := range d {
			items[i] = valueOf(d[i])
			texts = append(texts, items[i].Text)
		}
		return Value{Text: "[" + strings.Join(texts, " ") + "]", Items: items, Collection: true}
	case map[any]any:
		for key, entry := range d {
			texts = append(texts, valueOf(key).Text+" "+valueOf(entry).Text)
		}
		sorting.Sort(texts)
		return Value{Text: "{" + strings.Join(texts, ", ") + "}", Collection: true}
	case map[any]bool:
		for member := range d {
			texts = append(texts, valueOf(member).Text)
		}
		sorting.Sort(texts)
		return Value{Text: "#{" + strings.Join(texts, " ") + "}", Collection: true}
	}
	return Value{Text: scalarText(decoded)}
}

func scalarText(decoded any) string {
	switch d := decoded.(type) {
	case nil:
		return "nil"
	case string:
		return strconv.Quote(d)
	case rune:
		return `\` + string(d)
	case big.Int:
		return d.String()
	case float64:
		text := strconv.FormatFloat(d, 'g', -1, 64)
		if !strings.ContainsAny(text, ".e") {
			text += ".0"
		}
		return text
	case time.Time:
		return `#inst "` + d.UTC().Format(time.RFC3339Nano) + `"`
	}
	return fmt.Sprint(decoded)
}
