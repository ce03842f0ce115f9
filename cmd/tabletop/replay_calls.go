package main

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"io"
	"maps"
	"slices"
	"strings"

	"github.com/spf13/pflag"

	"tabletop/cmd/tabletop/internal/replayprint"
	"tabletop/engine/trace"
	"tabletop/replay/calls"
	"tabletop/replay/source"
)

// fieldOption adds --field, which maps a name in the Raft paper to the name that a file of calls uses for it.
func fieldOption(set *pflag.FlagSet, fields *map[string]string) {
	set.Func("field", "in a file of calls, read the paper's field or RPC from yours, "+
		"given as `PAPER=YOURS`, as in LeaderCommit=Done; "+
		"may be repeated (default: matched by name)", func(text string) error {
		name, own, ok := strings.Cut(text, "=")
		if !ok {
			return errors.New("expected PAPER=YOURS, as in LeaderCommit=Done")
		}
		name, err := calls.FieldName(name)
		if *fields == nil {
			*fields = map[string]string{}
		}
		(*fields)[name] = own
		return err
	})
}

// withFields adds the mappings of --field to the header of a file of calls, so that the file can be opened without the
// flag.
func withFields(text []byte, fields map[string]string) []byte {
	if len(fields) == 0 {
		return text
	}
	return withHeader(text, "fields", func(old json.RawMessage) any {
		had, all := map[string]string{}, map[string]string{}
		_ = json.Unmarshal(old, &had) // The header may have no mappings yet.
		for name, own := range had {
			proper, _ := calls.FieldName(name)
			all[cmp.Or(proper, name)] = own
		}
		maps.Copy(all, fields)
		return all
	})
}

// withTest records the result of a test in the header of a file of calls.
func withTest(text []byte, test calls.Test) []byte {
	return withHeader(text, "test", func(json.RawMessage) any { return test })
}

// withHeader changes one field in the header of a file of calls.
func withHeader(text []byte, field string, change func(old json.RawMessage) any) []byte {
	at := 0
	for line := range bytes.Lines(text) {
		var header map[string]json.RawMessage
		if json.Unmarshal(bytes.TrimPrefix(line, []byte("\ufeff")), &header) == nil && header["tabletop"] != nil {
			// Neither Marshal call can fail: the values are strings, numbers and valid JSON.
			header[field], _ = json.Marshal(change(header[field]))
			mark := header["tabletop"]
			// The key "tabletop" must come first, because the format is recognized from the first bytes of the file.
			delete(header, "tabletop")
			rest, _ := json.Marshal(header)
			return slices.Concat(text[:at], []byte(`{"tabletop":`), mark, []byte(","), rest[1:], []byte("\n"), text[at+len(line):])
		}
		at += len(line)
	}
	return text
}

// viewableCalls checks a file of calls and prints the verdict before the page opens, because errors and the mapping of
// fields are easier to read in the terminal. It returns the file with the mappings in its header.
func viewableCalls(f source.File, fields map[string]string, s streams) (source.File, error) {
	text, err := io.ReadAll(io.NewSectionReader(f, 0, f.Size))
	if err != nil {
		return f, err
	}
	text = withFields(text, fields)
	status := newStatus(s.err)
	status.show("view: checking the calls")
	r, err := judgeCalls(f.Name, text)
	status.clear()
	if err != nil {
		return f, err
	}
	replayprint.Calls(s.err, s.err, f.Name, r) // The standard output is reserved for the page's address.
	return source.File{Name: f.Name, Size: int64(len(text)), ReaderAt: bytes.NewReader(text)}, nil
}

func judgeCalls(path string, text []byte) (*calls.Result, error) {
	r, err := calls.Read(text, nil)
	if line := (*trace.LineError)(nil); errors.As(err, &line) {
		err = line.In(path)
	}
	return r, err
}
