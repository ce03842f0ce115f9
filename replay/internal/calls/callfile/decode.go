package callfile

import (
	"fmt"
	"math"
	"strings"

	"tabletop/engine/trace"
)

// decoder reads the values of one call. It keeps the error for the first invalid value.
type decoder struct {
	*Type
	err error
}

// decode fills in a call from its arguments and its reply.
func (t *Type) decode(c *Call) error {
	d := decoder{Type: t}
	c.Kind = t.Kind
	var entries []byte
	walk(c.args, nil, 1, func(path, v []byte) {
		switch f := t.args[string(path)].field; f {
		case Term:
			c.Term = d.term(f, v)
		case LastLogIndex, PrevLogIndex, LastIncludedIndex:
			c.Last.Index = d.index(f, v)
		case LastLogTerm, PrevLogTerm, LastIncludedTerm:
			c.Last.Term = d.term(f, v)
		case LeaderCommit:
			c.Commit = d.index(f, v)
		case Entries:
			entries = v
		case IsPreVote:
			if d.boolean(f, v) {
				c.Kind = PreVote
			}
		default:
			c.HasUnknownFlag = c.HasUnknownFlag || v[0] == 't'
			isString := v[0] == '"'
			if c.Kind == Vote && isString && strings.Contains(normalize(string(v)), "prevote") {
				c.Kind = PreVote
			}
		}
	})
	d.entries(c, entries)
	if d.err != nil {
		return &trace.LineError{Line: c.Line, Err: d.err}
	}
	if c.reply != nil && (t.Has(VoteGranted) || t.Has(Success)) {
		c.Outcome = Refused
	}
	var match int64
	walk(c.reply, nil, 1, func(path, v []byte) {
		if k := t.reply[string(path)]; k.field == ReplyTerm {
			c.ReplyTerm = d.term(k.field, v)
		} else if k.field == MatchIndex {
			match = d.index(k.field, v)
		} else if k.field != "" && d.boolean(k.field, v) {
			c.Outcome = Accepted
		}
	})
	if c.Outcome == Accepted && match > 0 && match < c.End().Index {
		c.Outcome = Unknown
	}
	c.args, c.reply = nil, nil
	if d.err != nil {
		return &trace.LineError{Line: c.ReplyLine, Err: d.err}
	}
	return nil
}

func (d *decoder) entries(c *Call, v []byte) {
	switch {
	case isList(v):
		for _, entry := range members(v) {
			d.entry(c, entry)
		}
	case isObject(v):
		d.columns(c, v)
	case !isNull(v):
		d.fail(Entries, "a list", v)
	}
	d.HasEntries = d.HasEntries || len(c.Entries) > 0
	switch c.Kind {
	case Append:
		c.IndexesUnknown = c.IndexesUnknown || !d.Has(PrevLogIndex) || !d.Has(Entries) && d.HasList
	case Snapshot:
		c.IndexesUnknown = !d.Has(LastIncludedIndex)
	}
	if c.IndexesUnknown {
		c.Entries = nil
	}
}

func (d *decoder) entry(c *Call, v []byte) {
	e := Entry{EntryID: EntryID{Index: c.Last.Index + 1 + int64(len(c.Entries))}}
	if isObject(v) {
		for name, value := range members(v) {
			d.set(c, &e, d.entryField(name), value)
		}
	}
	c.Entries = append(c.Entries, e)
}

func (d *decoder) set(c *Call, e *Entry, f Field, v []byte) {
	switch {
	case isNull(v):
	case f == EntryTerm:
		e.Term = d.term(f, v)
	case f == EntryCommand:
		e.Command, e.Digest = v, digest(v)
	case f == EntryIndex:
		index := d.index(f, v)
		c.IndexesUnknown = c.IndexesUnknown || index > 0 && index != e.Index
	}
}

// columns reads a call's log entries when the file writes them as one JSON object instead of a list. That object either
// has a list for each field, as in {"Term":[1,1],"Command":[5,6]}, or is itself a single entry. A single entry without
// a term means that the call has no entries.
func (d *decoder) columns(c *Call, v []byte) {
	lists := false
	for name, column := range members(v) {
		lists = lists || d.entryField(name) == EntryTerm && isList(column)
	}
	if !lists {
		d.entry(c, v)
		if c.Entries[0].Term == 0 {
			c.Entries, c.IndexesUnknown = nil, !d.Has(EntryTerm)
		}
		return
	}
	for name, column := range members(v) {
		f, i := d.entryField(name), 0
		for _, value := range members(column) {
			if f == "" {
				break
			}
			if i == len(c.Entries) {
				d.entry(c, nil)
			}
			d.set(c, &c.Entries[i], f, value)
			i++
		}
	}
}

func (d *decoder) fail(f Field, expected string, v []byte) {
	if d.err == nil {
		d.err = fmt.Errorf("%s, read as %s: expected %s, found %s", d.Found[f], f, expected, shortened(v))
	}
}

func (d *decoder) bounded(f Field, v []byte, most int64) int64 {
	n, ok := number(v)
	if isNull(v) {
		return 0
	}
	if !ok || n > most {
		d.fail(f, fmt.Sprintf("a whole number up to %d", most), v)
		return 0
	}
	return n
}

// term reads a term. A negative term means that there is none, and is returned as 0.
func (d *decoder) term(f Field, v []byte) int64 { return max(0, d.bounded(f, v, math.MaxUint32)) }

func (d *decoder) index(f Field, v []byte) int64 { return max(-1, d.bounded(f, v, 1<<53)) }

func (d *decoder) boolean(f Field, v []byte) bool {
	value, ok := boolean(v)
	if !ok && !isNull(v) {
		d.fail(f, "true or false", v)
	}
	return value
}
