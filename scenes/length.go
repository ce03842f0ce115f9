package scenes

import "strings"

// Minutes estimates how long a learner takes for the default variant: 150 words a minute, and a quarter of a minute to look at each stop.
func (s *Scene) Minutes() int {
	if s.IsDrill() {
		return 5 * int(s.DrillSet().CourseSeeds()) // most of it is thinking
	}
	const wordsPerMinute, wordsPerStop = 150, 38
	words := len(strings.Fields(s.Story + " " + strings.Join(s.Remember, " ")))
	for _, l := range s.script {
		if l.stop != nil && l.in(s.DefaultVariant) {
			words += wordsPerStop + len(strings.Fields(l.stop.caption+" "+told(l.stop.note, s.DefaultVariant)))
		}
	}
	return (words + wordsPerMinute - 1) / wordsPerMinute
}
