package report

// GraveLine is a line that is worth reading whether or not it was understood. It stands for all that say the same.
type GraveLine struct {
	Quote
	Level LineLevel `json:"level"`
	Count int       `json:"count"` // in the one log that has most
	// NextStep is advice for a line that belongs to no incident.
	NextStep *NextStep `json:"next_step,omitempty"`
	// Program names the container that wrote it, if that is none of the servers.
	Program string `json:"program,omitempty"`
}

// LineLevel says why a line is grave.
type LineLevel string

// The levels, from the gravest.
const (
	LevelFatal     LineLevel = "fatal"
	LevelLastError LineLevel = "last-error" // before a process or its log ends
	LevelError     LineLevel = "error"
	LevelWarning   LineLevel = "warning"
)

// AtEnd reports whether a line of this level may say why a process ended.
func (l LineLevel) AtEnd() bool { return l == LevelFatal || l == LevelLastError }
