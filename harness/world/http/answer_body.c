#include "world/http/answer_body.h"

#include "base/check.h"
#include "base/text.h"
#include "world/http/json_field.h"

#include <stdlib.h>
#include <string.h>

enum {
    GUARD_BYTES_MAX = 16,
    SNIFFED_BYTES = 64, /* fewer than 1 in 1,000 compressed bodies have no control byte in these */
    FIRST_BYTES = 4096,
    LASTING_BYTES = 64 * 1024, /* room that stays for the next answer */
};

void answer_body_begin(struct answer_body *body, const struct right_answer *right)
{
    bool is_asked_for = right != nullptr && scenario_right_reads_body(right);

    body->right = is_asked_for ? right : nullptr;
    body->length = 0;
    body->sign_count = 0;
    body->ends_as_asked = false;
    body->is_binary = false;
    body->syntax = (struct json_syntax){.open = 0};
}

static void keep(struct answer_body *body, const char *bytes, size_t length)
{
    size_t needed = (size_t)body->length + length;

    if (needed > body->kept_max) {
        size_t room = body->kept_max == 0 ? FIRST_BYTES : body->kept_max;
        while (room < needed) {
            room *= 2;
        }
        body->kept = realloc(body->kept, room);
        CHECK_MEMORY(body->kept != nullptr);
        body->kept_max = room;
    }
    memcpy(body->kept + body->length, bytes, length);
}

/* The first bytes are read one by one, since those of a guard are no signs. */
static void read_syntax(struct answer_body *body, const char *bytes, size_t length)
{
    size_t i = 0;

    for (;
         i < length && (body->sign_count < ANSWER_BODY_SIGNS || body->length + i < GUARD_BYTES_MAX);
         i++) {
        json_syntax_add(&body->syntax, bytes + i, 1);
        if (json_syntax_is_behind_guard(&body->syntax)) {
            body->sign_count = 0;
        } else if (body->sign_count < ANSWER_BODY_SIGNS && !text_is_json_blank(bytes[i])) {
            body->signs[body->sign_count++] = bytes[i];
        }
    }
    if (i < length) {
        json_syntax_add(&body->syntax, bytes + i, length - i);
    }
}

/* Text has no control bytes but blanks, and the escape of a terminal. */
static void sniff(struct answer_body *body, const char *bytes, size_t length)
{
    for (size_t i = 0; i < length && body->length + i < SNIFFED_BYTES; i++) {
        const unsigned char byte = (unsigned char)bytes[i];
        body->is_binary |= byte < '\t' || (byte > '\r' && byte < ' ' && byte != '\033');
    }
}

void answer_body_add(struct answer_body *body, const char *bytes, size_t length)
{
    if ((body->right != nullptr || body->field != nullptr) &&
        body->length + length <= ANSWER_BODY_KEPT_MAX) {
        keep(body, bytes, length);
    }
    read_syntax(body, bytes, length);
    sniff(body, bytes, length);
    body->length += length;
}

bool answer_body_is_hollow(const struct answer_body *body)
{
    return text_is_hollow(body->signs, body->sign_count);
}

bool answer_body_is_unclosed(const struct answer_body *body, uint16_t status,
                             const char *media_type)
{
    return json_syntax_is_unclosed(&body->syntax) && json_is_claimed(status, media_type);
}

bool answer_body_shows_end(const struct answer_body *body, uint16_t status, const char *media_type)
{
    bool is_one_value = json_is_claimed(status, media_type) && !json_allows_several(media_type);
    /* Half of a number, or of a text that is only called JSON, looks as whole as all of it. */
    bool was_opened = body->sign_count > 0 &&
                      (body->signs[0] == '{' || body->signs[0] == '[' || body->signs[0] == '"');

    return body->ends_as_asked ||
           (is_one_value && was_opened && !json_syntax_is_unclosed(&body->syntax));
}

static bool is_text(const char *media_type)
{
    return media_type != nullptr &&
           (strncmp(media_type, "text/", strlen("text/")) == 0 ||
            strstr(media_type, "/xml") != nullptr || strstr(media_type, "+xml") != nullptr ||
            strstr(media_type, "javascript") != nullptr ||
            strstr(media_type, "ecmascript") != nullptr);
}

void answer_body_tell_mistakes(const struct answer_body *body, uint16_t status,
                               struct answer_facts *facts)
{
    if (json_is_claimed(status, facts->media_type)) {
        facts->flaws = json_syntax_flaws(&body->syntax, json_allows_several(facts->media_type)) %
                       (1U << JSON_FLAWS);
    } else if (body->is_binary && is_text(facts->media_type)) {
        facts->flaws = 1U << JSON_GARBLED;
    }
}

static bool find_text(struct answer_body *body, const char *text)
{
    const char *found = memmem(body->kept, (size_t)body->length, text, strlen(text));
    const char *end = body->kept + body->length;

    while (end > body->kept && text_is_json_blank(end[-1])) {
        end--;
    }
    body->ends_as_asked = found != nullptr && found + strlen(text) >= end;
    return found != nullptr;
}

static bool has_field(const struct answer_body *body, const char *path)
{
    bool holds = false;

    (void)json_field(nullptr, body->kept, (size_t)body->length, path, &holds);
    return holds;
}

enum body_judgement answer_body_judge(struct answer_body *body)
{
    const struct right_answer *right = body->right;
    enum body_judgement judgement = BODY_UNJUDGED;

    if (right != nullptr && body->length <= ANSWER_BODY_KEPT_MAX) {
        bool is_right = body->length > 0 &&
                        (right->has == nullptr || find_text(body, right->has)) &&
                        (right->field == nullptr || has_field(body, right->field));
        judgement = is_right ? BODY_RIGHT : BODY_WRONG;
    }
    if (body->kept_max > LASTING_BYTES) {
        answer_body_done(body);
    }
    return judgement;
}

void answer_body_done(struct answer_body *body)
{
    free(body->kept);
    body->kept = nullptr;
    body->kept_max = 0;
}
