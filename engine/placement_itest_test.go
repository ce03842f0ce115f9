package engine

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace"
)

func placedTablet(t *testing.T, settings ...trace.Setting) itest {
	settings = append(settings, setting("considered-failed", "4s"))
	c := newItest(t, 1, Config{Masters: masters(1), Servers: servers(4)}, settings...)
	c.wait(2_000_000)
	c.ok("create-table orders on=t2,t3,t4")
	c.wait(2_000_000)
	return c
}

func TestAScriptPlacesReplicas(t *testing.T) {
	c := placedTablet(t)
	_, members, _ := c.tablet()
	assert.ElementsMatch(t, []string{"t2", "t3", "t4"}, members)
	for options, want := range map[string]string{
		"on=t1,t9":               "not a tablet server",
		"on=t1,t1":               "only one replica",
		"replicas=1 on=t1,t2":    "only 1 replicas",
		"hash=2 on=t1":           "each of the 2 tablets",
		"on=t1 range=0:10 on=t2": "each of the",
	} {
		command, err := ParseCommand("create-table other " + options)
		require.NoError(t, err)
		assert.ErrorContains(t, c.Do(command), want)
	}
}

func TestWhenALostReplicaIsReplaced(t *testing.T) {
	for name, row := range map[string]struct {
		settings []trace.Setting
		commands []string
		replaced bool // whether the replica has been replaced after 20 s
	}{
		"dead":             {nil, []string{"crash t2"}, true},
		"paused":           {nil, []string{"pause t2"}, true},
		"paused, as real":  {[]trace.Setting{setting("tablet-call-timeout", "60s")}, []string{"pause t2"}, false},
		"dead, as real":    {[]trace.Setting{setting("tablet-call-timeout", "60s")}, []string{"crash t2"}, true},
		"in maintenance":   {nil, []string{"enter-maintenance t2", "crash t2"}, false},
		"maintenance over": {nil, []string{"enter-maintenance t2", "crash t2", "exit-maintenance t2"}, true},
		"a quick copy":     {[]trace.Setting{setting("tablet-copy-time", "5s")}, []string{"crash t2"}, true},
		"a slow copy":      {[]trace.Setting{setting("tablet-copy-time", "30s")}, []string{"crash t2"}, false},
	} {
		c := placedTablet(t, row.settings...)
		c.do(row.commands...)
		c.wait(20_000_000)
		text, _, _ := c.tablet()
		assert.Equal(t, row.replaced, !strings.Contains(text, "t2"), "%s: %s", name, text)
	}
}

func TestAServerThatStartsAgainTakesTimeToOpenItsReplicas(t *testing.T) {
	for open, want := range map[string]string{"0s": "OK", "20s": "TimedOut"} {
		c := placedTablet(t, setting("tablet-open-time", open))
		c.do("crash t2", "crash t3", "restart t2", "restart t3")
		assert.Equal(t, want, c.result("write orders 1 within=10s"), open)
	}
}
