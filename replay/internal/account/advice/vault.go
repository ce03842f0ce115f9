package advice

import "tabletop/replay/internal/infer/claim"

var sealing = page{address: "https://developer.hashicorp.com/vault/docs/concepts/seal"}

var vaultPlans = map[claim.Kind]*plan{
	claim.Sealed: {
		look: "Run `vault status -address=URL` against each server.",
		remedies: always(sealing,
			"If one is still sealed, and nobody meant it to be, keep a copy of its data directory, and then unseal it. "+
				"With auto-unseal, look in its log for why the key could not be fetched."),
	},
}
