#include "world/real/arrivals/senders.h"

#include "world/http/client.h"

#include <string.h>

bool arrivals_is_our_question(const char *bytes, size_t size)
{
    static const char ours[] = "\n" HTTP_CLIENT_MARK ":";

    return memmem(bytes, size, ours, sizeof ours - 1) != NULL;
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
    size_t end = path == NULL ? begin : skip(bytes, size, begin, path, strlen(path));

    return end > begin && bytes[end] == ' ';
}
