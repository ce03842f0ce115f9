package outfile

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"tabletop/assets/sorting"
)

// FolderKind is a kind of output that has many files. Such a folder lists its files, so that a later call can tell them
// from those that the user has added or changed.
type FolderKind struct {
	Name string // "site" or "slides"
	// Unlisted returns the files that Tabletop wrote into a folder that was stored without a list, and none for any other
	// folder. Such a folder needs --force, which then removes these files, because they can hold a speaker's notes.
	Unlisted func(fs.FS) []string
}

// listName returns the name of the file that holds a folder's list.
func (k FolderKind) listName() string { return ".tabletop-" + k.Name + ".json" }

const listVersion = 1

// fileList is the stored list of a folder.
type fileList struct {
	Version int               `json:"version"`
	Files   map[string]string `json:"files"` // The SHA-256 of each file, by its path with slashes.
	// Replaced is set only while the files are being replaced, and has their earlier digests. If the command is killed
	// then, the next one still knows all files.
	Replaced digests `json:"replaced,omitempty"`
	Origin   string  `json:"origin,omitempty"` // The fingerprints of the logs that the files show, as in a seal.
}

// digests has the digests that each file of a folder may have, by its path with slashes.
type digests map[string][]string

func (l fileList) encode() []byte {
	text, _ := json.MarshalIndent(l, "", " ") // Strings can always be encoded.
	return text
}

func digest(content []byte) string {
	sum := sha256.Sum256(content)
	return hex.EncodeToString(sum[:])
}

// listedFiles returns the files that an earlier call wrote into dir, or nil if it has no list. It also returns
// their origin.
func (k FolderKind) listedFiles(dir string) (digests, []fingerprint, error) {
	text, err := os.ReadFile(pathIn(dir, k.listName()))
	if errors.Is(err, fs.ErrNotExist) || err == nil && len(text) == 0 {
		return nil, nil, nil
	}
	if err != nil {
		return nil, nil, err
	}
	list := fileList{}
	err = json.Unmarshal(text, &list)
	listed := digests{}
	maps.Copy(listed, list.Replaced)
	for name, digest := range list.Files {
		listed[name] = append(listed[name], digest)
	}
	leavesFolder := func(name string) bool { return !filepath.IsLocal(name) }
	if err != nil || list.Version != listVersion || slices.ContainsFunc(slices.Collect(maps.Keys(listed)), leavesFolder) {
		return nil, nil, fmt.Errorf("%s is damaged or from a later Tabletop: delete it, or write into another folder",
			filepath.Join(dir, k.listName()))
	}
	return listed, parseFingerprints(list.Origin), nil
}

// CheckFolder returns the error with which WriteFolder would refuse dir, as far as that does not depend on the new files.
func (w *Writer) CheckFolder(dir string, kind FolderKind) error {
	_, err := w.checkFolder(dir, kind)
	return err
}

// checkFolder does the work of CheckFolder, and also returns the files that an earlier call wrote.
func (w *Writer) checkFolder(dir string, kind FolderKind) (earlier digests, err error) {
	if strings.HasPrefix(dir, "--") {
		return nil, w.refuseFlag(dir)
	}
	if info, err := os.Stat(dir); err == nil && !info.IsDir() {
		return nil, fmt.Errorf("%s is a file: expected the name of a folder", dir)
	}
	entries, err := os.ReadDir(dir)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	earlier, origin, err := kind.listedFiles(dir)
	if err != nil {
		return nil, err
	}
	if why, err := w.Origin.reasonToKeep(seal{origin: origin}); err != nil {
		return nil, err
	} else if why != "" && !w.Force {
		return nil, w.refuse(dir, why)
	}
	// A new checkout of git, or a folder that the Finder has shown, has hidden files and is still empty to its user.
	visible := slices.IndexFunc(entries, func(e fs.DirEntry) bool { return !strings.HasPrefix(e.Name(), ".") })
	if earlier == nil && visible >= 0 {
		if !w.Force {
			return nil, &Refusal{fmt.Sprintf("the folder %s has files such as %s, and no %s in which Tabletop lists them: "+
				"choose a new folder, or add --force to replace the files that have the same names",
				dir, entries[visible].Name(), kind.listName())}
		}
		earlier = digests{}
		for _, name := range kind.Unlisted(os.DirFS(dir)) {
			earlier[name] = nil
		}
	}
	for _, name := range sorting.Sorted(maps.Keys(earlier)) {
		if err := w.checkInFolder(pathIn(dir, name), earlier[name], "which has changed since Tabletop wrote it"); err != nil {
			return nil, err
		}
	}
	return earlier, nil
}

func pathIn(dir, name string) string { return filepath.Join(dir, filepath.FromSlash(name)) }

// checkInFolder refuses to replace or remove a file unless it has an expected digest. The clause why explains that.
func (w *Writer) checkInFolder(file string, expected []string, why string) error {
	info, err := os.Stat(file)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return nil
	case err != nil:
		return err
	case !info.Mode().IsRegular():
		return fmt.Errorf("write %s: it is not a regular file", file)
	}
	if err := w.checkInputs(file, info); err != nil || w.Force || info.Size() == 0 {
		return err
	}
	content, err := os.ReadFile(file)
	if err == nil && !slices.Contains(expected, digest(content)) {
		return w.refuse(file, why)
	}
	return err
}

// WriteFolder writes files into dir by their paths, and removes the other files that an earlier call wrote there. It
// stages them outside dir, which may be published while it is written.
func (w *Writer) WriteFolder(dir string, kind FolderKind, files map[string][]byte) error {
	w.Origin = cmp.Or(w.Origin, &Origin{})
	earlier, err := w.checkFolder(dir, kind)
	if err != nil {
		return err
	}
	origin, err := w.Origin.toSeal("")
	if err != nil {
		return err
	}
	list := fileList{Version: listVersion, Files: map[string]string{}, Origin: strings.TrimSpace(formatFingerprints(origin))}
	names := sorting.Sorted(maps.Keys(files))
	for _, name := range names {
		list.Files[name] = digest(files[name])
		if _, isChecked := earlier[name]; isChecked {
			continue
		}
		if err := w.checkInFolder(pathIn(dir, name), []string{list.Files[name]}, "which is not as Tabletop wrote it"); err != nil {
			return err
		}
	}
	stale := slices.DeleteFunc(sorting.Sorted(maps.Keys(earlier)), func(name string) bool { return list.Files[name] != "" })
	outside, err := folderAbove(dir)
	if err != nil {
		return err
	}
	err = change(dir, outside, func(s *stage) (steps []step, err error) {
		add := func(name string, content []byte) {
			if err == nil {
				steps = append(steps, step{})
				steps[len(steps)-1], err = s.addBytes(pathIn(dir, name), content)
			}
		}
		add(kind.listName(), fileList{listVersion, list.Files, earlier, list.Origin}.encode())
		for _, name := range stale {
			steps = append(steps, step{path: pathIn(dir, name)})
		}
		for _, name := range names {
			add(name, files[name])
		}
		add(kind.listName(), list.encode())
		return steps, err
	})
	if err == nil {
		tidy(dir, stale)
	}
	return err
}

// folderAbove returns the nearest folder that exists above dir, which may be missing or a symbolic link.
func folderAbove(dir string) (string, error) {
	above, err := filepath.Abs(dir)
	above = filepath.Dir(resolve(above))
	for above != filepath.Dir(above) {
		if _, err := os.Stat(above); err == nil {
			break
		}
		above = filepath.Dir(above)
	}
	return above, err
}

// tidy removes what killed commands have left anywhere in dir. It also removes the folders that are empty without that and
// without the stale files, because a folder's name can reveal a lesson.
func tidy(dir string, stale []string) {
	emptied := map[string]bool{}
	for _, name := range stale {
		emptied[path.Dir(name)] = true
	}
	_ = fs.WalkDir(os.DirFS(dir), ".", func(name string, entry fs.DirEntry, err error) error { // This function never fails.
		switch {
		case err != nil || !entry.IsDir():
		case name != "." && strings.HasPrefix(entry.Name(), "."):
			return fs.SkipDir
		case removeLeftovers(pathIn(dir, name)):
			emptied[name] = true
		}
		return nil
	})
	for name := range emptied {
		for ; name != "."; name = path.Dir(name) {
			if info, err := os.Lstat(pathIn(dir, name)); err == nil && info.IsDir() {
				_ = os.Remove(pathIn(dir, name)) // This fails for a folder that has files.
			}
		}
	}
}
