package kudu

import (
	"bytes"
	"regexp"

	"tabletop/replay/internal/read/message"
	"tabletop/replay/text"
)

// statusCode matches the error code with which the text of a failed Kudu Status begins.
var statusCode = regexp.MustCompile(`^(?:Not found|Corruption|Not implemented|Invalid argument|IO error|` +
	`Already present|Runtime error|` +
	`Network error|Illegal state|Not authorized|Aborted|Remote error|Service unavailable|Timed out|` +
	`Uninitialized|Configuration error|Incomplete|End of file): `)

func isStatus(line []byte) bool {
	const longestCode = len("Configuration error: ")
	return bytes.Contains(line[:min(len(line), longestCode)], []byte(": ")) && statusCode.Match(line)
}

// toolFailed records a failed start if the line is the error with which `kudu master run` or `kudu tserver run` exits.
// Kudu's Docker image uses those commands. The error is a bare status without a log header, such as "IO error: …".
//
// The second line of a long warning can look the same. So a status that follows a warning counts only if the warning
// looks complete and the process logs nothing more.
func (p *parser) toolFailed(line []byte) {
	if p.sink.Headers == 0 || !isStatus(line) {
		return
	}
	if !p.informed {
		mayContinueWarning := p.continues || !p.endsProcess()
		if mayContinueWarning {
			return
		}
	}
	p.add(says{
		At:     p.sink.Latest(),
		Kind:   text.Dies,
		Offset: p.offset,
		Line:   p.number,
		Writer: p.writer,
		Key:    message.Hash(0, line),
		Length: -1,
		Reason: text.ReasonStartFailed,
		Text:   message.LastWords(withoutDump(line)),
	})
}

// firstMessage matches the messages that a Kudu server logs first when it starts.
var firstMessage = regexp.MustCompile(
	`\] (?:(?:Master|Tablet) server non-default flags:|Enabled (?:unsafe|experimental) flag: )`)

// endsProcess reports whether the current line is the last of its process, because the log ends or the next record
// starts a new process. It skips lines without a header, such as the output of a container's entry point.
func (p *parser) endsProcess() bool {
	between := p.scan.Body(p.headers.begins)
	next, _, _ := bytes.Cut(p.scan.Ahead()[len(between):], []byte{'\n'})
	if len(between) >= text.MaxBody {
		return false
	}
	return len(next) == 0 || firstMessage.Match(next)
}
