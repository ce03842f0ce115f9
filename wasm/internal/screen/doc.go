// Package screen defines the page's screens, and what Step and Back do on each. It runs nothing: an Outline describes
// what is open, and package navigator carries out the Move that the Outline returns.
//
// # Adding a screen
//
// Adding a card after a lesson's last stop takes four files. Use the screen Remember as an example.
//
//   - Name its Kind in screen.go. The state and the address then carry it.
//   - Give it a row in table.go, which says what Step and Back do there.
//   - Put it in its place in ending in outline.go. The progress bar follows that order.
//   - Give it a row in wasm/page/screens/table.js, with a title, the text below the stage, and its card.
//
// "go test ./wasm/internal/protocol -rewrite" updates the page's types, and .ci/lint then fails until that last row
// exists. Add the screen to the expected orders in navigator/walk_test.go, which visits it in every lesson and reopens
// it from its address. If the screen needs data that the page lacks, add that to protocol.View in navigator/view.go. A
// screen that shows another run needs a case in Navigator.show.
package screen
