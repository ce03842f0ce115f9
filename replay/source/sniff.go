package source

import (
	"bytes"
	"encoding/binary"
	"unicode/utf8"

	"tabletop/replay/decode"
	"tabletop/replay/internal/read/history"
)

// headSize is how much of a file tells what it is.
const headSize = 8 << 10

// kind is what a file turned out to be.
type kind uint8

const (
	textKind kind = iota
	utf16Kind
	gzipKind
	zstdKind
	xzKind
	bzip2Kind
	tarKind
	zipKind
	wrappedKind // text in the lines of what runs a container or collects logs
	tableKind   // text in a column of CSV
	listKind    // text in objects of JSON that are not one in a line
	historyKind // a client history whose objects are not one in a line
	otherKind   // not read
)

// packed reports whether there is something inside.
func (k kind) packed() bool { return k >= gzipKind && k <= historyKind }

// cleanable reports whether a file is cleaned as it stands. Wrapped lines are joined first: a piece may end with a blank.
func (k kind) cleanable(head []byte) bool { return k == textKind || k == wrappedKind && head[0] == 0 }

func (k kind) String() string {
	return [...]string{"text", "UTF-16", "gzip", "zstd", "xz", "bzip2", "tar", "zip", "wrapped log", "table", "list", "history", "not text"}[k]
}

// strangers are formats that are known by name only.
func strangers() []struct{ magic, name string } {
	return []struct{ magic, name string }{
		{"7z\xbc\xaf\x27\x1c", "7-Zip"}, {"Rar!\x1a\x07", "RAR"},
		{"\x04\x22\x4d\x18", "LZ4"}, {"\x1f\x9d", "compress (.Z)"}, {"LZIP", "lzip"},
		{"\xff\xfe\x00\x00", "UTF-32"}, {"\x00\x00\xfe\xff", "UTF-32"},
	}
}

// sniff tells by its first bytes what a file is, and why it is not read if it is not.
func sniff(head []byte) (kind, string) {
	has := func(magic string) bool { return bytes.HasPrefix(head, []byte(magic)) }
	switch {
	case has("\x1f\x8b\x08"):
		return gzipKind, ""
	case has("\x28\xb5\x2f\xfd"), len(head) >= 8 && binary.LittleEndian.Uint32(head)>>4 == 0x184d2a5:
		return zstdKind, "" // the second is a skippable frame; pzstd begins with one
	case has("\xfd7zXZ\x00"):
		return xzKind, ""
	case has("BZh") && len(head) >= 10 && (string(head[4:10]) == "1AY&SY" || string(head[4:10]) == "\x17\x72\x45\x38\x50\x90"):
		return bzip2Kind, "" // a block, or the end of an empty stream
	case has("PK\x03\x04"), has("PK\x05\x06"):
		return zipKind, ""
	case isTar(head):
		return tarKind, ""
	}
	for _, s := range strangers() {
		if has(s.magic) && binaryLike(head) {
			return otherKind, s.name + ", which is not supported: unpack it first"
		}
	}
	k, content := textKind, head
	if has("\xff\xfe") || has("\xfe\xff") {
		k, content = utf16Kind, decode.Bytes(head)
	}
	if binaryLike(bytes.TrimLeft(content, "\x00")) { // logrotate's copytruncate leaves NULs in front
		return otherKind, "not text: it begins like neither a log nor a supported archive"
	}
	if k == textKind && history.NeedsLines(content) {
		return historyKind, ""
	}
	if k == textKind && wrapped(content) {
		return wrappedKind, ""
	}
	if k == textKind && listed(content) {
		return listKind, ""
	}
	if _, isTable := heading(content); k == textKind && isTable {
		return tableKind, ""
	}
	return k, ""
}

// binaryLike reports whether more than one in eight bytes is none that a log would have. Logs do have some: Cassandra
// prints tokens raw. Random bytes are so to a half, Java classes to a sixth.
func binaryLike(head []byte) bool {
	odd := 0
	for i := 0; i < len(head); {
		c := head[i]
		if c < utf8.RuneSelf {
			if c < ' ' && c != '\n' && c != '\r' && c != '\t' && c != '\f' && c != '\x1b' || c == 0x7f {
				odd++
			}
			i++
			continue
		}
		r, n := utf8.DecodeRune(head[i:])
		if r == utf8.RuneError && n == 1 && utf8.FullRune(head[i:]) {
			odd++
		}
		i += n
	}
	return odd*8 > len(head)
}
