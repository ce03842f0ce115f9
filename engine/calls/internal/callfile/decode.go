package callfile

import (
	"fmt"
	"math"
	"strings"

	"tabletop/engine/trace"
)

// decoder reads the values of one call, and keeps the first that is wrong.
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
			if d.truth(f, v) {
				c.Kind = PreVote
			}
		default:
			if c.Flagged = c.Flagged || v[0] == 't'; c.Kind == Vote && v[0] == '"' && strings.Contains(plain(string(v)), "prevote") {
				c.Kind = PreVote
			}
		}
	})
	if d.entries(c, entries); d.err != nil {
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
		} else if k.field != "" && d.truth(k.field, v) {
			c.Outcome = Accepted
		}
	})
	if c.Outcome == Accepted && match > 0 && match < c.End().Index {
		c.Outcome = Unknown
	}
	if c.args, c.reply = nil, nil; d.err != nil {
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
	d.Carried = d.Carried || len(c.Entries) > 0
	switch c.Kind {
	case Append:
		c.Unplaced = c.Unplaced || !d.Has(PrevLogIndex) || !d.Has(Entries) && d.Bulky
	case Snapshot:
		c.Unplaced = !d.Has(LastIncludedIndex)
	}
	if c.Unplaced {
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
		c.Unplaced = c.Unplaced || index > 0 && index != e.Index
	}
}

// columns reads entries that are one object: with a list for each field, or a single entry, which is none without a term.
func (d *decoder) columns(c *Call, v []byte) {
	lists := false
	for name, column := range members(v) {
		lists = lists || d.entryField(name) == EntryTerm && isList(column)
	}
	if !lists {
		if d.entry(c, v); c.Entries[0].Term == 0 {
			c.Entries, c.Unplaced = nil, !d.Has(EntryTerm)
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

// term reads a term; one below 0 stands for none.
func (d *decoder) term(f Field, v []byte) int64 { return max(0, d.bounded(f, v, math.MaxUint32)) }

func (d *decoder) index(f Field, v []byte) int64 { return max(-1, d.bounded(f, v, 1<<53)) }

func (d *decoder) truth(f Field, v []byte) bool {
	value, ok := truth(v)
	if !ok && !isNull(v) {
		d.fail(f, "true or false", v)
	}
	return value
}
