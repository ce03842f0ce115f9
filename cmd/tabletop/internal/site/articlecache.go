package site

import (
	"cmp"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"sync"
	"time"

	"tabletop/cmd/internal/webpage"
	"tabletop/cmd/tabletop/internal/material"
	"tabletop/internal/teaching/compare"
	"tabletop/scenes"
)

// articleCache is a folder that keeps the files of articles and the counts of talks between commands, because counting
// the runs of a lesson's cures takes seconds. If it is "" or cannot be written, they are simply made each time.
type articleCache string

// thisProgramsCache returns the cache of the running executable. Its hash covers the engines, the drawing code and the
// built-in lessons, so no other version reads these files.
var thisProgramsCache = sync.OnceValue(func() articleCache {
	home, errHome := os.UserCacheDir()
	executable, errName := os.Executable()
	program, errRead := os.ReadFile(executable)
	if cmp.Or(errHome, errName, errRead) != nil {
		return ""
	}
	all := filepath.Join(home, "tabletop-articles")
	own := fmt.Sprintf("v1-%.8x", sha256.Sum256(program))
	removeOldCaches(all, own)
	return articleCache(filepath.Join(all, own))
})

// removeOldCaches removes what other executables wrote more than a day ago.
func removeOldCaches(all, own string) {
	caches, _ := os.ReadDir(all) // The folder may not exist yet.
	for _, cache := range caches {
		info, err := cache.Info()
		if err == nil && cache.Name() != own && time.Since(info.ModTime()) > 24*time.Hour {
			_ = os.RemoveAll(filepath.Join(all, cache.Name()))
		}
	}
}

// get returns the content that is stored under a key. If there is none, it calls build and stores the result.
func (c articleCache) get(key string, build func() ([]byte, error)) ([]byte, error) {
	if c == "" {
		return build()
	}
	file := filepath.Join(string(c), fmt.Sprintf("%.16x.gz", sha256.Sum256([]byte(key))))
	// webpage.Unpack fails for a missing file, and its checksum also rejects one that another command is still writing.
	packed, _ := os.ReadFile(file)
	content, err := webpage.Unpack(packed)
	if err == nil {
		return content, nil
	}
	content, err = build()
	if err == nil {
		_ = os.MkdirAll(string(c), 0o700)
		_ = os.WriteFile(file, webpage.Pack(content), 0o600)
	}
	return content, err
}

// countOnce is material.CountVariant, but counts again only if the scene has changed.
func countOnce(sc *scenes.Scene, variant string) (counts compare.Counts, err error) {
	text, err := thisProgramsCache().get("counts of "+variant+"\n"+sc.Text, func() ([]byte, error) {
		counted, err := material.CountVariant(sc, variant)
		if err != nil {
			return nil, err
		}
		return json.Marshal(counted)
	})
	if err != nil {
		return nil, err
	}
	err = json.Unmarshal(text, &counts)
	return counts, err
}
