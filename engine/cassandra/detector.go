package cassandra

import (
	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// The constants of the phi accrual failure detector.
const (
	// convictAfter is phi_convict_threshold, 8, times ln 10: so many thousandths of the mean interval of silence.
	convictAfter               = 18_421
	longestInterval trace.Time = 2_000_000 // longer ones are not recorded
	mostIntervals              = 1000
	maxLocalPause   trace.Time = 5_000_000
	fatClientAfter  trace.Time = 30_000_000 // a joining node that is silent for so long is removed
)

// arrivals is when news of a node came: last, and how far apart on average.
type arrivals struct {
	last, sum trace.Time
	count     int
}

// steadyArrivals are those of a node that has been heard of every second for a minute.
func steadyArrivals(now trace.Time) arrivals {
	return arrivals{last: now, sum: 60 * gossipInterval, count: 60}
}

func (a *arrivals) report(now trace.Time, restarted bool) {
	switch interval := now - a.last; {
	case a.count == 0 || restarted:
		a.sum, a.count = longestInterval, 1
	case interval > longestInterval:
	case a.count == mostIntervals:
		a.sum += interval - a.mean()
	default:
		a.sum, a.count = a.sum+interval, a.count+1
	}
	a.last = now
}

func (a *arrivals) mean() trace.Time { return a.sum / trace.Time(max(1, a.count)) }

// localPause lets a node notice that it has been paused itself, so that it does not blame the others for the silence.
type localPause struct{ checked, trustedFrom trace.Time }

func (n *node) detectFailures() {
	now := n.now()
	if now-n.detector.checked > maxLocalPause {
		n.detector.trustedFrom = now + maxLocalPause
	}
	if n.detector.checked = now; now < n.detector.trustedFrom {
		return
	}
	for _, e := range n.endpoints {
		switch silence := now - e.arrivals.last; {
		case e.node == n.id:
		case e.alive && silence > e.arrivals.mean()*convictAfter/1000:
			n.markDown(e.node, trace.NoEvent, n.system.name(e.node)+" is down")
			n.system.record.Explain(n.endpoint(e.node).marked, []trace.EventID{n.system.record.Node(e.node).Process.Source},
				"Gossip has brought %s no news of %s for %s; it used to every %s. That makes phi more than 8.",
				n.name(), n.system.name(e.node), trace.Duration(silence), trace.Duration(e.arrivals.mean()))
		case e.known && e.status == vocab.StatusBoot && silence > fatClientAfter:
			e.known, e.alive = false, false
			n.endpoints[e.node-1] = e
			n.updateRing(trace.NoEvent)
			n.calculateRanges()
		}
	}
}
