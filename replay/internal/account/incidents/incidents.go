package incidents

import (
	"cmp"
	"maps"
	"slices"

	"tabletop/replay/internal/account/states"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/analyze"
	"tabletop/replay/internal/infer/cause"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/infer/leadership"
	"tabletop/replay/internal/infer/tables"
	"tabletop/replay/internal/infer/unusual"
	"tabletop/replay/internal/infer/verify"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
)

// Incident is one cause, or several that lost a quorum together, with what that did to a cluster and its clients.
type Incident struct {
	corrected.Span // of the causes and their effects
	Cluster        int
	Cause          *cause.Fault   // the one that decided
	Faults         []*cause.Fault // all of them, by time
	Main           bool           // it hurt its cluster's clients most
	Findings       []int
	Changes        []leadership.Change
	Gaps           []*leadership.Gap
	Failed         []Call
	Wrong          int          // answers
	Told           int          // the finding that stands for an unknown cause, or -1
	Drops          claim.Claims // the reports of dropped messages
	Headline       claim.Claim
	Title          claim.Claim // names it in a list
	Missing        claim.Claim // which logs would settle an unknown cause; without a kind if none would
	Unusual        []unusual.Line

	// Damage says who could not be served, and may have no kind. Because says why. The headline has both in short.
	Damage, Because claim.Claim
	// Course is what became of the leader and of clients' operations, as far as Damage does not say that.
	Course claim.Claims
	// TwoLeaders says what it meant that two nodes claimed to lead. It has no kind if none did.
	TwoLeaders claim.Claim
	// Outages are those that are no gaps, and not of tablets or requests.
	Outages []states.Outage
	// TabletEvents and MasterEvents are what happened to Kudu's tables and to its catalog.
	TabletEvents, MasterEvents claim.Claims

	Harm *tables.Harm // to Kudu's tablets, nil for none
	// Recovery says how those tablets fared, and SoftState what masters rebuilt. Each may have no kind.
	Recovery, SoftState claim.Claim

	// Obstacles are the harms of it that last when the logs end.
	Obstacles []states.Obstacle

	copies   []tables.Copy   // of tablets that no line shows to have suffered
	forcings int             // its findings of forced configurations
	quorum   *leadership.Gap // that its faults lost together
	spells   []*tables.Spell
	alarming bool // it has an effect that a healthy cluster has not
	timedOut bool // servers logged that requests did
}

// Call is an operation of a client.
type Call struct {
	corrected.Span
	Cluster  int
	Server   roster.NodeIndex // None if that is not known
	Line     logfile.Ref
	Answered bool
	GaveUp   bool // its client says that it failed
	TimedOut bool
	Checked  bool
}

// Input is what the stages before have made.
type Input struct {
	Nodes      []roster.Node // with the outsiders
	Evidence   *evidence.Record
	Causes     *cause.Result
	Leadership *leadership.Timeline
	Tables     *tables.Result
	Findings   []analyze.Finding
	Calls      []Call           // by time
	States     []states.Cluster // by cluster
	// TabletsLeftOut counts the raft groups that were too many to read.
	TabletsLeftOut int
}

// WithLeftOut adds to a headline that tablets were left out, if any were and it does not say so yet.
func (in *Input) WithLeftOut(headline claim.Claim) claim.Claim {
	if in.TabletsLeftOut == 0 || headline.Kind == claim.TabletsLeftOut || headline.Kind == claim.Fitted {
		return headline
	}
	return claim.New(claim.TabletsLeftOut).With("what", headline).With("count", claim.Counted(in.TabletsLeftOut))
}

// cluster is the input that is about one cluster, while its incidents are made.
type cluster struct {
	*Input
	number     int
	faults     []*cause.Fault
	findings   []int
	operations []int // the findings that were planned
	calls      []Call
	groups     []*leadership.Group // that matter most
	incidents  []*Incident
	spans      []span
	spells     []*tables.Spell
	copies     []tables.Copy
	ofServer   map[roster.NodeIndex][]*cause.Fault
}

// state returns the cluster over time. One that only clients or a nemesis tell of has none.
func (c *cluster) state() *states.Cluster {
	if c.number >= len(c.States) {
		return &states.Cluster{}
	}
	return &c.States[c.number]
}

// Tie returns the incidents of all clusters, in order of time.
func Tie(in *Input) (all []*Incident) {
	clusters := map[int]*cluster{}
	of := func(number int) *cluster {
		if clusters[number] == nil {
			clusters[number] = &cluster{Input: in, number: number}
		}
		return clusters[number]
	}
	for i := range in.Causes.Faults {
		if f := &in.Causes.Faults[i]; f.Role != cause.Noted {
			of(f.Cluster).faults = append(of(f.Cluster).faults, f)
		}
	}
	for i, f := range in.Findings {
		c := of(f.Cluster)
		c.findings = append(c.findings, i)
		if Planned(&f) {
			c.operations = append(c.operations, i)
		}
	}
	for _, s := range in.Tables.Spells {
		of(s.Tablet.Cluster).spells = append(of(s.Tablet.Cluster).spells, s)
	}
	for _, copied := range in.Tables.Unexplained {
		c := of(copied.Tablet.Cluster)
		c.copies = append(c.copies, copied)
	}
	for _, call := range in.Calls {
		of(call.Cluster).calls = append(of(call.Cluster).calls, call)
	}
	for _, g := range in.Leadership.Groups {
		if g.Main() {
			of(g.Cluster).groups = append(of(g.Cluster).groups, g)
		}
	}
	for _, number := range slices.Sorted(maps.Keys(clusters)) {
		c := clusters[number]
		c.cut()
		c.assignSpells()
		c.assignEffects()
		c.assignObstacles()
		for _, n := range c.incidents {
			c.describe(n)
		}
		all = append(all, slices.DeleteFunc(c.incidents, (*Incident).isHarmless)...)
	}
	slices.SortStableFunc(all, func(a, b *Incident) int { return cmp.Compare(a.From, b.From) })
	return all
}

// Verify checks what is said of an incident. What fails gives way to its lines.
func (n *Incident) Verify(k *verify.Checker) {
	n.Headline, _ = k.Checked(n.Headline)
	n.Title, _ = k.Checked(n.Title)
	n.Recovery, _ = k.Checked(n.Recovery)
	n.SoftState, _ = k.Checked(n.SoftState)
	n.Damage, _ = k.Checked(n.Damage)
	n.Because, _ = k.Checked(n.Because)
	n.TwoLeaders, _ = k.Checked(n.TwoLeaders)
}

// Situation returns that of the cause that decided, or else of another fault or an obstacle for which there is advice.
func (n *Incident) Situation() claim.Situation {
	if n.Cause.Advice != 0 {
		return n.Cause.Situation()
	}
	for _, f := range n.Faults {
		if f.Advice != 0 {
			return f.Situation()
		}
	}
	for _, o := range n.Obstacles {
		if o.Advice != 0 {
			return o.Situation()
		}
	}
	return claim.Situation{}
}

// Suffered returns the nodes that had the cause that decided, or one of its kind.
func (n *Incident) Suffered() (all claim.Nodes) {
	for _, f := range n.Faults {
		if f.Cause == n.Cause.Cause {
			all = append(all, f.Had()...)
		}
	}
	return slices.Compact(slices.Sorted(slices.Values(all)))
}
