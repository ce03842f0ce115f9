package recorded

import (
	"archive/zip"
	"bytes"
	"fmt"
	"io"
	"io/fs"
)

// Archive returns all folders of logs as one zip file. The entries are not compressed, because the web server gzips the
// whole file.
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

// FilesIn is like Files, but reads from a fetched Archive. It is for programs that do not embed the logs.
func FilesIn(archive io.ReaderAt, size int64, scene string) ([]File, error) {
	folders, err := zip.NewReader(archive, size)
	if err != nil {
		return nil, fmt.Errorf("the recorded logs: %w", err)
	}
	return folder(folders, scene)
}
