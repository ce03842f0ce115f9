package scenes

import (
	"cmp"
	"slices"

	"tabletop/assets/prose"
)

func (s *stop) skippedIn(variant string) bool {
	return slices.ContainsFunc(s.skips, func(variants []string) bool { return (line{variants: variants}).in(variant) })
}

func (s *stop) previewIn(variant string) bool {
	return slices.ContainsFunc(s.previews, func(variants []string) bool { return (line{variants: variants}).in(variant) })
}

// path returns the stops of the default variant that are not skipped, the named ones included.
func (s *Scene) path() (stops []*stop) {
	for _, l := range s.linesOf(s.DefaultVariant) {
		switch {
		case l.stop != nil && !l.stop.skippedIn(s.DefaultVariant):
			stops = append(stops, l.stop)
		case l.named != nil && !l.named.skippedIn(s.DefaultVariant):
			stops = append(stops, l.named)
		}
	}
	return stops
}

// Steps returns how many stops of the default variant have a number.
func (s *Scene) Steps() int {
	if s.IsDrill() {
		return len(s.DrillSet().CheckTitles())
	}
	return len(s.path())
}

// Minutes estimates how long a learner takes for the lesson as the course opens it, with its ending: 150 words a minute,
// and a quarter of a minute to look at each picture.
func (s *Scene) Minutes() int { return s.AsTaught().MinutesOf(nil, nil) }

// MinutesOf is like Minutes, for some stops of the default variant and some of its cures. The stops are given by their
// lines, with 0 for the opening. Without stops, it counts the whole lesson.
func (s *Scene) MinutesOf(lines []int, cures []string) int {
	const minutesToSolve, picturesOfCure = 5, 4
	switch {
	case s.IsDrill():
		return minutesToSolve * int(s.DrillSet().CourseSeeds())
	case s.Sandbox:
		return minutesToSolve
	}
	var texts []string
	pictures := len(lines)
	if lines == nil {
		texts, pictures = s.wholeLesson(cures == nil)
	} else if lines[0] == 0 {
		texts = []string{s.Question, s.Story}
	}
	for _, l := range s.script {
		if at := cmp.Or(l.stop, l.named); at != nil && slices.Contains(lines, at.at) {
			texts = append(texts, at.texts(s.DefaultVariant)...)
		}
	}
	for _, v := range s.Variants {
		if slices.Contains(cures, v.ID) {
			texts, pictures = append(texts, v.Text), pictures+picturesOfCure
		}
	}
	return prose.Minutes(prose.Words(texts...), pictures)
}

// wholeLesson returns what a learner reads from the opening to the ending, and the number of pictures.
func (s *Scene) wholeLesson(withChanges bool) (texts []string, pictures int) {
	texts = slices.Concat([]string{s.Question, s.Story, s.Next, s.Today}, s.Remember, s.Happened)
	for _, stop := range s.path() {
		texts = append(texts, stop.texts(s.DefaultVariant)...)
	}
	for _, lead := range s.LeadsTo {
		texts = append(texts, lead.Text)
	}
	onlyCure := s.Cure() != "" && !s.ComparesChanges()
	changes := slices.DeleteFunc(s.Changes(), func(v Variant) bool { return !withChanges || onlyCure && v.ID != s.Cure() })
	for _, change := range changes {
		texts = append(texts, change.Text)
	}
	pictures = len(s.path()) + min(2, len(changes))
	if s.KnobIsOnPath() {
		pictures += 2
	}
	return texts, pictures
}

// texts returns what a learner reads at a stop.
func (s *stop) texts(variant string) []string {
	texts := []string{s.caption, told(s.note, variant)}
	for _, q := range s.questions {
		if !(line{variants: q.variants}).in(variant) {
			continue
		}
		texts = append(texts, q.text)
		for _, o := range q.options {
			texts = append(texts, o.text)
		}
	}
	return texts
}
