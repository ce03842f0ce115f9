package words

import (
	"tabletop/replay/internal/claim"
	"tabletop/replay/report"
)

const (
	etcdDocs      = "https://etcd.io/docs/v3.5/op-guide/"
	kuduDocs      = "https://kudu.apache.org/docs/"
	cassandraDocs = "https://cassandra.apache.org/doc/latest/cassandra/"
	cassandraYAML = cassandraDocs + "managing/configuration/cass_yaml_file.html"
)

// nextSteps are a sentence and a link for each kind of fault that has a usual remedy.
var nextSteps = map[claim.Kind][2]string{
	claim.NoSpace:       {"Compact the history, defragment each member, and then disarm the alarm.", etcdDocs + "maintenance/"},
	claim.Corrupt:       {"Find the member whose hash differs from the majority's, replace it or its data, and then disarm the alarm.", etcdDocs + "data_corruption/"},
	claim.DefragFailed:  {"Make sure that the disk has room for a second copy of the database, and defragment that member again.", etcdDocs + "maintenance/#defragmentation"},
	claim.ChangeRefused: {"Bring all members up or remove the dead one first, let a learner catch up, and change one member at a time.", etcdDocs + "runtime-configuration/"},

	claim.DirectoryFailed: {"Check with ksck that the tablets were copied elsewhere, then replace the disk and restart the server.", kuduDocs + "administration.html#disk_failure_recovery"},
	claim.DirectoryFull:   {"Free space on that disk, or add a data directory.", kuduDocs + "administration.html#disk_full_recovery"},
	claim.CorruptSegment:  {"Check with ksck that the tablet has a healthy majority, from which the failed replica is then replaced.", kuduDocs + "administration.html#ksck"},
	claim.MemoryLimit:     {"Give the server more memory, or more threads and disks to flush with, or write more slowly.", kuduDocs + "troubleshooting.html#memory_limits"},
	claim.QueueFull:       {"Look for what slows the server's threads, such as its disk, before you raise --rpc_service_queue_length.", kuduDocs + "troubleshooting.html"},
	claim.NotLeader:       {"Check that the masters have a leader, and that the tablet server is given the address of each of them.", kuduDocs + "administration.html#ksck"},

	claim.DiskPolicy:    {"Free or replace the disk, restart the node, and repair it.", cassandraYAML},
	claim.CommitPolicy:  {"Free or replace the disk of the commit log, restart the node, and repair it.", cassandraYAML},
	claim.FailedToStart: {"Correct what the error names before the next start, which would fail in the same way.", cassandraDocs + "troubleshooting/reading_logs.html"},
}

// NextStep writes some advice, nil if there is none.
func NextStep(a claim.Advice) *report.NextStep {
	if step, ok := nextSteps[claim.Kind(a)]; ok {
		return &report.NextStep{Text: step[0], Link: step[1]}
	}
	return nil
}
