package message

import (
	"bytes"
	"regexp"

	"tabletop/replay/text"
)

// nodeHeading matches a line on which somebody has written only a node's name, above lines pasted from its log. The
// name must have a digit, so that a heading such as "Logs:" does not count.
//
//	**vault-1**
//	### node2
//	etcd3:
var nodeHeading = regexp.MustCompile(`(?m)^[-#*=\[ ]*([A-Za-z][\w.-]{0,40}\d[A-Za-z]?)[*=\]: ]*\r?$`)

// longestPaste is the size in bytes up to which a text is searched for headings. People do not paste more by hand.
const longestPaste = 256 << 10

// hasNodeHeadings reports whether a region is a whole, short text with headings for at least two nodes.
func hasNodeHeadings(r text.Region) bool {
	if !r.First || !r.Last || len(r.Bytes) > longestPaste {
		return false
	}
	names := map[string]bool{}
	for line := range bytes.Lines(r.Bytes) {
		if name := headingOf(line); name != nil {
			names[string(name)] = true
		}
	}
	return len(names) > 1
}

// headingOf returns the node that a line names as a heading, or nil if the line is no such heading.
func headingOf(line []byte) []byte {
	const longest = 64
	if len(line) > longest {
		return nil
	}
	match := nodeHeading.FindSubmatch(line)
	if match == nil || len(match[1]) == len(bytes.TrimSpace(line)) { // A bare word may be any program's output.
		return nil
	}
	return match[1]
}
