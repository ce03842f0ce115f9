// Package tables is the stage of an import that says how Kudu's tablets fared. It is a view of query.Tablets, in
// corrected time and with the lines behind it, and infers nothing of its own.
//
// A tablet without a running majority is unavailable. Otherwise it is under-replicated if a voter is missing or has
// failed. The seconds of an election are not counted. A replica does not run while its server is down, paused or cut
// off, nor after a start until it has been opened. A tablet that is older than the logs is taken to have had its first
// logged configuration since they begin. Its replication factor is that of this configuration, so a later change of the
// factor is not followed.
//
// Kudu has no line for a peer that is back. A node whose log is missing or has ended is absent from the first failed
// call until any log shows a message from it. Where no log would show that, the health of its tablets is unknown after
// the last failed call. A process that nobody missed may have run until the next one started, so it is drawn as unknown
// until then.
package tables
