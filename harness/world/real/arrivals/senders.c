#include "world/real/arrivals/senders.h"

#include "world/http/client.h"

#include <string.h>

bool arrivals_is_our_question(const char *bytes, size_t size)
{
    static const char ours[] = "\n" HTTP_CLIENT_MARK ":";

    return memmem(bytes, size, ours, sizeof ours - 1) != nullptr;
}

/* Returns the place behind that text, if more bytes follow it from `at` on; else `at`. */
static size_t skip(const char *bytes, size_t size, size_t at, const char *text, size_t length)
{
    return size > at + length && memcmp(bytes + at, text, length) == 0 ? at + length : at;
}

bool arrivals_is_like_traffic(const struct scenario *scenario, const char *prefix,
                              const char *bytes, size_t size)
{
    const char *sent = scenario_direct_prefix(scenario);

    for (size_t i = 0; i < scenario->traffic.request_count; i++) {
        const struct traffic_request *request = &scenario->traffic.requests[i];
        const char *method = http_method_word(request->method);
        size_t head = skip(bytes, size, 0, method, strlen(method));
        if (head == 0 || bytes[head] != ' ') {
            continue;
        }
        size_t path = strcspn(request->path, "$");
        size_t begin = skip(bytes, size, head + 1, prefix, strlen(prefix));
        size_t later = skip(bytes, size, begin, sent, strlen(sent));
        if (skip(bytes, size, begin, request->path, path) > begin ||
            skip(bytes, size, later, request->path, path) > later) {
            return true;
        }
    }
    return false;
}

bool arrivals_is_health_check(const struct scenario *scenario, const char *prefix,
                              const char *bytes, size_t size)
{
    const char *path = scenario->client.health_check.path;
    size_t begin = skip(bytes, size, strlen("GET "), prefix, strlen(prefix));
    size_t end = path == nullptr ? begin : skip(bytes, size, begin, path, strlen(path));

    return end > begin && bytes[end] == ' ';
}

enum {
    TLS_CHANGE_CIPHER_SPEC = 20,
    TLS_HANDSHAKE = 22, /* Alerts lie between the two. */
    TLS_APPLICATION_DATA = 23,
    TLS_MAJOR_VERSION = 3,
    TLS_RECORD_HEAD = 5,
    TLS_HIDDEN_ALERT = 19, /* TLS 1.3 hides the type of a record, so there its length tells. */
};

/* A proxy sends close_notify when it drops an idle connection, and greets a node whose certificate
   it refuses as often as one that serves. */
bool arrivals_is_tls_overhead(const unsigned char *bytes, size_t size)
{
    size_t next = 0;

    while (next + TLS_RECORD_HEAD < size) {
        const unsigned char *record = bytes + next;
        size_t length = (size_t)record[3] << 8 | record[4];
        bool is_overhead = record[0] == TLS_APPLICATION_DATA
                               ? length == TLS_HIDDEN_ALERT
                               : record[0] >= TLS_CHANGE_CIPHER_SPEC && record[0] <= TLS_HANDSHAKE;
        if (!is_overhead || record[1] != TLS_MAJOR_VERSION) {
            return false;
        }
        next += TLS_RECORD_HEAD + length;
    }
    return next == size;
}
