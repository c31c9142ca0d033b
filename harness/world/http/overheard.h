/* What the first bytes of an answer tell somebody who only sees them pass. */
#ifndef BASCULE_WORLD_HTTP_OVERHEARD_H
#define BASCULE_WORLD_HTTP_OVERHEARD_H

#include "core/journal/journal.h"

#include <stddef.h>

/* Of a body that is compressed only the type is known, and nothing before the whole head. */
struct overheard_body overheard_read_body(const char *bytes, size_t size);
/* Are these bytes a head alone, which promises a body of two bytes or more, by a length or by
   chunks? TCP counts the end of a connection like one byte. */
bool overheard_is_bare_head(const char *bytes, size_t size);

#endif
