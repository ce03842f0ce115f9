package course

import (
	"fmt"
	"slices"
	"strings"

	"tabletop/engine/trace"
	"tabletop/scenes"
	"tabletop/scenes/chapter"
	"tabletop/scenes/proofread"
)

// lesson starts a new part from a course file's "lesson" line. Name is the lesson's id, followed by the part's options.
func (r *courseReader) lesson(name string) {
	optionsText := ""
	if r.course.Talk {
		name, optionsText, _ = strings.Cut(name, " ")
	}
	name = asListed(name, r.ids())
	part, sc := r.begin(Part{Lesson: name}), r.findLesson(name)
	valid := []string{"stops", "cures"}
	if r.version >= planVersion {
		valid = append(valid, "set")
	}
	options := r.options(optionsText, valid...)
	if sc == nil {
		r.addMistake(proofread.Nearest(name, r.ids()),
			"unknown lesson %q: want the id of a scene file beside the course, or one that \"tabletop scenes\" lists", name)
	} else if sc.Title != "" { // Of a scene with mistakes, only the id is known.
		part.Lesson, r.scene = sc.ID, sc
		r.setUp(part, options)
	}
	r.chooseStops(part, options)
	r.chooseCures(part, options)

	switch before := r.lines["lesson "+name]; {
	case sc == nil:
	case !r.course.Talk && !sc.InCourse(): // A talk may repeat a lesson, and may include a sandbox.
		r.addMistake("", "%s is a sandbox, which has no end: want a lesson or a challenge", name)
	case !r.course.Talk && before > 0:
		r.addMistake("", "%s stands in line %d already: want each lesson once", name, before)
	case sc.InCourse() && !slices.Contains(r.course.Lessons, sc.ID):
		r.course.Lessons = append(r.course.Lessons, sc.ID)
	case !r.course.Talk: // The course has both a retired lesson and its successor.
		r.course.Parts, r.part = r.course.Parts[:len(r.course.Parts)-1], nil
	}
	r.lines["lesson "+name] = r.at
}

// findLesson returns the lesson that a name stands for in this version of the format, or nil.
func (r *courseReader) findLesson(name string) *scenes.Scene {
	sc := r.known(name)
	if isOwn := sc != nil && sc.Chapter == ""; isOwn {
		return sc
	}
	if r.version < planVersion {
		if earlier := r.earlierLesson(name); earlier != nil {
			return earlier
		}
	}
	if successor := chapter.Opens(name); sc == nil && successor != "" {
		r.warn(chapter.Notice(name))
		return r.known(successor)
	}
	return sc
}

// known returns the scene that has an id, or nil.
func (r *courseReader) known(id string) *scenes.Scene {
	i := slices.Index(r.ids(), id)
	if i < 0 {
		return nil
	}
	if r.among[i].Chapter == "" {
		return r.among[i]
	}
	if r.builtIn[id] == nil {
		r.builtIn[id], _ = scenes.Find(id) // The list may have only its outline.
	}
	return r.builtIn[id]
}

// setUp chooses the variant and the settings in which a part shows its lesson, and finds the stops of that run.
func (r *courseReader) setUp(p *Part, options map[string]string) {
	if r.version >= planVersion {
		r.scene, p.Variant = r.scene.AsTaught(), r.scene.Opens
	}
	if text, isGiven := options["set"]; isGiven {
		r.set(p, text)
	}
	run := fmt.Sprint(r.scene.ID, p.Settings)
	contents, isKnown := r.contents[run]
	if !isKnown {
		contents = r.scene.Contents(p.Settings)
		r.contents[run] = contents
	}
	r.stops, r.cures = stopList{of: r.scene.ID, stops: contents.Stops}, contents.Cures
	for _, stop := range contents.Stops {
		if stop.Number == 0 {
			r.stops.skipped = append(r.stops.skipped, stop.Line)
		}
	}
	if r.version < planVersion {
		r.stops.stops = earlierNumbers(contents.Stops)
	}
}

// set reads the value of a lesson's option set=, which is a list such as "KEY:VALUE,KEY:VALUE".
func (r *courseReader) set(p *Part, text string) {
	var settings []trace.Setting
	for pair := range strings.SplitSeq(text, ",") {
		key, value, hasValue := strings.Cut(strings.Replace(pair, "=", ":", 1), ":")
		if !hasValue {
			r.addMistake("", "set=%.40s: want KEY:VALUE, or several joined by commas", text)
			return
		}
		settings = append(settings, trace.Setting{Key: strings.ToLower(key), Value: value})
	}
	if _, err := r.scene.Run(scenes.Options{Settings: settings}); err != nil {
		r.addMistake("", "set=: %v", err)
		return
	}
	p.Settings = settings
}

func (r *courseReader) chooseCures(p *Part, options map[string]string) {
	text, isGiven := options["cures"]
	if !isGiven {
		return
	}
	for cure := range strings.SplitSeq(text, ",") {
		cure = asListed(cure, r.cures)
		switch {
		case r.scene == nil:
		case len(r.cures) == 0:
			r.addMistake("", "%s has no cures", r.scene.ID)
			return
		case !slices.Contains(r.cures, cure):
			r.addMistake(proofread.Nearest(cure, r.cures), "unknown cure %q: want one of %s", cure, strings.Join(r.cures, ", "))
		case slices.Contains(p.Cures, cure):
			r.addMistake("", "the cure %s is given twice", cure)
		}
		p.Cures = append(p.Cures, cure)
	}
}

// Scene returns the lesson of a part, in the form in which the part shows it. Own has the author's scenes.
func (c *Course) Scene(p Part, own []*scenes.Scene) (sc *scenes.Scene, err error) {
	all := slices.Concat(c.Archived, own)
	if i := slices.IndexFunc(all, func(sc *scenes.Scene) bool { return sc.ID == p.Lesson }); i >= 0 {
		sc = all[i]
	} else if sc, err = scenes.Find(p.Lesson); err != nil {
		return nil, err
	}
	if p.Variant != "" {
		return sc.AsTaught(), nil
	}
	return sc, nil
}
