package assets

import (
	"image"
	"strings"
	"unicode"
)

// Fallback supplies the letters that the embedded fonts lack. It handles one letter at a time, so it cannot join or
// reorder letters.
type Fallback interface {
	// Advance returns how far a letter moves the pen, in ems. It reports false if the fallback lacks the letter too.
	Advance(face int, r rune) (ems float32, ok bool)
	// Bitmap returns a letter's alpha mask at a size in pixels. The mask is relative to the pen, which shift moves to
	// the right by a fraction of a pixel. Bitmap reports false if the fallback lacks the letter too.
	Bitmap(face int, r rune, size, shift float32) (coverage *image.Alpha, ok bool)
}

var fallback Fallback

// SetFallback chooses the program's fallback. Call it once, before any text is measured. If it also has a method
// Compose(string) string, which gives Unicode's composed form (NFC), text is measured and drawn in that form.
func SetFallback(f Fallback) { fallback = f }

// FallbackFor returns the fallback if it is needed to draw a letter. It returns nil if the embedded fonts have the
// letter, if the letter is a control character, or if the program has set no fallback.
func FallbackFor(face int, r rune) Fallback {
	if _, embedded := FaceFor(face, r); embedded || unicode.IsControl(r) {
		return nil
	}
	return fallback
}

// Composed joins letters with the accents that follow them, as they do in text from macOS. The fonts have accented
// letters, but cannot place an accent by itself. The fallback does the work, so that the page can use the browser's
// Unicode tables and need not download its own.
func Composed(text string) string {
	if !strings.ContainsFunc(text, isAccent) {
		return text
	}
	if composer, ok := fallback.(interface{ Compose(string) string }); ok {
		return composer.Compose(text)
	}
	return text
}

func isAccent(r rune) bool { return r > unicode.MaxLatin1 && unicode.Is(unicode.Mn, r) }
