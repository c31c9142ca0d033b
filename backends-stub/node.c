/* One request inside the node: the faults decide, the API answers, the log remembers. */
#include "backends-stub/node.h"

#include "backends-stub/clock.h"
#include "backends-stub/digest.h"
#include "base/check.h"
#include "base/request_form.h"
#include "base/text.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

static enum http_method method_of(const char *word)
{
    for (enum http_method method = 0; method < HTTP_METHODS; method++) {
        if (text_equal(word, http_method_word(method))) {
            return method;
        }
    }
    return HTTP_METHODS;
}

static void refresh(struct node *node, nanos now)
{
    struct timespec wall;

    (void)clock_gettime(CLOCK_REALTIME, &wall);
    node->api.wall_ms = (int64_t)wall.tv_sec * 1000 + wall.tv_nsec / NANOS_PER_MS;
    node->api.up = now - node->ready_at;
    node->api.clock = now;
    node->api.wrong_role = behaviours_have(&node->behaviours, FAULT_WRONG_ROLE);
}

/* If a request with this key was answered before, it gets the same answer, and the decision says
   that nothing is executed. */
static bool replay(const struct node *node, struct node_request request, struct decision *decision,
                   struct api_answer *ret)
{
    const struct replay *kept =
        request.key != nullptr ? replays_find(&node->replays, request.key) : nullptr;

    if (kept == nullptr || !decision->execute) {
        return false;
    }
    decision->execute = false;
    *ret = (struct api_answer){.status = kept->status, .type = kept->type};
    ret->body = kept->body != nullptr ? strdup(kept->body) : nullptr;
    ret->body_length = ret->body != nullptr ? kept->body_length : 0;
    return true;
}

static bool misses(const struct node *node, struct node_request request, enum http_method method)
{
    uint32_t run = 0;
    uint32_t number = 0;

    return node->settings.missing_ppm > 0 && request_id_parse(request.id, &run, &number) &&
           request_misses(node->settings.seed, node->settings.missing_ppm,
                          (struct behaviour_request){.method = method, .path = request.path},
                          number);
}

static struct api_answer execute(struct node *node, struct node_request request,
                                 enum http_method method, struct decision *decision)
{
    const struct api_request asked = {
        .method = method,
        .path = request.path,
        .user = request.user,
        .object = {.bytes = request.body, .length = request.body_length},
        .body_too_large = request.body_too_large,
        .is_preflight = request.is_preflight,
        .misses = misses(node, request, method),
    };
    struct api_answer answer = {};
    struct api_call failure;

    if (!replay(node, request, decision, &answer) && decision->execute) {
        answer = api_execute(&node->api, asked, &request.wish);
        if (request.key != nullptr) {
            replays_keep(&node->replays, request.key,
                         (struct replay){.body = answer.body,
                                         .body_length = answer.body_length,
                                         .type = answer.type,
                                         .status = answer.status});
        }
    }
    if (decision->answer == DECISION_NORMAL) {
        return answer;
    }
    free(answer.body);
    api_call_fail(&node->api, asked, decision, &failure);
    return api_answer_of(&failure);
}

/* A client may copy the headers of a caller to its probes, and with them the number. */
static bool is_probe(const struct node *node, struct node_request request)
{
    return !node->settings.do_callers_ask_health && text_equal(request.path, HEALTH_PATH);
}

/* Notes the stream, and returns whether it is the first of its path. */
static bool add_feed(struct node *node, struct node_request request)
{
    uint64_t form = request_form(request.method, request.path, request.has_query, false, 0);

    for (size_t i = 0; i < node->feed_count; i++) {
        if (node->feeds[i] == form) {
            return false;
        }
    }
    if (node->feed_count == sizeof node->feeds / sizeof node->feeds[0]) {
        return false;
    }
    node->feeds[node->feed_count++] = form;
    return true;
}

/* Returns whether the log tells of the request: not of health probes, nor of requests without one
   of the harness's numbers. Clients open streams without a number, as often as they like; the first
   one of each path shows that they came. */
static bool is_logged(struct node *node, struct node_request request,
                      const struct exchange *exchange, bool named)
{
    if (is_probe(node, request) || exchange->method == HTTP_METHODS) {
        return false;
    }
    return named || (exchange->answer.stream != nullptr && add_feed(node, request));
}

static void log_exchange(struct node *node, struct node_request request, struct exchange *exchange,
                         nanos start)
{
    const struct api_answer *answer = &exchange->answer;
    uint32_t run = 0;
    uint32_t number = 0;
    bool is_named = request_id_parse(request.id, &run, &number);
    bool is_write = exchange->method == METHOD_POST || exchange->method == METHOD_PATCH;
    bool is_unnumbered =
        !is_named && is_write && exchange->decision.execute && node->unnumbered++ < UNNUMBERED_MAX;

    if (!is_unnumbered && !is_logged(node, request, exchange, is_named)) {
        return;
    }
    exchange->record = execution_log_begin(&node->log);
    if (exchange->record == nullptr) {
        return;
    }
    exchange->record->run = is_named ? run : UINT32_MAX;
    exchange->record->request = is_named ? number : UINT32_MAX;
    exchange->record->status = (uint16_t)answer->status;
    exchange->record->method = (uint8_t)exchange->method;
    exchange->record->flags = (uint8_t)((exchange->decision.execute ? EXECUTION_EXECUTED : 0) |
                                        (exchange->decision.cut != CUT_NONE ? EXECUTION_CUT : 0) |
                                        (is_unnumbered ? EXECUTION_UNNUMBERED : 0));
    exchange->record->form =
        request.digits | request_parameters_part(request.parameters) |
        request_form(request.method, request.path, request.has_query, request.body_length > 0,
                     request_wording_add(request.query_wording, request.body, request.body_length));
    exchange->record->start = start;
    exchange->record->body_hash = digest_first8(request.body, request.body_length);
    exchange->record->answer_hash =
        digest_first8(answer->body, exchange->method == METHOD_HEAD ? 0 : answer->body_length);
    (void)snprintf(exchange->record->path, sizeof exchange->record->path, "%s", request.path);
    execution_record_commit(exchange->record);
}

/* A request that meets `hang` was sent all the same. One with an Idempotency-Key is left out, so
   that it is never taken for a write that may have been executed twice. */
static void log_hang(struct node *node, struct node_request request, nanos start)
{
    uint32_t run = 0;
    uint32_t number = 0;

    if (request.key != nullptr || is_probe(node, request) ||
        !request_id_parse(request.id, &run, &number)) {
        return;
    }
    struct execution_record *record = execution_log_begin(&node->log);
    if (record != nullptr) {
        record->run = run;
        record->request = number;
        record->flags = EXECUTION_HUNG;
        record->start = start;
        execution_record_commit(record);
    }
}

/* Counts hits before any byte of the answer leaves: somebody who kills the node after it finds them
   counted. */
static void note_hits(struct node *node)
{
    for (size_t i = 0; i < node->behaviours.count; i++) {
        const struct behaviour *behaviour = &node->behaviours.items[i];
        execution_log_note_hits(&node->log, behaviour->order.behaviour, behaviour->hits);
    }
}

void node_execute(struct node *node, struct node_request request, struct exchange *ret)
{
    nanos start = clock_now();
    enum http_method method = method_of(request.method);

    *ret = (struct exchange){
        .method = method,
        .decision = behaviours_decide(
            &node->behaviours, (struct behaviour_request){.method = method,
                                                          .path = request.path,
                                                          .is_preflight = request.is_preflight}),
    };
    note_hits(node);
    if (ret->decision.answer == DECISION_SILENCE) {
        log_hang(node, request, start);
        return;
    }
    work_queue_admit(&node->work, start, &ret->decision);
    refresh(node, start);
    ret->answer = execute(node, request, method, &ret->decision);
    log_exchange(node, request, ret, start);
}

struct decision node_decide(struct node *node, const char *path)
{
    struct decision decision = behaviours_decide(
        &node->behaviours, (struct behaviour_request){.method = METHOD_GET, .path = path});

    note_hits(node);
    return decision;
}

size_t node_event(struct node *node, const struct api_route *route, uint64_t event,
                  char json[static STREAM_BYTES_MAX])
{
    struct api_call call;

    refresh(node, clock_now());
    api_call_event(&node->api, route, event, &call);

    size_t length = api_call_body(&call, json, STREAM_BYTES_MAX);
    CHECK(length < STREAM_BYTES_MAX);
    json[length] = '\0';
    return length;
}

void exchange_note_end(struct exchange *exchange)
{
    if (exchange->record != nullptr) {
        if (exchange->is_trickling) {
            exchange->record->flags |= EXECUTION_CUT;
        }
        atomic_store_explicit(&exchange->record->end, clock_now(), memory_order_release);
        exchange->record = nullptr;
    }
}

void exchange_done(struct exchange *exchange)
{
    exchange_note_end(exchange);
    free(exchange->answer.body);
    *exchange = (struct exchange){};
}
