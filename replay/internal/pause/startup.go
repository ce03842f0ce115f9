package pause

import (
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/roster"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/report"
	"tabletop/replay/source"
	"tabletop/replay/text"
)

// mayBeStartup reports whether a pause that only a failure detector states may be the time that its process took to start. In a log
// that was cut or filtered the lines of that start are missing, and leave a silence.
func (p *detector) mayBeStartup(found *Pause, began corrected.Time) bool {
	if found.Evidence != report.ByStatement || found.Garbage || found.Witnesses > 0 {
		return false
	}
	n := found.Node
	since := p.roster.Nodes[n].First
	for _, start := range p.starts[n] {
		if start <= found.last {
			since = start
		}
	}
	const loaded = 10_000_000 // the detector counts from when its class is loaded: 1.4 s after the first line was recorded
	if began.Sub(p.Corrected(n, since)) >= loaded || found.To.Sub(began) >= threshold.StartupTime {
		return false
	}
	byDetector := false
	for _, i := range p.byNode[n].since(p.Corrected(n, since) - 1) {
		switch f := &p.facts[i]; {
		case f.Raw > found.last+threshold.ShortestPause:
			return byDetector
		case f.Raw <= found.first && (f.Kind == text.PeerUp || f.Kind == text.PeerDown || f.Statement.Reason == text.ReasonStartupComplete):
			return false
		case f.Kind == text.Paused:
			byDetector = f.Statement.Reason == text.ReasonFailureDetector
		}
	}
	return byDetector
}

// laterProcesses returns the first stamps of a node's processes but the first, as far as the names of its files tell. No line need say that
// they start.
func (p *detector) laterProcesses(n roster.NodeIndex) map[int64]bool {
	firsts, stamps := map[int]int64{}, map[int64]bool{}
	for log, at := range p.roster.Nodes[n].FirstInLog {
		number := source.Process(p.roster.Logs[log].Path)
		if was, ok := firsts[number]; number != 0 && (!ok || at < was) {
			firsts[number] = at
		}
	}
	for _, at := range firsts {
		stamps[at] = at > p.roster.Nodes[n].First
	}
	return stamps
}
