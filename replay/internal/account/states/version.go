package states

import (
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/manual"
)

var statesVersion = evidence.Where(func(f *timeline.Fact) bool {
	return f.Statement != nil && timeline.VersionOf(f.Statement) != ""
})

// lastVersion returns the version that the cluster runs when its logs end, or zero if no node states one. In the middle
// of an upgrade it returns the older version, because the cluster lacks the features of the newer one until the end.
func (c *cluster) lastVersion() (oldest manual.Version) {
	for _, n := range c.Members {
		line := c.Evidence.Stated(n, statesVersion).Last()
		if line == nil {
			continue
		}
		if v := manual.ParseVersion(timeline.VersionOf(line.Statement)); !oldest.Known() || v.Before(oldest) {
			oldest = v
		}
	}
	return oldest
}
