package master

import (
	"cmp"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// Registry lists the tablet servers that have registered with a master's process. It is Kudu's TSManager.
type Registry struct {
	servers []*descriptor
}

// descriptor is what a master knows of a tablet server: TSDescriptor. It is made by a registration, lost in a crash, and
// survives a change of leaders.
type descriptor struct {
	server   string
	instance uint64 // of the server's process
	heard    trace.Time
	replicas int
	recent   int // replicas that were placed there lately, in thousandths; halved every minute
	placed   trace.Time
	reported bool // it has sent a full report: 0.7 never asks for another

	owesFullReport bool // a maintenance has ended since its last full report
}

// A server that was not heard of for a minute is presumed dead (tserver_unresponsive_timeout_ms).
const (
	unresponsive = vocab.Unresponsive
	halfLife     = 60_000_000
)

// Len returns the number of known servers, dead or alive.
func (r *Registry) Len() int { return len(r.servers) }

// add makes the descriptor of a server that has none.
func (r *Registry) add(server string) *descriptor {
	d := &descriptor{server: server, heard: never}
	r.servers = append(r.servers, d)
	return d
}

func (r *Registry) descriptor(server string) *descriptor {
	for _, d := range r.servers {
		if d.server == server {
			return d
		}
	}
	return nil
}

// alive returns the servers that are not presumed dead, by name.
func (r *Registry) alive(now, presumedDead trace.Time) []*descriptor {
	var all []*descriptor
	for _, d := range r.servers {
		if d.heard != never && now-d.heard < cmp.Or(presumedDead, unresponsive) {
			all = append(all, d)
		}
	}
	sorting.SortStableFunc(all, func(a, b *descriptor) int { return cmp.Compare(a.server, b.server) })
	return all
}

// never stands for the last heartbeat of a server that the master knows only from its disk.
const never = trace.Time(-1)

// recentAt returns how many replicas were recently placed on a server. The count halves every minute.
func (d *descriptor) recentAt(now trace.Time) int {
	left, since := d.recent, now-d.placed
	for ; since >= halfLife && left > 0; since -= halfLife {
		left /= 2
	}
	return left - left*int(since/1000)/int(2*halfLife/1000)
}

// askForFullReports makes every tablet server send a full report, which is needed when a maintenance ends. Tablet
// leaders report only changes, so they would never repeat a failure that the master has ignored.
func (r *Registry) askForFullReports() {
	for _, d := range r.servers {
		d.owesFullReport = true
	}
}
