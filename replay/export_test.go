package replay

// ReadWith is Read with some of the analyzers.
var ReadWith = read
