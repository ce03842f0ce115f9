package intent

import (
	"maps"
	"slices"

	"tabletop/engine/trace"
	"tabletop/scenes"
	"tabletop/wasm/internal/protocol"
)

// Opening names a run and everything that was done in it. Its fields have the meaning that they have in protocol.Intent.
type Opening struct {
	Scene string
	File  string
	Files []protocol.File
	Logs  *int

	Variant  string
	Seed     string // empty for the scene's own
	Settings map[string]string

	Acts  []protocol.Act
	From  string
	Do    []string
	Until string

	Beside string
	Show   string
}

// OpeningOf reads the fields of the intent "open".
func OpeningOf(x protocol.Intent) (Opening, error) {
	if x.Seed != nil {
		if _, err := Seed(x.Seed); err != nil {
			return Opening{}, err
		}
	}
	settings := map[string]string{}
	for key, value := range x.Settings {
		settings[key] = Text(value)
	}
	return Opening{
		Scene: x.Scene, File: x.File, Files: x.Files, Logs: x.Logs,
		Variant: x.Variant, Seed: Text(x.Seed), Settings: settings,
		Acts: x.Acts, From: x.From, Do: x.Do, Until: x.Until,
		Beside: x.Beside, Show: x.Show,
	}, nil
}

// Encode is the reverse of OpeningOf. The page sends the resulting intent back once it has fetched the files that a
// link needs.
func (o Opening) Encode() protocol.Intent {
	x := protocol.Intent{
		Type:  "open",
		Scene: o.Scene, File: o.File, Files: o.Files, Logs: o.Logs,
		Variant: o.Variant, Settings: map[string]any{},
		Acts: o.Acts, From: o.From, Do: o.Do, Until: o.Until,
		Beside: o.Beside, Show: o.Show,
	}
	if o.Seed != "" {
		x.Seed = o.Seed
	}
	for key, value := range o.Settings {
		x.Settings[key] = value
	}
	return x
}

// Options returns the variant, seed and settings to run the scene with.
func (o Opening) Options() (options scenes.Options, err error) {
	options.Variant = o.Variant
	for _, key := range slices.Sorted(maps.Keys(o.Settings)) {
		options.Settings = append(options.Settings, trace.Setting{Key: key, Value: o.Settings[key]})
	}
	if o.Seed != "" {
		options.Seed, err = Seed(o.Seed)
	}
	return options, err
}
