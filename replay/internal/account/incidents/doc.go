// Package incidents links each fault to its effects: outages, findings, changes of leader and failed client operations.
// It groups the faults that earlier stages inferred, and infers none itself. An outage that no fault explains is an
// incident of unknown cause. Planned work that did no harm is not an incident, unless it is a series of changes of members.
//
// Several faults form one incident if together they cost the cluster or a tablet its majority. So do the same fault on
// several nodes within 2 s, a stop of a whole Kudu cluster, and faults that overlap in a Cassandra ring.
//
// Each effect is assigned to a fault that was active at the time, or had ended up to 7 s earlier. If there are several,
// an active fault is preferred, then a fault on the same node, then a fault of a known kind, and then the latest.
// A series of reports of dropped or timed-out requests goes to no fault that began after it, or that it far outlasts.
//
// The wait for a cluster's first leader counts only if requests failed in it. If an excerpt shows only that a leader
// was lost, that is an incident too.
//
// Incidents are ranked by wrong answers, then by a lasting outage, a forced repair, failed operations, and the time in
// which clients could not be served. An outage of a single member counts a third, as clients can turn to the others.
//
// Serious slowness that no fault explains is an incident of its own. Mild slowness is a finding, but no incident. That
// means requests which all took less than a second, and of which none timed out or was dropped.
package incidents
