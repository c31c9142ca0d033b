/* What an answer tells beside its status: by its headers, and by what answer_body saw. */
#include "base/check.h"
#include "world/http/client_attempt.h"
#include "world/http/codings.h"

#include <curl/curl.h>
#include <stdlib.h>
#include <string.h>

/* nullptr: there is none. Good until the next call. */
static const char *header(const struct http_client_attempt *attempt, const char *name)
{
    struct curl_header *found = nullptr;
    return curl_easy_header(attempt->easy, name, 0, CURLH_HEADER, -1, &found) == CURLHE_OK
               ? found->value
               : nullptr;
}

/* RFC 9110: answers to HEAD and those of these statuses end with their headers. */
static bool may_have_body(const struct http_client_attempt *attempt, uint16_t status)
{
    return !attempt->message->is_head && status != 204 && status != 304;
}

static bool is_open_ended(const struct http_client_attempt *attempt)
{
    curl_off_t length = -1;
    CHECK(curl_easy_getinfo(attempt->easy, CURLINFO_CONTENT_LENGTH_DOWNLOAD_T, &length) ==
          CURLE_OK);
    if (length >= 0) {
        return false;
    }
    const char *coding = header(attempt, "Transfer-Encoding");
    return coding == nullptr || strcasestr(coding, "chunked") == nullptr;
}

bool http_client_attempt_has_two_lengths(const struct http_client_attempt *attempt)
{
    struct curl_header *found = nullptr;
    unsigned long long first = 0;

    for (size_t i = 0; curl_easy_header(attempt->easy, "Content-Length", i, CURLH_HEADER, -1,
                                        &found) == CURLHE_OK &&
                       found->amount > 1;
         i++) {
        unsigned long long length = strtoull(found->value, nullptr, 10);
        if (i > 0 && length != first) {
            return true;
        }
        first = length;
    }
    return false;
}

static const char *host_of(const struct http_client_attempt *attempt)
{
    static const char name[] = "Host: ";

    for (size_t i = 0; i < attempt->message->line_count; i++) {
        if (strncasecmp(attempt->message->lines[i], name, strlen(name)) == 0) {
            return attempt->message->lines[i] + strlen(name);
        }
    }
    return attempt->target->place->authority;
}

/* libcurl makes one address of a relative one and the request's. */
static void add_location(const struct http_client_attempt *attempt, struct answer_facts *facts)
{
    const char *address = nullptr;
    const char *asked = nullptr;
    CHECK(curl_easy_getinfo(attempt->easy, CURLINFO_REDIRECT_URL, &address) == CURLE_OK);
    CHECK(curl_easy_getinfo(attempt->easy, CURLINFO_EFFECTIVE_URL, &asked) == CURLE_OK);
    if (address != nullptr) {
        http_client_targets_follow(attempt->ground->targets, address, facts);
        http_client_mark_circle(asked, host_of(attempt),
                                (uint16_t)(attempt->target - attempt->ground->targets->items),
                                address, facts);
    }
}

struct answer_facts http_client_attempt_facts(struct http_client_attempt *attempt, uint16_t status)
{
    struct answer_body *body = &attempt->answer;
    const char *content_type = nullptr;
    uint8_t flags = ANSWER_TOLD;
    enum body_judgement judgement = answer_body_judge(body);

    CHECK(curl_easy_getinfo(attempt->easy, CURLINFO_CONTENT_TYPE, &content_type) == CURLE_OK);
    if (may_have_body(attempt, status)) {
        flags |= answer_body_is_hollow(body) ? ANSWER_HOLLOW : 0;
        flags |= is_open_ended(attempt) ? ANSWER_OPEN_ENDED : 0;
    }
    /* libcurl unpacks all that it knows once anything is asked for, but a caller may not. */
    if (!codings_were_asked_for(attempt->message->codings, header(attempt, "Content-Encoding"))) {
        flags |= ANSWER_ENCODED;
        judgement = BODY_UNJUDGED;
    }
    if (attempt->message->is_head || status == 304) {
        judgement = BODY_UNJUDGED; /* it speaks of a body that nobody sees */
    }
    struct answer_facts facts = {
        .media_type = http_client_media_type(&attempt->ground->media_types, content_type),
        .length = body->length < UINT32_MAX ? (uint32_t)body->length : UINT32_MAX,
        .flags = flags,
        .body = judgement,
    };
    /* What libcurl has unpacked can be looked at, whether or not it was asked for. */
    if ((flags & ANSWER_ENCODED) == 0 || attempt->message->codings != nullptr) {
        facts.is_unclosed = answer_body_is_unclosed(body, status, facts.media_type);
        facts.shows_end = answer_body_shows_end(body, status, facts.media_type);
        answer_body_tell_mistakes(body, status, &facts);
    }
    if (status >= 300 && status < 400) {
        add_location(attempt, &facts);
    }
    return facts;
}
