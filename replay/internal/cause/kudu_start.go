package cause

import (
	"regexp"

	"tabletop/replay/internal/claim"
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
	{claim.NeedsMasterNames, regexp.MustCompile(`master list .* differ by more than one address`)},
	{claim.NeedsMasterList, regexp.MustCompile(`on-disk (and provided )?master list`)},
	{claim.NeedsMetadata, regexp.MustCompile(
		`FS layout already exists|FSManager root|could not find a healthy instance|(instance|-meta\S*): No such file`)},
}

// KuduStartAdvice returns that for the error with which a server of Kudu has ended, zero if there is none.
func KuduStartAdvice(lastWords string) claim.Advice {
	for _, start := range kuduStarts {
		if start.words.MatchString(lastWords) {
			return claim.Advice(start.advice)
		}
	}
	return 0
}
