// Package manual links to the manuals of the systems whose logs we read, in the version that the logs state.
//
// An operator follows a link as readily as the advice itself, and a section rarely repeats the conditions that its page
// sets further up. So there are two kinds of reference. A [Section] only explains or looks, and gets a link of its
// own. A [Procedure] changes a cluster, however little, so we only name it, say when it applies, and link to the
// manual's front page. Package manualtest lists the links that may be given.
package manual

import (
	"cmp"
	"fmt"
	"slices"
)

// Version is a release of a system. The zero value means that the release is unknown.
type Version struct{ Major, Minor, Patch int }

// ParseVersion reads the version at the beginning of a text such as "1.17.1-cdh". It returns zero if there is none.
func ParseVersion(text string) (v Version) {
	if parts, _ := fmt.Sscanf(text, "%3d.%3d.%3d", &v.Major, &v.Minor, &v.Patch); parts < 2 {
		return Version{}
	}
	return v
}

// Known reports whether v is a release, and not the zero value.
func (v Version) Known() bool { return v != Version{} }

// Before reports whether a version is known, and older than another.
func (v Version) Before(other Version) bool {
	return v.Known() && cmp.Or(v.Major-other.Major, v.Minor-other.Minor, v.Patch-other.Patch) < 0
}

// Manual is the documentation of one system.
type Manual struct {
	// Editions lists the versions that have a manual of their own, oldest first.
	Editions []Version
	// address is that of an edition's front page. It is a format for the three numbers of a version.
	address string
	// index is a page from which a reader can reach every edition.
	index string
	// usual is the edition whose sections are linked if the logs state no version, or one without an edition.
	usual Version
}

// These are the manuals. Before you add an edition, read in it every section that package manualtest lists.
var (
	Etcd = &Manual{
		Editions: editions("3.1", "3.2", "3.3", "3.4", "3.5", "3.6", "3.7"),
		address:  "https://etcd.io/docs/v%[1]d.%[2]d/",
		index:    "https://etcd.io/docs/",
		usual:    ParseVersion("3.5"),
	}
	Kudu = &Manual{
		Editions: editions("1.0.0", "1.0.1", "1.1.0", "1.2.0", "1.3.0", "1.3.1", "1.4.0", "1.5.0", "1.6.0", "1.7.0",
			"1.7.1", "1.8.0", "1.9.0", "1.10.0", "1.10.1", "1.11.0", "1.11.1", "1.12.0", "1.13.0", "1.14.0", "1.15.0",
			"1.16.0", "1.17.0", "1.17.1", "1.18.0", "1.18.1"),
		address: "https://kudu.apache.org/releases/%[1]d.%[2]d.%[3]d/docs/",
		index:   "https://kudu.apache.org/releases/",
		usual:   ParseVersion("1.18.1"),
	}
	Cassandra = &Manual{
		Editions: editions("3.11", "4.0", "4.1", "5.0"),
		address:  "https://cassandra.apache.org/doc/%[1]d.%[2]d/",
		index:    "https://cassandra.apache.org/doc/latest/",
		usual:    ParseVersion("5.0"),
	}
	// Vault has no editions here, because replay does not read its version.
	Vault = &Manual{index: "https://developer.hashicorp.com/vault/docs"}
)

func editions(versions ...string) (all []Version) {
	for _, v := range versions {
		all = append(all, ParseVersion(v))
	}
	return all
}

// edition returns the newest edition of v's release series that is not newer than v.
func (m *Manual) edition(v Version) (_ Version, found bool) {
	for _, e := range slices.Backward(m.Editions) {
		if e.Major == v.Major && e.Minor == v.Minor && e.Patch <= v.Patch {
			return e, true
		}
	}
	return m.usual, false
}

func (m *Manual) frontPage(edition Version) string {
	return fmt.Sprintf(m.address, edition.Major, edition.Minor, edition.Patch)
}

// Link returns the front page of the manual for a version. Procedures differ between versions, so without an edition
// for that version it leaves the choice to the reader.
func (m *Manual) Link(v Version) string {
	edition, found := m.edition(v)
	if !found {
		return m.index
	}
	return m.frontPage(edition)
}

// Section is a part of a manual that tells its reader to change nothing in a cluster.
type Section struct {
	Manual *Manual
	Path   string // Path is relative to the front page.
	// Since is the first edition that has Path, or "" if all have it.
	Since string
	// Earlier is the path in the editions before Since. If it is empty, they lack the section.
	Earlier string
}

// Link returns the section's address in the manual for a version, or the front page if that manual lacks the section.
func (s Section) Link(v Version) string {
	edition, _ := s.Manual.edition(v)
	if edition.Before(ParseVersion(s.Since)) {
		return s.Manual.frontPage(edition) + s.Earlier
	}
	return s.Manual.frontPage(edition) + s.Path
}

// Procedure is a part of a manual that changes a cluster, and so can do harm if it is followed in the wrong situation.
type Procedure struct {
	Manual *Manual
	Title  string
	// Page is the title of the page that has the procedure, if that is not the procedure's own.
	Page string
	// Since is the first edition that has the procedure, or "" if all have it.
	Since string
	// OnlyFor is the precondition. It completes the words "is only for".
	OnlyFor string
}

// Link returns the front page of the manual for a version.
func (p Procedure) Link(v Version) string { return p.Manual.Link(v) }

// Mention returns a clause with the procedure's title and precondition, or "" if the manual for a version lacks it.
func (p Procedure) Mention(v Version) string {
	if v.Before(ParseVersion(p.Since)) {
		return ""
	}
	place := ""
	if p.Page != "" {
		place = " (in " + p.Page + ")"
	}
	return `"` + p.Title + `"` + place + " is only for " + p.OnlyFor
}
