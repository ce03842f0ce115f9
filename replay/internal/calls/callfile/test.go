package callfile

import (
	"encoding/json"
	"fmt"
	"slices"
)

// TestVersion is the version of a header's field "test".
const TestVersion = 1

// Test says how the test that made the calls ended.
type Test struct {
	Version int        `json:"version"`
	Name    string     `json:"name"`
	Result  TestResult `json:"result"`
	// Message says why the test failed. Warnings are complaints that did not make it fail. Both are in the tester's
	// words.
	Message  string   `json:"message,omitempty"`
	Warnings []string `json:"warnings,omitempty"`
	// EndedUS is when the test ended, by the same clock as the calls. Servers that hang make no calls, so only this
	// field shows how long they hung.
	EndedUS int64 `json:"ended_us,omitempty"`
}

// TestResult is the way in which a test ended.
type TestResult string

// The results that a test can have.
const (
	Passed      TestResult = "passed"
	Failed      TestResult = "failed"
	Hung        TestResult = "hung"
	Interrupted TestResult = "interrupted"
)

// Is reports whether the test has one of the given results. It returns false for a nil test.
func (t *Test) Is(results ...TestResult) bool { return t != nil && slices.Contains(results, t.Result) }

func readTest(text json.RawMessage) (*Test, error) {
	if isNull(text) {
		return nil, nil
	}
	t := &Test{}
	switch err := json.Unmarshal(text, t); {
	case err != nil:
		return nil, fmt.Errorf(`test: expected an object such as {"version":1,"name":"TestA","result":"failed"}, found %s`,
			shortened(text))
	case t.Version != TestVersion:
		return nil, fmt.Errorf("test: expected version %d, found %d", TestVersion, t.Version)
	case !t.Is(Passed, Failed, Hung, Interrupted):
		return nil, fmt.Errorf("test: expected the result passed, failed, hung or interrupted, found %s",
			shortened([]byte(t.Result)))
	case t.EndedUS > maxMicroseconds || t.EndedUS < -maxMicroseconds:
		return nil, fmt.Errorf("test: ended_us: expected microseconds, found %d", t.EndedUS)
	}
	return t, nil
}
