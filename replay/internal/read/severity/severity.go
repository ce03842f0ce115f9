// Package severity tells how grave a line is without knowing its format or its message. It goes by the words for levels
// that loggers share, and by what runtimes print as a process dies.
package severity

import (
	"bytes"
	"strings"
)

// Level is how grave a line says that it is.
type Level uint8

// The levels. Unknown is that of a line which states none.
const (
	Unknown Level = iota
	Info
	Warning
	Error
	Fatal
)

// longestHeader is how far into a line its level is looked for.
const longestHeader = 400

// Of returns the level of a line. The first word for one decides, as a message may mention any other.
func Of(line []byte) Level {
	if rest, isZap := bytes.CutPrefix(line, []byte(`{"level":"`)); isZap { // nearly every line of etcd
		name, _, _ := bytes.Cut(rest, []byte{'"'})
		return named(name)
	}
	head := line[:min(len(line), longestHeader)]
	for from := 0; from < len(head); from++ {
		to := from
		for to < len(head) && inWord(head[to]) {
			to++
		}
		if to == from {
			continue
		}
		level := word{before: line[:from], text: line[from:to], after: line[to:]}.level()
		if level != Unknown {
			return level
		}
		from = to
	}
	return Unknown
}

func inWord(c byte) bool { return isDigit(c) || 'a' <= c|0x20 && c|0x20 <= 'z' || c == '_' }

func isDigit(c byte) bool { return '0' <= c && c <= '9' }

// word is one word of a line, with all that stands around it.
type word struct{ before, text, after []byte }

func (w word) follows(ends ...string) bool {
	for _, end := range ends {
		if bytes.HasSuffix(w.before, []byte(end)) {
			return true
		}
	}
	return false
}

func (w word) precedes(next string) bool { return bytes.HasPrefix(w.after, []byte(next)) }

// opensMessage reports whether only a prefix stands before the word: a journal's tag, a container's name or a time.
func (w word) opensMessage() bool {
	prefix := bytes.TrimRight(w.before, " \t")
	if len(prefix) == 0 {
		return true
	}
	last := prefix[len(prefix)-1]
	return len(prefix) < len(w.before) && (isDigit(last) || strings.IndexByte(":|]>ZF", last) >= 0)
}

func (w word) level() Level {
	switch {
	case isDigit(w.text[0]):
		return Unknown
	case len(w.text) == 1 && w.precedes(" | ") && w.follows(" "), w.isGlogHeader():
		return ofInitial(w.text[0])
	case w.announcesDeath():
		return Fatal
	}
	level := named(w.text)
	if level == Unknown {
		return Unknown
	}
	isField := w.follows(`level":"`, `level": "`, `severity":"`, "level=", "[") || w.follows("\t") && w.precedes("\t")
	inCapitals := w.text[1] < 'a' && !w.follows(".", "/", "=", "-", ">", `"`) && !w.precedes(".")
	isSentence := level > Info && w.opensMessage() && (w.precedes(": ") || w.text[0] < 'a' && w.precedes(" "))
	if isField || inCapitals || isSentence {
		return level
	}
	return Unknown
}

// isGlogHeader reports whether the word is the first of "F0305 06:10:02".
func (w word) isGlogHeader() bool {
	date := w.text[1:]
	isDate := (len(date) == 4 || len(date) == 8) && len(bytes.TrimLeft(date, "0123456789")) == 0
	return isDate && len(w.after) > 3 && w.after[0] == ' ' && w.after[3] == ':'
}

// announcesDeath reports whether the word is of what Go, C++, Java or the kernel print as they end a process.
func (w word) announcesDeath() bool {
	switch string(w.text) {
	case "fatal":
		return w.precedes(" error") && (w.opensMessage() || w.follows("# A "))
	case "SIGSEGV", "SIGBUS", "SIGILL", "SIGFPE", "SIGABRT":
		return w.follows("*** ") || w.opensMessage() && w.precedes(": ")
	case "Check":
		return w.precedes(" failed: ") && len(bytes.TrimSpace(w.before)) == 0
	case "terminate":
		return w.precedes(" called ")
	case "OutOfMemoryError":
		return w.follows("java.lang.")
	case "memory":
		return w.follows("ut of ") && w.precedes(": Kill")
	}
	return false
}

func ofInitial(letter byte) Level {
	switch letter {
	case 'I', 'N', 'D':
		return Info
	case 'W':
		return Warning
	case 'E':
		return Error
	case 'F', 'C':
		return Fatal
	}
	return Unknown
}

// named returns the level that a word stands for, in either case.
func named(text []byte) Level {
	var lower [len("critical")]byte
	if len(text) > len(lower) {
		return Unknown
	}
	for i, c := range text {
		lower[i] = c | 0x20
	}
	switch string(lower[:len(text)]) {
	case "trace", "debug", "info", "notice":
		return Info
	case "warn", "warning":
		return Warning
	case "err", "erro", "error", "severe", "dpanic", "failed":
		return Error
	case "fata", "fatal", "panic", "crit", "critical":
		return Fatal
	}
	return Unknown
}
