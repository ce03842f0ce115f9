// Package unittest has only tests, of the packages below internal that have few. Each file is named after the package that
// it tests. They share one program, because linking one for each package takes longer than running all their tests.
package unittest
