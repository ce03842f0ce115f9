package text

import (
	"bytes"
	"regexp"
)

// omissionMark is a line by which somebody says that they have left lines out: dots, grep's separator, scissors, or a
// few words behind punctuation. Java's "... 12 more" is part of a stack.
var omissionMark = regexp.MustCompile(`(?i)^--$` +
	`|^[\[(<{*#/ -]*(?:(?:\. ?){3,}|…+|8<|>8|snip)[\])>}*/ -]*$` +
	`|^(?:[\[(<{*#/.… -]+|\d+ )(?:[\w,]+ ){0,4}(?:snip(?:ped)?|cut|omitted|skip(?:ped)?|truncated|elided|removed|repeated)\b[^=:"]*$`)

const maxOmissions = 1 << 12

// noteOmission takes note of a line if it is such a mark.
func (s *Sink) noteOmission(line []byte) {
	const longest = 60
	mayBeMark := len(line) <= longest && len(line) > 1 && line[0] != '\t' && len(s.Omissions) < maxOmissions
	switch {
	case !mayBeMark || !omissionMark.Match(bytes.TrimSpace(line)):
	case s.Headers == 0:
		s.OmitsHead = true
	default:
		s.Omissions = append(s.Omissions, s.Latest())
	}
}
