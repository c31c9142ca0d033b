#include "core/measure/cache_keys.h"

#include "base/text.h"

#include <string.h>

/* Does the name of that header say that it tells who asks, or at which site? */
static bool tells_who_asks(const char *name)
{
    static const char *const words[] = {"auth",    "cookie", "host",  "api-key", "apikey",
                                        "session", "tenant", "token", "user-id"};
    char lower[64] = {};

    for (size_t i = 0; name[i] != '\0' && i + 1 < sizeof lower; i++) {
        lower[i] = (char)(name[i] >= 'A' && name[i] <= 'Z' ? name[i] - 'A' + 'a' : name[i]);
    }
    for (size_t i = 0; i < sizeof words / sizeof words[0]; i++) {
        if (strstr(lower, words[i]) != nullptr) {
            return true;
        }
    }
    return false;
}

static bool has_headers_of(const struct traffic_request *one, const struct traffic_request *other,
                           enum cache_keying keying)
{
    for (size_t i = 0; i < other->header_count; i++) {
        const struct http_header *header = &other->headers[i];
        if ((keying == KEYED_BY_ALL || tells_who_asks(header->name)) &&
            !text_equal(scenario_header(one, header->name), scenario_header(other, header->name))) {
            return false;
        }
    }
    return true;
}

/* A cache may keep the answer to a write for those who read. */
static bool ask_alike(const struct traffic_request *one, const struct traffic_request *other,
                      enum cache_keying keying)
{
    if (keying == KEYED_WITHOUT_QUERY) {
        const size_t length = strcspn(one->path, "?");
        return strcspn(other->path, "?") == length && strncmp(one->path, other->path, length) == 0;
    }
    return text_equal(one->path, other->path) &&
           (keying == KEYED_BY_PATH ||
            ((one->method != other->method || text_equal(one->body, other->body)) &&
             has_headers_of(one, other, keying) && has_headers_of(other, one, keying)));
}

/* A read is like two writes that are not like each other, so all that have the key are asked. */
static bool may_share_key(const struct traffic_request *entries, const size_t *keys, size_t entry,
                          enum cache_keying keying)
{
    for (size_t i = keys[entry]; i < entry; i++) {
        if ((i == keys[entry] || keys[i] == keys[entry]) &&
            !ask_alike(&entries[i], &entries[entry], keying)) {
            return false;
        }
    }
    return true;
}

const size_t *measure_cache_keys(const struct measure_state *m, enum cache_keying keying)
{
    const struct traffic *traffic = &m->scenario->traffic;
    size_t *keys = ARENA_ARRAY(m->scratch, size_t, traffic->request_count + 1);

    for (size_t i = 0; i < traffic->request_count; i++) {
        while (!may_share_key(traffic->requests, keys, i, keying)) {
            keys[i]++;
        }
    }
    return keys;
}
