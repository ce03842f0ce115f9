package clean

import "bytes"

// Sequence returns the length of the terminal sequence that b begins with, such as ESC [ 36 m or ESC ( B; 0 if there is none. Dialects
// need it too: a text is cleaned only if its samples have one.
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

// TrimColours takes the colour codes from the end of some bytes.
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

// Coloured reports whether some bytes end with a colour code.
func Coloured(b []byte) bool { return len(TrimColours(b)) < len(b) }
