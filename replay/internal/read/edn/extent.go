// Package edn reads EDN, the notation of Jepsen's histories.
//
// Values are decoded by olympos.io/encoding/edn. That library reports no positions, has no limit on nesting, and refuses what
// Clojure prints beyond EDN, such as #object[Socket 0x1f] in an exception. So this package first finds where values begin and
// end, and only those that a caller needs are decoded.
package edn

import (
	"bytes"
	"errors"
	"strings"
)

// maxDepth is far above what programs print, and keeps the library's recursion small.
const maxDepth = 100

// ErrTooDeep is the error for a value that is nested too deeply. Its text says what was expected.
var ErrTooDeep = errors.New("values that are nested at most 100 deep")

var (
	errUnclosed = errors.New("brackets and quotes that close")
	errEntries  = errors.New("a map of distinct keys, each with a value")
)

// Spaces are the bytes that only separate values.
const Spaces = " \t\r\n\f,"

// Cut returns the first value of s, without the comments and discarded values before it, and what follows it.
func Cut(s []byte) (value, rest []byte, err error) {
	c := cursor{s: s}
	c.skipBlanks(0)
	from := c.at
	if c.skipValue(0); c.err != nil {
		return nil, s, c.err
	}
	return s[from:c.at], s[c.at:], nil
}

// Entries returns the undecoded values of a map or a record that Cut has returned, by the text of their keys.
func Entries(value []byte) (map[string][]byte, error) {
	c := cursor{s: value}
	if c.peek() == '#' && c.skipToken() > 1 {
		c.skipBlanks(0)
	}
	if c.peek() != '{' || bytes.HasPrefix(value, []byte("#{")) {
		return nil, errEntries
	}
	c.at++
	entries := map[string][]byte{}
	for c.skipBlanks(0); c.peek() != '}'; c.skipBlanks(0) {
		key, rest, _ := Cut(value[c.at:]) // after an error the next Cut fails too
		entry, rest, err := Cut(rest)
		if err != nil || entries[string(key)] != nil {
			return nil, errEntries
		}
		entries[string(key)], c.at = entry, len(value)-len(rest)
	}
	return entries, nil
}

// cursor moves over values. After an error it stands at the end.
type cursor struct {
	s   []byte
	at  int
	err error
}

func (c *cursor) peek() byte {
	if c.at >= len(c.s) {
		return 0
	}
	return c.s[c.at]
}

func (c *cursor) fail(err error) {
	if c.at = len(c.s); c.err == nil {
		c.err = err
	}
}

func (c *cursor) skipBlanks(depth int) {
	for c.at < len(c.s) {
		switch b := c.peek(); {
		case strings.IndexByte(Spaces, b) >= 0:
			c.at++
		case b == ';':
			for c.at < len(c.s) && c.peek() != '\n' && c.peek() != '\r' {
				c.at++
			}
		case b == '#' && bytes.HasPrefix(c.s[c.at:], []byte("#_")):
			c.at += 2
			c.skipValue(depth + 1)
		default:
			return
		}
	}
}

func (c *cursor) skipValue(depth int) {
	if depth > maxDepth {
		c.fail(ErrTooDeep)
		return
	}
	c.skipBlanks(depth)
	switch b := c.peek(); b {
	case 0, ')', ']', '}':
		c.fail(errUnclosed)
	case '(', '[', '{':
		closer := ")]}"[strings.IndexByte("([{", b)]
		c.at++
		for c.skipBlanks(depth); c.err == nil && c.peek() != closer; c.skipBlanks(depth) {
			c.skipValue(depth + 1)
		}
		c.at++
	case '"':
		for c.at++; c.at < len(c.s) && c.peek() != '"'; c.at++ {
			if c.peek() == '\\' {
				c.at++
			}
		}
		if c.at++; c.at > len(c.s) {
			c.fail(errUnclosed)
		}
	case '\\':
		c.at = min(c.at+2, len(c.s))
		c.skipToken()
	case '#':
		from := c.at
		if c.skipToken() == 1 || c.s[from+1] != '#' && c.s[from+1] != '\'' { // ##Inf and #'name are complete
			c.skipValue(depth + 1)
		}
	default:
		c.skipToken()
	}
}

// skipToken moves over a number, a symbol, a keyword or a tag, and returns its length.
func (c *cursor) skipToken() int {
	from := c.at
	for c.at < len(c.s) && strings.IndexByte(Spaces+`()[]{}";`, c.peek()) < 0 {
		c.at++
	}
	return c.at - from
}
