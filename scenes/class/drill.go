package class

func addDrills(l *Learner, drills []Drill) {}
