// Package kudutest checks the Kudu engine against the behaviour of the real system. It has only tests.
//
// Each scene in testdata restates one of Apache Kudu's own tests, which its line "source" names. Its notes say where it was
// adapted. To add a case, add a file: every variant must run as documented, with no warning and no refused command.
// A scene in testdata/differences states what Kudu does and the model cannot, and has a test that expects it to fail.
package kudutest
