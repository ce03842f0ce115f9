package manual

// These parts of the manuals add servers. Both the next steps and the cures of an incident mention them.
var (
	AddServer = Procedure{
		Manual: Kudu, Title: "Best Practices When Adding New Tablet Servers", Page: KuduAdministration, Since: "1.10",
		OnlyFor: "a new machine, in a cluster whose leading master lists your tables",
	}
	AddMember = Procedure{
		Manual: Etcd, Title: "Add a new member", Page: "Runtime reconfiguration",
		OnlyFor: "a cluster whose members all run and have your latest writes",
	}
	AddMasters = Procedure{
		Manual: Kudu, Title: "Migrating to Multiple Kudu Masters", Page: KuduAdministration, Since: "1.0.1",
		OnlyFor: "a healthy cluster that lists your tables",
	}
)

// KuduAdministration is the name under which the front page of Kudu's manual lists the page with its procedures.
const KuduAdministration = "Administering Kudu"
