package advice

import (
	"fmt"
	"regexp"
	"strings"

	"tabletop/assets/prose"
	"tabletop/replay/manual"
)

var (
	// From this version on, etcdctl uses the third API by default, and a member reports dbSizeInUse.
	etcdWithNewTools = manual.Version{Major: 3, Minor: 4}
	// From this version on, ksck asks each master. Before, it asks only the leading one.
	kuduWithMasterChecks = manual.Version{Major: 1, Minor: 8}

	// From this version on, an incremental repair does not stream far more than it needs to. See CASSANDRA-9143.
	cassandraWithSafeRepair = manual.Version{Major: 4}

	ksckOfMasters = regexp.MustCompile(`ksck MASTERS[^.]*master`)
)

// inVersion adapts the commands of a step to an older version. It also returns a sentence on what else differs, if
// anything does. The commands themselves show which system the version is of.
func inVersion(look string, v manual.Version) (_, caveat string) {
	usesEtcdctl := strings.Contains(look, "`etcdctl ")
	switch {
	case usesEtcdctl && !v.Known():
		return look, "Before etcd 3.4, etcdctl needs ETCDCTL_API=3."
	case usesEtcdctl && v.Before(etcdWithNewTools):
		return strings.NewReplacer("`etcdctl ", "`ETCDCTL_API=3 etcdctl ", sizeInUse, "").Replace(look), ""
	case v.Before(kuduWithMasterChecks) && ksckOfMasters.MatchString(look):
		return look, "Before Kudu 1.8, ksck does not check each master, so also open /masters on their web pages."
	}
	return look, ""
}

// bug is a fault of etcd that its changelogs list.
type bug struct {
	effect string
	// since is the first version that has the bug. It is empty if we know of no earlier one without it.
	since string
	// fixes has the first version without the bug in each series that got the fix, oldest first. Later series never had it.
	fixes []string
	// old is true if only a log that states its version is warned, to keep the step short.
	old bool
}

// defragBugs are from the changelogs of etcd 3.2 to 3.7. Each comment names the pull request with the fix.
var defragBugs = []bug{
	{effect: "a defragmentation can corrupt the database", fixes: []string{"3.2.29", "3.3.19", "3.4.4"}, old: true}, // 11613
	{effect: "a crash during a defragmentation can leave a member with a wrong revision", // 14733
		since: "3.5.0", fixes: []string{"3.5.6"}, old: true},
	{effect: "a member crashes if its defragmentation fails", fixes: []string{"3.4.35", "3.5.17"}}, // 18842
	{effect: "a snapshot that arrives during a defragmentation can corrupt the member", // 20650
		fixes: []string{"3.4.38", "3.5.23", "3.6.5"}},
	{effect: "a power cut after a defragmentation can lose the member's writes", // 22999
		fixes: []string{"3.5.37", "3.6.18", "3.7.5"}},
}

// versions says which versions have the bug, as far as that concerns the user of v. It returns "" if v does not have it.
func (b bug) versions(v manual.Version) string {
	if !v.Known() && b.old || v.Before(manual.ParseVersion(b.since)) {
		return ""
	}
	if !v.Known() {
		return "Before etcd " + prose.And(b.fixes)
	}
	for _, text := range b.fixes {
		fix := manual.ParseVersion(text)
		switch sameSeries := fix.Major == v.Major && fix.Minor == v.Minor; {
		case sameSeries && v.Before(fix):
			return "Before etcd " + text
		case sameSeries:
			return ""
		case v.Before(fix):
			return fmt.Sprintf("In etcd %d.%d", v.Major, v.Minor)
		}
	}
	return ""
}

// defragHazard warns of each bug of defragmenting that a version has, or may have.
func defragHazard(v manual.Version) string {
	var sentences []string
	for _, b := range defragBugs {
		if versions := b.versions(v); versions != "" {
			sentences = append(sentences, versions+", "+b.effect+".")
		}
	}
	return strings.Join(sentences, " ")
}

// repairHazard warns of the first command in the manual's section on repair.
func repairHazard(v manual.Version) string {
	const incremental = "The default, an incremental repair, does not make up for corrupt or lost files"
	if v.Known() && !v.Before(cassandraWithSafeRepair) {
		return incremental + "."
	}
	return incremental + ", and before Cassandra 4.0 it can flood a ring with streams."
}
