package clean

import "bytes"

// Sequence returns the length of the terminal escape sequence at the start of b, such as ESC [ 36 m or ESC ( B, or 0 if
// there is none. The log parsers use it too, because a text is not cleaned if its samples happen to contain no such
// sequence.
func Sequence(b []byte) int {
	switch {
	case len(b) < 3 || b[0] != escape:
		return 0
	case b[1] == '(' && b[2] == 'B':
		return 3
	case b[1] != '[':
		return 0
	}
	n := 2
	for n < len(b) && b[n] >= ' ' && b[n] <= '?' {
		n++
	}
	if n < len(b) && b[n] >= '@' && b[n] <= '~' {
		return n + 1
	}
	return 0
}

// TrimColours removes terminal colour codes from the end of b.
func TrimColours(b []byte) []byte {
	for len(b) > 0 && b[len(b)-1] == 'm' {
		i := len(bytes.TrimRight(b[:len(b)-1], "0123456789;[")) - 1
		if i < 0 || Sequence(b[i:]) != len(b)-i {
			break
		}
		b = b[:i]
	}
	return b
}

// Coloured reports whether b ends with a terminal colour code.
func Coloured(b []byte) bool { return len(TrimColours(b)) < len(b) }
