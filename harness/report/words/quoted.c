/* An apostrophe within a word ends no quotation. */
#include "report/words/quoted.h"

#include <ctype.h>
#include <string.h>

size_t quoted_length(const char *at)
{
    const char *end = *at == '\'' ? strchr(at + 1, '\'') : nullptr;

    while (end != nullptr && end - at < QUOTED_MAX && isalnum((unsigned char)end[1])) {
        end = strchr(end + 1, '\'');
    }
    return end == nullptr || end - at >= QUOTED_MAX ? 0 : (size_t)(end + 1 - at);
}
