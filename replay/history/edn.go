package history

import "strings"

// elements cuts EDN, the notation of Jepsen's histories, into its values, and reports whether all brackets and quotes close. What
// is inside of a value is not looked at.
func elements(s string) (all []string, whole bool) {
	depth, start, quoted := 0, -1, false
	for i := 0; i < len(s); i++ {
		c := s[i]
		blank := !quoted && depth == 0 && strings.IndexByte(" \t\r\n,", c) >= 0
		if blank && start >= 0 {
			all, start = append(all, s[start:i]), -1
		} else if !blank && start < 0 {
			start = i
		}
		switch {
		case c == '\\':
			i++
		case c == '"':
			quoted = !quoted
		case quoted:
		case c == '[' || c == '{' || c == '(':
			depth++
		case c == ']' || c == '}' || c == ')':
			depth--
		}
	}
	if start >= 0 {
		all = append(all, s[start:])
	}
	return all, depth == 0 && !quoted
}

// pair returns the two values of a vector.
func pair(value string) (first, second string, ok bool) {
	if len(value) < 2 || value[0] != '[' {
		return "", "", false
	}
	all, whole := elements(value[1 : len(value)-1])
	if !whole || len(all) != 2 {
		return "", "", false
	}
	return all[0], all[1], true
}

// ednMap returns the entries of the map that a line holds. It may be tagged, and be the first or the last one of a vector.
func ednMap(line string) (entries map[string]string, ok bool) {
	from, to := strings.IndexByte(line, '{'), strings.LastIndexByte(line, '}')
	if from < 0 || to < from {
		return nil, false
	}
	if before := strings.TrimLeft(line[:from], " \t[("); before != "" && before[0] != '#' {
		return nil, false
	}
	all, whole := elements(line[from+1 : to])
	entries = map[string]string{}
	for i := 0; i+1 < len(all); i += 2 {
		if entries[all[i]] = all[i+1]; all[i+1][0] == '#' && all[i+1][len(all[i+1])-1] != '}' && i+2 < len(all) { // a tag and its value
			i++
		}
	}
	return entries, whole
}
