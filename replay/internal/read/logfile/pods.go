package logfile

import (
	"errors"
	"path"
	"slices"
	"strings"

	"tabletop/replay/text"
)

var errOtherContainer = errors.New("it is the log of a sidecar or of another pod: no line of it is one that only a server writes")

// skipOtherContainers sets aside those containers of a support bundle that merely log in the form of a server, as half of Kubernetes does.
func (r *reader) skipOtherContainers() {
	servers := map[string]bool{} // by folder, which has the rotated logs of one container
	for _, l := range r.logs {
		if slices.ContainsFunc(l.Statements, ofServer) {
			servers[container(l)] = true
		}
	}
	for _, l := range r.logs {
		if (l.Dialect != nil || l.unrecognized) && l.Entry.OfPod && len(servers) > 0 && !servers[container(l)] {
			l.Dialect, l.Statements, l.Sink, l.Err = nil, nil, text.NewSink(), errOtherContainer
		}
	}
}

// OtherProgram returns the name of the container that a log is of, if that is no server and others are. It is empty otherwise.
func OtherProgram(l *Log, all []*Log) string {
	isServer := func(other *Log) bool { return other.Dialect != nil }
	sameContainer := func(other *Log) bool { return isServer(other) && container(other) == container(l) }
	if !l.Entry.OfPod || !slices.ContainsFunc(all, isServer) || slices.ContainsFunc(all, sameContainer) {
		return ""
	}
	return path.Base(strings.TrimSuffix(container(l), "/logs"))
}

func container(l *Log) string {
	folder := path.Dir(l.Path)
	if path.Base(folder) == "rotated" {
		return path.Dir(folder)
	}
	return folder
}

// ofServer reports whether a statement is more than any program may log as it starts or dies.
func ofServer(st text.Statement) bool {
	return st.Kind != text.Boot && st.Kind != text.Dies && st.Kind != text.FileDate
}
