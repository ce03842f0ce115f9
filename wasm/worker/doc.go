// Command worker is the page's reader of logs. It is a program of its own, so that only those who open logs download it.
package main
