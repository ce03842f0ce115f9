package logfile

import (
	"bytes"
	"math/bits"
	"regexp"
	"slices"
	"strings"

	"tabletop/replay/text"
)

// markFiltered finds the short logs that look like the output of grep. Each line of one may have the same word. Or a
// few words that people search for pick all lines of all logs, which is the clearer sign.
func markFiltered(logs []*Log) {
	const short = 1 << 20
	searched := wordSets{kinds: map[uint32]bool{}}
	var b []byte
	for _, l := range logs {
		if l.Dialect == nil || l.Sink.Headers == 0 {
			continue
		}
		if l.Entry.Size <= 0 || l.Entry.Size > short {
			searched.kinds[0] = true
			continue
		}
		b = slices.Grow(b[:0], int(l.Entry.Size))[:l.Entry.Size]
		n, _ := l.Entry.ReadAt(b, 0) // what could be read is enough
		l.OneTopic = l.hasCommonWord(b[:n])
		searched.add(b[:n])
	}
	if searched.fewPickAll() {
		for _, l := range logs {
			l.Filtered = true
		}
	}
}

var (
	word       = regexp.MustCompile(`[a-z]{4,}`)
	loggerName = regexp.MustCompile(`^[\w./-]+: `)
)

// hasCommonWord reports whether each line has one word. One of the header does not count, so it must be in the message
// of most lines.
func (l *Log) hasCommonWord(log []byte) bool {
	const enough = 16
	var messages []string
	tried, sink := 0, text.NewSink()
	for line := range bytes.Lines(log) {
		tried++
		if len(messages) == enough || tried > 8*enough {
			break
		}
		line = bytes.TrimSpace(line)
		if l.isHeader(line, sink) {
			message, _ := Message(string(line))
			messages = append(messages, strings.ToLower(loggerName.ReplaceAllString(message, "")))
		}
	}
	if len(messages) == 0 {
		return false
	}
	common := word.FindAllString(messages[0], -1)
	for line := range bytes.Lines(log) {
		if lower := strings.ToLower(string(bytes.TrimSpace(line))); lower != "" {
			common = slices.DeleteFunc(common, func(w string) bool { return !strings.Contains(lower, w) })
		}
		if len(common) == 0 {
			return false
		}
	}
	return slices.ContainsFunc(common, func(w string) bool {
		having := 0
		for _, message := range messages {
			if strings.Contains(message, w) {
				having++
			}
		}
		return 2*having > len(messages)
	})
}

// searchedWords are what people search the logs of a cluster for.
var searchedWords = []string{
	"raft", "consensus", "term", "peer", "member", "leader", "elect", "vote", "candidate", "heartbeat", "quorum", "gossip",
	"down", "error", "warn", "fatal", "fail", "timeout", "timed out", "slow", "too long", "pause", "refused", "lost",
}

// inEveryRaftLine has the bits of the first three, which a few lines that follow each other may well share.
const inEveryRaftLine = 0b111

// inMostLines has those of the next two. With another word they would pick much of any log.
const inMostLines = 0b11000

// wordSets tells lines apart by the searched words that they have, with a bit for each.
type wordSets struct {
	kinds map[uint32]bool
	lines int
	// firstCaller is the place in the source that the first line names, and callers whether any line names another.
	firstCaller string
	callers     bool
}

func (s *wordSets) add(log []byte) {
	for line := range bytes.Lines(log) {
		if s.kinds[0] { // no word picks that line
			return
		}
		if len(bytes.TrimSpace(line)) == 0 {
			continue
		}
		lower, has := string(bytes.ToLower(line)), uint32(0)
		if glogWarning.Match(line) {
			lower += "warn"
		}
		for i, w := range searchedWords {
			if strings.Contains(lower, w) {
				has |= 1 << i
			}
		}
		named := string(caller.Find(line))
		if s.lines == 0 {
			s.firstCaller = named
		}
		s.callers = s.callers || named == "" || named != s.firstCaller
		s.kinds[has] = true
		s.lines++
	}
}

// fewPickAll reports whether three words are enough to pick all lines, of which there are too many for that to be chance.
func (s *wordSets) fewPickAll() bool {
	fewest := [...]int{1: 30, 2: 30, 3: 60} // lines, by the number of words
	const varied = 6                        // kinds of lines: where all are alike, the word may be part of their format
	const few = 8
	picksAll := func(words uint32) bool {
		for has := range s.kinds {
			if has&words == 0 {
				return false
			}
		}
		count := bits.OnesCount32(words)
		switch {
		case words&inMostLines != 0 && count > 1:
			return false
		case words&inEveryRaftLine == 0:
			return s.lines >= few+4*(count-1)
		}
		return s.lines >= fewest[count] && len(s.kinds) >= varied && s.callers
	}
	for a := range searchedWords {
		for b := range a + 1 {
			for c := range b + 1 {
				if picksAll(1<<a | 1<<b | 1<<c) {
					return true
				}
			}
		}
	}
	return false
}

var (
	glogWarning = regexp.MustCompile(`^[WEF]\d{4}`)
	caller      = regexp.MustCompile(`"caller":"[^"]*"`)
)
