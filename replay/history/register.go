package history

import (
	"bytes"
	"encoding/json"
	"strconv"
	"strings"

	"tabletop/engine/check"
)

// valueText returns a JSON value as register content. Numbers and strings compare by their text, since a value in "what" has
// no type; arrays and objects compare regardless of spacing and the order of keys.
func valueText(raw json.RawMessage) string {
	var value any
	decoder := json.NewDecoder(bytes.NewReader(raw))
	decoder.UseNumber() // a float would merge large integers
	if decoder.Decode(&value) != nil {
		return check.NoValue
	}
	switch v := value.(type) {
	case nil:
		return absent
	case string:
		return v
	}
	text, _ := json.Marshal(value) // it was just decoded
	return string(text)
}

// value returns the first of the fields that holds a value. Null and "" count only if none has more, because serializers
// write them for unused fields.
func (l *reading) value(names ...string) string {
	text := check.NoValue
	for _, name := range names {
		raw, ok := l.fields[name]
		if !ok {
			continue
		}
		if v := valueText(raw); v != "" && l.has(name) {
			return v
		} else if text == check.NoValue {
			text = v
		}
	}
	return text
}

// operationText returns an operation as a trace holds it, including a key and values that have fields of their own.
func (l *reading) operationText(words []string) string {
	if len(words) == 1 && l.has("key") {
		words = append(words, escape(l.value("key")))
	}
	text := strings.Join(words, " ")
	switch words[0] {
	case "put", "write":
		if len(words) > 2 && words[2] == "=" {
			// Spaces within the value stay, or it would differ from what a read returns.
			value := l.text("what")
			for _, word := range words[:3] {
				_, value, _ = strings.Cut(value, word)
			}
			return writeText(words[0], words[1], strings.TrimSpace(value))
		}
		if len(words) == 2 {
			return writeText(words[0], words[1], l.value("val", "value"))
		}
		if words[0] == "put" && strings.Contains(text, " = ") {
			return text
		}
	case "cas":
		var pair []json.RawMessage
		if len(words) == 2 && json.Unmarshal([]byte(l.value("val", "value")), &pair) == nil && len(pair) == 2 {
			return text + " " + argument(valueText(pair[0])) + " " + argument(valueText(pair[1]))
		}
	}
	if strings.Contains(text, `"`) && len(words) > 2 && (words[0] == "cas" || words[0] == "write" || words[0] == "put") {
		return protectEquals(strings.TrimSpace(l.text("what"))) // quoted values keep their spaces
	}
	return strings.ReplaceAll(text, " = ", "=") // which would begin a value
}

// writeText spells out an empty value, which a trace could not tell from a missing one: a bare put writes "", and a bare
// write is unchecked.
func writeText(verb, key, value string) string {
	switch {
	case verb == "write" && value == check.NoValue:
		return "write " + key
	case verb == "write" && value == "":
		return "write " + key + ` ""`
	}
	return verb + " " + key + " = " + value
}

// argument quotes a value unless it is one plain word.
func argument(value string) string {
	quoted := strconv.Quote(value)
	if value != "" && len(quoted) == len(value)+2 && !strings.ContainsAny(value, " =") {
		return value
	}
	return protectEquals(quoted)
}

// protectEquals escapes the sign at which a trace would split a quoted value.
func protectEquals(quoted string) string { return strings.ReplaceAll(quoted, " = ", ` \x3d `) }

// answer returns what the client was told, and whether that is definite.
func (l *reading) answer(verb string, o *Operation) (result string, answered bool) {
	if l.has("result") {
		result = l.value("result")
	}
	o.Error = l.text("error")
	ok, hasOK := l.flag("ok")
	switch {
	case ok && (verb == "get" || verb == "read"):
		return l.value("result", "val", "value"), true
	case ok && result == "":
		return "OK", true
	case ok, o.Error == "" && (!hasOK && recognized(verb, result) || verb == "cas" && result == "not applied"):
		return result, true
	case o.Error == "":
		o.Error = result
		// A counter's errors are told from its answers by their form.
		o.MissingField = !hasOK && o.Until >= 0 && verb != "key" && definite(result) == ""
	}
	result = definite(o.Error)
	return result, result != ""
}
