package text

import (
	"bytes"
	"regexp"
)

// omissionMark is a line by which somebody says that they have left lines out. Java's "... 12 more" is part of a stack.
var omissionMark = regexp.MustCompile(`(?i)^[\[(<{*#/ -]*(?:(?:\. ?){3,}|…+|(?:[.… ]*\d* ?(?:more |similar )?(?:log )?(?:lines? )?(?:snip(?:ped)?|omitted|skipped|truncated|elided)[.… ]*))[\])>}*/ -]*$`)

const maxOmissions = 1 << 12

// noteOmission takes note of a line if it is such a mark.
func (s *Sink) noteOmission(line []byte) {
	const longest = 40
	mayBeMark := len(line) <= longest && len(line) > 1 && line[0] != '\t' && len(s.Omissions) < maxOmissions
	if mayBeMark && s.Headers > 0 && omissionMark.Match(bytes.TrimSpace(line)) {
		s.Omissions = append(s.Omissions, s.Latest())
	}
}
