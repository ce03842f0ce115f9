package incidents

import (
	"cmp"
	"maps"
	"slices"

	"tabletop/assets/sorting"
	"tabletop/engine/trace/query"
	"tabletop/replay/internal/account/observe"
	"tabletop/replay/internal/account/states"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/analyze"
	"tabletop/replay/internal/infer/cause"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/infer/leadership"
	"tabletop/replay/internal/infer/tables"
	"tabletop/replay/internal/infer/verify"
	"tabletop/replay/internal/read/history"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
)

// Incident is a fault, or several related faults, together with the effects on a cluster and its clients.
type Incident struct {
	corrected.Span // The span covers the faults and their effects.
	Cluster        int
	Cause          *cause.Fault   // Cause is the fault that is chiefly to blame.
	Faults         []*cause.Fault // Faults includes Cause, and is in order of time.
	Main           bool           // Main is true for the incident that hurt its cluster's clients most.
	Rolling        Rolling        // Rolling is set if the incident is one step of a rolling restart.
	Work           claim.Claims   // Work has the steps of a planned change of members, if the incident is one.
	Findings       []int
	Changes        []leadership.Change
	Gaps           []*leadership.Gap
	Failed         []Call
	Wrong          int // Wrong counts the wrong answers that clients received.
	// Told is the index of the finding that the report shows when the cause is unknown, or -1 if there is none.
	Told     int
	Drops    claim.Claims // Drops holds the nodes' reports of dropped messages.
	Headline claim.Claim
	Title    claim.Claim // Title names the incident in a list.
	Missing  claim.Claim // Missing names the absent logs that could reveal an unknown cause, if any.

	// Observed has the few observations that best show the incident. Logged is the gravest of them, and is set only if
	// the logs carry no diagnosis.
	Observed []*observe.Observation
	ByWeight []*observe.Observation // ByWeight has the same observations, the weightiest first.
	Logged   *observe.Observation
	// outOfOrder is true if the lines of the incident's time cannot be put in order. Only observations are then told.
	outOfOrder bool
	diagnosed  bool
	covered    bool // covered is true if a line states the cause, or enough logs cover its time.
	// unloggedLeaders led during the incident or just before it, and their logs lack that time.
	unloggedLeaders claim.Nodes
	// Blamed has the faults that Because tells of, in order of time. Some may belong to an earlier incident.
	Blamed []*cause.Fault

	// Damage says who could not be served, and is zero if no harm is known. Because gives the reason. The headline is a
	// short form of both.
	Damage, Because claim.Claim
	// WorstHarm stands for the incident in a list beside the one that is explained. It has the fault in a few words.
	WorstHarm claim.Claim
	// AfterCause has the sentences that follow Because. They say that the fault began before a failure detector noticed
	// it, how the fault deposed the leader or who took over, or that the node came back as another member.
	AfterCause claim.Claims
	// HurtRequests is true if Damage tells of requests that failed, were slow or were not served.
	HurtRequests bool
	// Error is the logged error behind the cause, if Because gives only its innermost reason.
	Error      claim.Quote
	ErrorLines []logfile.Ref
	// Course says what happened to the leader and to clients' operations, unless Damage already does.
	Course claim.Claims
	// TwoLeaders explains why two nodes claimed to lead at once. It is zero if that did not happen.
	TwoLeaders claim.Claim
	// Outages are the intervals in which writes were refused or a member served no requests. Other outages are in Gaps,
	// Harm and Failed.
	Outages []states.Outage
	// ViewsEnd is when further members last logged the lack of a leader, or 0. The report's incident lasts until then.
	ViewsEnd corrected.Time
	// TabletEvents and MasterEvents are what happened to Kudu's tables and to its catalog.
	TabletEvents, MasterEvents claim.Claims

	Harm *tables.Harm // Harm is the damage to Kudu's tablets, or nil if no tablet was affected.
	// Recovery says how the affected tablets recovered. SoftState says how Kudu's masters rebuilt their in-memory
	// state. Either may be zero.
	Recovery, SoftState claim.Claim

	// Obstacles are the problems caused by this incident that remain when the logs end.
	Obstacles []states.Obstacle

	// These replicas were copied to another server, although no log line shows that their tablets were unhealthy.
	copies             []tables.Copy
	forcedConfigs      int             // forcedConfigs counts the findings of an operator forcing a Raft config.
	quorum             *leadership.Gap // quorum is the loss of quorum that several faults caused together, or nil.
	allDown            claim.Claim     // allDown is the time in which no node of a ring ran. It is zero if there was none.
	overlaps           claim.Claims    // overlaps has the times in which several nodes of a ring were away.
	unhealthyIntervals []*tables.Spell
	alarming           bool // alarming is true if the incident has a finding that a healthy cluster would not have.
	slowed             bool // slowed is true if servers logged requests that were seriously slow.
	lostLeadership     bool // lostLeadership is true if a leader lost its place without handing over.
	timedOut           bool // timedOut is true if servers logged request timeouts.
}

// Call is one operation from a client history.
type Call struct {
	corrected.Span
	Cluster  int
	Server   roster.NodeIndex // Server is roster.None if the server that was called is unknown.
	Line     logfile.Ref
	Answered bool
	GaveUp   bool // GaveUp is true if the client recorded the operation as failed.
	TimedOut bool
	Checked  bool
	Missing  history.Missing // Missing has the fields without which its line shows neither an answer nor a failure.
}

// Input holds the results of the earlier stages of an import.
type Input struct {
	Nodes      []roster.Node // Nodes includes the nodes that only Jepsen's fault injector names.
	Evidence   *evidence.Record
	Causes     *cause.Result
	Leadership *leadership.Timeline
	Tables     *tables.Result
	Findings   []analyze.Finding
	Calls      []Call           // Calls is in order of time.
	States     []states.Cluster // States is indexed by cluster number.
	// TabletsLeftOut counts the tablets that were skipped because the logs have more Raft groups than an import reads.
	TabletsLeftOut int
}

// WithLeftOut adds a note to a headline that says how many tablets were not analyzed because the logs had too many. It
// does nothing if all tablets were analyzed, or if the headline already has the note.
func (in *Input) WithLeftOut(headline claim.Claim) claim.Claim {
	if in.TabletsLeftOut == 0 || headline.Kind == claim.TabletsLeftOut || headline.Kind == claim.Headline {
		return headline
	}
	return claim.New(claim.TabletsLeftOut).With("what", headline).With("count", claim.Counted(in.TabletsLeftOut))
}

// cluster holds one cluster's share of the input while its incidents are built.
type cluster struct {
	*Input
	number             int
	faults             []*cause.Fault
	findings           []int
	operations         []int // operations holds the indexes of the findings that are planned operations.
	calls              []Call
	groups             []*leadership.Group // groups holds the cluster's Raft groups, except for those of tablets.
	incidents          []*Incident
	spans              []span
	unhealthyIntervals []*tables.Spell
	copies             []tables.Copy
	ofServer           map[roster.NodeIndex][]*cause.Fault
	series             map[reporter][]corrected.Span // seriesOf fills this in on demand.
}

// state returns the cluster's states over time. They are empty for a cluster that is known only from a client history.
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
		of(s.Tablet.Cluster).unhealthyIntervals = append(of(s.Tablet.Cluster).unhealthyIntervals, s)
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
	byTime := func(a, b *Incident) int { return cmp.Compare(a.From, b.From) }
	for _, number := range sorting.Sorted(maps.Keys(clusters)) {
		c := clusters[number]
		c.groupFaults()
		c.assignUnhealthyIntervals()
		c.assignEffects()
		c.assignObstacles()
		for _, n := range c.incidents {
			c.describe(n)
			for _, f := range n.Faults {
				f.Withheld = !n.Names(f)
			}
		}
		c.incidents = slices.DeleteFunc(c.incidents, (*Incident).isHarmless)
		c.joinMemberChanges()
		sorting.SortStableFunc(c.incidents, byTime)
		c.findRollingRestarts(c.incidents)
		all = append(all, c.incidents...)
	}
	sorting.SortStableFunc(all, byTime)
	return all
}

// Verify checks the incident's claims against the logs. A claim that fails is replaced by a reference to its log lines.
func (n *Incident) Verify(k *verify.Checker) {
	n.Headline, _ = k.Checked(n.Headline)
	n.Title, _ = k.Checked(n.Title)
	n.Recovery, _ = k.Checked(n.Recovery)
	n.SoftState, _ = k.Checked(n.SoftState)
	n.Damage, _ = k.Checked(n.Damage)
	n.WorstHarm, _ = k.Checked(n.WorstHarm)
	n.Because, _ = k.Checked(n.Because)
	n.TwoLeaders, _ = k.Checked(n.TwoLeaders)
}

// Advice returns the situation on which to advise the operator after an incident, given how its cluster's logs end. If
// no problem remains, it still advises on faults that may return: a network fault, a server that did not answer, a
// slow disk, crashes that cost a majority, and any fault in a ring.
func (n *Incident) Advice(end *states.End, nodes []roster.Node) claim.Situation {
	situation := end.Assess(n.Situation())
	if situation.Advice != 0 || end.Situation().Advice != 0 {
		return situation
	}
	crashed := slices.ContainsFunc(n.Faults, func(f *cause.Fault) bool { return f.Kind == claim.Crashed })
	for _, f := range n.Faults {
		if f.Kind == claim.StoppedAnswering && f.Span().Open {
			return end.Assess(claim.Situation{Advice: claim.Advice(claim.EndUnreached), Nodes: f.Nodes})
		}
		mayBeOfNetwork := f.IsOfNetwork() || f.Kind == claim.StoppedAnswering
		if mayBeOfNetwork && nodes[f.Nodes[0]].OfKudu() {
			problem := claim.CutOff
			if crashed {
				problem = claim.CutOffAndCrashed
			}
			return end.Assess(claim.Situation{Advice: claim.Advice(problem), Nodes: f.Nodes})
		}
	}
	for _, f := range n.Faults {
		if unreached, _ := f.Value("unreached").(claim.Nodes); f.Span().Open && len(unreached) > 0 && nodes[f.Nodes[0]].Profile.PeerStreams {
			return end.Assess(claim.Situation{Advice: claim.Advice(claim.MemberUnreached), Nodes: unreached})
		}
		linkStillFails := f.Kind == claim.LinkFailed && f.Span().Open
		crashCostMajority := f.Kind == claim.Crashed && n.quorum != nil
		if (f.Kind == claim.SlowDisk || linkStillFails || crashCostMajority) && nodes[f.Nodes[0]].Profile.PeerStreams {
			return end.Assess(claim.Situation{Advice: claim.Advice(f.Kind), Nodes: f.Nodes})
		}
	}
	if crashed && n.Harm.Count(query.Unavailable) > 0 {
		return end.Assess(claim.Situation{Advice: claim.Advice(claim.TabletsRecovered), Nodes: n.Suffered()})
	}
	if n.droppedWrites() > 0 {
		return end.Assess(claim.Situation{Advice: claim.Advice(claim.Dropped), Nodes: Dropped(n.Drops).Nodes})
	}
	if end.OfRing() && n.Cause.Kind != claim.Unrecognised {
		return n.adviceForRing()
	}
	return situation
}

// Situation returns the problem on which the report should advise the operator. It returns the first problem for which
// we have advice, trying the main cause, then the other faults, and then whatever is still wrong when the logs end.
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

// Suffered returns the nodes hit by the incident's main cause, or by another of its faults of the same kind.
func (n *Incident) Suffered() (all claim.Nodes) {
	for _, f := range n.Faults {
		if f.Cause == n.Cause.Cause {
			all = append(all, f.Had()...)
		}
	}
	return slices.Compact(sorting.Sorted(slices.Values(all)))
}
