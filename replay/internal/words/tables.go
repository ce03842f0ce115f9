package words

import "tabletop/replay/internal/claim"

// byServers ends the claims that tablet servers did something.
const byServers = "[; {never} never did][; whether {unknown} did is not in these logs]"

// tableSentences are the patterns about Kudu's tables, tablet servers and soft state.
var tableSentences = map[claim.Kind]string{
	claim.TabletsSuffered: "[{count} of {total:tablet}][{!total}{count:tablet}] {count:was|were} " +
		"{unavailable:unavailable|under-replicated}[{open} until the logs end][{closed} for {uneven:up to |}{length}]" +
		"[ ({tables})][, and {lesser} more {lesser:was|were} under-replicated]",
	claim.TabletsOfTable:   "{count}[ of {total}] in {table}",
	claim.TabletsOfNoTable: "{count} in tables that no line names",
	claim.MoreTables:       "others in {count:more table}",
	claim.Recovery:         "{parts}",
	claim.TabletsElected:   "{count:tablet} elected {count:a new leader|new leaders}",
	claim.ReplicasCopied: "[after {wait} ]Kudu began to copy {count:replica} to {nodes}" +
		"[, and {unfinished} of these copies did not complete]",
	claim.NothingCopied:    "Kudu copied no replica[, and it does not replace {exempt} while in maintenance mode]",
	claim.ExitFollowed:     "{node} then exited with an error[{open}, and the logs show no restart]",
	claim.NoSpareServer:    "{node} found no server for a new replica",
	claim.TabletsRecovered: "the last of these tablets was healthy again {to}[, with {back} back]",
	claim.TabletsNotRecovered: "when the logs end {to}, [{unavailable:tablet} {unavailable:is|are} still unavailable" +
		"[ and {underReplicated} under-replicated]]" +
		"[{!unavailable}{underReplicated:tablet} {underReplicated:is|are} still under-replicated]",

	claim.StoppedAsPrepared: "{nodes} {nodes:was|were} stopped for maintenance" + away,
	claim.InMaintenanceMode: "{node} was put into maintenance mode[{closed} for {length}]",
	claim.Quiesced:          "{node} was told to give up the tablets that it led (quiescing)",
	claim.ServerAdded:       "{node} joined as a new tablet server",
	claim.ReplicasMoved: "Kudu moved {count:replica} of healthy tablets to {nodes}[ within {length}], " +
		"as in a rebalance[; {unfinished} of these copies did not complete]",
	claim.PeerRefuses: "{peers} refused calls of {node}[ for {lasted}]: {error}",

	claim.SoftState:     "Soft state: {parts}",
	claim.CatalogLoaded: "{node} had loaded the catalog {delay} after its election",
	claim.ServersReported: "{none:no tablet server|}[{all}all ][{count:tablet server}] sent {node} a full report" +
		"[ within {delay} of its election]" + byServers,
	claim.ServersRegistered: "{none:no tablet server|}[{all}all ][{count:tablet server}] registered with {node} again" +
		"[ within {delay} of its start]" + byServers,
	claim.AlterCompleted:    "{node} completed the pending alter of {table} {delay} after the election",
	claim.AlterNotCompleted: "{node} was asked to alter {table}, and no line says that this completed",
}
