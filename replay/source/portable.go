package source

import (
	"maps"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"tabletop/assets/sorting"
)

// PortablePaths returns what each of some files and folders is called in a trace that is passed on. Their paths have
// slashes and start from the same place, and that of a folder ends in a slash.
//
// The result does not name the folders above them, which may tell of a user or a customer. A folder that holds all the
// others becomes "". Otherwise each keeps its last name, and if they lie in different folders, those are numbered:
//
//	/home/me/logs/                     →  ""
//	/home/me/a.log, /home/me/b.log     →  a.log, b.log
//	/home/me/logs/, /srv/acme/logs/    →  1/logs/, 2/logs/
//	/srv/n1/etcd.log, /srv/n2/etcd.log →  n1/etcd.log, n2/etcd.log
//
// The last line shows the exception. Many logs do not say who wrote them, and their node is then called by its folder. So
// equal names keep a machine's name or address, or the one folder in which their paths differ.
func PortablePaths(named []string) map[string]string {
	var outermost []string
	holder := map[string]string{}
	for _, p := range slices.Compact(sorting.Sorted(slices.Values(named))) {
		last := len(outermost) - 1
		if last < 0 || !strings.HasSuffix(outermost[last], "/") || !strings.HasPrefix(p, outermost[last]) {
			outermost = append(outermost, p)
		}
		holder[p] = outermost[len(outermost)-1]
	}
	common := CommonFolder(outermost)
	labels := folderLabels(outermost, common)
	portable := map[string]string{}
	for p, outer := range holder {
		above := max(parentOf(outer), common) // One of the two begins with the other, so this is the longer one.
		portable[p] = factsIn(common) + labels[above] + p[len(above):]
	}
	return portable
}

// CommonFolder returns the deepest folder that holds all the paths, with its slash, or "" if there is none.
func CommonFolder(paths []string) string {
	if len(paths) == 0 {
		return ""
	}
	first, last := slices.Min(paths), slices.Max(paths)
	n := 0
	for n < min(len(first), len(last)) && first[n] == last[n] {
		n++
	}
	return first[:strings.LastIndexByte(first[:n], '/')+1]
}

func parentOf(p string) string {
	folder, _ := path.Split(strings.TrimSuffix(p, "/"))
	return folder
}

var (
	ipAddress   = regexp.MustCompile(`\d{1,3}(?:\.\d{1,3}){3}`)
	machineName = regexp.MustCompile(`^([\w-]*[a-zA-Z_-]\d{1,3})(?:\.[a-zA-Z]|$)`)
)

// folderLabels returns what stands for each folder below the common one in which one of the paths lies. Every such folder
// has its own label, because the reader takes files in one folder for related.
func folderLabels(paths []string, common string) map[string]string {
	taken, names, holders := map[string]bool{}, map[string]int{}, map[string]int{}
	folders := map[string][]string{}
	for _, p := range paths {
		names[path.Base(p)]++
		if parent := parentOf(p); len(parent) > len(common) {
			folders[parent] = append(folders[parent], path.Base(p))
		} else {
			taken[path.Base(p)] = true
		}
	}
	tails := map[string]bool{}
	for folder := range folders {
		_, tail, _ := strings.Cut(folder[len(common):], "/")
		tails[tail] = true
		for _, machine := range machinesIn(folder[len(common):]) {
			holders[machine]++
		}
	}
	labels, number := map[string]string{}, 0
	for _, folder := range sorting.Sorted(maps.Keys(folders)) {
		label := ""
		hasNamesake := slices.ContainsFunc(folders[folder], func(name string) bool { return names[name] > 1 })
		if hasNamesake && len(tails) == 1 && len(folders) > 1 && common != "" {
			label, _, _ = strings.Cut(folder[len(common):], "/")
		}
		for _, machine := range machinesIn(folder[len(common):]) {
			if holders[machine] == 1 && (hasNamesake || ipAddress.MatchString(machine)) {
				label = machine
			}
		}
		for label == "" || taken[label] {
			number++
			label = strconv.Itoa(number)
		}
		labels[folder], taken[label] = label+"/", true
	}
	return labels
}

// machinesIn returns the addresses in the names of some folders, and the names such as node3.
func machinesIn(folders string) (all []string) {
	for name := range strings.SplitSeq(folders, "/") {
		if address := ipAddress.FindString(name); address != "" {
			all = append(all, address)
		} else if match := machineName.FindStringSubmatch(name); match != nil {
			all = append(all, match[1])
		}
	}
	return slices.Compact(all)
}

// factsIn returns what the reader learns from the folder that holds all logs, as a folder to stand in its place. Without
// it, the trace would tell another story than the logs.
func factsIn(folder string) string {
	if address := ipAddress.FindString(path.Base(folder)); address != "" {
		return address + "/" // It identifies a lone node of Cassandra.
	}
	if path.Base(parentOf(folder)) == "lin-kv" {
		return "lin-kv/1/" // The registers of this workload of Maelstrom start absent.
	}
	return ""
}
