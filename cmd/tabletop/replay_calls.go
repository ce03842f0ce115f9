package main

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"flag"
	"io"
	"maps"
	"slices"
	"strings"

	"tabletop/engine/calls"
	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/replay/source"
)

// fieldOption adds the flag that corrects how a file of calls is read.
func fieldOption(set *flag.FlagSet, fields *map[string]string) {
	set.Func("field", "in a file of calls, read the paper's field or RPC from yours, given as `PAPER=YOURS`, as in LeaderCommit=Done; "+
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

// summarizeCalls prints what a file of calls shows, for people.
func summarizeCalls(s streams, path string, r *calls.Result) {
	if failure := r.Failure(); failure != "" {
		say(s.out, "%s\n\n", failure)
	}
	say(s.out, "%s\n", r.Verdict())
	for i, f := range r.Findings {
		if i == 0 {
			writeProof(s.out, path, r.Trace, f)
			continue
		}
		if i == 1 {
			say(s.out, "\nLater, perhaps as a consequence\n")
		}
		say(s.out, "  %s: %s (%s:%d)\n", check.Title(f.Kind), f.Text, path, f.Proof[len(f.Proof)-1].Line)
	}
	for _, f := range r.Stalls {
		heading := "What stalls"
		if len(r.Findings) > 0 {
			heading = "What stalled before that"
		}
		say(s.out, "\n%s: %s.\n", heading, f.Text)
		writeProof(s.out, path, r.Trace, f)
	}
	for _, line := range slices.Concat([]string{r.Conclusion, r.Advice}, r.Remarks) {
		if line != "" {
			say(s.out, "%s\n", line)
		}
	}
	say(s.out, "\n%s of %s. Roles, terms, votes, logs and commits are inferred from them.\n",
		trace.Counted(r.Calls, "call"), trace.Counted(len(r.Trace.Nodes()), "server"))
	for _, line := range r.Mapping() {
		say(s.out, "  %s\n", line)
	}
	for _, line := range r.Warnings() {
		say(s.err, "tabletop: %s: %s\n", path, line)
	}
}

func writeProof(w io.Writer, path string, t *trace.Trace, f calls.Finding) {
	say(w, "%s\n\n", f.Rule)
	for _, step := range f.Steps() {
		say(w, "  %8.3f s  %s (%s:%d)\n", float64(t.TimeOf(step.Event))/1e6, step.Text, path, step.Line)
	}
	if f.Advice != "" {
		say(w, "\n%s\n", f.Reasons())
	}
	if f.Scene != "" {
		say(w, "\nThe lesson on it: tabletop view %s\n", f.Scene)
	}
}

// withFields returns a file of calls whose header has these corrections too, so that whoever opens it needs no flag.
func withFields(text []byte, fields map[string]string) []byte {
	if len(fields) == 0 {
		return text
	}
	return withHeader(text, "fields", func(old json.RawMessage) any {
		had, all := map[string]string{}, map[string]string{}
		_ = json.Unmarshal(old, &had) // there may be none
		for name, own := range had {
			proper, _ := calls.FieldName(name)
			all[cmp.Or(proper, name)] = own
		}
		maps.Copy(all, fields)
		return all
	})
}

// withTest returns a file of calls whose header says how its test ended.
func withTest(text []byte, test calls.Test) []byte {
	return withHeader(text, "test", func(json.RawMessage) any { return test })
}

// withHeader changes one field in the header of a file of calls.
func withHeader(text []byte, field string, change func(old json.RawMessage) any) []byte {
	at := 0
	for line := range bytes.Lines(text) {
		var header map[string]json.RawMessage
		if json.Unmarshal(bytes.TrimPrefix(line, []byte("\ufeff")), &header) == nil && header["tabletop"] != nil {
			header[field], _ = json.Marshal(change(header[field])) // of strings and numbers, and below of JSON, which cannot fail
			mark := header["tabletop"]
			delete(header, "tabletop") // it stays first, by which a header that is too long for a sample is still known
			rest, _ := json.Marshal(header)
			return slices.Concat(text[:at], []byte(`{"tabletop":`), mark, []byte(","), rest[1:], []byte("\n"), text[at+len(line):])
		}
		at += len(line)
	}
	return text
}

// viewableCalls judges a file of calls before the page does, since the terminal is the better place for an error and for the mapping.
func viewableCalls(f source.File, fields map[string]string, s streams) (source.File, error) {
	text, err := io.ReadAll(io.NewSectionReader(f, 0, f.Size))
	if err != nil {
		return f, err
	}
	text = withFields(text, fields)
	r, err := judgeCalls(f.Name, text)
	if err != nil {
		return f, err
	}
	summarizeCalls(streams{out: s.err, err: s.err}, f.Name, r) // the standard output has the address alone
	return source.File{Name: f.Name, Size: int64(len(text)), ReaderAt: bytes.NewReader(text)}, nil
}

func judgeCalls(path string, text []byte) (*calls.Result, error) {
	r, err := calls.Read(text, nil)
	if line := (*trace.LineError)(nil); errors.As(err, &line) {
		err = line.In(path)
	}
	return r, err
}
