package export_test

import (
	"bytes"
	"flag"
	"image"
	"image/draw"
	"image/gif"
	"image/png"
	"io"
	"iter"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"testing"

	"github.com/stretchr/testify/require"

	"tabletop/assets"
	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/internal/export"
	"tabletop/internal/testkit/testsize"
	"tabletop/render/slide"
)

var rewrite = flag.Bool("rewrite", false, "store what is written as the new golden files")

// story is a lesson of four stops on the trace in slide's testdata: A is paused, B elected, and A tells a client that table-1, which
// it has created itself, does not exist.
func story(t testing.TB) *slide.Story {
	t.Helper()
	text, err := os.ReadFile("../../render/slide/testdata/story.ndjson")
	require.NoError(t, err)
	tr, err := trace.Read(bytes.NewReader(text))
	require.NoError(t, err)
	return &slide.Story{Trace: tr, Title: "LESSON · Two leaders", Opening: "A and B start.", Illegal: check.Illegal(tr, check.Findings(tr)),
		Stops: []slide.Stop{{Event: 8, Caption: "A wins t1."}, {Event: 17, Caption: "After a pause of A that no line of its log states, and that others could only guess, B wins t2 in 900 µs."},
			{Event: 26, Caption: "A says that table-1 does not exist."}, {Event: 27, Caption: "A crashes.", Instead: "B crashes."}}}
}

// golden compares what is written with a file that was looked at.
func golden(t *testing.T, name string, write func(w io.Writer) error) {
	t.Helper()
	var out bytes.Buffer
	require.NoError(t, write(&out))
	file := filepath.Join("testdata", name)
	if *rewrite {
		require.NoError(t, os.WriteFile(file, out.Bytes(), 0o644))
	}
	want, err := os.ReadFile(file)
	require.NoError(t, err)
	require.Equal(t, string(want), out.String())
}

func TestSVG(t *testing.T) {
	s := story(t)
	golden(t, "illegal.svg", func(w io.Writer) error { return export.SVG(w, s, s.Telling(), assets.Light()) })
	missed, err := s.Place("4")
	require.NoError(t, err)
	golden(t, "missed.svg", func(w io.Writer) error { return export.SVG(w, s, missed, assets.Dark()) })
}

// TestPNG: the picture is that of the display list which the SVG is written from, as large as a slide.
func TestPNG(t *testing.T) {
	s := story(t)
	var out bytes.Buffer
	require.NoError(t, export.PNG(&out, s, s.Telling(), assets.Light()))
	got, err := png.Decode(&out)
	require.NoError(t, err)
	want := slide.Picture(s, s.Telling(), assets.Light())
	require.Equal(t, image.Rect(0, 0, 1920, 1080), got.Bounds())
	same := image.NewRGBA(got.Bounds())
	draw.Draw(same, same.Rect, got, image.Point{}, draw.Src)
	require.True(t, bytes.Equal(want.Pix, same.Pix))
}

func TestShiViz(t *testing.T) {
	golden(t, "story.shiviz", func(w io.Writer) error { return export.ShiViz(w, story(t).Trace) })
}

func TestShiVizHasNoControlCharacters(t *testing.T) {
	b := trace.NewBuilder(trace.Header{})
	node := b.AddNode(trace.Node{ID: "A", Name: "m\x1b[2J1", Kind: trace.Member})
	b.EmitText(trace.Event{Kind: trace.Note, Node: node}, "red \x1b[31m bell \a reversed \u202e end \u009b")
	var out bytes.Buffer
	require.NoError(t, export.ShiViz(&out, b.Trace()))
	require.Regexp(t, `(?m)^m�\[2J1 \{"m�\[2J1": 1\} .*ed �\[31m bell � reversed � end �$`, out.String())
}

func TestPerfetto(t *testing.T) {
	golden(t, "story.perfetto", func(w io.Writer) error { return export.Perfetto(w, story(t)) })
}

// TestGIF: there is a long frame for the opening and for each stop, whose picture is that of the stop.
func TestGIF(t *testing.T) {
	testsize.NeedsFull(t)
	s := story(t)
	var out bytes.Buffer
	require.NoError(t, export.GIF(&out, s, assets.Dark(), export.Crew{}))
	// Each step plays the causes of its subject one after the other. That takes about 100 frames and 370 kB, twice as
	// much as showing only the messages in flight.
	require.Less(t, out.Len(), 400_000)
	film, err := gif.DecodeAll(&out)
	require.NoError(t, err)
	screen, rests := image.NewRGBA(image.Rect(0, 0, film.Config.Width, film.Config.Height)), 0
	for i, frame := range film.Image {
		draw.Draw(screen, frame.Rect, frame, frame.Rect.Min, draw.Over)
		if film.Delay[i] < 200 {
			continue
		}
		place, err := s.Place(strconv.Itoa(rests))
		require.NoError(t, err)
		like(t, slide.Picture(s, place, assets.Dark()), screen)
		rests++
	}
	require.Equal(t, 1+len(s.Stops), rests)
}

// like compares a frame with a picture that has two pixels for each of its own, as closely as 256 colours allow.
func like(t *testing.T, want, got *image.RGBA) {
	t.Helper()
	off, n := 0, 0
	for y := range got.Rect.Dy() {
		for x := range got.Rect.Dx() {
			sum := 0
			for i := range 4 {
				sum += int(want.RGBAAt(2*x+i%2, 2*y+i/2).G)
			}
			green := int(got.RGBAAt(x, y).G)
			off, n = off+max(green-sum/4, sum/4-green), n+1
		}
	}
	require.Less(t, float64(off)/float64(n), 1.0)
}

func TestSheetHasEveryStopInOrder(t *testing.T) {
	testsize.NeedsFull(t)
	s := story(t)
	var out bytes.Buffer
	require.NoError(t, export.Sheet(&out, s, assets.Dark(), export.Crew{}))
	sheet, err := png.Decode(&out)
	require.NoError(t, err)
	require.Equal(t, image.Pt(2*slide.Width+8, 2*slide.Height+8), sheet.Bounds().Size())
	for i, stop := range s.Stops {
		frame := image.NewRGBA(image.Rect(0, 0, slide.Width, slide.Height))
		draw.Draw(frame, frame.Rect, sheet, image.Pt(i%2*(slide.Width+8), i/2*(slide.Height+8)), draw.Src)
		like(t, slide.Picture(s, s.Behind(stop.Event), assets.Dark()), frame)
	}
}

// forms are the exports that a crew works on.
func forms() map[string]func(io.Writer, *slide.Story, assets.Palette, export.Crew) error {
	return map[string]func(io.Writer, *slide.Story, assets.Palette, export.Crew) error{"GIF": export.GIF, "sheet": export.Sheet}
}

// backwards runs the last job first, as a machine with many cores may.
func backwards(jobs iter.Seq[func() func() error]) error {
	var finishes []func() error
	for _, job := range slices.Backward(slices.Collect(jobs)) {
		finishes = append(finishes, job())
	}
	for _, finish := range slices.Backward(finishes) {
		if err := finish(); err != nil {
			return err
		}
	}
	return nil
}

func TestAFileDoesNotDependOnTheOrderOfItsJobs(t *testing.T) {
	for name, write := range forms() {
		var want, got bytes.Buffer
		var done []int
		require.NoError(t, write(&want, story(t), assets.Light(), export.Crew{}))
		crew := export.Crew{Run: backwards, Progress: func(n, _ int) { done = append(done, n) }}
		require.NoError(t, write(&got, story(t), assets.Light(), crew))
		require.True(t, bytes.Equal(want.Bytes(), got.Bytes()), name)
		require.Greater(t, len(done), 1, name)
		require.True(t, slices.IsSorted(done), name)
	}
}

// An interrupt reaches an export as a write that fails.
func TestAnExportEndsAtTheFirstWriteThatFails(t *testing.T) {
	reader, closed := io.Pipe()
	require.NoError(t, reader.Close())
	for name, write := range forms() {
		jobs := 0
		err := write(closed, story(t), assets.Dark(), export.Crew{Progress: func(_, _ int) { jobs++ }})
		require.ErrorIs(t, err, io.ErrClosedPipe, name)
		require.Equal(t, 1, jobs, name)
	}
}

func BenchmarkGIF(b *testing.B) {
	s := story(b)
	for b.Loop() {
		require.NoError(b, export.GIF(io.Discard, s, assets.Dark(), export.Crew{}))
	}
}
