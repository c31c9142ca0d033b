#include "world/http/overheard.h"

#include "base/status_line.h"
#include "base/text.h"
#include "file/sha256.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

static struct overheard_body body_of(const char *bytes, size_t size, bool may_go_on)
{
    return size == 0 ? (struct overheard_body){.length = 0}
                     : (struct overheard_body){.hash = sha256_head(bytes, size),
                                               .length = (uint32_t)size,
                                               .may_go_on = may_go_on};
}

/* A NUL stands at `end`. */
static struct overheard_body read_first_chunk(const char *at, const char *end)
{
    char *line_end = nullptr;
    unsigned long long length = strtoull(at, &line_end, 16);

    if (!text_has_prefix(line_end, "\r\n") || length > (size_t)(end - line_end - 2)) {
        return (struct overheard_body){.length = 0};
    }
    const char *chunk = line_end + 2;
    return body_of(chunk, length, !text_has_prefix(chunk + length, "\r\n0\r\n"));
}

/* A NUL stands behind the head, and behind the bytes of the body that were seen. */
static struct overheard_body read_behind_head(const char *head, const char *body, size_t seen)
{
    static const char name[] = "\nContent-Length:";
    const char *told = strcasestr(head, name);

    if (strcasestr(head, "\nContent-Encoding:") != nullptr) {
        return (struct overheard_body){.length = 0};
    }
    if (strcasestr(head, "\nTransfer-Encoding:") != nullptr) {
        return read_first_chunk(body, body + seen);
    }
    if (told == nullptr) {
        struct overheard_body beginning = body_of(body, seen, true);
        beginning.is_open_ended = true;
        return beginning;
    }
    unsigned long long length = strtoull(told + sizeof name - 1, nullptr, 10);
    return length <= seen
               ? body_of(body, length, false)
               : (struct overheard_body){.length = length < UINT32_MAX ? (uint32_t)length : 0};
}

struct overheard_body overheard_read_body(const char *bytes, size_t size)
{
    static const char name[] = "\nContent-Type:";
    char head[ANSWER_START_MAX + 1];

    size = size < ANSWER_START_MAX ? size : ANSWER_START_MAX;
    memcpy(head, bytes, size);
    head[size] = '\0';

    char *head_end = strstr(head, "\r\n\r\n");
    if (head_end == nullptr) {
        return (struct overheard_body){.length = 0};
    }
    *head_end = '\0';
    const char *body = head_end + 4;
    size_t seen = size - (size_t)(body - head);
    const char *type = strcasestr(head, name);
    struct overheard_body found = read_behind_head(head, body, seen);

    if (type != nullptr) {
        type += sizeof name - 1;
        found.is_html =
            strncasecmp(type + strspn(type, " \t"), MEDIA_TYPE_HTML, strlen(MEDIA_TYPE_HTML)) == 0;
    }
    return found;
}

bool overheard_is_bare_head(const char *bytes, size_t size)
{
    const char *blank = memmem(bytes, size, "\r\n\r\n", 4);

    if (blank == nullptr || blank + 4 != bytes + size || size > ANSWER_START_MAX) {
        return false;
    }
    char head[ANSWER_START_MAX + 1];
    memcpy(head, bytes, size);
    head[size] = '\0';

    return strcasestr(head, "\nTransfer-Encoding:") != nullptr ||
           overheard_read_body(bytes, size).length > 1;
}
