package outfile

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"

	"tabletop/internal/export/postmortem"
	"tabletop/replay/calls"
)

// reasonToKeep says why a file may not be replaced by any of the given kinds, as a clause. It returns "" if it may.
func (w *Writer) reasonToKeep(path string, size int64, kinds []Kind) (string, error) {
	file, err := os.Open(path)
	if err != nil {
		return "", err
	}
	defer file.Close()
	head, err := io.ReadAll(io.LimitReader(file, sealReach))
	if err != nil {
		return "", err
	}
	found, err := readSeal(file, size, head)
	if postmortem.Is(string(head)) {
		whole, errWhole := os.ReadFile(path)
		switch {
		case errWhole != nil:
			return "", errWhole
		case !postmortem.Edited(whole): // The page writes post-mortems too, and gives them only a checksum of its own.
			found, err = seal{kind: PostMortem}, nil
		case err != nil || postmortem.HasEditedStops(whole):
			return "a post-mortem that has been edited, or that has no seal", nil
		}
	}
	switch {
	case errors.Is(err, errNoSeal), errors.Is(err, errChanged):
		return err.Error(), nil
	case err != nil:
		return "", err
	case !slices.Contains(kinds, found.kind):
		return fmt.Sprintf("which is %s and not %s", cmp.Or(formats[found.kind].noun, "of another kind"), formats[kinds[0]].noun), nil
	case found.kind == Calls:
		whole, err := os.ReadFile(path)
		return reasonToKeepCalls(whole), err
	}
	return w.Origin.reasonToKeep(found)
}

// reasonToKeepCalls is reasonToKeep for a file of calls. A failure may have taken hours to occur, and cannot be repeated.
func reasonToKeepCalls(text []byte) string {
	r, err := calls.Read(text, nil)
	if err != nil || r.Test == nil {
		return "a file of calls that could not be judged"
	}
	failed := r.Test.Result == calls.TestFailed || r.Test.Result == calls.TestHung
	if failed || len(r.Findings)+len(r.Stalls)+len(r.Test.Warnings) > 0 {
		return "which holds a failure that lab has saved"
	}
	return ""
}
