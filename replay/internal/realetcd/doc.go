// Package realetcd has only tests. They break a real etcd cluster, replay its logs and follow the advice.
package realetcd
