package callfile

import (
	"encoding/json"
	"fmt"
	"slices"
)

// TestVersion is the version of a header's field "test".
const TestVersion = 1

// Test is how the test ended during which the calls were made.
type Test struct {
	Version int        `json:"version"`
	Name    string     `json:"name"`
	Result  TestResult `json:"result"`
	// Message is why it failed, and Warnings is what it objected to without failing. Both are in the tester's words.
	Message  string   `json:"message,omitempty"`
	Warnings []string `json:"warnings,omitempty"`
	// EndedUS is by the clock of the calls. Servers that hang make no call, so only this tells for how long they hung.
	EndedUS int64 `json:"ended_us,omitempty"`
}

// TestResult is the way in which a test ended.
type TestResult string

// The results.
const (
	Passed      TestResult = "passed"
	Failed      TestResult = "failed"
	Hung        TestResult = "hung"
	Interrupted TestResult = "interrupted"
)

// Is reports whether there is a test, and it has one of some results.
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
		return nil, fmt.Errorf("test: expected the result passed, failed, hung or interrupted, found %s", shortened([]byte(t.Result)))
	case t.EndedUS > latest || t.EndedUS < -latest:
		return nil, fmt.Errorf("test: ended_us: expected microseconds, found %d", t.EndedUS)
	}
	return t, nil
}
