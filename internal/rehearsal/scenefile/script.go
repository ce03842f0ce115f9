package scenefile

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/internal/rehearsal/recorded"
	"tabletop/internal/rehearsal/remedy"
)

// script writes the scene's "script" section. Each cause is commanded at its recorded time. The script never waits for
// an effect, because that would shift the later causes. Instead it checks each effect before the next fault, with a
// condition about the past.
type script struct {
	*recorded.Incident
	Choice
	out     *strings.Builder
	now     trace.Time
	offered []remedy.Change
	planned []plannedLines    // sorted by time
	called  map[string]string // the script's current name for each member
	// hit has the members with a fault in force. The script does not rename them until that fault ends.
	hit     map[string]bool
	lets    int
	changed bool // A fault has hit the leader, so from now on the engine decides who leads.
	claims  int
	effects []effect
}

// plannedLines are lines that are written at a given time, between the recorded causes.
type plannedLines struct {
	at    trace.Time
	write func()
}

func (s *script) plan(at trace.Time, write func()) {
	s.planned = append(s.planned, plannedLines{at, write})
	sorting.SortStableFunc(s.planned, func(a, b plannedLines) int { return cmp.Compare(a.at, b.at) })
}

func (s *script) line(layout string, args ...any) { fmt.Fprintf(s.out, layout+"\n", args...) }

// always returns a condition that is always true.
func (s *script) always() string { return "process " + s.Clients[0].Name + " running" }

func (s *script) write() {
	s.called, s.hit, s.effects = map[string]string{}, map[string]bool{}, s.loggedEffects()
	s.setUp()
	if !s.Faultless {
		s.planChanges()
	}
	s.playCauses()
	s.finish()
}

func (s *script) setUp() {
	if s.Leader != "" {
		s.line("lead %s", s.Leader)
		if !s.HasTablets() {
			s.stop("ready "+s.Leader+" within 1s",
				"{"+s.Leader+"} leads. This is a simulation, made from "+origin(s.Incident)+".")
		}
		if !s.KeyValue && (!s.HasTablets() || s.Recording.History) {
			s.line("create-table %s by=%s%s", recorded.FirstTable, s.Clients[0].Name, s.replicas())
		}
	}
	if s.HasTablets() {
		s.createTables()
	}
	s.startClients()
	if s.HasTablets() {
		s.showPlacement()
	}
}

func (s *script) playCauses() {
	// An effect is checked only this long after its recorded time, because the engine may be slower than the real
	// cluster.
	const settled = 1e6
	marked := false
	for _, c := range s.Causes {
		s.until(c.At)
		if c.Client != "" {
			s.request(s.variantsWith(c), c)
			continue
		}
		if !marked {
			s.line("mark start")
			marked = true
		}
		s.claimEffects(c.At - settled)
		if !s.Faultless {
			s.fault(c)
		}
	}
}

// finish writes the end of the script. It lets the cluster recover, and then adds a stop that shows what the clients
// experienced. The page compares the variants at that stop, or at a later one if some change needs more time to take
// effect.
func (s *script) finish() {
	s.until(clientsStop(s.Incident, s.offered))
	s.claimEffects(recorded.Never)
	s.makePostponedStops()
	showsLater := slices.ContainsFunc(s.offered, func(c remedy.Change) bool { return c.ShowsAt > 0 })
	s.line("%sstop %s within 0s", s.prefix(), s.always())
	s.line("  caption  This is what the clients have got.")
	s.line("  show     timeline")
	if !showsLater {
		s.giveReasons("This is what the clients get without a change.")
	}
	if hasWorkloads(s.Incident) {
		s.line("stop-workload")
		s.line("wait %s", recorded.Duration(Patience(s.Incident))) // Wait, so that no request is open at the end.
	}
	if showsLater {
		s.until(Length(s.Incident))
	}
	if s.HasTablets() {
		s.stop(s.always()+" within 0s", "This is how the tablets are at the end.")
	}
	if showsLater {
		s.giveReasons("This is how the tablets are at the end, without a change.")
	}
	condition, text := Expectation(s.Incident)
	s.line("%sexpect %s : %s", s.prefix(), condition, text)
	s.line("count %s : the logged finding", condition)
	if bad := s.badRun(); bad != "" {
		s.line("bad %s", bad)
	}
}

func origin(in *recorded.Incident) string {
	if in.Simulated {
		return "the trace of another run"
	}
	return "the logs of a real cluster"
}

func (s *script) until(at trace.Time) {
	for len(s.planned) > 0 && s.planned[0].at <= at {
		next := s.planned[0]
		s.planned = s.planned[1:]
		s.advance(next.at)
		next.write()
	}
	s.advance(at)
}

func (s *script) advance(at trace.Time) {
	if at > s.now {
		s.line("until %s", recorded.Duration(at))
		s.now = at
	}
}
