// Package library holds what the page can open: scenes, and the logs that the worker has read.
package library

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"reflect"
	"slices"
	"strings"

	"tabletop/assets/spelling"
	"tabletop/engine"
	"tabletop/internal/workerproto"
	"tabletop/scenes"
	"tabletop/scenes/chapter"
	"tabletop/wasm/internal/live"
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/runs"
)

// Library holds what can be opened: scenes, and the logs that the worker has read.
type Library struct {
	Slicer *live.Slicer // is given to every run that RunScript returns

	catalogue []entry
	received  map[int]*runs.Capture
	imports   int                      // how many imports have been received
	played    map[string]*runs.Capture // the logs that were opened last, by the id of their scene (empty for none)
	kept      map[string]*runs.Capture // the logs of a course's recorded lessons, by scene id

	Edits Edits

	lastRun     *runs.Scripted
	lastOptions scenes.Options
}

// entry is a scene that can be opened.
type entry struct {
	*scenes.Scene
	file    string // the file that the scene was opened from; empty for a scene that came with the page
	outline bool   // whether only the scene's header has been parsed so far, and not its script
	// archived is set for an earlier lesson that a course has brought. It hides any later entry with its id.
	archived bool
	offered  bool // whether the scene is from a file that was passed to the server
}

// Unnamed is the display name of a file that a script opens without naming it.
const Unnamed = "a file without a name"

// New returns a library of the built-in scenes.
func New() (l Library) {
	for _, sc := range scenes.Outlines() {
		l.catalogue = append(l.catalogue, entry{Scene: sc, outline: true})
	}
	return l
}

// Find returns a scene of the catalogue or one that the page was given.
func (l *Library) Find(id string) (*scenes.Scene, error) {
	var ids []string
	for _, e := range l.catalogue {
		ids = append(ids, e.ID)
	}
	i := spelling.Index(ids, id)
	if i < 0 {
		i = slices.Index(ids, chapter.Opens(id))
	}
	if i < 0 {
		return nil, errors.New(spelling.UnknownScene(id, ids))
	}
	e := &l.catalogue[i]
	if e.outline {
		sc, err := scenes.Find(e.ID)
		if err != nil {
			return nil, err
		}
		*e = entry{Scene: sc}
	}
	return e.Scene, nil
}

// FindInFile returns a scene that the user has opened from a file. The page never stores files, so such a scene is gone
// after a reload.
func (l *Library) FindInFile(id, file string) (*scenes.Scene, error) {
	for _, e := range l.catalogue {
		if e.ID == id && e.file == file {
			return e.Scene, nil
		}
	}
	return nil, fmt.Errorf("the page keeps no files when it is reloaded: open %s again", file)
}

// FileOf returns the file that a scene was opened from, empty if there was none.
func (l *Library) FileOf(sc *scenes.Scene) string {
	for _, e := range l.catalogue {
		if e.Scene == sc || e.AsTaught() == sc {
			return e.file
		}
	}
	return ""
}

// Offer adds the scene files that were passed to the server. It rejects a scene whose id is already in use.
func (l *Library) Offer(files []protocol.File) error {
	for _, f := range files {
		sc, err := scenes.Parse(f.Name, []byte(f.Text))
		if err != nil {
			return err
		}
		if slices.ContainsFunc(l.catalogue, func(have entry) bool { return have.ID == sc.ID }) {
			return fmt.Errorf("%s: there is already a scene with the id %s", f.Name, sc.ID)
		}
		l.catalogue = append(slices.Clone(l.catalogue), entry{Scene: sc, offered: true})
	}
	return nil
}

// UseArchived adds the earlier lessons that a course shows, in place of those that the course before it has added.
func (l *Library) UseArchived(texts []string) error {
	var added []entry
	for _, text := range texts {
		sc, err := scenes.Parse("an earlier lesson", []byte(text))
		if err != nil {
			return err
		}
		added = append(added, entry{Scene: sc, archived: true})
	}
	l.catalogue = append(added, slices.DeleteFunc(slices.Clone(l.catalogue), func(e entry) bool { return e.archived })...)
	return nil
}

// Withdraw removes the scenes that Offer has added, so that edited files can be offered again.
func (l *Library) Withdraw() {
	l.catalogue = slices.DeleteFunc(slices.Clone(l.catalogue), func(e entry) bool { return e.offered })
}

// Add parses a scene file that the user has opened. The scene replaces any scene with the same id, so that the user can
// edit a file and open it again.
func (l *Library) Add(f protocol.File) (*scenes.Scene, error) {
	sc, err := scenes.Parse(f.Name, []byte(f.Text))
	if err != nil {
		return nil, errors.New(strings.Join(scenes.ErrorLines(err), "\n"))
	}
	rest := slices.DeleteFunc(slices.Clone(l.catalogue), func(have entry) bool { return have.ID == sc.ID })
	l.catalogue = append(rest, entry{Scene: sc, file: f.Name})
	return sc, nil
}

// Receive reads a trace that the worker made and returns the number under which the logs can be opened.
func (l *Library) Receive(logs workerproto.Logs, r io.Reader) (int, error) {
	logs.Name = cmp.Or(logs.Name, Unnamed)
	number := l.imports + 1
	c, err := runs.ReadCapture(logs, number, r)
	if err != nil {
		return 0, err
	}
	l.imports = number
	// Keep the previous import too, because the page may still be about to open it.
	l.received = map[int]*runs.Capture{number - 1: l.received[number-1], number: c}
	return number, nil
}

// OpenLogs returns the logs that were received under a number, and remembers them as the logs of a scene.
func (l *Library) OpenLogs(number int, scene string) (*runs.Capture, error) {
	c := l.received[number]
	if c == nil {
		return nil, fmt.Errorf("open: no logs were received as number %d", number)
	}
	l.played = map[string]*runs.Capture{scene: c}
	return c, nil
}

// CloseLogs forgets the logs that were opened last.
func (l *Library) CloseLogs() { l.played = nil }

// LogsOf returns the logs of a recorded scene, or nil if they have not been read.
func (l *Library) LogsOf(scene string) *runs.Capture { return cmp.Or(l.played[scene], l.kept[scene]) }

// RunScript runs a scene to its end. It remembers the last run, because most places that are opened are in that one.
func (l *Library) RunScript(sc *scenes.Scene, o scenes.Options) (*runs.Scripted, error) {
	if l.lastRun == nil || l.lastRun.Scene != sc || !reflect.DeepEqual(o, l.lastOptions) {
		run, err := runs.RunScript(sc, o)
		if err != nil {
			return nil, err
		}
		run.Slicer = l.Slicer
		l.lastRun, l.lastOptions = run, o
	}
	return l.lastRun, nil
}

// OwnTexts returns the source text of each of the user's scenes.
func (l *Library) OwnTexts() []string {
	all := []string{}
	for _, e := range l.catalogue {
		if e.Chapter == "" {
			all = append(all, e.Text)
		}
	}
	return all
}

// Entries lists the scenes.
func (l *Library) Entries() []protocol.CatalogueEntry {
	out := []protocol.CatalogueEntry{}
	for _, e := range l.catalogue {
		if slices.ContainsFunc(out, func(listed protocol.CatalogueEntry) bool { return listed.ID == e.ID }) {
			continue
		}
		words := e.Heading()
		if e.file != "" {
			words += " (" + e.file + ")"
		}
		system, _ := engine.FindSystem(e.System) // A recording may be of a system that is not simulated.
		out = append(out, protocol.CatalogueEntry{ID: e.ID, Heading: words, Kind: e.Kind, InCourse: e.InCourse(),
			Unlisted: e.Unlisted, Own: e.Chapter == "", File: e.file,
			System: e.System, SystemTitle: cmp.Or(system.Title, e.System),
			Core: 1 + slices.Index(chapter.CorePath(), e.ID), Challenge: e.Challenge != nil,
			Opens: e.Opens, Idea: cmp.Or(e.Remember...),
			Title: e.Title, Source: e.Source, Recording: e.Recording, Chapter: cmp.Or(e.Chapter, "Your scenes")})
	}
	return out
}

// Keep stores logs that were just received as the logs of a recorded scene.
func (l *Library) Keep(scene string, number int) error {
	if l.received[number] == nil {
		return fmt.Errorf("no logs were received as number %d", number)
	}
	if l.kept == nil {
		l.kept = map[string]*runs.Capture{}
	}
	l.kept[scene] = l.received[number]
	return nil
}

// LacksLogs reports whether a scene cannot be opened before the worker has read its logs.
func (l *Library) LacksLogs(scene string) bool {
	sc, err := l.Find(scene)
	return err == nil && sc.Kind == scenes.Recorded && l.kept[scene] == nil
}
