package outfile

import (
	"cmp"
	"fmt"
	"hash/crc32"
	"io"
	"slices"
	"strings"

	"tabletop/assets/sorting"
	"tabletop/replay/source"
)

// Origin is what a file is made from: a scene, a course, some logs, or none of them. What was made from logs may outlive them, so it is
// replaced only by a file that is made from all of them. They are told by their content, because the logs at one path
// change when they are rotated.
type Origin struct {
	Scene string // Only the id counts, because a scene is run again after each edit.
	Logs  []source.File
	// Course is the absolute path of a course file. It stands for the logs that it shows, because its author may choose others.
	Course        string
	CourseHasLogs bool
}

// standIn returns a file whose fingerprint identifies a name.
func standIn(name string) []source.File {
	text := strings.NewReader(name + "\n")
	return []source.File{{Size: text.Size(), ReaderAt: text}}
}

// files returns what the seal of a kind of file has the fingerprints of. Of all that is made from a scene, only a trace
// has one, because it may be the evidence of a run that the edited scene no longer gives.
func (o *Origin) files(kind Kind) []source.File {
	switch {
	case o == nil || slices.Contains([]Kind{PNG, GIF, SVG}, kind): // People draw one picture after another to the same name.
		return nil
	case o.Scene != "" && kind == Trace:
		return standIn("scene " + o.Scene)
	case o.Course != "":
		return standIn("course " + o.Course)
	}
	return o.Logs
}

// toSeal returns the fingerprints that a new file of this origin gets.
func (o *Origin) toSeal(kind Kind) ([]fingerprint, error) {
	if o.Course != "" && !o.CourseHasLogs {
		return nil, nil
	}
	return fingerprints(o.files(kind), nil)
}

// fingerprint identifies the first bytes of a file, without revealing its name.
type fingerprint struct {
	size     int64
	checksum uint32
}

const fingerprintForm = "%d.%08x"

// formatFingerprints writes a blank before each.
func formatFingerprints(all []fingerprint) string {
	var words strings.Builder
	for _, f := range all {
		fmt.Fprintf(&words, " "+fingerprintForm, f.size, f.checksum)
	}
	return words.String()
}

func parseFingerprints(text string) (all []fingerprint) {
	for word := range strings.FieldsSeq(text) {
		var f fingerprint
		_, _ = fmt.Sscanf(word, fingerprintForm, &f.size, &f.checksum) // A number out of range fits no file.
		all = append(all, f)
	}
	return all
}

// fingerprints returns those of the whole files if wanted is nil, and otherwise those among wanted with which a file begins.
// Wanted is sorted by size, and so is the result.
func fingerprints(files []source.File, wanted []fingerprint) (all []fingerprint, err error) {
	buffer := make([]byte, 256<<10)
	for _, file := range files {
		ends := wanted
		if wanted == nil {
			ends = []fingerprint{{size: file.Size}}
		}
		sum, done := crc32.NewIEEE(), int64(0)
		for _, end := range ends {
			if end.size > file.Size {
				break
			}
			if _, err := io.CopyBuffer(sum, io.NewSectionReader(file, done, end.size-done), buffer); err != nil {
				return nil, fmt.Errorf("read %s: %w", file.Name, err)
			}
			done = end.size
			if found := (fingerprint{end.size, sum.Sum32()}); wanted == nil || found == end {
				all = append(all, found)
			}
		}
	}
	sorting.SortFunc(all, func(a, b fingerprint) int {
		return cmp.Or(cmp.Compare(a.size, b.size), cmp.Compare(a.checksum, b.checksum))
	})
	return slices.Compact(all), nil
}

// reasonToKeep says why a file of this origin may not replace one with the given seal, or returns "". It may if each of
// the earlier logs is still there. That may have grown, and others may have been added.
func (o *Origin) reasonToKeep(earlier seal) (string, error) {
	if o == nil || earlier.origin == nil {
		return "", nil
	}
	switch found, err := fingerprints(o.files(earlier.kind), earlier.origin); {
	case err != nil || slices.Equal(found, earlier.origin):
		return "", err
	case earlier.kind == Trace:
		return "which is the trace of another scene or of other logs", nil
	}
	return "which was made from logs that this command is not given, or from another course with logs", nil
}
