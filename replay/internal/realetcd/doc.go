// Package realetcd has only tests. They break a real etcd cluster, replay its logs, and check that the commands of the
// advice run and change nothing.
package realetcd
