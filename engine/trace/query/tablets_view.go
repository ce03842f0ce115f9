package query

import "slices"

// TabletsView says which part of Kudu a TabletsDiagram concentrates on. The zero value draws the whole cluster.
type TabletsView string

// The views, each with what it draws.
const (
	TableView    TabletsView = "table"    // The rows of the first table, without any node.
	SplitView    TabletsView = "split"    // The rows of the first table, beside their tablets.
	ReplicasView TabletsView = "replicas" // The first table's tablets, beside the servers that have their replicas.
	// CatalogView: the replicas' locations in one master's catalog, beside the servers and clients.
	CatalogView  TabletsView = "catalog"
	GridView     TabletsView = "grid"     // The grid of servers, with masters and clients as icons only.
	TimelineView TabletsView = "timeline" // The grid of servers, above the results of a workload's writes.
	OutagesView  TabletsView = "outages"  // A bar for each OutageSubject, without any node.
)

var tabletsViews = []TabletsView{TableView, SplitView, ReplicasView, CatalogView, GridView, TimelineView, OutagesView}

// TabletsView returns the view that the focus asks for. It returns the zero value unless the diagram is a
// TabletsDiagram.
func (f Focus) TabletsView() TabletsView {
	if f.Diagram != TabletsDiagram {
		return ""
	}
	return f.View
}

// ListsRows reports whether the view draws each row with its key.
func (v TabletsView) ListsRows() bool {
	return v == TableView || v == SplitView || v == ReplicasView || v == CatalogView
}

// cutView removes the name of a view, if there is one, from the front of the words that follow "tablets".
func cutView(words []string) (TabletsView, []string) {
	if len(words) > 0 && slices.Contains(tabletsViews, TabletsView(words[0])) {
		return TabletsView(words[0]), words[1:]
	}
	return "", words
}
