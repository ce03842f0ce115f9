package kudu

import (
	"bytes"

	"tabletop/replay/internal/read/clean"
	"tabletop/replay/internal/read/message"
	"tabletop/replay/text"
)

// maxPrefix is how far into a line a header is looked for.
const maxPrefix = text.MaxPrefix

// foreign finds a header behind something that another program wrote in front of it, as "[ts-2] ", "m-1 | " or "> ". It
// returns where the header may begin, -1 for nowhere.
func foreign(line []byte) int {
	window := line[:min(len(line), maxPrefix+20)]
	for i := len(">I1121 05:04:17"); i < len(window); i++ {
		n := bytes.IndexByte(window[i:], '.')
		if n < 0 {
			return -1
		}
		if i += n; window[i-3] == ':' && window[i-6] == ':' { // 05:04:17.
			if at := dateBefore(window, i-9); at > 0 && separates(window[:at]) {
				return at
			}
		}
	}
	return -1
}

// dateBefore returns where the severity stands, if a date and its severity end before the space at i.
func dateBefore(b []byte, i int) int {
	if i < 5 || b[i] != ' ' {
		return -1
	}
	n := 0
	for n < 8 && i-1-n >= 0 && b[i-1-n]-'0' <= 9 {
		n++
	}
	if n != 8 {
		n = min(n, 4)
	}
	if at := i - 1 - n; (n == 8 || n == 4) && at >= 0 && isSeverity(b[at]) {
		return at
	}
	return -1
}

// separates reports whether a header may follow the prefix: a word that happens to end in I does not lead to one.
func separates(prefix []byte) bool {
	switch prefix[len(prefix)-1] {
	case ' ', '\t', '|', ']', '>', ':', '"', 0xbf: // 0xbf ends a byte order mark
		return true
	case 'm':
		return clean.Coloured(prefix)
	}
	return false
}

// writerOf tells apart the threads of several processes whose output was joined: the upper half is made of what stands in
// front of the line, the lower half is the thread, so that the threads behind one prefix are known to belong together.
func writerOf(prefix []byte, tid uint64) uint64 {
	h := message.Writer(prefix)
	if h == 0 {
		return tid
	}
	return max(1, h>>32)<<32 | tid&(1<<32-1)
}
