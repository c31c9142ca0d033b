/* How a scenario ended, in the word that people read. Programs read the verdict; people want to
   know besides whether anything was judged, and whether a client from the command line could show
   what was asked. */
#ifndef BASCULE_REPORT_WORDS_TOLD_H
#define BASCULE_REPORT_WORDS_TOLD_H

#include "core/verdict/verdict.h"

#include <stddef.h>
#include <stdio.h>

enum told_verdict {
    TOLD_PASSED,
    TOLD_MEASURED, /* it passed, for nothing was expected */
    TOLD_FAILED,
    TOLD_KNOWN,
    TOLD_INCONCLUSIVE,
    TOLD_NOT_SHOWN, /* skipped, since the client does not tell what was asked */
    TOLD_SKIPPED,
    TOLDS
};

/* expects: anything at all, or it announces how it ends. */
enum told_verdict told_of(enum verdict verdict, bool expects, bool not_shown);

const char *told_word(enum told_verdict told);

/* "3 passed, 1 failed"; of a client from the command line (visitor) "3 kept, 1 broken". */
void told_totals(FILE *out, const size_t counts[static TOLDS], bool visitor);

#endif
