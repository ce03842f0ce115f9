package text

import (
	"bytes"
	"regexp"
)

// MaxPrefix is how far into a line a dialect looks for its header, behind what other programs have put in front.
const MaxPrefix = 512

// maxSources is how many writers of a file have their sources noted.
const maxSources = 1 << 16

// Prefixed takes note of what stands in front of the header that was counted last, and so of where its writer runs.
func (s *Sink) Prefixed(writer uint64, prefix []byte) {
	writer += uint64(len(s.Stacks))
	if _, known := s.Sources[writer]; known || !s.Brief || len(s.Sources) >= maxSources {
		return
	}
	if s.Sources == nil {
		s.Sources = map[uint64]string{}
	}
	s.Sources[writer] = string(SourceOf(prefix))
}

// SourceOf returns the host, pod or file that a prefix names in one of the usual ways, nil for any other prefix:
//
//	etcd-1 |             docker compose, and collectors' records and grep's files as package source hands them on
//	[pod/etcd-1/etcd]    kubectl logs --prefix
//	May 06 10:00:00 host etcd[700]:
//	host:                pdsh
//	host
func SourceOf(prefix []byte) []byte {
	words := bytes.Fields(AfterTimes(prefix))
	switch {
	case len(words) > 1 && string(words[1]) == "|" && !isLevel(words[0]):
		return words[0]
	case len(words) > 0 && bytes.HasPrefix(words[0], []byte("[pod/")):
		pod, _, _ := bytes.Cut(words[0][len("[pod/"):], []byte{'/'})
		return pod
	case len(words) > 1 && bytes.HasSuffix(words[1], []byte("]:")):
		return words[0]
	case len(words) == 1 && bytes.HasSuffix(words[0], []byte{':'}) && !bytes.HasSuffix(words[0], []byte("]:")):
		if host := words[0][:len(words[0])-1]; !isLevel(host) {
			return host
		}
	case len(words) == 1 && hostName.Match(words[0]) && !isLevel(words[0]):
		return words[0]
	}
	return nil
}

var hostName = regexp.MustCompile(`^[a-zA-Z][a-zA-Z0-9.-]*$`)

// isLevel reports whether a word is a level or a stream, which change from line to line of one writer.
func isLevel(word []byte) bool {
	return oneOf(bytes.ToLower(word), "trace debug info warn warning error fatal stdout stderr out err")
}

func oneOf(word []byte, words string) bool {
	for w := range bytes.FieldsSeq([]byte(words)) {
		if bytes.Equal(w, word) {
			return true
		}
	}
	return false
}

// AfterTimes returns a prefix without the dates and times that it begins with.
func AfterTimes(prefix []byte) []byte {
	for {
		prefix = bytes.TrimLeft(prefix, " \t")
		word, rest, _ := bytes.Cut(prefix, []byte{' '})
		if !isTime(word) {
			return prefix
		}
		prefix = rest
	}
}

// isTime reports whether a word is a time of day, a date, or a part of one. An address has no such shape.
func isTime(word []byte) bool {
	switch {
	case len(word) == 0:
		return false
	case word[0] < '0' || word[0] > '9':
		return len(word) == 3 && oneOf(word, "Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec Mon Tue Wed Thu Fri Sat Sun UTC")
	}
	return len(bytes.Trim(word, "0123456789-:.,+TZ")) == 0 && bytes.Count(word, []byte{'.'}) < 2
}
