package prose

import "strings"

// Words counts the words of some texts.
func Words(texts ...string) int { return len(strings.Fields(strings.Join(texts, " "))) }

// Minutes estimates how long it takes to read some words at 150 a minute, and to look at each of some pictures for a
// quarter of a minute. The result is at least 1.
func Minutes(words, pictures int) int {
	const wordsPerMinute, wordsPerPicture = 150, 38
	return max(1, (words+pictures*wordsPerPicture+wordsPerMinute/2)/wordsPerMinute)
}
