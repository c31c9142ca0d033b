/* One socket of a relayed connection: how it is watched, asked and closed. */
#ifndef BASCULE_PROXY_END_H
#define BASCULE_PROXY_END_H

#include "ipc/loop.h"

struct end {
    struct loop_watch watch; /* fd -1: closed */
    bool deaf;               /* an error or hang-up was heard, and would be heard again and again */
};

/* Makes the close that follows a reset; what the peer has not read is lost. */
void end_make_abrupt(const struct end *end);
/* Resets the peer now. The socket is closed later, since that takes as long again. */
void end_dissolve(const struct end *end);
void end_close(struct end *end, struct loop *loop); /* accepts a closed one */

int end_error(
    const struct end *end); /* errno of what became of it, 0: nothing; asking forgets it */

#endif
