package intent

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"strconv"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/scenes"
	"tabletop/wasm/internal/protocol"
)

// Opening names a run and everything that was done in it.
type Opening struct {
	Scene string          `json:"scene"`
	File  string          `json:"file"` // the name of the file that the run was opened from
	Files []protocol.File `json:"files"`
	Logs  *int            `json:"logs"` // the number that Library.Receive gave the imported logs

	Variant  string          `json:"variant"`
	Seed     Word            `json:"seed"` // empty for the scene's own
	Settings map[string]Word `json:"settings"`

	Acts  []protocol.Act `json:"acts"`
	From  string         `json:"from"`  // the position at which a live run left its script, such as "276@3.2s"
	Do    []string       `json:"do"`    // the live run's actions, such as "3.2s+1 crash A"
	Until string         `json:"until"` // the position that the live run had reached

	Beside string `json:"beside"` // the variant to show beside the run
	Show   string `json:"show"`   // the chosen diagram and its nodes, such as "map M1 M2"
}

// HasActions reports whether the user has given commands in the run, or has let it go on.
func (o Opening) HasActions() bool { return len(o.Acts) > 0 || len(o.Do) > 0 || o.Until != "" }

// Options returns the variant, seed and settings to run the scene with.
func (o Opening) Options() (options scenes.Options, err error) {
	options.Variant = o.Variant
	for _, key := range sorting.Sorted(maps.Keys(o.Settings)) {
		options.Settings = append(options.Settings, trace.Setting{Key: key, Value: string(o.Settings[key])})
	}
	options.Seed, err = o.Seed.Seed()
	return options, err
}

// Word is the text of a JSON string, number or boolean, so that a script can give a seed as 7 or as "7".
type Word string

// UnmarshalJSON keeps all digits of a number.
func (w *Word) UnmarshalJSON(text []byte) error {
	switch text[0] {
	case '"', 'n':
		return json.Unmarshal(text, (*string)(w))
	case '{', '[':
		return errors.New("not a word")
	}
	*w = Word(text)
	return nil
}

// Seed returns the word as a seed, or 0 if it is empty. It rejects a number that JavaScript would round to another seed.
func (w Word) Seed() (uint64, error) {
	const largest uint64 = 1<<53 - 1
	seed, err := strconv.ParseUint(string(w), 10, 64)
	if w != "" && (err != nil || seed < 1 || seed > largest) {
		return 0, fmt.Errorf("seed %s: a whole number from 1 to %d is expected", w, largest)
	}
	return seed, nil
}

// Words returns settings in the form of an Opening.
func Words(settings []trace.Setting) map[string]Word {
	all := map[string]Word{}
	for _, set := range settings {
		all[set.Key] = Word(set.Value)
	}
	return all
}
