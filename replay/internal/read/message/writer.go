package message

import (
	"bytes"
	"encoding/binary"
	"math/bits"
	"unicode"

	"tabletop/replay/internal/read/clean"
	"tabletop/replay/internal/read/stamp"
)

// Writer returns a hash that identifies the process which wrote a line, from the prefix that docker compose, kubectl or
// journald put before it. It ignores colour codes, times and punctuation, so that all lines of one process get the same
// hash. It returns 0 if the prefix contains no name.
func Writer(prefix []byte) uint64 {
	var names, withNumbers uint64
	dated := false // If the prefix has a date or time, a short number in it is a day of the month, not a name.
	for len(prefix) > 0 {
		n := bytes.IndexAny(prefix, " \t\x1b")
		if n < 0 {
			n = len(prefix)
		}
		word := prefix[:n]
		prefix = prefix[min(len(prefix), n+max(1, clean.Sequence(prefix[n:]))):]
		word = bytes.TrimPrefix(word, []byte("\ufeff"))
		switch {
		case !bytes.ContainsFunc(word, isAlphanumeric):
		case isTime(word):
			dated = true
		case len(word) <= 2 && stamp.Digits(word) >= 0:
			withNumbers = Hash(withNumbers, word)
		default:
			names, withNumbers = Hash(names, word), Hash(withNumbers, word)
		}
	}
	if dated {
		return names
	}
	return withNumbers
}

func isAlphanumeric(r rune) bool { return unicode.IsLetter(r) || unicode.IsDigit(r) }

// isTime reports whether a word is a date or a month's name, or contains a time such as 10:00:00 or [03:12]. An address
// with a port does not match, because a port has more than two digits.
func isTime(word []byte) bool {
	if _, ok := stamp.Date(word); ok {
		return true
	}
	for i := 1; i < len(word); i++ {
		if word[i] == ':' && Digits(word[i-1:]) == 1 && Digits(word[i+1:]) == 2 {
			return !Contains(word, "::") // A word with "::" is an IPv6 address.
		}
	}
	return len(word) == 3 && bytes.Contains([]byte("Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec"), word)
}

// maxHashed is the number of bytes at each end of a long line that Key hashes. A few dozen would not be enough, because
// etcd's "added member" lines can have the same timestamp and differ only in the middle.
const maxHashed = 256

// Key returns a hash of a line's timestamp and text. It is used to recognize copies of the same line.
func Key(at int64, rest []byte) uint64 {
	h := uint64(at) ^ uint64(len(rest))<<48
	if len(rest) <= 2*maxHashed {
		return Hash(h, rest)
	}
	return Hash(Hash(h, rest[:maxHashed]), rest[len(rest)-maxHashed:])
}

// Hash mixes b into h. The constants are arbitrary odd numbers with half of their bits set.
func Hash(h uint64, b []byte) uint64 {
	const p, q = 0x9e3779b97f4a7c15, 0xd6e8feb86659fd93
	h ^= uint64(len(b)) * p
	for len(b) >= 16 {
		h = mix(binary.LittleEndian.Uint64(b)^p^h, binary.LittleEndian.Uint64(b[8:])^q)
		b = b[16:]
	}
	if len(b) > 0 {
		var last [16]byte
		copy(last[:], b)
		h = mix(binary.LittleEndian.Uint64(last[:])^p^h, binary.LittleEndian.Uint64(last[8:])^q)
	}
	return h
}

func mix(a, b uint64) uint64 {
	hi, lo := bits.Mul64(a, b)
	return hi ^ lo
}
