package roster

import (
	"path"
	"regexp"
	"slices"
	"strings"

	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/source"
)

// glogName matches the file names of glog, Kudu's logging library, and captures the program and the host. The names
// have the form program.host.user.log.LEVEL.date-time.pid, or program.LEVEL for the latest file.
var glogName = regexp.MustCompile(`^([^.]+)(?:\.(.+)\.[^.]+\.log)?\.(?:INFO|WARNING|ERROR|FATAL)(?:\.|$)`)

// glogFile holds the parts of a glog file's path that stay the same across rotations and log levels.
type glogFile struct{ folder, program, host string }

func parseGlogName(file string) (glogFile, bool) {
	folder, name := path.Split(file)
	m := glogName.FindStringSubmatch(name)
	if m == nil {
		return glogFile{}, false
	}
	return glogFile{folder: folder, program: m[1], host: m[2]}, true
}

// logSets groups the indexes of the files that make up one log. These are its rotated files and, with glog, the
// separate files for INFO, WARNING and so on.
func (c *resolver) logSets() (sets [][]int) {
	places := map[glogFile]int{}
	for _, set := range logfile.RotationSets(c.Logs) {
		file, isGlog := parseGlogName(c.Logs[set[0]].Path)
		if i, seen := places[file]; seen && isGlog {
			// Prepend the files, so that the set's last file stays the same. That file gives the node its name if the
			// log has no node ID.
			sets[i] = append(set, sets[i]...)
			continue
		}
		places[file] = len(sets)
		sets = append(sets, set)
	}
	return sets
}

// ofOtherProgram reports whether a glog file is named after a program that is not a Kudu server, although its folder
// also holds a Kudu server's log.
func (c *resolver) ofOtherProgram(log int) bool {
	file, isGlog := parseGlogName(c.Logs[log].Path)
	if !isGlog || strings.HasPrefix(file.program, "kudu-") {
		return false
	}
	return slices.ContainsFunc(c.Logs, func(l *logfile.Log) bool { return strings.HasPrefix(l.Path, file.folder+"kudu-") })
}

var defaultPorts = map[string]string{"kudu-master": "7051", "kudu-tserver": "7050"}

// serverOnHost finds the UUID of the Kudu server that wrote a log, since an idle server may not log its UUID in a whole
// file. The file's name gives the host and the program, and the program implies a default port. The result is the UUID
// that other logs give for this host and port, or "" if there is not exactly one.
func (c *resolver) serverOnHost(log int) (only string) {
	file, _ := parseGlogName(c.Logs[log].Path)
	port := defaultPorts[file.program]
	if file.host == "" || port == "" {
		return ""
	}
	for id, address := range c.peerAddresses() {
		host, onPort := strings.CutSuffix(address, ":"+port)
		onHost := host == file.host || strings.HasPrefix(host, file.host+".")
		if !onPort || !onHost {
			continue
		}
		if only != "" {
			return ""
		}
		only = id
	}
	return only
}

// ofOtherProcesses reports whether the file names of two logs contain different process IDs. If so, neither log can
// hold copies of the other's lines.
func (c *resolver) ofOtherProcesses(a, b int) bool {
	one, other := source.Process(c.Logs[a].Path), source.Process(c.Logs[b].Path)
	return one != 0 && other != 0 && one != other
}
