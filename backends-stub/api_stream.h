/* What a caller asks of a stream of events: reads it, and says why it is refused. */
#ifndef BASCULE_STUB_API_STREAM_H
#define BASCULE_STUB_API_STREAM_H

#include "backends-stub/rules/api_routes.h"
#include "base/nanos.h"

#include <stdint.h>

#define API_INTERVAL_USUAL NANOS_PER_S
#define API_INTERVAL_MIN   NANOS_PER_MS
#define API_INTERVAL_MAX   NANOS_PER_HOUR

/* The texts as they came. nullptr: the caller did not say. */
struct api_wish {
    const char *interval;
    const char *last_event;
    /* Of a WebSocket's opening. */
    const char *upgrade;
    const char *connection;
    const char *key;
    const char *version;
};

/* Reads the interval. Returns false if it is no duration between the limits. */
bool api_wish_interval(const struct api_wish *wish, nanos *ret);
/* Returns the event after which to go on, or UINT64_MAX if the caller named none. */
uint64_t api_wish_last_event(const struct api_wish *wish);

/* Returns 0, or the status that turns the request away, with *ret_why. */
unsigned api_wish_refused(const struct api_wish *wish, enum api_form form, enum http_method method,
                          const char **ret_why);

#endif
