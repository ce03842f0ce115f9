package report

// GraveLine is a fatal error, error or warning that is worth reading even if no rule understands it. One GraveLine
// represents all lines with the same message.
type GraveLine struct {
	Quote
	Level LineLevel `json:"level"`
	Count int       `json:"count"` // Count is the largest number of repetitions in any one log.
	// NextStep is advice for a line that belongs to no incident.
	NextStep *NextStep `json:"next_step,omitempty"`
	// Program names the container that wrote the line, if that was not one of the cluster's servers.
	Program string `json:"program,omitempty"`
}

// LineLevel is the severity of a GraveLine.
type LineLevel string

// These are the levels, with the most severe first.
const (
	LevelFatal     LineLevel = "fatal"
	LevelLastError LineLevel = "last-error" // This is the last error before a process or its log ends.
	LevelError     LineLevel = "error"
	LevelWarning   LineLevel = "warning"
)

// AtEnd reports whether a line of this level may explain why a process ended, as a fatal or final error does.
func (l LineLevel) AtEnd() bool { return l == LevelFatal || l == LevelLastError }
