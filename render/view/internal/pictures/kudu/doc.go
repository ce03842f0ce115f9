// Package kudu paints a Kudu cluster. Package frame/content decides what is shown, and package layout where it goes.
//
// Every node is a card that contains the node's data. The masters talk to each other on their outer side, and to clients
// and tablet servers on their inner side. A line joins the replicas of each tablet. Colours identify tablets, never terms.
//
// # Adding to the picture
//
// The label "in maintenance" beside a tablet server is a small feature to copy. "git grep -i maintenance render" finds
// all of it:
//
//  1. InMaintenance in matrix/belief.go reads the value from the trace. For a master, that belongs in package content.
//     It runs for every frame, so ask the state or the index History, and never scan the events.
//  2. annotateServers in annotation.go paints it, unless a drill hides the nodes' state.
//  3. beliefsText in matrix/belief.go says the same to screen readers. For a master, that belongs in
//     pictures/sentences_node.go.
//  4. A row in picturetest/live_test.go checks that the label comes and goes.
//
// Draw with the parts of package part. A new symbol belongs there, and also needs an entry in package legend. The file
// memory.go has a section for each kind of cell in a master's memory, and facts.go fits those into their room. A
// matrix.Matrix is cached between frames, so add whatever its positions depend on to its cacheKey.
//
// Look at the result, also in a browser that is 390 pixels wide. The tests fail if a shape covers text at any stop of
// any lesson. The last command accepts a change of the stored pictures:
//
//	go run ./cmd/tabletop export kudu-tablets --to sheet --out stops.png
//	go test ./render/view/...
//	go test ./render/view -run 'TestGolden|TestPictures' -rewrite
package kudu
