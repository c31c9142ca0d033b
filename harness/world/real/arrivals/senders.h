/* Who has sent a request that has no number? The bytes with which it begins may tell. */
#ifndef BASCULE_WORLD_REAL_ARRIVALS_SENDERS_H
#define BASCULE_WORLD_REAL_ARRIVALS_SENDERS_H

#include "scenario/scenario.h"

#include <stddef.h>

bool arrivals_is_our_question(const char *bytes, size_t size);
/* "GET /items HTTP/1.1", up to what is replaced by a number. The prefix of the node and that of
   `direct` may stand before the path. */
bool arrivals_is_like_traffic(const struct scenario *scenario, const char *prefix,
                              const char *bytes, size_t size);
bool arrivals_is_health_check(const struct scenario *scenario, const char *prefix,
                              const char *bytes, size_t size);
/* Are these only alerts of TLS, or the part of a handshake that is sent also if it fails? */
bool arrivals_is_tls_overhead(const unsigned char *bytes, size_t size);

#endif
