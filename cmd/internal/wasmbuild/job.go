package wasmbuild

import (
	"context"
	"io"
	"sync"

	"tabletop/cmd/internal/progress"
)

// These are the two programs that run in the browser. The page fetches the worker only when it needs it.
const (
	MainFile   = "main.wasm"
	WorkerFile = "worker.wasm"
)

// Job is a build that may still be running. Each program is available as soon as it is compiled.
type Job struct {
	Runtime []byte // The text of wasm_exec.js.

	printTo io.Writer // Nil for a build from the cache.
	cancel  context.CancelFunc
	ended   chan struct{}
	ready   map[string]chan struct{} // The channel of a file is closed once programs has that file.

	mu       sync.Mutex
	programs map[string][]byte // The gzipped programs, by file name.
	percent  int
	err      error
}

// Status is the progress of a job.
type Status struct {
	Missing []string // The parts that are not ready, in the order in which they are built.
	Percent int      // The progress towards the first of them.
	Err     error
}

func newJob(runtime []byte) *Job {
	return &Job{
		Runtime:  runtime,
		cancel:   func() {},
		ended:    make(chan struct{}),
		ready:    map[string]chan struct{}{MainFile: make(chan struct{}), WorkerFile: make(chan struct{})},
		programs: map[string][]byte{},
	}
}

// finishedJob returns the job of a build that was in the cache.
func finishedJob(p Programs) *Job {
	j := newJob(p.Runtime)
	j.publish(MainFile, p.Main)
	j.publish(WorkerFile, p.Worker)
	j.end(nil)
	return j
}

// Status returns the job's current progress.
func (j *Job) Status() Status {
	j.mu.Lock()
	defer j.mu.Unlock()
	s := Status{Percent: j.percent, Err: j.err}
	for _, file := range []string{MainFile, WorkerFile} {
		if _, isReady := j.programs[file]; !isReady {
			s.Missing = append(s.Missing, file)
		}
	}
	return s
}

// Phase says what the job is doing.
func (j *Job) Phase() progress.Phase {
	switch s := j.Status(); {
	case len(s.Missing) == 0:
		return progress.Phase{Doing: "logs can be read, now saving for the next start"}
	case s.Missing[0] == WorkerFile:
		return progress.Phase{Doing: "lessons run, now compiling the reader of logs", Percent: s.Percent}
	default:
		return progress.Phase{Doing: "compiling the simulator", Percent: s.Percent}
	}
}

// Ended is closed when the job has ended.
func (j *Job) Ended() <-chan struct{} { return j.ended }

// Err returns why the job has failed, or nil.
func (j *Job) Err() error { return j.Status().Err }

// Program waits for [MainFile] or [WorkerFile], and returns it gzipped.
func (j *Job) Program(ctx context.Context, file string) ([]byte, error) {
	select {
	case <-j.ready[file]:
	case <-j.ended:
	case <-ctx.Done():
		return nil, ctx.Err()
	}
	j.mu.Lock()
	defer j.mu.Unlock()
	program, ok := j.programs[file]
	if !ok {
		return nil, j.err
	}
	return program, nil
}

// Wait waits until the job has ended and left its result in the cache. Meanwhile it reports the job's progress.
func (j *Job) Wait() (Programs, error) {
	if j.printTo != nil {
		progress.Print(j.printTo, "the page", j)
	}
	<-j.ended
	return Programs{Main: j.programs[MainFile], Worker: j.programs[WorkerFile], Runtime: j.Runtime}, j.err
}

// Stop cancels the job, and waits until it has removed its temporary files.
func (j *Job) Stop() {
	j.cancel()
	<-j.ended
}

// publish makes a program available. A later call replaces it with a better compressed copy.
func (j *Job) publish(file string, packed []byte) {
	j.mu.Lock()
	defer j.mu.Unlock()
	_, offered := j.programs[file]
	j.programs[file] = packed
	if !offered {
		close(j.ready[file])
		j.percent = 0
	}
}

func (j *Job) advance(percent int) {
	j.mu.Lock()
	defer j.mu.Unlock()
	j.percent = percent
}

func (j *Job) end(err error) {
	j.mu.Lock()
	defer j.mu.Unlock()
	j.err = err
	close(j.ended)
}
