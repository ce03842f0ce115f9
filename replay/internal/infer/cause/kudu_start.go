package cause

import (
	"regexp"
	"strings"

	"tabletop/replay/internal/infer/claim"
)

// kuduStarts are the usual reasons for which a server of Kudu does not start. The first that matches counts: the test
// for hole punching also fails without permission or space.
var kuduStarts = []struct {
	advice claim.Kind
	words  *regexp.Regexp
}{
	{claim.NeedsPermission, regexp.MustCompile(`Permission denied`)},
	{claim.NeedsSpace, regexp.MustCompile(`No space left on device`)},
	{claim.NeedsHolePunching, regexp.MustCompile(`hole punch`)},
	{claim.NeedsTimeServers, regexp.MustCompile(`wallclock is not synchronized`)}, // of Kudu's own NTP client
	{claim.NeedsClock, regexp.MustCompile(`(?i)initialize (hybrid)?clock|clock (considered )?(un)?synchroni[zs]`)},
	{claim.NeedsMasterRecovery, regexp.MustCompile(`adding one master at a time|Unable to load consensus metadata for tablet 0{8}.*File size not large enough`)},
	{claim.NeedsPort, regexp.MustCompile(`Address already in use`)},
	{claim.NeedsMasterList, regexp.MustCompile(`on-disk (and provided )?master list`)},
	{claim.NeedsMetadata, regexp.MustCompile(
		`FS layout already exists|FSManager root|could not find a healthy instance|(instance|-meta\S*): No such file`)},
}

// masterLists finds the two lists that a master compares as it starts, unless one of them was shortened.
var masterLists = regexp.MustCompile(`on-disk master list \(([^()…]*)\)[a-z ]+provided master list \(([^()…]*)\)`)

// KuduStart returns what the error with which a server of Kudu has ended tells about the next step.
func KuduStart(lastWords string) claim.Situation {
	if lists := masterLists.FindStringSubmatch(lastWords); lists != nil {
		return changeOfMasters(strings.Count(lists[1], ",")+1, strings.Count(lists[2], ",")+1)
	}
	for _, start := range kuduStarts {
		if start.words.MatchString(lastWords) {
			return claim.Situation{Advice: claim.Advice(start.advice)}
		}
	}
	return claim.Situation{}
}

// changeOfMasters tells from the lengths of two different lists what the operator meant to do. Kudu's words do not:
// it says "differ by more than one address" both of two new masters and of one new name.
func changeOfMasters(onDisk, provided int) claim.Situation {
	switch {
	case provided > onDisk:
		return claim.Situation{Advice: claim.Advice(claim.NeedsMastersAdded), Shown: claim.OnlyMasterIntact.If(onDisk == 1)}
	case provided < onDisk:
		return claim.Situation{Advice: claim.Advice(claim.NeedsMastersRemoved)}
	}
	return claim.Situation{Advice: claim.Advice(claim.NeedsMasterNames)}
}
