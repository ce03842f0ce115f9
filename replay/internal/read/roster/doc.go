// Package roster is the second stage of an import. It finds who wrote which line, which identities are one node, the nodes' names
// and clusters, and the clients of histories. Later stages refer to a node by its place in Roster.Nodes, and fill in its incarnations
// and its unexplained silences.
//
// A line belongs to a node if it identifies that node, if its thread wrote such a line, or if it is a copy of one.
// Nodes that mention each other form a cluster, and clusters are never compared. Two identities at one address are one
// node, as is a Cassandra host ID that moved. If all members of etcd start again in term 1, terms before and after are
// not compared.
//
// A log that never identifies its writer gets an identity from its other pieces, its address, or members.json. Without
// one the node may be listed twice: as the writer, and as the peer that others mention. A leader without a log led
// while others mention it as leader.
//
// A history belongs to the cluster whose logs are in its folder or the nearest above it; of several, to the one that it
// names or that was logging then. Lines that two histories share count once. Entries other than operations are never
// evidence, except those of Jepsen's nemesis.
package roster
