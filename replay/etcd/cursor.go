package etcd

import (
	"bytes"
)

// cursor reads a header from left to right. Every method moves on only if it finds what it looks for.
type cursor struct{ b []byte }

// lit reads a literal.
func (c *cursor) lit(s string) bool {
	if len(c.b) < len(s) || string(c.b[:len(s)]) != s {
		return false
	}
	c.b = c.b[len(s):]
	return true
}

// word reads up to the next space.
func (c *cursor) word() []byte {
	n := bytes.IndexByte(c.b, ' ')
	if n < 0 {
		n = len(c.b)
	}
	w := c.b[:n]
	c.b = c.b[n:]
	return w
}

// plainString reads a string without escapes, of which the opening quote was read, and its closing quote.
func (c *cursor) plainString() ([]byte, bool) {
	n := bytes.IndexByte(c.b, '"')
	if n <= 0 || c.b[n-1] == '\\' {
		return nil, false
	}
	s := c.b[:n]
	c.b = c.b[n+1:]
	return s, true
}

// until reads up to a separator and behind it.
func (c *cursor) until(separator string) ([]byte, bool) {
	n := bytes.Index(c.b, []byte(separator))
	if n < 0 {
		return nil, false
	}
	w := c.b[:n]
	c.b = c.b[n+len(separator):]
	return w, true
}
