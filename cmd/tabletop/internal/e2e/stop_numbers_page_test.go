//go:build e2e

package e2e

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/require"

	"tabletop/internal/testkit/testsize"
	"tabletop/scenes"
)

// seesOneNumberAtEveryStop goes to each stop by the presenter's outline, and reads its number in both windows and layouts.
func seesOneNumberAtEveryStop(room, notes person, title string) {
	room.t.Helper()
	notes.until(fmt.Sprintf(`document.querySelector("#now small")?.textContent.includes(%q)`, title))
	notes.until(`document.querySelectorAll("#outline ol li").length > 0`)
	var stops int
	notes.run(evaluate(`document.querySelectorAll("#outline ol li").length`, &stops))
	shows := func(selector, text string) {
		room.until(fmt.Sprintf(`document.querySelector(%q).textContent === %q`, selector, text))
	}
	walk := func(readRoom func(stop int)) {
		for stop := 1; stop <= stops; stop++ {
			notes.click(fmt.Sprintf("#outline ol li:nth-child(%d) button", stop))
			notes.until(fmt.Sprintf(`document.querySelector("#now small").textContent.endsWith("stop %d of %d")`, stop, stops))
			readRoom(stop)
			room.until(fmt.Sprintf(`tabletop.state().step === %d`, stop))
		}
		room.click("#details")
	}
	walk(func(stop int) { shows("#position", fmt.Sprintf("Stop %d of %d", stop, stops)) })
	room.until(`!("learn" in document.documentElement.dataset)`)
	walk(func(stop int) {
		shows("#stop-number", fmt.Sprintf("%d/%d", stop, stops))
		room.until(fmt.Sprintf(`document.querySelector(".num.now").firstChild.textContent === "%d"`, stop))
	})
	room.until(`"learn" in document.documentElement.dataset`)
}

// insistOnLink follows a link as soon as the browser allows. Chromium accepts only 200 changes of the address in ten
// seconds, and on a fast machine a walk through all stops makes more.
func (p person) insistOnLink(hash string) {
	p.t.Helper()
	p.until(fmt.Sprintf(`(location.hash = %[1]q, location.hash === %[1]q)`, hash))
}

// It is not parallel, because it finds the presenter's window by its title.
func TestAStopHasOneNumber(t *testing.T) {
	leftToRelease(t)
	room := learner(t, "#scene=keeping-copies", 1280, 720)
	room.run(chromedp.KeyEvent("s"))
	notes, _ := presenterOf(room, "")
	for _, sc := range scenes.Catalogue() {
		isLesson := !sc.Unlisted && !sc.Sandbox && !sc.IsDrill()
		if isLesson && (sc.ID == "raft-replication" || testsize.Takes(sc.ID, 8)) {
			room.insistOnLink("#scene=" + sc.ID)
			room.shows(sc.ID)
			seesOneNumberAtEveryStop(room, notes, sc.Title)
		}
	}
	room.insistOnLink("#file=example-stale-leader&incident=2&screen=watch")
	room.until(`tabletop.state().screen === "watch"`)
	seesOneNumberAtEveryStop(room, notes, "")
	notes.run(execute(`setTimeout(() => close())`))
}

func TestATicketsNameAndARetiredIDOpenACurrentLesson(t *testing.T) {
	t.Parallel()
	p := learner(t, "#scene=kudu-1353&amp;variant=hard-state&amp;at=3).", 1280, 720)
	p.shows("kudu-1353-stuck-alter")
	p.sees("#toast", "without the link's stop, variant and actions")
	require.Equal(t, "default", p.state().Variant)
	require.Zero(t, p.state().Step)
	p.sees("#in-course", " of 16")

	p.run(execute(`location.hash = "#scene=KUDU-1353&at=5"`))
	p.seesStop(5)
	p.holds(`document.querySelector("#toast").hidden && document.querySelector("#alert").hidden`)
	p.run(execute(`location.hash = "#scene=KUDU-1353&variant=of-the-retired-lesson&at=5"`))
	p.sees("#toast", "was retired")

	for name, id := range map[string]string{"Cassandra-17461": "cassandra-two-rings", "sandbox-kudu": "kudu-live",
		"KUDU-3249": "recover-dead-master", "kudu-1474": "one-to-three"} {
		p.run(execute(fmt.Sprintf(`location.hash = "#scene=%s"`, name)))
		p.shows(id)
	}
	p.quiet()
}

func TestASkippedStopHasNoNumberOnThePage(t *testing.T) {
	t.Parallel()
	p := learner(t, "#scene=kudu-3266&at=inbox", 1280, 720)
	p.sees("#caption", "inbox has no news")
	p.sees("#position", "Extra stop")
	p.press("#step")
	p.sees("#position", "Stop 7 of 11")
	p.press("#details")
	p.press("#back")
	p.sees("#stop-number", "event ")
	p.until(`location.hash.endsWith("&at=inbox")`)
	p.quiet()
}

func TestACourseHasItsPlanAndItsLessonsOwnNumbers(t *testing.T) {
	leftToRelease(t)
	t.Parallel()
	dir := t.TempDir()
	const text = "version 4\ntitle Monday\nchapter Soft state\nlesson soft-state stops=3-4\n  caption 3 : Our rack loses power.\n" +
		"  minutes 7\nchapter Hands on\nlesson sandbox-etcd set=member-count:5\n  minutes 19\ncard Thanks\n"
	require.NoError(t, os.WriteFile(dir+"/monday.course", []byte(text), 0o600))
	status, _, stderr := call(t, "export", dir+"/monday.course", "--to", "html", "--out", dir+"/monday.html")
	require.Equal(t, exitOK, status, stderr)
	require.Contains(t, stderr, "The whole takes about 27 minutes.")

	browser := context.WithValue(sharedBrowser(t), newcomer{}, true)
	p := person{openTab(t, browser, "file://"+filepath.ToSlash(dir)+"/monday.html", "#course", 1280, 720), "mouse"}
	p.ready()
	p.sees("#chosen-course", "Hands on")
	p.sees("#course-minutes", "27 min")
	p.press("#start")
	p.sees("#caption", "Our rack loses power.")
	p.sees("#position", "Stop 3 of 8")
	for range 2 {
		require.Empty(t, p.do(`{type: "next"}`))
	}
	p.shows("sandbox-etcd")
	p.holds(`tabletop.state().settings["member-count"] === "5"`)
	p.press(`#onward a[href="#part=3"]`)
	p.sees("#closing", "Thanks")
}

func TestTheFirstScreenLeadsToTheTourAndToSoftState(t *testing.T) {
	leftToRelease(t)
	t.Parallel()
	for _, size := range [][2]int64{{390, 664}, {1366, 650}} {
		p := learner(t, "", size[0], size[1])
		for _, link := range []string{"#start", `.ways-in a[href="#scene=kudu-3266"]`, `.ways-in a[href="#scene=soft-state"]`} {
			p.inSight(link)
		}
	}
}

func TestALinkOpensItsLessonOrTheFrontPage(t *testing.T) {
	leftToRelease(t)
	t.Parallel()
	for _, link := range []string{"#soft-state", "?scene=soft-state"} {
		p := learner(t, link, 1280, 720)
		p.shows("soft-state")
		p.holds(`location.search === ""`)
	}
	p := learner(t, "#scene=soft-stat", 1280, 720)
	p.sees("#alert", "the nearest are soft-state")
	p.inSight("#start")
	p.press(`#alert a[href="#scene=soft-state"]`)
	p.shows("soft-state")
}

func TestWhyNamesTheServersThatAMasterLacks(t *testing.T) {
	t.Parallel()
	p := learner(t, "#scene=soft-state&at=5", 1280, 720)
	p.seesStop(5)
	p.press("#details")
	p.run(chromedp.KeyEvent("w"))
	p.sees("#pane-inspect .rule", "The table asks for 3, and M1 can use 0.")
}

func TestTheHelpExplainsNoSymbolsOfAHiddenPicture(t *testing.T) {
	t.Parallel()
	for link, hasLegend := range map[string]bool{"#scene=soft-state&at=4": true, "#scene=soft-state&screen=race": false} {
		p := learner(t, link, 1280, 720)
		p.shows("soft-state")
		p.run(chromedp.KeyEvent("?"))
		p.sees("#keys", "this help")
		p.holds(fmt.Sprintf(`!!document.querySelector("#keys .legend") === %t`, hasLegend))
	}
}
