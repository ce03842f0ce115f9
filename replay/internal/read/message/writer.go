package message

import (
	"bytes"
	"encoding/binary"
	"math/bits"
	"unicode"

	"tabletop/replay/internal/read/clean"
	"tabletop/replay/internal/read/stamp"
)

// Writer tells by what stands before a line's header who wrote it: docker compose, kubectl and journald put a name
// there. Colours, stamps and dates in it change from line to line, and punctuation names nobody. A prefix without a name gives 0.
func Writer(prefix []byte) uint64 {
	var names, withNumbers uint64
	dated := false // then a small number is a day
	for len(prefix) > 0 {
		n := bytes.IndexAny(prefix, " \t\x1b")
		if n < 0 {
			n = len(prefix)
		}
		word := prefix[:n]
		prefix = prefix[min(len(prefix), n+max(1, clean.Sequence(prefix[n:]))):]
		switch word = bytes.TrimPrefix(word, []byte("\ufeff")); {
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

// isTime reports whether a word is a date or a month's name, or has a time of day or an elapsed one, as 10:00:00 and [03:12]. A port has more digits.
func isTime(word []byte) bool {
	if _, ok := stamp.Date(word); ok {
		return true
	}
	for i := 1; i < len(word); i++ {
		if word[i] == ':' && Digits(word[i-1:]) == 1 && Digits(word[i+1:]) == 2 {
			return !Contains(word, "::") // of an IPv6 address
		}
	}
	return len(word) == 3 && bytes.Contains([]byte("Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec"), word)
}

// maxHashed is how much of either end of a line counts for its key, in bytes. A few dozen would not do: lines such as
// "added member" are written in the same microsecond and differ in their middle only.
const maxHashed = 256

// Key identifies the rest of a line among lines of equal time.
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
