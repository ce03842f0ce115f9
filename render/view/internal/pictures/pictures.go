// Package pictures defines what a picture of a cluster is. The folders below it are the pictures, and the painters that
// they share.
//
// For each frame, package view takes the first [Picture] that accepts the request. That picture arranges a [Layout], which
// routes, paints and describes the frame. The packages chart, lanes and sequence draw a whole run or a race beside that
// picture, so they have no frame, and their callers give them an area.
//
// # Adding a picture
//
//  1. Give it a diagram in engine/trace/query/focus.go, as a constant and in ParseShow, so that a scene can show it.
//  2. Write a package here with a type that implements [Picture]. Its layout embeds [Base], and so needs only Paint.
//     The file timeline/picture.go is the shortest example. For nodes in a group, coordinator/picture.go reuses the
//     layout and the messages of package grouplayout.
//  3. Add the type to the list in render/view/picture.go, before any picture that would accept the same request. Add
//     the package to viewSteps in cmd/tabletop/layers_test.go, and the diagram to docs/reference/scenes.md.
//
// Draw with the parts of package part, and record each thing with Board.Drew, so that a stop can point at it. Take facts
// from the Frame, and heed their viewmodel.Certainty. Then look at the result, also at the width of a phone:
//
//	go run ./cmd/tabletop export my.scene --to sheet --out stops.png
package pictures

import (
	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/render/draw"
	"tabletop/render/view/internal/frame/route"
	"tabletop/render/view/internal/frame/viewmodel"
	"tabletop/render/view/internal/parts/canvas"
	"tabletop/render/view/internal/pictures/shared/highlight"
)

// Picture is one way to draw a cluster. It may keep caches between frames.
type Picture interface {
	// Accepts reports whether this is the picture for a request. If it is, it sets the request's Group and Rerank,
	// where it needs other values than the usual ones.
	Accepts(r *viewmodel.Request) bool
	// Scale returns the factor by which the picture is magnified on a stage.
	Scale(r *viewmodel.Request, stage Stage) float32
	// Arrange lays the picture out, in the units before that magnification.
	Arrange(r *viewmodel.Request, room Room) Layout
}

// Room is the part of the stage that a picture gets.
type Room struct {
	Area     draw.Rect
	Lent     float32 // Lent is the height that something above the picture has taken.
	Footnote bool    // Footnote asks for a line of text below the picture.
}

// Layout is a picture that has been laid out. It serves many frames.
type Layout interface {
	Outline() *Base
	// Route reads what else the picture shows of a frame, and finds the paths of the frame's messages.
	Route(d *Drawing)
	// Paint draws a routed frame. It calls d.Highlight once everything that a stop can point at is drawn.
	Paint(d *Drawing)

	// Sentences describes a routed frame for screen readers.
	Sentences(d *Drawing) []string
	// FigureText describes what only this picture has, such as a grid of tablets.
	FigureText(r *viewmodel.Request) []string
	// FigureAt describes the part of that figure at a point. It reports false if the point is not in the figure.
	FigureAt(r *viewmodel.Request, at draw.Point) (string, bool)
	// LinkAt returns the ends of the link at a point of a routed frame, or zeros.
	LinkAt(d *Drawing, at draw.Point) (a, b trace.NodeID)
	// Covers reports whether something lies over the nodes at a point of a routed frame, and takes the click.
	Covers(d *Drawing, at draw.Point) bool

	// Joins reports whether messages between two nodes are drawn.
	Joins(a, b trace.NodeID) bool
	// ShowsTime reports whether the picture changes while only time passes.
	ShowsTime(r *viewmodel.Request) bool
	// Glide returns the layout with its nodes a part of the way from their places in another. It is nil if none moves.
	Glide(from Layout, part float32) Layout
	// Resize is like Glide, for nodes that grow or shrink.
	Resize(from Layout, part float32) Layout
}

// Place is where a node stands.
type Place struct {
	Node   trace.NodeID
	Kind   trace.NodeKind
	At     draw.Point
	Radius float32
	Box    draw.Rect // Box is empty for a node that is only a disc.
	// Disk and Memory are empty unless the node's card has them.
	Disk, Memory draw.Rect
}

// Base is what general code may know of a layout. It also implements Layout, apart from Paint, for a picture that has no
// messages and does not move.
type Base struct {
	Places []Place
	// Diagram is the area with the nodes' state, or with the tablets. It is empty if the picture has neither.
	Diagram draw.Rect
	Foot    draw.Rect // Foot is the line below the picture. It may be empty.
	Title   string    // Title says in that line what the picture shows, where that is not obvious.
	LeftOut int       // LeftOut counts the members that have no place.
	Gliding bool      // Gliding is true while the nodes are on their way to their places.
}

func (b *Base) Outline() *Base                                       { return b }
func (*Base) Route(d *Drawing)                                       { *d.Routes = route.Routes{} }
func (*Base) Sentences(d *Drawing) []string                          { return frameSentences(d.Frame, d.Routes) }
func (*Base) FigureText(*viewmodel.Request) []string                 { return nil }
func (*Base) FigureAt(*viewmodel.Request, draw.Point) (string, bool) { return "", false }
func (*Base) LinkAt(*Drawing, draw.Point) (a, b trace.NodeID)        { return 0, 0 }
func (*Base) Covers(*Drawing, draw.Point) bool                       { return false }
func (*Base) Joins(a, b trace.NodeID) bool                           { return true }
func (*Base) Glide(Layout, float32) Layout                           { return nil }
func (*Base) Resize(Layout, float32) Layout                          { return nil }

// ShowsTime is true if the nodes have rings for their election timeouts.
func (*Base) ShowsTime(r *viewmodel.Request) bool {
	return r.Group != 0 && r.Absence() == viewmodel.Known && r.Focus.Omit&query.OmitTimeouts == 0
}

// Drawing is a frame on its way through the three steps: it is read, routed and painted.
type Drawing struct {
	Frame  *viewmodel.Frame
	Routes *route.Routes
	Board  *canvas.Board
	// Marks has the stop's subjects that are highlighted, and Named those that its sentence has words for.
	Marks, Named []highlight.Mark
}

// Highlight marks what the stop points at and what the viewer has picked.
func (d *Drawing) Highlight(painter highlight.Picture) {
	highlight.CrossOut(d.Frame, d.Board)
	d.Marks = highlight.Point(d.Frame, d.Board, painter, d.Frame.Targets, d.Frame.Pointed)
	d.Named = highlight.Named(d.Frame, d.Board, painter, d.Frame.Lit)
}
