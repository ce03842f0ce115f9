// Package edn reads EDN, the Clojure data notation in which Jepsen writes its histories.
//
// Values are decoded by olympos.io/encoding/edn. That library reports no positions, has no limit on nesting, and
// rejects Clojure output that is not strict EDN, such as #object[Socket 0x1f] in an exception. So this package first
// finds where values begin and end, and decodes only the values that a caller needs.
package edn

import (
	"bytes"
	"errors"
	"strings"
)

// maxDepth limits how deeply values may be nested, which bounds the decoder's recursion. Real histories stay far below
// it.
const maxDepth = 100

// ErrTooDeep is the error for a value that is nested too deeply. Its text is worded to follow "expected" in a message.
var ErrTooDeep = errors.New("values that are nested at most 100 deep")

var (
	errUnclosed = errors.New("brackets and quotes that close")
	errEntries  = errors.New("a map of distinct keys, each with a value")
)

// Spaces are the bytes that EDN treats as whitespace, which include the comma.
const Spaces = " \t\r\n\f,"

// Cut splits s into its first EDN value and the rest. It skips any whitespace, comments and discarded (#_) values
// before that value.
func Cut(s []byte) (value, rest []byte, err error) {
	c := cursor{s: s}
	c.skipBlanks(0)
	from := c.at
	c.skipValue(0)
	if c.err != nil {
		return nil, s, c.err
	}
	return s[from:c.at], s[c.at:], nil
}

// Entries splits an EDN map or tagged record, as returned by Cut, into its entries. Both the keys and the values are
// left as undecoded text.
func Entries(value []byte) (map[string][]byte, error) {
	c := cursor{s: value}
	if c.peek() == '#' {
		tagLength := c.skipToken()
		if tagLength > 1 {
			c.skipBlanks(0)
		}
	}
	if c.peek() != '{' || bytes.HasPrefix(value, []byte("#{")) {
		return nil, errEntries
	}
	c.at++
	entries := map[string][]byte{}
	for c.skipBlanks(0); c.peek() != '}'; c.skipBlanks(0) {
		key, rest, _ := Cut(value[c.at:]) // Ignore the error: the next Cut then fails in the same way.
		entry, rest, err := Cut(rest)
		if err != nil || entries[string(key)] != nil {
			return nil, errEntries
		}
		entries[string(key)], c.at = entry, len(value)-len(rest)
	}
	return entries, nil
}

// cursor skips over EDN values without decoding them. An error moves it to the end of the input, which ends all loops.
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
	c.at = len(c.s)
	if c.err == nil {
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
		c.at++
		if c.at > len(c.s) {
			c.fail(errUnclosed)
		}
	case '\\':
		c.at = min(c.at+2, len(c.s))
		c.skipToken()
	case '#':
		from := c.at
		c.skipToken()
		token := c.s[from:c.at]
		// A tag is followed by a value, but ##Inf and #'name are complete values by themselves.
		complete := bytes.HasPrefix(token, []byte("##")) || bytes.HasPrefix(token, []byte("#'"))
		if !complete {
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
