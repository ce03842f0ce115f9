package text

import (
	"bytes"
	"regexp"
	"slices"
)

// WithoutMiddle shortens an error message to at most limit bytes by cutting out its middle. Two thirds of what it keeps
// come from the end, because a chain of wrapped errors ends with the root cause.
func WithoutMiddle(message []byte, limit int) []byte {
	const gap = " … "
	if len(message) <= limit {
		return message
	}
	room := max(0, limit-len(gap))
	head, tail := message[:room/3], message[len(message)-(room-room/3):]
	if blank := bytes.LastIndexByte(head, ' '); blank > len(head)/2 {
		head = head[:blank]
	}
	if blank := bytes.IndexByte(tail, ' '); blank < len(tail)/2 {
		tail = tail[blank+1:]
	}
	return bytes.Join([][]byte{bytes.ToValidUTF8(head, nil), bytes.ToValidUTF8(tail, nil)}, []byte(gap))
}

// MaxReason is the number of bytes that we keep of an error message that may explain a failure.
const MaxReason = 2000

var (
	longID = regexp.MustCompile(`\b([0-9a-f]{8})[0-9a-f]{24,56}\b`)
	// fields matches a long run of "name: value" pairs, as in a dump of a protobuf request or of a status.
	fields  = regexp.MustCompile(`(?:\b[a-z]+_\w+(?:: (?:"[^" ]*"|\w+)| \{[^{}]*\}) ?){3,}|(?:, [A-Z][a-z ]+: [\w.]+){4,}`)
	webPage = regexp.MustCompile(`(?is)<(?:!doctype |html).*`)
	host    = regexp.MustCompile(`host: "[^"]*" `)
	// mentionsError matches words which suggest that a dump contains the error's cause, and so must be kept.
	mentionsError = regexp.MustCompile(`(?i)err|fail|reason|message"?:|cause`)
)

// Shorten shortens a long error message by removing dumps of requests and abbreviating IDs. It keeps all other text,
// since the cause could be anywhere. Only if the result is still longer than limit bytes does it cut out the middle.
func Shorten(message []byte, limit int) []byte {
	const short = 200
	if len(message) <= min(short, limit) {
		return message
	}
	message = withoutDumps(WithoutMiddle(message, MaxBody))
	message = webPage.ReplaceAll(message, []byte("<html …>"))
	message = fields.ReplaceAllFunc(message, func(dump []byte) []byte {
		if mentionsError.Match(dump) {
			return dump
		}
		return []byte("… ")
	})
	return WithoutMiddle(bytes.TrimRight(longID.ReplaceAll(message, []byte("$1…")), " "), limit)
}

// withoutDumps replaces long text in braces with "{…}", unless that text mentions an error. It keeps a host name that
// is inside the braces.
func withoutDumps(message []byte) (out []byte) {
	const small = 40
	depth, opened := 0, 0
	for _, c := range message {
		out = append(out, c)
		switch {
		case c == '{' && depth == 0:
			depth, opened = 1, len(out)
		case c == '{':
			depth++
		case c == '}' && depth > 0:
			depth--
			isJSONRecord := opened == 1 // A message that starts with a brace is a JSON record, and must be kept.
			if depth == 0 && !isJSONRecord && len(out)-opened > small && !mentionsError.Match(out[opened:]) {
				out = slices.Concat(out[:opened], host.Find(out[opened:]), []byte("…}"))
			}
		}
	}
	return out
}
