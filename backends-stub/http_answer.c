/* The answers that the node decided: headers, and a body that may be late, slow or cut. */
#include "backends-stub/http_parts.h"

#include "backends-stub/clock.h"
#include "backends-stub/rules/cors.h"
#include "base/check.h"
#include "base/text.h"
#include "ipc/websocket_key.h"

#include <stdio.h>
#include <string.h>
#include <sys/socket.h>

#define CONTENT_BLOCK 4096

/* Ends the connection in the middle of its answer. libmicrohttpd 0.9.75 forgets a connection whose
   reader ends with an error before the first byte, and leaves it open. So the socket is shut, and
   the byte returned here cannot be sent, which the library does notice. */
ssize_t request_abandon(struct request *request, char *buffer)
{
    (void)shutdown(request->socket->fd, SHUT_WR);
    buffer[0] = '\0';
    return 1;
}

/* Returns how much of `length` the rate allows now; 0: the request waits until it allows more. */
static uint64_t trickle(struct request *request, uint64_t position, uint64_t length)
{
    uint64_t rate = request->exchange.decision.rate_bytes;
    nanos now = clock_now();
    uint64_t allowed = 0;

    if (request->answer_start == 0) {
        request->answer_start = now;
    }
    allowed = trickle_allowed(now - request->answer_start, rate);
    if (allowed <= position) {
        request_wait_until(request, nanos_add(request->answer_start, trickle_due(position, rate)));
        return 0;
    }
    return length < allowed - position ? length : allowed - position;
}

/* Gives the answer's body piece by piece, as far and as fast as decided. */
static ssize_t on_content(void *arg, uint64_t position, char *buffer, size_t space)
{
    struct request *request = arg;
    const struct exchange *exchange = &request->exchange;
    uint64_t limit = decision_limit(&exchange->decision, exchange->answer.body_length);
    uint64_t length = limit - position < space ? limit - position : space;

    if (request->given_up || request->http->closing ||
        (length == 0 && exchange->decision.cut == CUT_TRUNCATE)) {
        return request_abandon(request, buffer);
    }
    if (length == 0) {
        request_park(request);
        return 0;
    }
    if (exchange->decision.rate_bytes > 0) {
        length = trickle(request, position, length);
        request->exchange.is_trickling = position + length < limit;
    }
    if (position + length == exchange->answer.body_length) {
        exchange_note_end(&request->exchange);
    }
    memcpy(buffer, exchange->answer.body + position, (size_t)length);
    return (ssize_t)length;
}

static struct MHD_Response *response_new(struct request *request)
{
    const struct decision *decision = &request->exchange.decision;
    struct api_answer *answer = &request->exchange.answer;

    if (answer->stream != nullptr) {
        http_stream_begin(request);
        return answer->stream->form == API_WEBSOCKET ? http_websocket_response(request)
                                                     : http_events_response(request);
    }
    bool is_in_pieces = decision->cut != CUT_NONE || decision->rate_bytes > 0;
    if (!is_in_pieces || answer->body_length == 0 || request->exchange.method == METHOD_HEAD) {
        exchange_note_end(&request->exchange);
    }
    if (is_in_pieces) {
        return MHD_create_response_from_callback(answer->body_length, CONTENT_BLOCK, on_content,
                                                 request, nullptr);
    }
    /* The body lives until the request is completed, and so longer than the response. */
    return MHD_create_response_from_buffer(answer->body_length, answer->body,
                                           MHD_RESPMEM_PERSISTENT);
}

static void header(struct MHD_Response *response, const char *name, const char *value)
{
    CHECK(MHD_add_response_header(response, name, value) == MHD_YES);
}

static void allow_header(struct MHD_Response *response, unsigned methods)
{
    char words[64];
    struct text text;

    text_init(&text, words, sizeof words);
    for (enum http_method method = 0; method < HTTP_METHODS; method++) {
        if ((methods & 1U << (method == METHOD_HEAD ? METHOD_GET : method)) != 0) {
            text_printf(&text, "%s, ", http_method_word(method));
        }
    }
    text_add(&text, "OPTIONS");
    header(response, "Allow", words);
}

static void cors_headers(struct request *request, struct MHD_Response *response)
{
    struct MHD_Connection *connection = request->connection;
    const struct cors_headers cors = cors_headers_for((struct cors_request){
        .method = request->exchange.method,
        .origin = MHD_lookup_connection_value(connection, MHD_HEADER_KIND, CORS_ORIGIN_HEADER),
        .wanted = MHD_lookup_connection_value(connection, MHD_HEADER_KIND, CORS_WANTED_HEADER)});

    /* libmicrohttpd may refuse what a client sent as the value of a header; then it is left out. */
    for (size_t i = 0; i < cors.count; i++) {
        (void)MHD_add_response_header(response, cors.items[i].name, cors.items[i].value);
    }
}

static void fault_headers(struct request *request, struct MHD_Response *response)
{
    const struct decision *decision = &request->exchange.decision;

    if (decision->retry_after > 0) {
        char text[24];

        (void)snprintf(text, sizeof text, "%lld",
                       (long long)((decision->retry_after + NANOS_PER_S - 1) / NANOS_PER_S));
        header(response, "Retry-After", text);
    }
    if (decision->answer == DECISION_WRONG_ROLE) {
        char leader[API_LEADER_MAX];

        header(response, "X-Raft-Leader", api_leader(&request->http->node->api, leader));
    }
}

static void stream_headers(struct request *request, struct MHD_Response *response)
{
    const struct api_answer *answer = &request->exchange.answer;
    const struct api_wish wish = request_wish(request);
    char accept[WEBSOCKET_ACCEPT_MAX];

    if (answer->status == 426) {
        header(response, "Upgrade", "websocket");
        header(response, "Sec-WebSocket-Version", "13");
    } else if (answer->stream != nullptr && answer->stream->form == API_WEBSOCKET) {
        header(response, "Upgrade", "websocket");
        websocket_key_accept(wish.key, accept);
        header(response, "Sec-WebSocket-Accept", accept);
    } else if (answer->stream != nullptr) {
        header(response, "Content-Type", "text/event-stream");
    }
}

enum MHD_Result request_answer(struct request *request)
{
    const struct node *node = request->http->node;
    const struct api_answer *answer = &request->exchange.answer;
    struct MHD_Response *response = response_new(request);
    enum MHD_Result queued = MHD_NO;

    CHECK(response != nullptr);
    header(response, "X-Bascule-Node", node->settings.name);
    header(response, "Cache-Control", "no-store");
    if (answer->body_length > 0) {
        header(response, "Content-Type", answer->type);
    }
    if (answer->methods != 0 &&
        (answer->status == 405 || request->exchange.method == METHOD_OPTIONS)) {
        allow_header(response, answer->methods);
    }
    if (node->refusing && answer->stream == nullptr) {
        header(response, "Connection", "close");
    }
    stream_headers(request, response);
    fault_headers(request, response);
    cors_headers(request, response);
    queued = MHD_queue_response(request->connection, answer->status, response);
    MHD_destroy_response(response);
    return queued;
}
