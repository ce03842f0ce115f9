package kudu

import (
	"regexp"
	"strings"

	"tabletop/replay/text"
)

// The functions in this file decode details that a statement has no field for. Inference needs them for only a few
// lines, so it asks for them after parsing.

// StartProblem is a common reason why a Kudu server does not start.
type StartProblem uint8

// These are the problems that [ParseFatalError] recognises.
const (
	UnknownProblem StartProblem = iota
	NoPermission
	NoSpace
	NoHolePunching
	NoTimeServers // Kudu's built-in NTP client could not synchronize.
	ClockUnsynchronized
	MasterNeedsRecovery // A master's raft metadata is truncated, or several masters were added at once.
	PortInUse
	MasterListDiffers // The masters in the flags are not the masters in the raft configuration on disk.
	MetadataMissing   // Some of the server's directories or instance files are missing.
	DirectoriesFull   // A tablet could not be flushed, because every data directory is full.
)

// startProblems recognizes why a server did not start, and the first match wins. Permissions and disk space come first,
// because a lack of either also fails Kudu's check that the file system supports hole punching.
var startProblems = []struct {
	problem StartProblem
	pattern *regexp.Regexp
}{
	{NoPermission, regexp.MustCompile(`Permission denied`)},
	{NoSpace, regexp.MustCompile(`No space left on device`)},
	{DirectoriesFull, regexp.MustCompile(`No directories available.* dirs total, [1-9]\d* full, 0 failed`)},
	{NoHolePunching, regexp.MustCompile(`hole punch`)},
	{NoTimeServers, regexp.MustCompile(`wallclock is not synchronized`)},
	{ClockUnsynchronized, regexp.MustCompile(`(?i)initialize (hybrid)?clock|clock (considered )?(un)?synchroni[zs]`)},
	{MasterNeedsRecovery, regexp.MustCompile(
		`adding one master at a time|Unable to load consensus metadata for tablet 0{8}.*File size not large enough`)},
	{PortInUse, regexp.MustCompile(`Address already in use`)},
	{MasterListDiffers, regexp.MustCompile(`on-disk (and provided )?master list`)},
	{MetadataMissing, regexp.MustCompile(
		`FS layout already exists|FSManager root|could not find a healthy instance|(instance|-meta\S*): No such file`)},
}

// masterLists captures the two lists that a master compares as it starts. It does not match a list that was shortened.
var masterLists = regexp.MustCompile(`on-disk master list \(([^()…]*)\)[a-z ]+provided master list \(([^()…]*)\)`)

// FatalError describes the error with which a Kudu server exited.
type FatalError struct {
	Problem StartProblem
	// MastersOnDisk counts the masters in the Raft configuration on disk, and MastersProvided those in the server's
	// flags. They are set only for the problem MasterListDiffers, and only if the message has both lists in full.
	MastersOnDisk, MastersProvided int
	// CreatingLayout is true if the server failed while it set up its directories as for a first start.
	CreatingLayout bool
}

// ParseFatalError decodes the last error of a Kudu server.
func ParseFatalError(message string) FatalError {
	fatal := FatalError{CreatingLayout: strings.Contains(message, "new FS layout")}
	if lists := masterLists.FindStringSubmatch(message); lists != nil {
		fatal.Problem = MasterListDiffers
		fatal.MastersOnDisk = strings.Count(lists[1], ",") + 1
		fatal.MastersProvided = strings.Count(lists[2], ",") + 1
		return fatal
	}
	for _, known := range startProblems {
		if known.pattern.MatchString(message) {
			fatal.Problem = known.problem
			break
		}
	}
	return fatal
}

// IsFailedCheck reports whether a message comes from Kudu's CHECK_OK, which ends the process.
// It identifies such an error even in a file whose format is unknown.
func IsFailedCheck(message string) bool { return strings.Contains(message, "Bad status: ") }

// CallError describes a warning about a failed RPC.
type CallError struct {
	// Remote is the error that the peer answered with. It is empty if the warning quotes none.
	Remote string
	// ServiceMissing is true if the peer was listening but had not registered the service, as happens during a start.
	ServiceMissing bool
	// RejectedHere is true if the server that logged the warning is the one that rejected the RPC as invalid. Its
	// message begins with "Invalid argument", whereas the caller's log has other text before these words.
	RejectedHere bool
}

// ParseCallError decodes a warning about a failed RPC.
func ParseCallError(message string) CallError {
	_, remote, _ := strings.Cut(message, "Remote error: ")
	remote, _, _ = strings.Cut(remote, ". This is attempt ")
	return CallError{
		Remote:         remote,
		ServiceMissing: strings.Contains(message, " not registered on "),
		RejectedHere:   strings.HasPrefix(message, "Invalid argument"),
	}
}

// TableOfNewTablet returns the name and ID of the table for which a tablet server creates a tablet.
// It returns false if the statement is about something else.
func TableOfNewTablet(st *text.Statement) (name, id string, ok bool) {
	_, rest, ok := strings.Cut(st.Text, "creates a tablet (DEFAULT_TABLE table=")
	name, rest, _ = strings.Cut(rest, " [id=")
	id, _, _ = strings.Cut(rest, "]")
	return name, id, ok
}
