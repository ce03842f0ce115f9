package wording

import "regexp"

const jsonValue = `": ?("(\\.|[^"\\])+"|\[[^\]]*\]|true|false|-?[0-9.]+)`

// These match the JSON fields in a client history that describe a request and its outcome.
var (
	requestField = regexp.MustCompile(`"(node|what|key|val)` + jsonValue + `|"op": ?"(get|put|create|delete)"`)
	outcomeField = regexp.MustCompile(`"(result|error|err)` + jsonValue)
	successField = regexp.MustCompile(`"ok` + jsonValue)
)

// OperationFields returns the ranges of the fields in a client's JSON line that name the request, and the range of its
// outcome. The latter is nil if the line has none.
func OperationFields(line string) (request [][]int, outcome []int) {
	const mostRequestFields = 3
	outcome = outcomeField.FindStringIndex(line)
	if outcome == nil {
		outcome = successField.FindStringIndex(line)
	}
	return requestField.FindAllStringIndex(line, mostRequestFields), outcome
}
