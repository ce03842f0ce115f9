// Package kudu is a Kudu cluster: masters with a replicated sys catalog, tablet servers with replicated tablets, and
// clients.
//
// It models what decides the documented failures and says so where it does not: no security, and no disk latency beside
// the service times. Without tablet servers a table is created when its row is committed. It never scripts an outcome,
// reads a clock or starts a goroutine.
//
//	s := kudu.New(kernel, recorder, kudu.Options{Masters: []string{"A", "B", "C"}, Clients: []string{"client"},
//		Machine: proc.Idle(), Heartbeat: 500_000, UpdateTimeout: 2_000_000, PreVote: true})
//	s.Start()
//
// This package builds the cluster and carries out the verbs of a script. Each kind of process has a package below
// internal: master, tserver and client. None of the three imports another. They exchange the messages of package wire,
// and package node gives each its process and its connections. File names below are relative to internal.
//
// # Hard and soft state
//
// A master's state is three values, all declared in master/state.go:
//
//   - Disk is the hard state: the Raft log and the rows of the sys catalog. It survives a crash.
//   - processState has the Raft role, the registered tablet servers, the replicas that they have reported, and the
//     waiting requests. A crash replaces it.
//   - leaderState, which is part of processState, has the catalog's image in memory and the tasks. Loading the catalog
//     replaces it.
//
// To add soft state, add a field to the value that lasts as long as it should. To show it on the page, add a method to
// the package's recorder, which writes all cells, annotations and reasons. A tablet server has three similar levels in
// tserver/state.go, but each replica has its own leaderState, and clears it when it steps down.
//
// # One CreateTable
//
//  1. The verb "create-table" calls Client.Begin (client/client.go). Client.find asks every master who leads, and the
//     client sends wire.CreateTable to the first that says it does.
//  2. Master.serve and Master.createTable (master/ddl.go) reserve the name and queue a write. Package catalog works out
//     the rows of the table and of its tablets.
//  3. catalogWriter.propose (master/writes.go) puts the write into the Raft log. Once a majority has stored it,
//     Master.Apply adds the rows to each master's disk and to the leader's image. The leader answers, and the client
//     begins to poll with wire.CreateDone.
//  4. Master.background (master/background.go) chooses servers from the registry, and stores that choice in another
//     write. Then taskRunner.start (master/tasks.go) orders each server to create its replica.
//  5. TabletServer.create (tserver/tasks.go) does so, and the replicas elect a leader. Replica.Changed
//     (tserver/replica.go) marks the tablet as dirty, so beat.report (tserver/beat.go) puts it into the next heartbeat.
//  6. Master.report (master/servers.go) stores that the tablet is running. When all are, the client's next poll succeeds.
//
// # One failover
//
//  1. The leader crashes, and Master.Crash (master/master.go) drops its processState. Package raftnode elects another.
//  2. The new leader commits an empty entry. When Master.Apply sees it, the disk has every earlier write, and
//     Master.load (master/leadership.go) begins. The master still refuses clients.
//  3. Master.loaded builds a new leaderState from the disk, and Master.Serves becomes true. Master.background takes up
//     the creates that the old leader left unfinished.
//  4. A tablet server learns from the answer to a heartbeat that this master now leads. Since Kudu 0.10, beat.answered
//     (tserver/beat.go) then makes the next report a full one, from which Master.report rebuilds the soft state.
//  5. The client's call to the old leader fails, and Client.failed (client/client.go) looks for the leader again.
//
// # The causes of two tickets
//
// In KUDU-3266, a client cannot open a table that it has just created. Master.Serves (master/leadership.go) looks only at
// the master's own memory, and a pause keeps that memory. So a leader that was replaced while it was paused still passes
// the check, and Master.answerOpen (master/ddl.go) answers from its old image. Client.answered (client/client.go) believes
// the first master that claims to lead, without comparing terms. The example "kudu3266" runs this.
//
// In KUDU-1353, an alter never finishes after a failover. In Kudu 0.7, Master.tabletLeader (master/tasks.go) looks for the
// tablet's leader in processState.replicas, which loading the catalog empties. A master that leads for the second time
// still has the servers in its registry, marked as having reported. So Master.wantsFullReport (master/servers.go) asks for
// nothing, and the servers report only what changes. The task finds no leader, so taskRunner.unsent gives it up, and no
// report starts another. The example "kudu1353" runs this.
//
// # Replicas
//
// A tablet's leader reports a replica as failed when it has not answered for "considered-failed". The master then has
// a new replica copied to another server, and evicts the failed one.
//
//   - While a server is still copying or opening a replica, it answers the leader's calls with an error. The leader
//     counts that as a sign of life, so it never reports a replica as failed because of a slow copy or a slow start.
//   - If a replica needs entries that its leader has already dropped from its log, it is evicted at once, before
//     another is added.
//   - A master adds or evicts a replica only while a majority of the voters is healthy. A voter that missed the
//     leader's last call does not count as healthy.
//
// An evicted replica becomes a tombstone. A tombstone has no rows, but keeps its term, its vote and the position of
// its last entry. It still votes. It refuses a copy from a leader whose term is below that of its last entry.
//
// A copy fails if either of the two servers crashes, or if the sending server is paused or cut off at the time when the
// copy should end. If the download had begun, that leaves a tombstone on the receiving server.
//
// # The long-lived client
//
// "write-row", "read-rows" and "workload" behave like an application that keeps one client open. They follow the rules
// of Kudu's C++ client:
//
//   - The client caches a tablet's locations for five minutes. A write goes to the cached leader, and waits there
//     until its deadline.
//   - After a broken connection or the answer "not the leader", the client tries each other replica once, and then
//     asks a master. Before its nth retry it sleeps for n to n+4 ms.
//   - A timeout marks that replica as failed, so the next write asks a master. With the setting
//     "timeout-marks-failed=false", the client keeps sending to a frozen leader. That is how the C++ client behaved
//     before KUDU-1034. The Java client of 1.17 is not modelled: it matches this setting for a tablet's frozen leader,
//     but took longer when the leading master was frozen or cut off too.
//   - A write that has timed out may still take effect.
//   - A scan, or a call to a master, waits for at most the setting "rpc-timeout", which is 10 s by default. If the
//     operation has time left, the client then looks for another server.
//
// The model begins a scan at the cached leader, whereas the C++ client asks the closest replica. Any running replica
// answers a scan, with the rows that it has applied.
//
// "write" and "scan" are simpler. They give each call at most "rpc-timeout", and ask a master again after any failure.
// They never guess a leader, so they wait while the master knows none.
//
// # Stale answers from an old leader
//
// A leading master that is paused and replaced can answer from its old catalog when it resumes. How often it does
// depends on which connections are open, because a paused process answers no handshake. Only a call on a connection
// that is already open waits in its socket. The setting "masters" chooses which connections are open at the start:
//
//   - With "masters=new", all connections between the masters are open. The new leader's update is waiting, and
//     deposes the old leader as it resumes.
//   - With "masters=restarted", only the leader's own connections are open. A cluster also reaches this state by
//     itself, because the followers do not call each other, and Kudu drops a connection that is unused for 65 s. The
//     old leader learns of the new term only from the answer to its own heartbeat. On a release build, that answer
//     still comes before a new client has finished its handshake.
//
// # Workloads and operators
//
// For each tablet, "workload" writes a new row, waits up to 5 s for the result, and pauses for 250 ms. It also opens
// the tables in turn, with a pause of 1 s and a deadline of 30 s. "keep-creating" first asks the masters who leads,
// like a new client, whereas "keep-opening" asks the master that it last knew as leader. Both pause for 1 s.
//
// Maintenance mode is stored in the catalog, so the command fails if no master stores it within 60 s. Replicas of a
// server in that mode can still be evicted if they cannot recover, or if a tablet has too many. After "wipe-server" and
// a restart, every tablet that still has a majority replaces the old replica at once.
//
// The list that "master-addresses" gives a master must match the one on its disk, except that Kudu 1.17 allows one
// additional address. A wiped master exits instead of joining, until "remove-master" has removed its old identity. A
// wiped master that is alone creates an empty catalog.
//
// # Smaller differences from Kudu
//
// docs/models.md has the differences that matter most. These are the others that are known:
//
//   - A Raft call between masters times out after 2 s. Kudu's default is 30 s (consensus_rpc_timeout_ms).
//   - A group with one voter campaigns at once after a restart, but waits for up to one heartbeat interval at its first
//     start. In Kudu it always campaigns at once.
//   - A silent replica is always replaced by adding the new one before evicting the old one. Kudu also has an older
//     scheme that evicts first.
//   - A replica is always added as a non-voter, and promoted later. Kudu can also add a voter directly.
//   - A tablet is copied in one message.
//   - A leader sends the master an extra report only if a follower answers again while the tablet needs a replica added
//     or evicted. Kudu's leader reports at once when a follower misses a call, and when it answers again.
//   - Consecutive keys go to consecutive hash buckets. Kudu hashes them.
//   - A table with too few live servers is always refused. Kudu can allow it with
//     allow_creating_under_replicated_tables.
//   - A master has one write to the catalog under way at a time. Kudu locks single rows.
//   - A failed write to the catalog is refused in every "version", unless "write-failure=crash" is set. Kudu 0.7
//     crashed if one of a delete's later writes failed.
//   - A tablet server that finds no leading master asks again after a second. Kudu's asks again at once.
//   - After "add-master", clients and the other masters learn the list of masters by themselves. In Kudu each must be
//     configured with it, and the earlier masters restart.
//   - A wiped tablet server keeps its name, and takes the old server's place in a master's memory. Kudu lists the two
//     separately.
//   - An operator's commands for replicas and maintenance send no message, so a cut link does not stop them. In Kudu
//     they are remote calls.
//   - A script can choose a tablet's servers with "on=". A client of Kudu cannot.
//   - "rewrite-config" always keeps the node itself as a member. Kudu lets a master leave itself out.
package kudu
