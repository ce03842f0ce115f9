package kudu

import (
	"bytes"
	"cmp"
	"fmt"
	"regexp"
	"time"
)

// managerHeader matches the header of a log line as Cloudera Manager displays it:
//
//	Mar 5, 6:15:40.512 AM FATAL master_main.cc:80 Check failed: …
//
// Some versions show only the extension of the source file, as in "cc:80".
var managerHeader = regexp.MustCompile(
	`^\s*([A-Z][a-z]{2} \d\d?, \d\d?:\d\d:\d\d\.\d{3} [AP]M)\s+(INFO|WARN|WARNING|ERROR|FATAL)\s+` +
		`(?:([\w-]+)\.)?((?:cc|h):\d+)\s*`)

// fromManager converts a line from Cloudera Manager's display format back to glog's format. It returns nil for any
// other line. The second argument is the text after the line. It is needed because a log that was copied from a browser
// has each message on the line after its header.
func fromManager(line, below []byte) []byte {
	const comma = len("    Mar 15,")
	if bytes.IndexByte(line[:min(len(line), comma)], ',') < 0 {
		return nil
	}
	parts := managerHeader.FindSubmatch(line)
	if parts == nil {
		return nil
	}
	at, err := time.Parse("Jan 2, 3:04:05.000 PM", string(parts[1]))
	if err != nil {
		return nil
	}
	level, file, place, msg := parts[2][0], cmp.Or(string(parts[3]), "unknown"), parts[4], line[len(parts[0]):]
	if len(msg) == 0 && !managerHeader.Match(below) {
		msg, _, _ = bytes.Cut(bytes.TrimSpace(below), []byte{'\n'})
	}
	timestamp := at.Format("0102 15:04:05.000000")
	return fmt.Appendf(nil, "%c%s 1 %s.%s] %s", level, timestamp, file, place, bytes.TrimSpace(msg))
}
