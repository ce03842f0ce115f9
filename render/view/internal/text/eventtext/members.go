package eventtext

import (
	"fmt"
	"strconv"

	"tabletop/engine/trace"
	"tabletop/render/view/internal/frame/viewmodel"
	"tabletop/render/view/internal/parts/paint"
)

// Attendance returns a word for why a member cannot store writes, or "" if it may be able to.
func Attendance(a viewmodel.Attendance) string {
	return [...]string{
		viewmodel.Down: "down", viewmodel.Asleep: "paused", viewmodel.NeverStarted: paint.Unstarted, viewmodel.DiskLost: "disk lost",
		viewmodel.CutOff: "link blocked", viewmodel.Copying: "copying", viewmodel.Opening: "opening", viewmodel.NoReplica: "no replica",
		viewmodel.Stuck: "too far behind", viewmodel.Unaccounted: "",
	}[a]
}

// Voters returns wordings such as "2 of 4 voters run, and 3 are needed", the longest first.
func Voters(v viewmodel.Voters) []string {
	needed := fmt.Sprintf("%d are needed", v.Needed)
	if v.Needed == 1 {
		needed = "1 is needed"
	}
	if v.Unknown > 0 && !v.AreTooFew() {
		return []string{trace.Counted(v.All, "voter") + ", and " + needed, fmt.Sprintf("voters: need %d", v.Needed)}
	}
	running, verbs := strconv.Itoa(v.Running+v.Unknown), [2]string{"runs", "run"}
	if v.AnyCutOff {
		verbs = [2]string{"is in touch", "are in touch"}
	} else if v.AnyUnable {
		verbs = [2]string{"can store writes", "can store writes"}
	}
	run := verbs[1]
	if v.Running+v.Unknown == 1 {
		run = verbs[0]
	}
	if v.Unknown > 0 || v.AnyCutOff && v.Leader == "" {
		running = "at most " + running
	}
	if v.Leader != "" {
		share := fmt.Sprintf("%s of %d", running, v.All)
		return []string{
			fmt.Sprintf("The leader %s is in touch with %s voters, and %s", v.Leader, share, needed),
			fmt.Sprintf("%s is in touch with %s, %d needed", v.Leader, share, v.Needed),
		}
	}
	return []string{
		fmt.Sprintf("%s of %s %s, and %s", running, trace.Counted(v.All, "voter"), run, needed),
		fmt.Sprintf("voters: %s of %d %s, %d needed", running, v.All, run, v.Needed),
		fmt.Sprintf("%s of %d %s, %d needed", running, v.All, run, v.Needed),
		fmt.Sprintf("voters (%d needed)", v.Needed),
		fmt.Sprintf("voters: need %d", v.Needed),
	}
}

// Margin says how many voters are available, and how many more the group can lose.
func Margin(v viewmodel.Voters) string {
	available := strconv.Itoa(v.Running) + " available: "
	switch spare := v.Running - v.Needed; {
	case spare < 0:
		return available + "too few"
	case spare == 0:
		return available + "none may fail"
	default:
		return available + strconv.Itoa(spare) + " may fail"
	}
}
