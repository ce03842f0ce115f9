package unittest

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace"
	"tabletop/engine/trace/service"
	"tabletop/engine/trace/vocab"
)

// serviceClient writes the trace of one client, which makes one request at a time.
type serviceClient struct {
	*trace.Builder
	node     trace.NodeID
	workload *vocab.Workload // nil for a user
	now      trace.Time
}

func newClient(workload *vocab.Workload) *serviceClient {
	b := trace.NewBuilder(trace.Header{})
	b.KeepDetails()
	return &serviceClient{Builder: b, node: b.AddNode(trace.Node{ID: "c", Kind: trace.Client}), workload: workload}
}

// request makes a request, and lets the given time pass. An empty result leaves the request unanswered.
func (c *serviceClient) request(operation string, takes trace.Time, result string) {
	invoke := c.EmitText(trace.Event{At: c.now, Kind: trace.Invoke, Node: c.node, Cause: trace.NoEvent}, operation)
	if c.workload != nil {
		c.Annotate(c.node, 0, *c.workload)
	}
	c.now += takes
	if result != "" {
		c.EmitText(trace.Event{At: c.now, Kind: trace.Return, Node: c.node, Cause: invoke}, result)
	}
}

func (c *serviceClient) instant() service.Instant {
	return service.Instant{Event: trace.EventID(c.Len() - 1), At: c.now}
}

func (c *serviceClient) onlySeries(t *testing.T) *service.Series {
	t.Helper()
	var log service.Log
	log.Read(c.Trace())
	require.Len(t, log.Series, 1)
	return log.Series[0]
}

func TestTheOutcomeOfARequest(t *testing.T) {
	workload, checker := &vocab.Workload{}, &vocab.Workload{ChecksExistence: true}
	for name, c := range map[string]struct {
		workload  *vocab.Workload
		operation string
		takes     trace.Time
		result    string
		want      service.Outcome
	}{
		"a quick answer":                 {nil, "put k = 1", service.SlowFrom - 1, vocab.ResultOK, service.Succeeded},
		"a slow answer":                  {nil, "put k = 1", service.SlowFrom, vocab.ResultOK, service.Slow},
		"no answer yet":                  {nil, "put k = 1", service.SlowFrom - 1, "", service.UnderWay},
		"no answer for long":             {nil, "put k = 1", service.SlowFrom, "", service.Waiting},
		"a timeout":                      {nil, "put k = 1", service.SlowFrom, vocab.ResultTimedOut, service.Failed},
		"an exception":                   {nil, "read k", 1, vocab.ReadTimeout.With("no reply"), service.Failed},
		"a value with a colon":           {nil, "read k", 1, "note: hello", service.Succeeded},
		"a user's missing table":         {nil, "open t", 1, vocab.ResultNotFound, service.Succeeded},
		"a workload's missing table":     {workload, "open t", 1, vocab.ResultNotFound, service.Failed},
		"a workload's missing key":       {workload, "get k", 1, vocab.ResultNotFound, service.Succeeded},
		"a check whether a table exists": {checker, "open t", 1, vocab.ResultNotFound, service.Succeeded},
	} {
		client := newClient(c.workload)
		client.request(c.operation, c.takes, c.result)
		assert.Equal(t, c.want, client.onlySeries(t).Requests[0].OutcomeAt(client.instant()), name)
	}
}

func TestARequestFailsWhenItsClientCrashes(t *testing.T) {
	c := newClient(nil)
	c.request("put k = 1", 1, "")
	beforeCrash := c.instant()
	c.Emit(trace.Event{At: c.now, Kind: trace.Crash, Node: c.node, Cause: trace.NoEvent})
	request := c.onlySeries(t).Requests[0]
	assert.Equal(t, service.UnderWay, request.OutcomeAt(beforeCrash))
	assert.Equal(t, service.Failed, request.OutcomeAt(c.instant()))
}

func TestOutages(t *testing.T) {
	type answer struct {
		takes  trace.Time
		result string
	}
	stuck := service.Cost{Stopped: service.SlowFrom, Stops: 1, Waited: service.SlowFrom}
	ok, failure := answer{10, vocab.ResultOK}, answer{100, vocab.ResultUnavailable}
	for name, c := range map[string]struct {
		answers []answer
		want    []service.Outage
	}{
		"only successes":       {[]answer{ok, ok}, nil},
		"a request under way":  {[]answer{ok, {10, ""}}, nil},
		"a request that waits": {[]answer{{service.SlowFrom, ""}}, []service.Outage{{To: service.SlowFrom, Cost: stuck.Plus(service.Cost{Open: 1})}}},
		"a slow success":       {[]answer{{service.SlowFrom, vocab.ResultOK}}, []service.Outage{{To: service.SlowFrom, Over: true, Cost: stuck}}},
		"failures until a success": {
			[]answer{ok, failure, failure, ok, ok},
			[]service.Outage{{From: 10, To: 220, First: 1, Last: 3, Cost: service.Cost{Failed: 2}, Over: true}},
		},
		"a second outage": {
			[]answer{failure, ok, failure},
			[]service.Outage{{To: 110, Last: 1, Cost: service.Cost{Failed: 1}, Over: true}, {From: 110, To: 210, First: 2, Last: 2, Cost: service.Cost{Failed: 1}}},
		},
	} {
		workload, user := newClient(&vocab.Workload{}), newClient(nil)
		for _, a := range c.answers {
			workload.request("put k = 1", a.takes, a.result)
			user.request("put k = 1", a.takes, a.result)
		}
		assert.Equal(t, c.want, workload.onlySeries(t).OutagesAt(workload.instant()), name)
		assert.Empty(t, user.onlySeries(t).OutagesAt(user.instant()), name)
	}
}

func TestALaterWorkloadDoesNotEndAnEarlierOnesOutage(t *testing.T) {
	c := newClient(&vocab.Workload{})
	c.request("put k = 1", 100, vocab.ResultTimedOut)
	c.workload.Since = c.now
	c.request("put k = 2", 10, vocab.ResultOK)
	assert.Equal(t, []service.Outage{{To: 100, Cost: service.Cost{Failed: 1}}}, c.onlySeries(t).OutagesAt(c.instant()))
}

func TestAnOutageOfOverlappingRequestsEndsWithTheFirstSuccess(t *testing.T) {
	c := newClient(&vocab.Workload{Steady: true})
	const interval = service.SlowFrom
	answer := func(invoke trace.EventID, result string) {
		c.EmitText(trace.Event{At: c.now, Kind: trace.Return, Node: c.node, Cause: invoke}, result)
	}
	for range 3 {
		c.request("put k = 1", interval, "")
	}
	answer(2, vocab.ResultOK)
	c.request("put k = 1", interval/2, vocab.ResultOK)
	cost := service.Cost{Stopped: 3 * interval, Stops: 1, Waited: 7 * interval / 2, Open: 2}
	assert.Equal(t, []service.Outage{{To: 3 * interval, Last: 2, Cost: cost, Over: true}}, c.onlySeries(t).OutagesAt(c.instant()))

	answer(0, vocab.ResultTimedOut)
	answer(1, vocab.ResultOK)
	cost.Open, cost.Failed = 0, 1
	assert.Equal(t, []service.Outage{{To: 3 * interval, Last: 2, Cost: cost, Over: true}}, c.onlySeries(t).OutagesAt(c.instant()))
}

func TestRequestsThatHangWhileOthersSucceedAreOneDisturbance(t *testing.T) {
	const interval, deadline = 300_000, 5_000_000
	c := newClient(&vocab.Workload{Steady: true})
	var hanging []trace.EventID
	for range 3 {
		hanging = append(hanging, trace.EventID(c.Len()))
		c.request("put k = 1", interval, "")
		c.request("put k = 1", 1, vocab.ResultOK)
	}
	for _, invoke := range hanging {
		c.now = c.Trace().TimeOf(invoke) + deadline
		c.EmitText(trace.Event{At: c.now, Kind: trace.Return, Node: c.node, Cause: invoke}, vocab.ResultTimedOut)
	}
	all := c.onlySeries(t).DisturbancesAt(c.instant())
	require.Len(t, all, 1)
	assert.Len(t, all[0].Outages, 3)
	assert.Equal(t, c.now, all[0].To)
	assert.Equal(t, service.Cost{Waited: deadline, Failed: 3}, all[0].Cost)
	assert.Equal(t, []string{"waited up to 5 s"}, all[0].Clauses())
	assert.Equal(t, 2, c.onlySeries(t).CostSince(2*interval, c.instant()).Failed)
}

func TestASeriesHasNotStoppedWhileEarlierRequestsSucceed(t *testing.T) {
	const interval = service.SlowFrom / 2
	c := newClient(&vocab.Workload{Steady: true})
	var open []trace.EventID
	for range 12 {
		open = append(open, trace.EventID(c.Len()))
		if c.request("put k = 1", interval, ""); len(open) == 4 {
			c.EmitText(trace.Event{At: c.now, Kind: trace.Return, Node: c.node, Cause: open[0]}, vocab.ResultOK)
			open = open[1:]
		}
	}
	later := c.onlySeries(t).CostSince(4*interval, c.instant())
	assert.Equal(t, 4*interval, later.Waited)
	assert.Zero(t, later.Stopped)
}
