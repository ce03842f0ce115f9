package engine

import (
	"flag"
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace/fault"
)

var rewriteManual = flag.Bool("rewrite", false, "write the manual's tables of commands and settings anew")

// kuduClientOptions are taken by so many commands that the manual lists them only once.
const kuduClientOptions = "[within=DURATION] [by=CLIENT] [masters=MASTER,…] [no-wait]"

func tableRow(cells ...string) string {
	for i := range cells {
		cells[i] = strings.ReplaceAll(cells[i], "|", `\|`)
	}
	return "| " + strings.Join(cells, " | ") + " |\n"
}

// offersOf returns all commands of a system. Some exist only if the cluster has nodes of a certain kind.
func offersOf(t *testing.T, s System) []Offer {
	nodes := map[string][]string{}
	for i, kind := range s.Kinds {
		nodes[kind.Name] = []string{fmt.Sprint("a", i), fmt.Sprint("b", i), fmt.Sprint("c", i)}
	}
	c, err := New(Config{System: s.Name, Nodes: nodes})
	require.NoError(t, err)
	return c.Offers()
}

func commandTable(offers []Offer, general bool) string {
	table := "| command | what it does |\n|---|---|\n"
	for _, o := range offers {
		isGeneral := fault.Named(o.Name) != nil && o.Name != fault.Filter // Only Cassandra has messages to filter.
		if isGeneral == general {
			usage := strings.Replace(o.Name+" "+o.Usage, kuduClientOptions, "[OPTION]…", 1)
			table += tableRow("`"+strings.TrimSpace(usage)+"`", o.Help)
		}
	}
	return table
}

func settingTable(settings []Setting) string {
	table := "| setting and default | other values | meaning |\n|---|---|---|\n"
	for _, s := range settings {
		others := slices.DeleteFunc(slices.Clone(s.Values), func(v string) bool { return v == s.Default })
		values := "any " + s.Type
		if len(others) > 0 {
			values = "`" + strings.Join(others, "`, `") + "`"
		}
		table += tableRow("`"+s.Key+"="+s.Default+"`", values, s.Help)
	}
	return table
}

func nodeTable() string {
	table := "| system | kind of node | at most | setting for their number |\n|---|---|---|---|\n"
	for _, s := range Systems() {
		for _, kind := range s.Kinds {
			count := ""
			if kind.Count.Key != "" {
				count = "`" + kind.Count.Key + "`"
			}
			table += tableRow("`"+s.Name+"`", "`"+kind.Name+"`", fmt.Sprint(kind.Most), count)
		}
	}
	return table
}

func TestTheManualsTablesAreCurrent(t *testing.T) {
	tables := map[string]string{"nodes": nodeTable(), "general settings": settingTable([]Setting{DrawsSetting()})}
	var all []Offer
	for _, s := range Systems() {
		offers := offersOf(t, s)
		tables[s.Name+" commands"] = commandTable(offers, false)
		tables[s.Name+" settings"] = settingTable(s.Settings)
		for _, o := range offers {
			if !slices.ContainsFunc(all, func(other Offer) bool { return other.Name == o.Name }) {
				all = append(all, o)
			}
		}
	}
	tables["general commands"] = commandTable(all, true)

	const path = "../docs/reference/commands.md"
	file, err := os.ReadFile(path)
	require.NoError(t, err)
	written := strings.ReplaceAll(string(file), "\r", "")
	current := written
	for name, table := range tables {
		marker := "<!-- generated: " + name + " -->\n"
		require.Contains(t, current, marker)
		current = regexp.MustCompile(marker+`(\|.*\n)*`).ReplaceAllLiteralString(current, marker+table)
	}
	if *rewriteManual {
		require.NoError(t, os.WriteFile(path, []byte(current), 0o644))
		return
	}
	assert.Equal(t, current, written, "run go test ./engine -run TheManualsTables -rewrite")
}
