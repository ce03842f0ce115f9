package drill

// Set is a version of the table from which a seed chooses its incident. Stored answers rely on the incident that each
// seed has in each set, so new incidents need a new set. Each set has its own scene.
type Set int

// The sets.
const (
	Faults  Set = 0 // one fault among three nodes; stored answers to this set have no field "set"
	Lessons Set = 2 // the failures that the course's lessons on Kudu teach
)

// LessonsID is the id of the scene that runs the set Lessons.
const LessonsID = "drill-kudu"

// SetOf returns the set that the scene with the given id runs. It returns false if that scene is not a drill.
func SetOf(id string) (Set, bool) {
	if id == LessonsID {
		return Lessons, true
	}
	return Faults, id == ID
}

// Of returns the incident of a seed.
func (s Set) Of(seed uint64) Incident {
	if s == Lessons {
		return lessonIncident(seed)
	}
	return Of(seed)
}

// CourseSeeds returns how many of the set's drills the course includes. Their seeds start at 1.
func (s Set) CourseSeeds() uint64 {
	if s == Lessons {
		return taughtCauses
	}
	return 1
}

// CheckTitles returns the names under which the checks are offered, in the order of their stops.
func (s Set) CheckTitles() []string {
	messages := each(nodes(), "Messages from %s")
	if s == Lessons {
		titles := append([]string{"The failed request", "Who has led"}, messages...)
		return append(titles, "The tablet servers", "The leader's memory", "Try a write")
	}
	return append([]string{"Before the complaint", "Try a write", "Call each node"}, messages...)
}

func (in Incident) set() Set {
	if in.answersStale() || in.blocksAlter() {
		return Lessons
	}
	return Faults
}
