package engine

import (
	"fmt"

	"tabletop/engine/sim"
	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// tabletModel is a Model whose tables are divided into tablets, each with a raft group of its own.
type tabletModel interface {
	CheckReplica(vocab.ReplicaName) error
	FindReplica(vocab.ReplicaName) (trace.NodeID, trace.GroupID, error)
	HasWorkload() bool
}

// CheckReplica returns an error if the name can never refer to a replica in this cluster. It does not check that the
// tablet exists, which is known only during a run.
func (c *Cluster) CheckReplica(name vocab.ReplicaName) error {
	model, ok := c.system.(tabletModel)
	if !ok {
		return fmt.Errorf("%s: %s has no tablets", name, c.entry.Name)
	}
	return model.CheckReplica(name)
}

// FindReplica returns the server and the raft group that a replica's name currently refers to.
func (c *Cluster) FindReplica(name vocab.ReplicaName) (trace.NodeID, trace.GroupID, error) {
	if err := c.CheckReplica(name); err != nil {
		return 0, 0, err
	}
	return c.system.(tabletModel).FindReplica(name)
}

// HasTabletWorkload reports whether a client keeps writing to the tablets of a table.
func (c *Cluster) HasTabletWorkload() bool {
	model, ok := c.system.(tabletModel)
	return ok && model.HasWorkload()
}

// checkReplicaForm checks the argument of a command that takes a replica, such as "ts-1 of orders #1". Some of these
// commands also accept a master. For one that names a master, it returns false and no error.
func (c *Cluster) checkReplicaForm(v sim.Verb, cmd Command) (namesReplica bool, err error) {
	takesMaster := v.Usage == "MASTER"
	if len(cmd.Args) == 1 {
		if name, ok := vocab.ParseReplicaName(cmd.Args[0]); ok {
			return true, c.CheckReplica(name)
		}
		id, err := c.Resolve(cmd.Args[0])
		isServer := err == nil && c.record.Info(id).Kind == trace.TabletServer
		if takesMaster && !isServer {
			return false, nil
		}
	}
	forms := v.Name + " TSERVER of TABLE #N, where N counts from 1"
	if takesMaster {
		forms = v.Name + " MASTER, or " + forms
	}
	return false, fmt.Errorf("%s: want %s", cmd, forms)
}

// checkReplicaAsNode checks an argument that names a server by one of its replicas, such as "leader of orders #1".
// The parameter what is that argument's placeholder in the verb's usage, such as MASTER.
func (c *Cluster) checkReplicaAsNode(cmd Command, what string, name vocab.ReplicaName) error {
	if what == "MASTER" {
		return fmt.Errorf("%s: %s is not a master", cmd, name)
	}
	return c.CheckReplica(name)
}
