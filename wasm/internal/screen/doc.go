// Package screen says which screens the page has, and what Step and Back do on each. It runs nothing: an Outline tells
// it what is open, and package navigator carries out the Move that it returns.
//
// # Adding a screen
//
// A card after a lesson's last stop takes four files. The model is Remember.
//
//   - Name its Kind in screen.go. The state and the address then carry it.
//   - Give it a row in table.go, which says what Step and Back do there.
//   - Put it in its place in ending in outline.go. The progress bar follows that order.
//   - Give it a row in wasm/page/screens/table.js, with a title, the text below the stage, and its card.
//
// "go test ./wasm/internal/protocol -rewrite" updates the page's types, and .ci/lint then fails until that last row
// exists. Add the screen to the orders in navigator/walk_test.go, which walks it in every lesson and reopens it from
// its address. If it needs data that the page lacks, add that to protocol.View in navigator/view.go. One that shows
// another run needs a case in the navigator's show.
package screen
