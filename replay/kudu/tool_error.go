package kudu

import (
	"bytes"
	"regexp"

	"tabletop/replay/internal/read/message"
	"tabletop/replay/text"
)

// statusCode is how a Status begins that is not OK.
var statusCode = regexp.MustCompile(`^(?:Not found|Corruption|Not implemented|Invalid argument|IO error|Already present|Runtime error|` +
	`Network error|Illegal state|Not authorized|Aborted|Remote error|Service unavailable|Timed out|` +
	`Uninitialized|Configuration error|Incomplete|End of file): `)

func isStatus(line []byte) bool {
	const longestCode = len("Configuration error: ")
	return bytes.Contains(line[:min(len(line), longestCode)], []byte(": ")) && statusCode.Match(line)
}

// toolFailed reads the error with which `kudu master run` and `kudu tserver run` end, as in Kudu's Docker image. It has no
// header. Behind a warning such a line may be the rest of that message, so there it counts only as a process's last line.
func (p *parser) toolFailed(line []byte) {
	if p.sink.Headers == 0 || !isStatus(line) {
		return
	}
	if !p.informed && (p.continues || !p.endsProcess()) {
		return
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

// firstMessage matches those with which a server's log begins.
var firstMessage = regexp.MustCompile(`\] (?:(?:Master|Tablet) server non-default flags:|Enabled (?:unsafe|experimental) flag: )`)

// endsProcess reports whether the log has no further message, or goes on with that of a new process. Lines without a
// header may stand between, such as those of a container's entry point.
func (p *parser) endsProcess() bool {
	between := p.scan.Body(p.headers.begins)
	next, _, _ := bytes.Cut(p.scan.Ahead()[len(between):], []byte{'\n'})
	return len(between) < text.MaxBody && (len(next) == 0 || firstMessage.Match(next))
}
