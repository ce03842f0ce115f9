package kudu

import (
	"bytes"
	"encoding/binary"
	"strconv"
	"strings"
	"unicode/utf8"
)

// cursor reads the prefix of a message, or a printed protobuf, from its beginning on.
type cursor struct {
	b []byte
	// open says that the text may go on behind its end: a number that reaches it may have more digits.
	open bool
}

// lit goes behind words, if they come next. Most often their first byte shows that they do not.
func (c *cursor) lit(words string) bool {
	return len(c.b) >= len(words) && c.b[0] == words[0] && c.past(words)
}

func (c *cursor) past(words string) bool {
	if string(c.b[:len(words)]) != words {
		return false
	}
	c.b = c.b[len(words):]
	return true
}

// num reads a number that comes next.
func (c *cursor) num() (uint64, bool) {
	v, end, ok := digits(c.b, 0)
	if !ok || c.open && end == len(c.b) {
		return 0, false
	}
	c.b = c.b[end:]
	return v, true
}

// uuidLength is that of Kudu's identities, without hyphens. Those of its tests may be names.
const (
	uuidLength = 32
	maxID      = 64
)

// id reads an identity that comes next.
func (c *cursor) id() ([]byte, bool) {
	n := 0
	if len(c.b) > uuidLength && !inID(c.b[uuidLength]) && isUUID(c.b[:uuidLength]) {
		n = uuidLength
	} else {
		for n < len(c.b) && n <= maxID && inID(c.b[n]) {
			n++
		}
	}
	if n == 0 || n > maxID || c.open && n == len(c.b) && n != uuidLength {
		return nil, false
	}
	id := c.b[:n]
	c.b = c.b[n:]
	return id, true
}

func inID(c byte) bool {
	return c-'0' <= 9 || c|0x20 >= 'a' && c|0x20 <= 'z' || c == '-' || c == '_'
}

func isUUID(b []byte) bool {
	for _, c := range b {
		if c-'0' > 9 && (c < 'a' || c > 'f') {
			return false
		}
	}
	return true
}

// to reads up to words and goes behind them.
func (c *cursor) to(words string) ([]byte, bool) {
	n := bytes.Index(c.b, []byte(words))
	if n < 0 {
		return nil, false
	}
	before := c.b[:n]
	c.b = c.b[n+len(words):]
	return before, true
}

// skip goes behind the next place where words stand.
func (c *cursor) skip(words string) bool {
	_, ok := c.to(words)
	return ok
}

// quoted reads a string in double quotes, as it is escaped.
func (c *cursor) quoted() ([]byte, bool) {
	if len(c.b) == 0 || c.b[0] != '"' {
		return nil, false
	}
	for i := 1; i < len(c.b); i++ {
		switch c.b[i] {
		case '\\':
			i++
		case '"':
			s := c.b[1:i]
			c.b = c.b[i+1:]
			return s, true
		}
	}
	return nil, false
}

// unescaped returns what a quoted string of a printed protobuf stands for: "K\303\244ufe" is Käufe. Those escape single quotes too, as Go
// does not.
func unescaped(b []byte) []byte {
	if bytes.IndexByte(b, '\\') < 0 {
		return b
	}
	s, err := strconv.Unquote(`"` + strings.ReplaceAll(string(b), `\'`, `'`) + `"`)
	if err != nil {
		return b
	}
	return []byte(s)
}

// intern returns the bytes as a string, the same one for equal bytes.
func (p *parser) intern(b []byte) string {
	if len(b) == 0 {
		return ""
	}
	if len(b) != uuidLength {
		return p.internAny(b)
	}
	s := p.uuids.at(b)
	if *s != string(b) {
		*s = p.internAny(b)
	}
	return *s
}

func (p *parser) internAny(b []byte) string {
	if s, ok := p.strings[string(b)]; ok {
		return s
	}
	if p.strings == nil {
		p.strings = map[string]string{}
	}
	s := string(b)
	if !utf8.ValidString(s) {
		p.strings[s] = strings.ToValidUTF8(s, "\uFFFD")
		return p.strings[s]
	}
	p.strings[s] = s
	return s
}

// lately are strings that were met lately, each at a place that its beginning leads to: most of a log is about the same few
// nodes and tablets.
type lately [1024]string

// at returns the place of a string of at least 8 bytes.
func (l *lately) at(b []byte) *string {
	return &l[fold(0, binary.LittleEndian.Uint64(b))%uint64(len(l))]
}

// maxText is the most bytes of a text that is shown.
const maxText = 240

func clip(b []byte) []byte { return bytes.TrimSpace(b[:min(len(b), maxText)]) }

// Keep returns words that are worth showing.
func (p *parser) Keep(b []byte) string { return p.intern(clip(b)) }
