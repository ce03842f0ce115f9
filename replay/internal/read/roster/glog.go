package roster

import (
	"path"
	"regexp"
	"slices"
	"strings"

	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/source"
)

// What the names of glog's files tell: program.host.user.log.LEVEL.date-time.pid, or program.LEVEL for the latest.

var glogName = regexp.MustCompile(`^([^.]+)(?:\.(.+)\.[^.]+\.log)?\.(?:INFO|WARNING|ERROR|FATAL)(?:\.|$)`)

// glogFile is what the files of one program on one machine share, through rotations and levels.
type glogFile struct{ folder, program, host string }

func parseGlogName(file string) (glogFile, bool) {
	folder, name := path.Split(file)
	m := glogName.FindStringSubmatch(name)
	if m == nil {
		return glogFile{}, false
	}
	return glogFile{folder: folder, program: m[1], host: m[2]}, true
}

// logSets returns the pieces of each log. The files that glog writes for each level are one log.
func (c *resolver) logSets() (sets [][]int) {
	places := map[glogFile]int{}
	for _, set := range logfile.RotationSets(c.Logs) {
		file, isGlog := parseGlogName(c.Logs[set[0]].Path)
		if i, seen := places[file]; seen && isGlog {
			sets[i] = append(set, sets[i]...) // a writer without a name is called after the last
			continue
		}
		places[file] = len(sets)
		sets = append(sets, set)
	}
	return sets
}

// ofOtherProgram reports whether glog has named a log after no server of Kudu, and one in its folder after a server.
func (c *resolver) ofOtherProgram(log int) bool {
	file, isGlog := parseGlogName(c.Logs[log].Path)
	if !isGlog || strings.HasPrefix(file.program, "kudu-") {
		return false
	}
	return slices.ContainsFunc(c.Logs, func(l *logfile.Log) bool { return strings.HasPrefix(l.Path, file.folder+"kudu-") })
}

var defaultPorts = map[string]string{"kudu-master": "7051", "kudu-tserver": "7050"}

// serverOnHost returns the one server that others reach on the host which a log is named after, at the default port of
// its program. An idle server may not name its UUID in a whole file.
func (c *resolver) serverOnHost(log int) (only string) {
	file, _ := parseGlogName(c.Logs[log].Path)
	port := defaultPorts[file.program]
	if file.host == "" || port == "" {
		return ""
	}
	for id, address := range c.calledAt() {
		host, onPort := strings.CutSuffix(address, ":"+port)
		if !onPort || host != file.host && !strings.HasPrefix(host, file.host+".") {
			continue
		}
		if only != "" {
			return ""
		}
		only = id
	}
	return only
}

// ofOtherProcesses reports whether the names of two logs have different process ids. Then neither has copies of the other.
func (c *resolver) ofOtherProcesses(a, b int) bool {
	one, other := source.Process(c.Logs[a].Path), source.Process(c.Logs[b].Path)
	return one != 0 && other != 0 && one != other
}
