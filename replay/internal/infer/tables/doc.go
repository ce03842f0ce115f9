// Package tables reports the health of Kudu's tablets over time. It takes the health from query.Tablets, and adds
// corrected times and the log lines that show each change.
//
// A tablet without a running majority is unavailable. Otherwise it is under-replicated if a voter is missing or has
// failed. The few seconds of an election are not counted. A replica does not run while its server is down, paused or
// cut off, nor after a start until the server has opened it. A tablet that is older than the logs is assumed to have
// had its first logged configuration from their beginning. That configuration also gives the replication factor, so the
// health of a tablet does not follow a later change of the factor.
//
// Kudu does not log that a peer is back. So a node whose log is missing or has ended counts as absent from the first
// failed RPC until any log shows a message from it. If no log would show such a message, the health of its tablets is
// unknown after the last failed RPC. A process that no peer missed may have run until the next one started, so its
// state is drawn as unknown until then.
//
// The counts are those of "kudu cluster ksck", with two differences. Ksck calls a tablet recovering while it is being
// copied, and counts one as unavailable if its replicas disagree about their configuration.
package tables
