package observe

import (
	"cmp"
	"slices"
	"sort"

	"tabletop/assets/sorting"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/cause"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/numeric"
	"tabletop/replay/internal/read/meaning"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/severity"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/text"
)

const (
	// mostShown is how many observations a brief has room for.
	mostShown = 8
	// aftermath is how long after an incident a line still belongs to it, in microseconds.
	aftermath = 5_000_000
)

// ByGravity orders observations by gravity, then by the number of their writers, and then by their count. The one that
// matters most comes first.
func ByGravity(a, b *Observation) int {
	startsLast := numeric.Bit(a.Kind == claim.WroteStart) - numeric.Bit(b.Kind == claim.WroteStart)
	isKnownWarning := func(o *Observation) bool { return o.Kind != claim.None && o.Level >= severity.Warning }
	wordedFirst := numeric.Bit(isKnownWarning(b)) - numeric.Bit(isKnownWarning(a))
	return cmp.Or(int(b.Gravity-a.Gravity), startsLast, len(b.Writers)-len(a.Writers), wordedFirst, b.Count-a.Count)
}

// Gravest returns the observation that best says what went wrong, or nil if none has at least the given gravity.
func Gravest(all []*Observation, least Gravity) *Observation {
	all = slices.DeleteFunc(slices.Clone(all), func(o *Observation) bool { return o.Gravity < least })
	if len(all) == 0 {
		return nil
	}
	return slices.MinFunc(all, func(a, b *Observation) int {
		return cmp.Or(b.fitnessAsHeadline()-a.fitnessAsHeadline(), ByGravity(a, b))
	})
}

// fitnessAsHeadline ranks a member's trouble, and any election, above a line that another program may have written. The
// lines of a recovery come after all trouble. A message that no dialect knows, or a mere delay, says less than the rest.
func (o *Observation) fitnessAsHeadline() int {
	isMembersTrouble := len(o.Writers) > 0 && (o.Gravity >= Doubt || o.IsElection())
	isKnownTrouble := o.Kind != claim.None && o.Gravity >= Symptom && len(o.Writers) > 0
	isMereDelay := kinds[o.Kind].measured && o.Gravity < Failure
	switch {
	case len(o.Writers) == 0 && o.Gravity < Failure, o.Kind == claim.None && o.Gravity <= Detail && !o.FillsLog:
		return 0
	case kinds[o.Kind].recovery:
		return 1
	case o.Gravity >= Cause, o.IsElection(), isKnownTrouble && !isMereDelay:
		return 4
	case isMembersTrouble:
		return 3
	}
	return 2
}

// IsElection reports whether a member campaigned to lead its cluster, outside the cluster's start and end.
func (o *Observation) IsElection() bool {
	return o.Kind == claim.WroteCampaign && o.tablets == nil && o.Gravity != Routine
}

// During reports whether an observation has lines from the time of an incident.
func (o *Observation) During(incident corrected.Span) bool {
	return o.To >= incident.From-threshold.CauseEstimate && o.From <= incident.To+aftermath
}

// candidate is an observation with its claim to a place in the brief.
type candidate struct {
	*Observation
	weight Gravity
}

// OfIncident chooses the observations to show for an incident, the weightiest first. They include the lines that state its
// faults. If there is room, they also include grave lines that belong to no incident.
func (s *Set) OfIncident(cluster int, during corrected.Span, faults []*cause.Fault) []*Observation {
	const mostSearched = 5000
	var all, lastElection, refusals []candidate
	faults = faults[:min(len(faults), mostShown/2)]
	for _, f := range faults {
		for _, line := range statingLines(f) {
			if o := s.ofFaults[line]; o != nil {
				all = append(all, candidate{o, Fatal + 1})
			}
		}
	}
	first := sort.Search(len(s.All), func(i int) bool { return s.All[i].From >= during.From })
	until, toldOnce := s.endOfAftermath(cluster, during), map[topic]bool{}
	for _, o := range s.All[max(0, first-threshold.MaxRefs):min(len(s.All), first+mostSearched)] {
		if o.From > until && !s.isExcerpt {
			break
		}
		isNew := during.From-threshold.CauseEstimate <= o.From && o.From <= until
		if o.Cluster == cluster && isNew && o.From <= during.To && kinds[o.Kind].refusal && o.tablets == nil {
			refusals = append(refusals, candidate{o, Turn})
		}
		switch {
		case o.Cluster != cluster:
		case isNew && o.Gravity == Turn && o.topic.deposes:
			all = append(all, candidate{o, Cause}) // The line says why a leadership ended.
		case isNew && o.Gravity == Turn && (o.tablets == nil || o.Kind == claim.WroteCopy):
			// Without these, the reader could not follow how the incident began and ended.
			all = append(all, candidate{o, Failure})
			if o.Kind == claim.WroteElection && (o.During(during) || lastElection == nil) {
				lastElection = []candidate{{o, Fatal}}
			}
		case isNew && o.During(during) && s.mayBeSelected(o):
			// A warning of a starting process may say why the incident goes on.
			all = append(all, candidate{o, max(o.Gravity, Doubt)})
		case isNew && o.During(during) && (o.Gravity > Detail || s.isExcerpt):
			all = append(all, candidate{o, o.Gravity})
		case s.isExcerpt && o.Kind == claim.WroteLeader:
			all = append(all, candidate{o, Detail})
		case s.isExcerpt:
			// Of the lines from other times, each message is told once.
			if !toldOnce[o.topic] {
				all, toldOnce[o.topic] = append(all, candidate{o, o.Gravity - 1}), true
			}
		case o.During(during) && o.Gravity >= Symptom:
			all = append(all, candidate{o, o.Gravity - 1})
		}
	}
	if len(lastElection) > 0 {
		all = append(all, s.lateReports(lastElection[0].Observation)...)
	}
	all = slices.Concat(all, lastElection, refusals[:min(1, len(refusals))], commonestWarning(all), complaints(all, faults))
	for _, o := range s.outsideIncidents(cluster) {
		all = append(all, candidate{o, o.Gravity - 2})
	}
	return s.choose(cluster, all)
}

// complaints returns one observation for each inferred fault: the most serious in which peers could not reach the faulty
// node. The reader needs those lines to check the cause.
func complaints(all []candidate, faults []*cause.Fault) (found []candidate) {
	for _, f := range faults {
		about := slices.DeleteFunc(slices.Clone(all), func(c candidate) bool { return !c.Misses(f) })
		if len(about) > 0 && !f.Stated() {
			best := slices.MinFunc(about, func(a, b candidate) int { return ByGravity(a.Observation, b.Observation) })
			found = append(found, candidate{best.Observation, Fatal + 1})
		}
	}
	return found
}

// Misses reports whether the lines say that a node of a fault could not be reached while that fault lasted.
func (o *Observation) Misses(f *cause.Fault) bool {
	missesPeer := o.Kind == claim.WroteUnreached || o.Kind == claim.WrotePeerDown
	return missesPeer && f.Shares(o.peers) && f.Span().Overlaps(o.From, o.To)
}

// IsFailedCall reports whether the observation is that calls to a peer failed.
func (o *Observation) IsFailedCall() bool {
	return o.Kind == claim.WroteUnreached || o.Kind == claim.WrotePeerError
}

// lateReports returns the first reports of the tablet servers that were late for a new leading master. Until then it
// did not know their replicas.
func (s *Set) lateReports(election *Observation) (late []candidate) {
	const mostSearched = 500
	var reported claim.Nodes
	for _, o := range s.All[election.place+1 : min(len(s.All), election.place+mostSearched)] {
		switch {
		case o.Cluster != election.Cluster:
		case o.Kind == claim.WroteElection && o.tablets == nil:
			return late
		case o.Kind == claim.WroteStart: // A server that restarts has another reason to report.
			reported = append(reported, o.Writers...)
		case o.Kind == claim.WroteFullReport && slices.Equal(o.peers, election.Writers):
			if o.From > election.To+aftermath && !slices.Contains(reported, o.Writers[0]) {
				late = append(late, candidate{o, Cause})
			}
			reported = append(reported, o.Writers...)
		}
	}
	return late
}

// mayBeSelected reports whether somebody may have pasted an excerpt because of a warning, even if its process was
// starting or stopping. That is not so for one that is known to be routine.
func (s *Set) mayBeSelected(o *Observation) bool {
	return s.isExcerpt && o.Level >= severity.Warning && o.row.Concern() != meaning.Routine
}

// commonestWarning gives a warning that fills the logs a place in the brief, however mild it is.
func commonestWarning(all []candidate) (found []candidate) {
	most := 1000
	for _, c := range all {
		if c.Level >= severity.Warning && c.Count > most {
			found, most = []candidate{{c.Observation, Failure}}, c.Count
		}
	}
	return found
}

// endOfAftermath returns the time of the last line that may belong to an incident, and not to the next one.
func (s *Set) endOfAftermath(cluster int, during corrected.Span) corrected.Time {
	all := s.Incidents[cluster]
	next := sort.Search(len(all), func(i int) bool { return all[i].From > during.From })
	for next < len(all) && all[next].To <= during.To {
		next++
	}
	if next == len(all) {
		return during.To + threshold.RejoinTime
	}
	return min(during.To+threshold.RejoinTime, max(during.To, all[next].From-1))
}

// outsideIncidents returns the gravest lines of a cluster that no other incident would show, and its fatal lines.
func (s *Set) outsideIncidents(cluster int) []*Observation {
	if all, cached := s.apart[cluster]; cached {
		return all
	}
	var all []*Observation
	incidents := timeline.NewSpans(s.Incidents[cluster])
	for _, o := range s.All {
		_, inIncident := incidents.Open(o.From+threshold.CauseEstimate, o.From-aftermath)
		isTrouble := o.Gravity >= Symptom || o.Gravity == Doubt
		if o.Cluster == cluster && (o.Level == severity.Fatal || isTrouble && !inIncident) {
			all = append(all, o)
		}
	}
	sorting.SortStableFunc(all, ByGravity)
	s.apart[cluster] = all[:min(len(all), mostShown)]
	return s.apart[cluster]
}

// OfCluster chooses the observations to show for a cluster without incidents, in order of time.
func (s *Set) OfCluster(cluster int) []*Observation {
	var all []candidate
	for _, o := range s.All {
		// Starts and elections may be all that a quiet log shows.
		isMilestone := kinds[o.Kind].always && kinds[o.Kind].gravity == Turn || o.Kind == claim.WroteReady
		if o.Cluster == cluster && o.IsElection() {
			all = append(all, candidate{o, max(o.Gravity, Turn)})
		} else if o.Cluster == cluster && isMilestone && o.Kind != claim.WroteNewIdentity && o.tablets == nil {
			all = append(all, candidate{o, Doubt})
		} else if o.Cluster == cluster && s.isExcerpt && (o.row != nil || s.records <= mostPasted) {
			all = append(all, candidate{o, max(o.Gravity, Detail)}) // The user may only want to know what it means.
		} else if o.Cluster == cluster && (o.Gravity > Context || o.Level > severity.Info || s.isExcerpt) {
			all = append(all, candidate{o, o.Gravity})
		}
	}
	return InOrderOfTime(s.choose(cluster, all))
}

// choose takes the weightiest candidates. Each one lowers the weight of the others of its kind, so that one kind of
// message about many peers does not fill the brief.
func (s *Set) choose(cluster int, all []candidate) (chosen []*Observation) {
	for _, o := range s.fillers {
		if o.Cluster == cluster {
			all = append(all, candidate{o, Failure})
		}
	}
	all = slices.DeleteFunc(all, func(c candidate) bool { return c.weight <= Routine && !s.mayBeSelected(c.Observation) })
	for len(all) > 0 && len(chosen) < mostShown {
		best := slices.MinFunc(all, byWeight)
		if best.weight <= Routine && !s.isExcerpt {
			break
		}
		chosen = append(chosen, best.Observation)
		// The same message from the time of a start would only give the fact a second count.
		atStart := best.topic
		atStart.routine = true
		all = slices.DeleteFunc(all, func(c candidate) bool {
			return c.Observation == best.Observation || c.topic == atStart && !kinds[c.Kind].always
		})
		for i, c := range all {
			missesSamePeer := c.IsFailedCall() && best.IsFailedCall() && c.topic.node == best.topic.node && c.Kind != best.Kind
			meansTheSame := c.Kind == claim.None && c.row != nil && c.row == best.row
			switch {
			case c.weight > Fatal:
			case c.topic == best.topic, missesSamePeer, meansTheSame:
				all[i].weight -= 2
			case c.Kind != best.Kind:
			case c.Kind != claim.None || c.Level == best.Level && !s.isExcerpt:
				all[i].weight--
			}
		}
	}
	return withEveryWriter(chosen, all)
}

func byWeight(a, b candidate) int {
	harmlessLast := numeric.Bit(a.row.Concern() != meaning.MayMatter) - numeric.Bit(b.row.Concern() != meaning.MayMatter)
	wordedFirst := numeric.Bit(a.Kind == claim.None) - numeric.Bit(b.Kind == claim.None)
	return cmp.Or(int(b.weight-a.weight), harmlessLast, wordedFirst, len(b.Writers)-len(a.Writers), b.Count-a.Count)
}

// IsTrouble reports whether the lines are warnings or errors about something that failed or was slow.
func (o *Observation) IsTrouble() bool { return o.Level >= severity.Warning && o.Gravity >= Doubt }

// withEveryWriter adds the gravest trouble of each node whose trouble is not among the chosen observations.
func withEveryWriter(chosen []*Observation, others []candidate) []*Observation {
	sorting.SortStableFunc(others, func(a, b candidate) int { return ByGravity(a.Observation, b.Observation) })
	isUnheard := func(n roster.NodeIndex) bool {
		return !slices.ContainsFunc(chosen, func(o *Observation) bool { return o.IsTrouble() && slices.Contains(o.Writers, n) })
	}
	for _, c := range others {
		if len(chosen) < 2*mostShown && c.IsTrouble() && slices.ContainsFunc(c.Writers, isUnheard) {
			chosen = append(chosen, c.Observation)
		}
	}
	return chosen
}

// InOrderOfTime returns a sorted copy of some observations. One without a time stands before the first that begins
// further down in its file, or else at the end.
func InOrderOfTime(all []*Observation) (sorted []*Observation) {
	var undated []*Observation
	for _, o := range sorting.SortedFunc(slices.Values(all), func(a, b *Observation) int { return a.place - b.place }) {
		if o.To == 0 {
			undated = append(undated, o)
		} else {
			sorted = append(sorted, o)
		}
	}
	for _, o := range undated {
		place := slices.IndexFunc(sorted, func(other *Observation) bool {
			return other.To != 0 && other.Lines[0].Log == o.Lines[0].Log && other.Lines[0].Line > o.Lines[0].Line
		})
		if place < 0 {
			place = len(sorted)
		}
		sorted = slices.Insert(sorted, place, o)
	}
	return sorted
}

// Headline returns an observation as a claim that can stand alone. It has the time, and it quotes the line unless our
// words say what that means.
func (s *Set) Headline(o *Observation) claim.Claim {
	const longest = 240
	says := claim.New(claim.WroteLine).By(o.Says().Lines...).
		With("what", o.Says()).
		With("repeated", claim.Flag(o.To.Sub(o.From) >= threshold.TooLate)).
		With("when", claim.If(len(o.Writers) > 0, claim.At(o.From))).
		With("lines", claim.Counted(o.UntoldCount()))
	if o.Kind == claim.None || o.Kind == claim.WroteDeath || o.Kind == claim.WrotePeerError {
		message := s.Evidence.Roster.Logs[o.Quoted.Log].Quote(int(o.Quoted.Line)).Message
		says = says.With("text", claim.Quote(text.WithoutMiddle([]byte(message), longest)))
	}
	return says
}
