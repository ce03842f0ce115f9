//go:build e2e

package e2e

import (
	"context"
	"fmt"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/internal/teaching/class"
)

// chooseOn clicks a node of the Learn picture, and then the menu item that starts with entry.
func (p person) chooseOn(node, entry string) {
	p.t.Helper()
	p.stroke(p.place(node))
	p.press(fmt.Sprintf("#menu [data-key^=%q]", entry))
}

// hurry skips one second of a live run, which would otherwise play in slow motion.
func (p person) hurry() {
	require.Empty(p.t, p.do(`{type: "seek", at_us: tabletop.state().at_us + 1e6}`))
}

func (p person) hurryUntil(expression string) {
	p.t.Helper()
	for i := 0; !p.is("!!(" + expression + ")"); i++ {
		require.Less(p.t, i, 60, expression)
		p.hurry()
	}
}

// followHints asks for all hints, and follows the last one until the challenge is solved. It returns the number of
// clicks.
func (p person) followHints() (clicks int) {
	p.t.Helper()
	for ; !p.is(`!!document.querySelector("#hints .now")`); clicks++ {
		p.press(`#hands [data-key="hint"]`)
	}
	for ; ; clicks++ {
		require.Less(p.t, clicks, 20)
		p.hurryUntil(`tabletop.state().challenge.solved || document.querySelector("#do-it")`)
		if p.is(`tabletop.state().challenge.solved`) {
			return clicks
		}
		p.press("#do-it")
	}
}

func TestAChallengeIsFailedAndThenSolvedByItsHints(t *testing.T) {
	t.Parallel()
	type attempt struct {
		scene, why string
		fail       func(person)
	}
	request := func(p person, label string) {
		p.press(`#hands [data-key="` + label + `"]`)
		p.hurryUntil(`tabletop.state().operations.every((o) => o.return_us) && tabletop.state().operations.length`)
	}
	write := func(p person) { request(p, "Write") }
	for _, c := range []attempt{
		{"challenge-stuck-alter", "A report had told M1", func(p person) {
			request(p, "Create table")
			p.press(`#hands [data-key="Alter table"]`)
		}},
		{"challenge-lost-entry", "a committed entry is never removed", write},
		{"challenge-stale-answer", "its answer is right", func(p person) { write(p); p.chooseOn("A", "Read here") }},
		{"challenge-both-writes", "a node in common",
			func(p person) { p.chooseOn("node1", "Forget a node: node2"); write(p); write(p) }},
	} {
		t.Run(c.scene, func(t *testing.T) {
			oneWalk(t, c.scene == "challenge-stuck-alter")
			p := learner(t, "#scene="+c.scene, 1280, 720)
			c.fail(p)
			p.hurryUntil(`tabletop.state().challenge.failure`)
			p.sees("#failure", c.why)
			p.sees("#caption", "Goal:")
			p.shot(c.scene + "-failed")
			p.accessible()
			p.press("#retry")
			p.until(`!tabletop.state().challenge.failure`)
			assert.LessOrEqual(t, p.followHints(), 12)
			p.sees("#caption", "✓ Solved")
			p.quiet()
		})
	}
}

// resultLink goes to the front page, types a name, and returns the learner's link.
func (p person) resultLink(name string) (link string) {
	p.press("#home")
	p.press("#my-results")
	p.run(chromedp.SendKeys(chromedp.CSS("#result-name"), name), into(&link, chromedp.Value(chromedp.CSS("#result-link"))))
	p.accessible()
	p.press("#back")
	return link
}

func (p person) pasteLinks(lines ...string) {
	p.press("#class-results")
	p.run(chromedp.SetValue(chromedp.CSS("#class-links"), strings.Join(lines, "\n")))
	p.press(`#classroom [data-key="Show the table"]`)
}

// classRows returns the rows of the learners and then those of the questions, with a bar between the cells.
func (p person) classRows() (rows []string) {
	p.run(evaluate(`[...document.querySelectorAll("#class-tables tbody tr")].map((row) => `+
		`[...row.cells].map((c) => c.textContent).join("|"))`, &rows))
	return rows
}

func TestAClassHasOneRowForEachLearnerAndNamesWhoMissedAQuestion(t *testing.T) {
	t.Parallel()
	const right, wrong = 0, 1
	link := func(name string, option int, done ...string) string {
		guesses := []class.Guess{{Scene: "kudu-3266", Stop: 7, Option: option}}
		return "https://example.org/" + class.Result{Name: name, Done: done, Guesses: guesses}.Fragment()
	}
	p := learner(t, "", 1280, 720)
	p.pasteLinks(link("Ana", wrong, "kudu-3266"), link("Ana", wrong),
		"https://filter.example.org/?url="+url.QueryEscape(link("<b>Ben</b>", wrong))+"&data=1",
		link("Cy", right), link("Cy", wrong), strings.Replace(link("Di", right), "#", "*", 1))
	p.sees("#class-status", "4 learners. Replaced by a later link of the same learner: 1 link.")
	p.sees("#class-tables .refused", "Line 6 does not count")
	rows := p.classRows()
	require.Len(t, rows, 5)
	assert.Equal(t, []string{"Ana|1|The stale leader|0 of 1|0||", "<b>Ben</b>|0||0 of 1|0||"}, rows[:2])
	assert.Regexp(t, `^Cy\|.*\|2 rows have the same name, .* line 4$`, rows[2])
	assert.Regexp(t, `^3 of 4\|.*\|Ana, <b>Ben</b>, Cy \(line 5\)$`, rows[4])
	p.accessible()
	p.shot("class-rows")
	p.quiet()
}

func TestThreeLearnersLinksMakeATable(t *testing.T) {
	leftToRelease(t)
	t.Parallel()
	browser := sharedBrowser(t)
	p := person{openTab(t, context.WithValue(browser, newcomer{}, true), sharedServer(t), "#scene=kudu-3266&at=7", 1280,
		720), "mouse"}
	p.ready()
	guess := func(option int) {
		require.Empty(t, p.do(`{type: "open", scene: "kudu-3266"}`))
		p.press(`#stops [data-stop="4"]`)
		p.press(fmt.Sprintf("#ask .answer:nth-of-type(%d)", option))
		p.sees("#ask", "xpected")
	}
	guess(2)
	guess(1) // The learner has seen the answer by now.
	p.readsEachStop()
	links := []string{"Ada: " + p.resultLink("Ada")}

	p.press("#forget")
	guess(1)
	require.Empty(t, p.do(`{type: "open", scene: "challenge-stale-answer"}`))
	p.followHints()
	links = append(links, p.resultLink("=1+1"), "#result=1.cut")

	// Progress as the second release stored it.
	p.press("#forget")
	p.run(execute(`localStorage.setItem("tabletop-progress", ` +
		`'{"version":1,"last":"raft-partition","lessons":{"raft-partition":{"stop":8,"done":true}}}')`))
	require.Empty(t, p.do(`{type: "open", scene: "raft-leader-election"}`))
	links = append(links, p.resultLink("<b>Cy</b>"))

	p.pasteLinks(links...)
	p.sees("#class-status", "3 learners. Solutions of challenges were run again")
	rows := p.classRows()
	assert.Equal(t, []string{"Ada|1|The stale leader|0 of 1|0||", "=1+1|0||1 of 1|1||",
		"<b>Cy</b>|1|" + runOf(t, "raft-partition").Scene.Title + "||0||"}, rows[:3])
	assert.Contains(t, rows[3], "1 of 2|The stale leader, stop 4|")
	p.sees("#class-tables .refused", "Line 3 does not count")
	p.accessible()
	p.shot("class")

	dir := t.TempDir()
	p.run(downloadTo(dir))
	p.press(`#classroom [data-key="Save as CSV"]`)
	eventually(t, "the CSV", func() bool {
		text, _ := os.ReadFile(filepath.Join(dir, "class.csv"))
		return strings.Contains(string(text), "\n'=1+1,0,")
	})
	p.quiet()
}

func TestALinkFromThePageKeepsItsGradeAfterAnEdit(t *testing.T) {
	t.Parallel()
	const yes, no = "  option process A crashed : Yes\n", "  option otherwise : No\n"
	browser, dir := context.WithValue(sharedBrowser(t), newcomer{}, true), t.TempDir()
	saveInto(t, dir, "own.scene", unwatched)
	p := person{openTab(t, browser, startServe(t, dir), "#scene=unwatched&at=1", 1280, 720), "mouse"}
	p.ready()
	p.press("#ask .answer:nth-of-type(1)")
	p.seesStop(2)
	saveInto(t, dir, "links", p.resultLink(""))

	require.Contains(t, unwatched, yes+no)
	saveInto(t, dir, "own.scene", strings.Replace(unwatched, yes+no, no+yes, 1))
	_, table, stderr := call(t, "class", dir+"/links", "--scenes", dir, "--json")
	assert.Contains(t, table, `"right": 1`, stderr)
}
