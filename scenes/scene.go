// Package scenes are lessons as files: what a cluster consists of, which causes a script gives it, at which moments the
// lesson stops and what it claims there.
//
// Effects are never scripted: every stop and expectation is a condition that the running engine meets or does not. The
// package never draws and never reads a clock.
//
//	scene, err := scenes.Find("kudu-3266")
//	run, err := scene.Run(scenes.Options{Variant: "read-index"})
//	run.Report().Outcome // clean
package scenes

import (
	"cmp"
	"embed"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"tabletop/assets/spelling"
	"tabletop/scenes/chapter"

	"tabletop/engine"
	"tabletop/engine/check"
	"tabletop/engine/trace/query"
	"tabletop/scenes/internal/condition"
)

// Scene is a parsed scene file.
type Scene struct {
	ID             string
	Title          string
	Chapter        string // of the catalogue, empty for a scene from elsewhere
	Unlisted       bool   // the front page does not list it, and it is no next lesson
	System         string
	Kind           string // simulation or recorded
	Source         string // the ticket
	Recording      string // the id of a recorded scene with the same fault, empty for none
	Story          string // what it is about, told before it begins
	Question       string // that it answers, empty for none
	Seed           uint64
	Masters        []string
	Joining        []string // masters that are no members yet, and do not run
	Servers        []string // tablet servers
	Clients        []string
	Nodes          map[string][]string // of the system's other kinds, as in engine.Config
	Variants       []Variant
	DefaultVariant string
	Settings       []engine.Setting
	Notes          string     // what is modelled and what is not
	Sandbox        bool       // the page runs on after the script, for as long as it is played
	Remember       []string   // what the lesson ends with, a sentence each
	Next           string     // the problem that it leaves to the next lesson, empty for none
	LeadsTo        []Lead     // the problems that it leaves to other lessons
	Opens          string     // the variant that the course opens, empty for the default one
	Happened       []string   // tickets, tests and versions: a paragraph each for the closing card
	Today          string     // what the system's current version does, empty if the scene does not say
	AtWork         *AtWork    // nil if the scene does not say
	Challenge      *Challenge // nil for a lesson or a free sandbox
	Knob           *Knob      // nil for none
	Text           string     // the file that it was read from
	script         []line
	conditions     []writtenCondition // of all its lines, so that their names can be checked
	decision       *decision
	cure           string
	taught         *Scene // see AsTaught
	unlisted       []Variant
	omit           query.Omitted
	names          *query.Names
	theme          query.Theme
	numberings     []numbering
	custom         *engine.System // given to ParseWith
}

// Heading returns the scene's title, and its ticket if that is its source: The stale leader · KUDU-3266.
func (s *Scene) Heading() string {
	project, number, _ := strings.Cut(s.Source, "-")
	if _, err := strconv.ParseUint(number, 10, 32); err != nil || project != strings.ToUpper(project) {
		return s.Title
	}
	return s.Title + " · " + s.Source
}

// InCourse reports whether the scene has an end to reach, as a lesson or a challenge has.
func (s *Scene) InCourse() bool { return !s.Sandbox || s.Challenge != nil }

// Variant is one way to run a scene, and how it is expected to end.
type Variant struct {
	ID           string
	Title        string // a few words to show in place of the id, empty for none
	Text         string
	Outcome      check.Outcome
	Linearizable bool
	Luck         bool       // it meets a milder fault and changes nothing in the system, so it is no cure
	LuckVerdict  string     // what to call such a variant if none of its runs goes wrong, empty for the usual words
	Assumes      string     // what the change relies on and no run measures, empty for nothing
	Aside        bool       // it is another case, and is not set against the default variant as a change
	Quantities   []Quantity // its measures and prices
	set          engine.Settings
	cluster      int // of a recorded scene
	at           int // line number in the file

	mayBeUndecided bool // whether it is linearizable
}

// Cluster is which cluster of a recorded scene's logs the variant shows.
func (v Variant) Cluster() int { return v.cluster }

// UsageError is a choice that a scene does not offer.
type UsageError struct{ message string }

func (e *UsageError) Error() string { return e.message }

func usage(format string, args ...any) error { return &UsageError{fmt.Sprintf(format, args...)} }

//go:embed lessons/*.scene
var files embed.FS

// Outlines returns the scenes that come with the program as a list shows them, in the order in which they are taught: without
// variants and script, for to read a script takes a cluster to try it on, and a page that starts has no time for a dozen.
func Outlines() []*Scene {
	var all []*Scene
	for _, id := range chapter.IDs() {
		all = append(all, placedOutline(id))
	}
	return all
}

// placedOutline reads the outline of a built-in scene, and adds its place in the catalogue.
func placedOutline(id string) *Scene {
	s, c := outline(id+".scene", read(id+".scene")), chapter.Of(id)
	s.Chapter, s.Unlisted = c.Title, slices.Contains(c.Unlisted, id)
	return s
}

func read(name string) []byte {
	source, err := files.ReadFile("lessons/" + name)
	if err != nil {
		panic("scenes: " + err.Error()) // each lies in a file with its id
	}
	return source
}

// Catalogue returns the scenes of Outlines whole.
func Catalogue() []*Scene {
	all := Outlines()
	for i, s := range all {
		all[i] = s.whole()
	}
	return all
}

// whole reads the scene of an outline.
func (s *Scene) whole() *Scene {
	file := s.ID + ".scene"
	sc, err := Parse(file, read(file))
	if err != nil {
		panic("scenes: " + err.Error()) // a test parses them all
	}
	for _, form := range []*Scene{sc, sc.AsTaught()} {
		form.Chapter, form.Unlisted = s.Chapter, s.Unlisted
	}
	return sc
}

// Find returns the scene with the given id, in any letter case. The name of a ticket finds its lesson, and the id of a
// retired lesson finds the one that has taken its place.
func Find(id string) (*Scene, error) {
	ids := chapter.IDs()
	i := spelling.Index(ids, cmp.Or(chapter.Opens(id), id))
	if i < 0 {
		return nil, usage("%s", spelling.UnknownScene(id, ids))
	}
	return placedOutline(ids[i]).whole(), nil
}

// Variant returns the variant with the given id, the default one for an empty id.
func (s *Scene) Variant(id string) (Variant, error) {
	if id == "" {
		id = s.DefaultVariant
	}
	ids := make([]string, 0, len(s.Variants))
	for _, v := range slices.Concat(s.Variants, s.unlisted) {
		if v.ID == id {
			return v, nil
		}
		ids = append(ids, v.ID)
	}
	return Variant{}, usage("unknown variant %q of %s: want one of %s", id, s.ID, strings.Join(ids, ", "))
}

// traced reports whether the variant's script asks for what only a whole trace tells.
func (s *Scene) traced(variant string) bool {
	isTraced := func(c condition.Condition) bool { return c.Traced }
	i := slices.IndexFunc(s.script, func(l line) bool {
		return l.in(variant) && (l.end || slices.ContainsFunc(l.conditions(), isTraced))
	})
	return i >= 0 && !s.script[i].end
}
