/* Did requests come to the nodes as they were ordered, and were answers told as they were given? */
#include "base/check.h"
#include "base/request_form.h"
#include "cli/client_check/parts.h"
#include "core/journal/journal.h"
#include "file/sha256.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

static const struct event *executed(const struct client_bench *bench, uint32_t request)
{
    for (size_t i = 0; i < bench->journal.count; i++) {
        const struct event *event = journal_at(&bench->journal, i);
        if (event->kind == EVENT_EXECUTED && event->executed.request == request) {
            return event;
        }
    }
    return nullptr;
}

/* As execution logs have it: the first 8 bytes. */
static void look_at_body(struct client_check *check)
{
    const struct client_bench *bench = check->bench;
    const struct event *event = executed(bench, check->post);
    const char *body = bench->scenario.traffic.requests[CLIENT_BENCH_POST].body;
    const char *mark = strstr(body, "$(request)");
    CHECK(mark != nullptr);
    const char *sent = arena_printf(check->arena, "%.*s%u%s", (int)(mark - body), body, check->post,
                                    mark + strlen("$(request)"));
    if (event == nullptr) {
        return; /* said already */
    }
    if (event->executed.body_hash == sha256_head(sent, strlen(sent))) {
        client_check_good("body", "reached the node byte by byte");
    } else {
        client_check_bad(check, "body",
                         "reached the node changed: send the bytes of \"body\", in UTF-8");
    }
}

static void look_at_headers(struct client_check *check)
{
    const struct client_bench *bench = check->bench;
    size_t writes = 0;

    for (size_t i = 0; i < bench->journal.count; i++) {
        const struct event *event = journal_at(&bench->journal, i);
        writes += event->kind == EVENT_EXECUTED && event->executed.method == METHOD_POST &&
                  event->executed.executed;
    }
    if (writes > bench->scenario.node_count) {
        client_check_missing(check, "headers",
                             "Idempotency-Key did not reach the node: pass on every header, or "
                             "scenarios that have their own cannot be tested");
    }
}

static void look_at_form(struct client_check *check)
{
    const struct event *event = executed(check->bench, check->request_for_404);
    uint32_t ordered = request_form("DELETE", CLIENT_BENCH_MISSING_PATH, true, false, 0);

    if (check->request_for_404 == check->first_get || event == nullptr) {
        return; /* said already */
    }
    if (((event->executed.form ^ ordered) & REQUEST_FORM_OUTLINE) == 0) {
        client_check_good("method, query", "reached the node as they were ordered");
    } else {
        client_check_bad(check, "method, query",
                         "a DELETE with a query reached the node as something else: send "
                         "\"method\", and all of \"path\"");
    }
}

static void look_at_hash(struct client_check *check)
{
    const struct client_bench_answer *answer = &check->bench->answers[check->first_get];
    const struct event *event = executed(check->bench, check->first_get);
    if (!answer->is_answer || event == nullptr) {
        return;
    }
    if (!answer->has_body_hash) {
        client_check_missing(check, "body_sha256",
                             "no \"body_sha256\" in responses: corrupted cannot be measured");
    } else if (answer->body_hash == event->executed.answer_hash) {
        client_check_good("body_sha256", "is that of the answer");
    } else {
        client_check_bad(check, "body_sha256", "is not that of the answer's body, undecoded");
    }
}

/* The answer's body: as the program tells it, or the list without entries that a stub gives;
   nullptr: the node's log knows another one. */
static const char *text_of(const struct client_check *check, const struct event *event)
{
    const char *const texts[] = {check->told.body, "[]"};
    for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++) {
        if (texts[i] != nullptr &&
            sha256_head(texts[i], strlen(texts[i])) == event->executed.answer_hash) {
            return texts[i];
        }
    }
    return nullptr;
}

static void look_at_kind(struct client_check *check, const char *text)
{
    const struct client_bench_told *told = &check->told;
    if (told->type == nullptr || !told->has_length) {
        client_check_missing(check, "type, length",
                             "not both in responses: a node that answers something else than "
                             "before is noticed by its status alone");
    } else if (strncasecmp(told->type, "application/json", strlen("application/json")) != 0) {
        client_check_bad(check, "type", "is not the answer's Content-Type");
    } else if (text != nullptr && told->length != strlen(text)) {
        client_check_bad(check, "length",
                         arena_printf(check->arena, "is %llu, but the body has %zu bytes",
                                      (unsigned long long)told->length, strlen(text)));
    } else {
        client_check_good("type, length", "are those of the answer");
    }
    if (told->encoding != nullptr && told->encoding[0] != '\0') {
        client_check_bad(check, "encoding", "is told of an answer without Content-Encoding");
    }
}

static void look_at_judged(struct client_check *check)
{
    const struct event *event = executed(check->bench, check->judged);
    if (check->judged == check->first_get || event == nullptr) {
        return; /* said already */
    }
    const char *text = text_of(check, event);
    look_at_kind(check, text);
    if (check->told.body == nullptr) {
        client_check_missing(
            check, "want",
            "no \"body\" in the response to a request that wants it: right.has and "
            "right.field cannot be tested");
    } else if (text != check->told.body) {
        client_check_bad(check, "want", "\"body\" is not the text of the answer's body");
    } else {
        client_check_good("want", "the body was told");
    }
}

void client_check_logs(struct client_check *check)
{
    look_at_body(check);
    look_at_headers(check);
    look_at_form(check);
    look_at_hash(check);
    look_at_judged(check);
}
