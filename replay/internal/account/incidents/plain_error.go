package incidents

import (
	"slices"

	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/read/wording"
)

// selfExplaining lists the faults whose sentences already give the reason that their error states.
var selfExplaining = []claim.Kind{
	claim.DirectoryFull, claim.MemoryLimit, claim.QueueFull, claim.NotLeader, claim.CalledByOtherUUID,
	claim.PeerOfOtherCluster, claim.NameConflict,
}

// simplifyErrors replaces each error that a fault quotes by its innermost reason, or drops it if the fault's own words
// give that reason. The first error that was changed is kept whole in k.rawError, to be quoted below the sentence.
func (k *chain) simplifyErrors() {
	for i, fault := range k.faults {
		raw, quotes := fault.Value("error").(claim.Quote)
		if !quotes {
			continue
		}
		plain := claim.Quote(wording.ChainEnd(string(raw)))
		// A last part such as "900.000s, while max allowed is: 0.500s" makes no sense without the words before it.
		// Nor does one that begins with an ID.
		if !wording.BeginsWithWord(string(plain)) {
			plain = raw
		}
		why, _ := fault.Value("why").(claim.Claim)
		if why.Kind != claim.None || slices.Contains(selfExplaining, fault.Kind) {
			plain = ""
		}
		repeatsError := func(later claim.Claim) bool { return later.Value("error") == raw }
		k.faults[i] = fault.With("error", plain)
		if slices.ContainsFunc(k.faults[i+1:], repeatsError) {
			k.faults[i] = fault.With("error", claim.Quote(""))
		}
		if plain != raw && k.rawError == "" {
			k.rawError = claim.Quote(wording.AsLogged(string(raw)))
			k.errorLines = fault.Lines
		}
	}
}
