package roster

import (
	"cmp"
	"slices"
	"strings"

	"tabletop/assets/sorting"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/text"
)

// etcd derives a member's ID from its peer URLs and the cluster's token. Servers that are started on their own with the
// default flags therefore all have the same ID, although each founds its own cluster. This file tells them apart by name.

// namedProcess holds the statements of one process of etcd whose start is logged.
type namedProcess struct {
	member
	statements []*text.Statement
	// bootstraps is true if the process began in term 1, and so with an empty data directory.
	bootstraps bool
	hasPeers   bool
}

type member struct{ id, name string }

// separateNamesakes gives an ID of its own to each server that founded a cluster alone, under an ID that a server with
// another name was bootstrapped with too. The server that ran last keeps the plain ID, unless another has peers that use it.
func separateNamesakes(logs []*logfile.Log) {
	processes := namedProcesses(logs)
	sorting.SortStableFunc(processes, func(a, b *namedProcess) int { return cmp.Compare(a.statements[0].At, b.statements[0].At) })
	bootstrapped, hasPeers, owner := map[member]bool{}, map[member]bool{}, map[string]member{}
	for _, p := range processes {
		bootstrapped[p.member] = bootstrapped[p.member] || p.bootstraps
		hasPeers[p.member] = hasPeers[p.member] || p.hasPeers
		if p.hasPeers || !hasPeers[owner[p.id]] {
			owner[p.id] = p.member
		}
	}
	for _, p := range processes {
		isNamesake := p.member != owner[p.id] && bootstrapped[p.member] && bootstrapped[owner[p.id]]
		if isNamesake && !hasPeers[p.member] {
			p.changeID(p.id + "-" + p.name)
		}
	}
}

// namedProcesses returns the processes of etcd that log their start, their name and their ID.
func namedProcesses(logs []*logfile.Log) (all []*namedProcess) {
	for _, l := range logs {
		if !l.Profile().BootstrapsInTermOne {
			continue
		}
		current := map[uint64]*namedProcess{}
		for k := range l.Statements {
			st := &l.Statements[k]
			writer := l.Sink.Writer(st)
			if st.Kind == text.Start {
				current[writer] = &namedProcess{}
				all = append(all, current[writer])
			}
			if p := current[writer]; p != nil {
				p.add(st)
			}
		}
	}
	return slices.DeleteFunc(all, func(p *namedProcess) bool { return p.id == "" || p.name == "" })
}

func (p *namedProcess) add(st *text.Statement) {
	if !p.hasPeers { // The ID of a process with peers is never changed.
		p.statements = append(p.statements, st)
	}
	if st.Told {
		return
	}
	p.id = cmp.Or(p.id, st.Node)
	isAddress := strings.Contains(st.Text, ":")
	if st.Kind == text.Named && !isAddress {
		p.name = cmp.Or(p.name, st.Text)
	}
	p.bootstraps = p.bootstraps || st.Kind == text.RoleIs && st.Term == 1
	isOther := func(id string) bool { return id != "" && id != p.id }
	p.hasPeers = p.hasPeers || isOther(st.Node) || isOther(st.Peer) || slices.ContainsFunc(st.Yes, isOther)
}

func (p *namedProcess) changeID(id string) {
	change := func(old *string) {
		if *old == p.id {
			*old = id
		}
	}
	for _, st := range p.statements {
		change(&st.Node)
		change(&st.Peer)
		for _, list := range [][]string{st.Yes, st.No} {
			for i := range list {
				change(&list[i])
			}
		}
	}
}
