package webpage

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"maps"

	"tabletop/assets/sorting"
)

// Version returns a short hash of some files.
func Version(files map[string][]byte) string {
	sum := sha256.New()
	for _, name := range sorting.Sorted(maps.Keys(files)) {
		fmt.Fprintln(sum, name, len(files[name]))
		sum.Write(files[name])
	}
	return hex.EncodeToString(sum.Sum(nil)[:8])
}

// RuntimeQuery returns the query with which the page's scripts import RuntimeScript.
func RuntimeQuery(runtime []byte) string {
	return "?v=" + Version(map[string][]byte{RuntimeScript: runtime})
}
