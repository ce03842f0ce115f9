package words

import (
	"regexp"
	"testing"

	"github.com/stretchr/testify/assert"
)

var (
	looksFirst = regexp.MustCompile("^Run `(etcdctl (alarm list|member list|endpoint status( --cluster)?|endpoint health)|kudu cluster ksck|nodetool status|vault status|df|df -T|ls|ps|namei -l|chronyc tracking|ntpdate -q|free|iostat -x)`")
	discards   = regexp.MustCompile(`(?i)compact|remove|replac|procedure for (a failed|changing)`)
	keepsCopy  = regexp.MustCompile(`(?i)keep a copy`)
)

func isCareful(advice string) bool {
	return looksFirst.MatchString(advice) && (!discards.MatchString(advice) || keepsCopy.MatchString(advice))
}

func TestAdviceLooksFirstAndKeepsACopy(t *testing.T) {
	for _, step := range nextSteps {
		assert.True(t, isCareful(step.Text), step.Text)
	}
	assert.False(t, isCareful("Free or replace the disk, restart the node, and repair it."))
	assert.False(t, isCareful("Run `etcdctl alarm list`, and compact the history."))
}
