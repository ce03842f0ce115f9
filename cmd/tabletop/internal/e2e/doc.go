// Package e2e tests the compiled command, and its page in Chromium. It has only tests.
package e2e
