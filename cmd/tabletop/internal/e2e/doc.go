// Package e2e tests the compiled command, and its page in Chromium. It has only tests.
//
// They need the build tag e2e, so that a plain go test neither compiles the browser's driver nor builds the site:
//
//	TABLETOP_TESTS=full go test -tags e2e -timeout 1h ./cmd/tabletop/internal/e2e
//
// Where Step and Back lead is tested without a browser, in wasm/internal/navigator. Browser tests are for rendering and
// input: assert wording natively, and compare the page with its state by seesState or seesStop. sharedBrowser starts with empty
// storage and reduced motion, and does not paint; use startBrowser only for pixels and flags. A short test that needs no
// first visit calls sharedPage, which does not even start the simulator again.
//
// Each file begins with the build tag e2e. sharedBrowser and startBrowser skip the test below the level full.
//
// A test must pass on a busy machine, so wait with until or eventually instead of sleeping. They allow 60 s of a core's
// time. While until waits, it puts the page's clock forward, so motions and running clusters take a fraction of their
// time. The page's timers of 5 s or more never fire. Keys go through press and typeInto, which wait until a scene has
// opened.
//
// Every tab fails its test if the page has an uncaught error or an unhandled rejection. So get a window that the page
// opens from the method window.
//
// A test that repeats one walk with several devices or lessons calls oneWalk, which leaves all but one to the release's
// check. A test whose behaviour a native test of the navigator also checks calls checkedNatively, which leaves it to
// that check too. So does leftToRelease, for a slow test of a feature whose main way another browser test takes.
//
// A trainer, a speaker and an engineer with logs each keep a test from end to end in .ci/run:
// TestATrainersCourse, TestTheTalkIsGivenByTwoKeys and TestFromDroppedLogsToWhatWouldHaveHelped.
//
// The page has two layouts. The function openTab opens it in Details, and learner in Learn.
package e2e
