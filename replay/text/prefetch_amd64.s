#include "textflag.h"

// About six lines of a Kudu master.
#define AHEAD 2048

// func prefetch(line []byte)
TEXT ·prefetch(SB), NOSPLIT, $0-24
	MOVQ line_base+0(FP), AX
	MOVQ line_len+8(FP), BX

	// Four cache lines at a time: most lines of a log then take one round, and the branch is foreseen.
round:
	PREFETCHT0 (AHEAD+0)(AX)
	PREFETCHT0 (AHEAD+64)(AX)
	PREFETCHT0 (AHEAD+128)(AX)
	PREFETCHT0 (AHEAD+192)(AX)
	ADDQ       $256, AX
	SUBQ       $256, BX
	JG         round
	RET
