package evidence

import (
	"net/netip"
	"slices"
	"strings"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/coverage"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/text"
)

// NotWhole returns the nodes whose logs do not have every line from the start of the process that ran when an interval
// began, to the end of that interval.
func (r *Record) NotWhole(nodes claim.Nodes, during corrected.Span) claim.Nodes {
	isWhole := func(n roster.NodeIndex) bool {
		start, startIsLogged := r.Start(n, during.From)
		if r.Unstarted(n, during.From) {
			start, startIsLogged = during.From, true
		}
		return startIsLogged && r.Coverage(n).Has(coverage.AllLines, corrected.Span{From: start, To: during.To})
	}
	return slices.DeleteFunc(slices.Clone(nodes), isWhole)
}

// NotWholeNorWatched is like NotWhole, but leaves out a Kudu master whose log only ends before the others. An idle master
// logs nothing for hours. Every tablet server sends it heartbeats and logs their failure, so the whole log of one of them
// shows that the master kept running.
func (r *Record) NotWholeNorWatched(nodes claim.Nodes, during corrected.Span) claim.Nodes {
	lacking := r.NotWhole(nodes, during)
	watches := func(n roster.NodeIndex) bool {
		return r.Node(n).Kind == trace.TabletServer && !slices.Contains(lacking, n)
	}
	if !slices.ContainsFunc(nodes, watches) {
		return lacking
	}
	return slices.DeleteFunc(lacking, func(n roster.NodeIndex) bool {
		logs := r.Coverage(n)
		mayLackEnd := logs.EndsEarly || logs.Omits(during)
		whileWriting := corrected.Span{From: min(during.From, logs.Lines.To), To: logs.Lines.To}
		return r.Node(n).Kind == trace.Master && !mayLackEnd && len(r.NotWhole(claim.Nodes{n}, whileWriting)) == 0
	})
}

// aboutPeers selects the lines in which a node can only mean another node. It leaves out those in which a node may name
// itself, as the leader, as a voter, as a new member or as the one that raised an alarm.
var aboutPeers = Where(func(f *timeline.Fact) bool {
	mayNameItself := []text.Kind{text.LeaderIs, text.Votes, text.HearsVote, text.Admits, text.Full}
	return !slices.Contains(mayNameItself, f.Kind)
})

// mayHaveWritten reports whether a node that seems to have no log may be the writer of a log that never identifies its
// writer.
func (r *Record) mayHaveWritten(n roster.NodeIndex) bool { return len(r.possibleWriters(n)) > 0 }

// possibleWriters returns the unidentified writers of logs that may be the same as one of the given nodes. A writer
// cannot be a node that has a log of its own, or that it mentions as a peer.
func (r *Record) possibleWriters(nodes ...roster.NodeIndex) (writers claim.Nodes) {
	for _, n := range nodes {
		if r.Node(n).HasLines {
			continue
		}
		for _, writer := range r.Logged(n) {
			sameKind := r.Node(writer).Kind == r.Node(n).Kind
			if r.Node(writer).Unnamed && sameKind && len(r.Reported(writer, n, aboutPeers)) == 0 {
				writers = append(writers, writer)
			}
		}
	}
	return slices.Compact(sorting.Sorted(slices.Values(writers)))
}

// WithoutLog returns those of the given nodes that surely have no log. It only counts those that may have written a log
// which never identifies its writer, less one for each such log.
func (r *Record) WithoutLog(nodes claim.Nodes) (sure claim.Nodes, more int) {
	// In Cassandra an address is a node. One without a log has no profile, so those that name it tell the system.
	addressIsNode := slices.ContainsFunc(nodes, func(n roster.NodeIndex) bool { return r.Node(n).Profile.AddressIsIdentity })
	missing := slices.DeleteFunc(slices.Clone(nodes), func(n roster.NodeIndex) bool {
		return r.Node(n).HasLines || r.IsOnlyAddress(n) && !addressIsNode
	})
	sure = slices.DeleteFunc(slices.Clone(missing), r.mayHaveWritten)
	return sure, max(0, len(missing)-len(sure)-len(r.possibleWriters(missing...)))
}

// LogsToAdd asks for the full logs of the given nodes. If there are enough unidentified logs for all the nodes that may
// have written one, it asks for those logs instead, because their beginnings would tell who wrote them.
func (r *Record) LogsToAdd(nodes claim.Nodes) claim.Claim {
	distinct := slices.DeleteFunc(slices.Clone(nodes), r.mayHaveWritten)
	// Some of these nodes have a log here under another name, so a list would name them twice.
	if writers := r.possibleWriters(nodes...); len(writers) > 0 && len(writers) < len(nodes)-len(distinct) {
		return claim.New(claim.WouldSettle).Of(nodes...).With("more", claim.Flag(true))
	}
	if writers := r.possibleWriters(nodes...); len(writers) >= len(nodes)-len(distinct) {
		nodes = slices.Compact(sorting.Sorted(slices.Values(slices.Concat(distinct, writers))))
	}
	lacksStart := func(n roster.NodeIndex) bool { return !r.FullLog(n) || !r.Unstarted(n, Dawn) }
	return claim.New(claim.WouldSettle).Of(nodes...).With("haveStarts", claim.Flag(!slices.ContainsFunc(nodes, lacksStart)))
}

// IsOnlyAddress reports whether a node has no log, and is known only by an address that others called.
func (r *Record) IsOnlyAddress(n roster.NodeIndex) bool {
	p := r.Node(n)
	host, _, _ := strings.Cut(p.ID, ":")
	_, err := netip.ParseAddr(host)
	return err == nil && !p.HasLines
}
