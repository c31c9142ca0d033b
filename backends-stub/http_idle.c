/* Connections that no request is on: in the order in which they came to rest, so that the first is
   the first to be closed. */
#include "backends-stub/http_parts.h"

#include "backends-stub/clock.h"
#include "base/check.h"

#include <sys/socket.h>

void connection_rests(struct http *http, struct connection *connection)
{
    CHECK(!connection->is_idle);
    connection->is_idle = true;
    connection->idle_since = clock_now();
    connection->next = nullptr;
    connection->previous = http->idle_last;
    *(http->idle_last == nullptr ? &http->idle : &http->idle_last->next) = connection;
    http->idle_last = connection;
}

void connection_works(struct http *http, struct connection *connection)
{
    if (!connection->is_idle) {
        return;
    }
    connection->is_idle = false;
    *(connection->previous == nullptr ? &http->idle : &connection->previous->next) =
        connection->next;
    *(connection->next == nullptr ? &http->idle_last : &connection->next->previous) =
        connection->previous;
}

static nanos end_of(const struct http *http, const struct connection *connection)
{
    return nanos_add(connection->idle_since, http->node->settings.idle_close);
}

/* The library reads the end behind all that has come, and closes the connection then. */
void connections_expire(struct http *http, nanos now)
{
    for (struct connection *at = http->idle; at != nullptr && end_of(http, at) <= now;
         at = at->next) {
        if (!at->is_closing) {
            (void)shutdown(at->fd, SHUT_RD);
            at->is_closing = true;
        }
    }
}

nanos connections_deadline(const struct http *http)
{
    const struct connection *at = http->idle;
    while (at != nullptr && at->is_closing) {
        at = at->next;
    }
    return at == nullptr ? NANOS_NEVER : end_of(http, at);
}
