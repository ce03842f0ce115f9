package engine

// DrawsKey names the setting that decides whether unrelated events share their random numbers. Every system has it.
const DrawsKey = "random-draws"

// SeparateDraws is the value of that setting which gives each kind of message and timer its own random numbers.
// Delaying one event then moves only the events that depend on it.
const SeparateDraws = "separate"

// DrawsSetting describes the setting that DrawsKey names.
func DrawsSetting() Setting {
	return Setting{
		Key: DrawsKey, Type: "enum", Default: "shared", Values: []string{"shared", SeparateDraws},
		Help: "shared: a node or link draws all its random times from one sequence, so one moved message changes all later " +
			"ones; separate: each kind of message and timer has its own sequence",
	}
}
