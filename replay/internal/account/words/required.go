package words

import (
	"strings"
	"sync"

	"tabletop/replay/internal/infer/claim"
)

// Required returns the names of the values that a kind's pattern always writes.
func Required(k claim.Kind) []string { return required()[k] }

var required = sync.OnceValue(func() (byKind [claim.Kinds][]string) {
	for k := range claim.Kinds {
		for rest := pattern(k); strings.ContainsAny(rest, "{["); {
			rest = rest[strings.IndexAny(rest, "{["):]
			optional := rest[0] == '['
			var inner string
			inner, rest = enclosed(rest)
			name, form, _ := strings.Cut(inner, ":")
			_, ofEveryClaim := part(&claim.Claim{}, name)
			if !optional && !ofEveryClaim && !strings.Contains(form, "|") {
				byKind[k] = append(byKind[k], name)
			}
		}
	}
	return byKind
})
