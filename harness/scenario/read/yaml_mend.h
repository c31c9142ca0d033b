/* What keyboards and word processors put into YAML where plain characters are meant: no-break
   spaces, curly quotes, a dash that became long, and '>' before a number. For files that cannot be
   read as they are: there these may have been meant so. */
#ifndef BASCULE_SCENARIO_READ_YAML_MEND_H
#define BASCULE_SCENARIO_READ_YAML_MEND_H

#include "base/arena.h"

#include <stddef.h>

/* What stands for a '>' that YAML would take for the beginning of a block of text: a character that
   nobody types (for private use). The tree has the '>' again. */
#define YAML_MEND_GREATER "\uE03E"

/* A copy in which each such character is replaced by exactly one, so that places stay the same.
   Quoted text, blocks of text and comments are left alone. nullptr if there is nothing to mend.
   bytes must be UTF-8. */
const char *yaml_mend(struct arena *arena, const char *bytes, size_t length, size_t *ret_length);

#endif
