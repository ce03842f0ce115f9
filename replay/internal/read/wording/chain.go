package wording

import (
	"slices"
	"strings"
)

// Each layer that passes an error on writes its own words and a colon in front of it, or puts it in parentheses behind them. What
// went wrong therefore stands at the end.

// ChainEnd returns the innermost error of a message, with as many links before it as make it a phrase.
func ChainEnd(message string) string {
	const phrase = 3 // words
	message = innermost(strings.TrimSpace(message))
	for rest := message; ; {
		colon := strings.LastIndex(rest, ": ")
		if colon < 0 {
			return message
		}
		if end := message[colon+len(": "):]; hasWords(end, phrase) && strings.Count(end, "(") == strings.Count(end, ")") {
			return end
		}
		rest = rest[:colon]
	}
}

// innermost returns the error in the parentheses behind a failure, or else the message. A short remark such as (error 111) is no error.
func innermost(message string) string {
	const remark = 3 // words, at most
	if !strings.HasSuffix(message, ")") {
		return message
	}
	for i, depth := len(message)-1, 0; i >= 0; i-- {
		switch message[i] {
		case ')':
			depth++
		case '(':
			depth--
		}
		if inner := message[min(i+1, len(message)-1) : len(message)-1]; depth == 0 {
			if hasWords(inner, remark+1) && Failure(message[:i]) {
				return strings.TrimSpace(inner)
			}
			break
		}
	}
	return message
}

func hasWords(s string, least int) bool {
	for range strings.FieldsSeq(s) {
		if least--; least == 0 {
			return true
		}
	}
	return false
}

// symptoms are what sockets and timers say of any peer that is gone, stands still or is cut off, in small letters.
var symptoms = []string{"refused", "reset by peer", "broken pipe", "eof", "i/o timeout", "timed out", "timeout exceeded", "deadline exceeded",
	"no route to host", "unreachable", "host is down", "not connected", "closed", "canceled", "cancelled", "aborted", "shut down", "shutting down", "stopped",
	"failed to find local node"} // so says a member of etcd while it stops

// Symptom reports whether an error only says that a peer did not answer, and not why.
func Symptom(message string) bool { return saysAny(message, symptoms) }

var failures = []string{"fail", "error", "exception", "cannot", "can't", "could not", "couldn't", "unable", "timed out", "timeout", "refused", "rejected",
	"denied", "invalid", "mismatch", "exceeded"}

// Failure reports whether a message says that something failed. Many warnings only advise.
func Failure(message string) bool { return saysAny(message, failures) }

func saysAny(message string, phrases []string) bool {
	lower := strings.ToLower(message)
	return slices.ContainsFunc(phrases, func(words string) bool { return strings.Contains(lower, words) })
}
