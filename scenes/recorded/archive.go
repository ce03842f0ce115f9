package recorded

import (
	"archive/zip"
	"bytes"
	"fmt"
	"io"
	"io/fs"
)

// Archive returns every folder of logs as one zip file. Its entries are not compressed, because a site is sent gzipped.
func Archive() ([]byte, error) {
	names, err := fs.Glob(files, "*/*")
	if err != nil {
		return nil, err
	}
	var out bytes.Buffer
	archive := zip.NewWriter(&out)
	for _, name := range names {
		data, err := files.ReadFile(name)
		if err != nil {
			return nil, err
		}
		entry, err := archive.CreateHeader(&zip.FileHeader{Name: name, Method: zip.Store})
		if err != nil {
			return nil, err
		}
		if _, err := entry.Write(data); err != nil {
			return nil, err
		}
	}
	if err := archive.Close(); err != nil {
		return nil, err
	}
	return out.Bytes(), nil
}

// FilesIn is Files for a program that does not carry the logs, and has fetched their Archive.
func FilesIn(archive io.ReaderAt, size int64, scene string) ([]File, error) {
	folders, err := zip.NewReader(archive, size)
	if err != nil {
		return nil, fmt.Errorf("the recorded logs: %w", err)
	}
	return folder(folders, scene)
}
