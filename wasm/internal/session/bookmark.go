package session

import (
	"tabletop/render/player"
	"tabletop/scenes"
	"tabletop/wasm/internal/live"
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/runs"
)

// Bookmark keeps a run with its branches while another is shown: a lesson during its cure, a sandbox while the user
// is elsewhere, or the run that Undo brings back.
type Bookmark struct {
	tree runs.Tree
	// earlier has a bookmark for each change of variant, seed or setting that led to this run.
	earlier []Bookmark
	// cursor is where the viewer was. It is nil if they should keep their place in the other run when they return.
	cursor *live.Cursor
	// replacedBy is the branch that was shown right after another run replaced this one. Undo from there returns here.
	replacedBy int
}

// Bookmark returns a bookmark of the open run.
func (s *Session) Bookmark() Bookmark { return Bookmark{tree: s.tree, earlier: s.earlier} }

// KeepSandbox returns a bookmark of the sandbox and the viewer's place in it, or nil if no sandbox is shown.
func (s *Session) KeepSandbox() *Bookmark {
	if _, err := s.sandbox(); err != nil {
		return nil
	}
	kept := s.Bookmark()
	kept.cursor = new(s.cursor())
	return &kept
}

// Options returns the options that the run was opened with.
func (b Bookmark) Options() scenes.Options { return b.tree.Options }

// Run returns the run without any command given by hand.
func (b Bookmark) Run() *scenes.Run { return b.tree.Branches[0].Source.Open().Data().Run }

// keepForUndo records that the open run has just replaced the bookmarked one.
func (s *Session) keepForUndo(was Bookmark) {
	was.replacedBy = s.tree.Current
	s.earlier = append(was.earlier, was)
}

// reenter shows a bookmarked sandbox again, where the viewer left it.
func (s *Session) reenter(b Bookmark) {
	s.start(b.tree.Branch().Source, b.tree.Options)
	s.tree, s.earlier = b.tree, b.earlier
	s.player.SetUnit(player.UnitStop)
	seekCursor(s.player, protocol.EventID(b.cursor.Events), b.cursor.At)
}
