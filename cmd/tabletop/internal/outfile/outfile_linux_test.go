package outfile

import (
	"errors"
	"fmt"
	"io"
	"maps"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/internal/testkit/testsize"
)

func TestAnInputIsSparedUnderEveryName(t *testing.T) {
	input := fileWith(t, "a.ndjson", aTrace)
	require.NoError(t, os.Symlink(input, input+".soft"))
	require.NoError(t, os.Link(input, input+".hard"))
	stdin, err := os.Open(input)
	require.NoError(t, err)
	defer stdin.Close()
	named, piped := &Writer{Force: true}, &Writer{Force: true}
	named.Spare(input)
	piped.SpareStdin(stdin)
	for _, name := range []string{input, input + ".soft", input + ".hard"} {
		assert.ErrorContains(t, named.WriteBytes(name, TestOutput, nil), "is being read")
		assert.ErrorContains(t, piped.WriteBytes(name, TestOutput, nil), "is being read")
	}
}

func TestLinksAndPermissionsStay(t *testing.T) {
	private := fileWith(t, "private", aTrace)
	dir := filepath.Dir(private)
	require.NoError(t, os.Chmod(private, 0o600))
	for link, target := range map[string]string{"link": "private", "dangling": "absent"} {
		require.NoError(t, os.Symlink(target, pathIn(dir, link)))
		require.NoError(t, (&Writer{Force: true}).WriteBytes(pathIn(dir, link), TestOutput, []byte("new")))
		assert.Equal(t, "new", contents(t, dir)[target])
	}
	info, err := os.Stat(private)
	require.NoError(t, err)
	assert.EqualValues(t, 0o600, info.Mode())

	require.NoError(t, os.Chmod(private, 0o400))
	assert.ErrorContains(t, (&Writer{Force: true}).WriteBytes(private, TestOutput, nil), "read-only")
}

func TestPipesAndDevicesAreWrittenInPlace(t *testing.T) {
	pipe := filepath.Join(t.TempDir(), "pipe")
	require.NoError(t, syscall.Mkfifo(pipe, 0o600))
	reader, err := os.OpenFile(pipe, os.O_RDONLY|syscall.O_NONBLOCK, 0)
	require.NoError(t, err)
	defer reader.Close()
	require.NoError(t, (&Writer{}).WriteBytes(pipe, TestOutput, []byte("piped")))
	got, err := io.ReadAll(reader)
	require.NoError(t, err)
	assert.Equal(t, "piped", string(got))

	assert.NoError(t, (&Writer{}).WriteBytes("/dev/null", TestOutput, []byte("x")))
	assert.ErrorIs(t, (&Writer{}).WriteBytes("/dev/full", TestOutput, []byte("x")), syscall.ENOSPC)
}

func TestTheStandardOutputIsAppendedToUnderItsOwnName(t *testing.T) {
	path := fileWith(t, "out", "first\n")
	stdout, err := os.OpenFile(path, os.O_WRONLY|os.O_APPEND, 0)
	require.NoError(t, err)
	defer stdout.Close()
	require.NoError(t, (&Writer{Stdout: stdout}).WriteBytes("/dev/fd/"+strconv.Itoa(int(stdout.Fd())), TestOutput, []byte("second\n")))
	assert.Equal(t, map[string]string{"out": "first\nsecond\n"}, contents(t, filepath.Dir(path)))
}

func TestHardLinksAndTheOwnerStay(t *testing.T) {
	path := fileWith(t, "a", "old and longer")
	require.NoError(t, os.Link(path, path+".hard"))
	require.NoError(t, (&Writer{Force: true}).WriteBytes(path, TestOutput, []byte("new")))
	assert.Equal(t, "new", contents(t, filepath.Dir(path))["a.hard"])

	if os.Geteuid() != 0 {
		return // Only root can give a file away.
	}
	path = fileWith(t, "theirs", "old")
	require.NoError(t, os.Chown(path, nobody, nobody))
	require.NoError(t, os.Chmod(path, 0o640))
	require.NoError(t, (&Writer{Force: true}).WriteBytes(path, TestOutput, []byte("new")))
	var info syscall.Stat_t
	require.NoError(t, syscall.Stat(path, &info))
	assert.Equal(t, []uint32{nobody, nobody, 0o640}, []uint32{info.Uid, info.Gid, info.Mode & 0o777})
	assert.Equal(t, "new", contents(t, filepath.Dir(path))["theirs"])
}

const nobody = 65534

// These variables make a copy of the test's process do the writing.
const childFolder, childText = "TABLETOP_TEST_FOLDER", "TABLETOP_TEST_TEXT"

func child(t *testing.T, dir, text string) *exec.Cmd {
	cmd := exec.Command(os.Args[0], "-test.run=^"+t.Name()+"$")
	cmd.Env = append(os.Environ(), childFolder+"="+dir, childText+"="+text)
	return cmd
}

func TestThePermissionOfTheFileDecidesAndNotThatOfItsFolder(t *testing.T) {
	if dir := os.Getenv(childFolder); dir != "" {
		if os.Geteuid() == 0 { // Root may write anything.
			require.NoError(t, errors.Join(syscall.Setgroups(nil), syscall.Setgid(nobody), syscall.Setuid(nobody)))
		}
		w := &Writer{Force: true}
		assert.NoError(t, w.WriteBytes(pathIn(dir, "closed/table.csv"), CSV, []byte("new")))
		assert.ErrorIs(t, w.WriteBytes(pathIn(dir, "shared/theirs"), TestOutput, []byte("new")), os.ErrPermission)
		return
	}
	dir := t.TempDir()
	for _, name := range []string{"closed/table.csv", "shared/theirs"} {
		require.NoError(t, os.Mkdir(filepath.Dir(pathIn(dir, name)), 0o755))
		require.NoError(t, os.WriteFile(pathIn(dir, name), []byte("old"), 0o644))
	}
	modes := map[string]os.FileMode{"..": 0o755, ".": 0o755, "closed": 0o555, "closed/table.csv": 0o666, "shared": 0o777, "shared/theirs": 0o464}
	for name, mode := range modes {
		require.NoError(t, os.Chmod(pathIn(dir, name), mode))
	}
	defer os.Chmod(pathIn(dir, "closed"), 0o755)
	cmd := child(t, dir, "")
	cmd.Env = append(cmd.Env, "TMPDIR="+pathIn(dir, "shared"))
	printed, err := cmd.CombinedOutput()
	require.NoError(t, err, string(printed))
	assert.Equal(t, map[string]string{"closed": "", "closed/table.csv": "new", "shared": "", "shared/theirs": "old"}, contents(t, dir))
}

func TestAFailedCopyRestoresTheOldBytes(t *testing.T) {
	if dir := os.Getenv(childFolder); dir != "" {
		s, err := newStage(dir)
		require.NoError(t, err)
		defer s.remove()
		replacement, err := s.addBytes(pathIn(dir, "a"), make([]byte, 100))
		require.NoError(t, err)
		// The copy then fails halfway, as it does on a full disk.
		require.NoError(t, syscall.Setrlimit(syscall.RLIMIT_FSIZE, &syscall.Rlimit{Cur: 40, Max: 40}))
		assert.ErrorIs(t, s.commit([]step{replacement}, func() error { return nil }), syscall.EFBIG)
		return
	}
	path := fileWith(t, "a", "old")
	require.NoError(t, os.Link(path, path+".hard"))
	printed, err := child(t, filepath.Dir(path), "").CombinedOutput()
	require.NoError(t, err, string(printed))
	assert.Equal(t, map[string]string{"a": "old", "a.hard": "old"}, contents(t, filepath.Dir(path)))
}

// siteSaying returns a site whose files all have a text. Half of their names have it too.
func siteSaying(text string) map[string][]byte {
	files := map[string][]byte{}
	for i := range 20 {
		files[fmt.Sprint("shared/", i)], files[fmt.Sprintf("%s/%d", text, i)] = []byte(text), []byte(text)
	}
	return files
}

func TestAFolderSurvivesASignalAtAnyMoment(t *testing.T) {
	testsize.NeedsFull(t)
	if dir := os.Getenv(childFolder); dir != "" {
		fmt.Println("begins")
		if (&Writer{}).WriteFolder(dir, testKind, siteSaying(os.Getenv(childText))) != nil {
			os.Exit(1)
		}
		os.Exit(0)
	}
	parent := t.TempDir()
	dir := filepath.Join(parent, "site")
	write := func(text string) map[string]string {
		require.NoError(t, (&Writer{}).WriteFolder(dir, testKind, siteSaying(text)))
		return contents(t, parent)
	}
	began := time.Now()
	finished := write("private")
	duration, old := time.Since(began), write("public")

	random, stopped := rand.New(rand.NewPCG(1, 2)), 0
	for i := range testsize.Seeds(12) {
		cmd, signal := child(t, dir, "private"), []syscall.Signal{syscall.SIGINT, syscall.SIGTERM, syscall.SIGHUP, syscall.SIGKILL}[i%4]
		out, err := cmd.StdoutPipe()
		require.NoError(t, err)
		require.NoError(t, cmd.Start())
		_, err = out.Read(make([]byte, 1))
		require.NoError(t, err)
		time.Sleep(time.Duration(random.Int64N(int64(duration))) * time.Duration(min(1, i/4)))
		require.NoError(t, cmd.Process.Signal(signal))
		_ = cmd.Wait()

		switch got := contents(t, parent); {
		case cmd.ProcessState.Success():
			assert.Equal(t, finished, got, signal)
		case cmd.ProcessState.Exited():
			stopped++
			assert.Equal(t, old, got, signal)
		case signal != syscall.SIGKILL: // It came before or after the writing.
			assert.True(t, maps.Equal(old, got) || maps.Equal(finished, got), signal)
		}
		if !assert.Equal(t, old, write("public"), "the next command cleans up after %s", signal) {
			break
		}
	}
	t.Log(stopped, "commands were stopped while they wrote")
}
