package advice

import (
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/manual"
)

// Sealed servers have no majority until enough of them are unsealed, so this procedure cannot wait for one.
var unsealing = procedure{Procedure: manual.Procedure{
	Manual: manual.Vault, Title: "Unsealing", Page: "Seal/Unseal", OnlyFor: "a server that nobody wants to stay sealed",
}}

var vaultSteps = map[claim.Kind]step{
	claim.Sealed: {
		look: "Run `vault status -address=URL` against each server, to see whether it is still sealed. " +
			"With auto-unseal, look in its log for why the key could not be fetched.",
		keep: "Somebody may have sealed it on purpose. Keep a copy of its data directory.",
		link: unsealing,
	},
}
