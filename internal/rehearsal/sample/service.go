package sample

import (
	"maps"
	"slices"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/engine/trace/service"
	"tabletop/engine/trace/vocab"
	"tabletop/internal/rehearsal/recorded"
)

// Service says for how long the clients of a run were without service. A client is without service from the start of a
// request that fails or is slow, until its next request succeeds. The sandbox's timeline draws the same intervals.
type Service struct {
	// Cluster is the time in which no member of etcd served its client, or in which Kudu's masters left a request unserved.
	Cluster recorded.Stretch
	// Worst is the longest total time without service that one client of etcd, or the writer of one Kudu tablet, has
	// had. Average is the mean over all those clients or writers.
	Worst   recorded.Stretch
	Average trace.Time
}

// user is one client of etcd, or the writer of one tablet. The zero value represents all requests to Kudu's masters.
type user struct {
	client trace.NodeID
	table  string
	tablet int
}

func userOf(in *recorded.Incident, kind service.Kind) user {
	if !in.KeyValue && kind.Tablet == 0 {
		return user{}
	}
	return user{client: kind.Client, table: kind.Table, tablet: kind.Tablet}
}

func serviceIn(in *recorded.Incident, t *trace.Trace) Service {
	var log service.Log
	if in.KeyValue || !in.Recording.History {
		log.Assumed = &vocab.Workload{ChecksExistence: true}
	}
	log.Read(t)
	end := service.Instant{Event: trace.EventID(len(t.Events) - 1), At: t.End()}
	outages := map[user][]service.Outage{}
	for _, series := range log.Series {
		who := userOf(in, series.Kind)
		before := func(o service.Outage) bool { return o.To <= in.Recording.From }
		outages[who] = append(outages[who], slices.DeleteFunc(outagesOf(series, end), before)...)
	}

	var s Service
	if !in.KeyValue && (in.TouchesMembers() || !in.HasTablets()) {
		s.Cluster = commonOutage(outages[user{}])
	}
	delete(outages, user{})
	for _, own := range outages {
		lost := commonOutage(own)
		s.Worst = recorded.Stretch{Length: max(s.Worst.Length, lost.Length), Open: s.Worst.Open || lost.Open}
		s.Average += lost.Length / trace.Time(len(outages))
	}
	if in.KeyValue {
		s.Cluster = commonOutage(slices.Collect(maps.Values(outages))...)
	}
	return s
}

// outagesOf returns the outages in a series of requests. Recorded requests are too sparse to show when service came
// back, so for those it returns the time that each slow or failed request waited.
func outagesOf(series *service.Series, end service.Instant) []service.Outage {
	if series.Routine {
		return series.OutagesAt(end)
	}
	var all []service.Outage
	for _, request := range series.Requests {
		outcome := request.OutcomeAt(end)
		if outcome != service.Succeeded && outcome != service.UnderWay {
			all = append(all, service.Outage{From: request.Call, To: request.Until(end), Over: true})
		}
	}
	return all
}

// commonOutage returns the total time in which all the given clients had an outage at once. Each argument lists the
// outages of one client. The result's Open is set if every client is still without service at the end.
func commonOutage(users ...[]service.Outage) (sum recorded.Stretch) {
	var borders []trace.Time
	sum.Open = len(users) > 0
	for _, own := range users {
		for _, o := range own {
			borders = append(borders, o.From, o.To)
		}
		sum.Open = sum.Open && slices.ContainsFunc(own, func(o service.Outage) bool { return !o.Over })
	}
	sorting.Sort(borders)
	for i := 1; i < len(borders); i++ {
		covers := func(o service.Outage) bool { return o.From <= borders[i-1] && borders[i] <= o.To }
		isServed := func(own []service.Outage) bool { return !slices.ContainsFunc(own, covers) }
		if !slices.ContainsFunc(users, isServed) {
			sum.Length += borders[i] - borders[i-1]
		}
	}
	return sum
}
