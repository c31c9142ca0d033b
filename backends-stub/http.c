/* libmicrohttpd's connections and requests: a request is read, given to the node, and answered or
   made to wait. */
#include "backends-stub/http_parts.h"

#include "backends-stub/clock.h"
#include "base/check.h"
#include "base/request_form.h"
#include "base/request_id.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>

#define CONNECTION_MEMORY (16 * 1024)
#define BODY_CAPACITY_MIN 1024
#define PUMP_TURNS_MAX    64

/* While a TLS handshake waits for its peer, libmicrohttpd 0.9.75 claims to have work, and would
   take a whole core. It then gets a few turns at a time, and a rest that any byte ends. */
#define GREETING_TURNS   3
#define GREETING_REST_MS 1

static void greeting_ends(struct http *http, struct connection *connection)
{
    http->greeting_count -= connection->is_greeting;
    connection->is_greeting = false;
}

/* A body past the limit is read to its end and forgotten, so that the client gets to see its
   413. */
static bool body_add(struct request *request, const char *data, size_t length)
{
    size_t needed = request->body_length + length;

    if (request->body_too_large || needed > API_BODY_MAX) {
        request->body_too_large = true;
        return true;
    }
    if (needed > request->body_capacity) {
        size_t capacity = request->body_capacity * 2 + BODY_CAPACITY_MIN;
        char *grown = nullptr;

        capacity = capacity > needed ? capacity : needed;
        grown = realloc(request->body, capacity);
        if (grown == nullptr) {
            return false;
        }
        request->body = grown;
        request->body_capacity = capacity;
    }
    memcpy(request->body + request->body_length, data, length);
    request->body_length = needed;
    return true;
}

static enum MHD_Result request_begin(struct http *http, struct MHD_Connection *connection,
                                     void **context)
{
    const union MHD_ConnectionInfo *info =
        MHD_get_connection_info(connection, MHD_CONNECTION_INFO_SOCKET_CONTEXT);
    struct request *request = calloc(1, sizeof *request);

    if (request == nullptr || info == nullptr || info->socket_context == nullptr) {
        free(request);
        return MHD_NO;
    }
    request->http = http;
    request->connection = connection;
    request->socket = info->socket_context;
    connection_works(http, request->socket);
    greeting_ends(http, request->socket);
    *context = request;
    return MHD_YES;
}

static const char *header_of(const struct request *request, const char *name)
{
    return MHD_lookup_connection_value(request->connection, MHD_HEADER_KIND, name);
}

static const char *argument_of(const struct request *request, const char *name)
{
    return MHD_lookup_connection_value(request->connection, MHD_GET_ARGUMENT_KIND, name);
}

struct api_wish request_wish(const struct request *request)
{
    const char *last_event = header_of(request, "Last-Event-ID");

    return (struct api_wish){
        .interval = argument_of(request, "interval"),
        .last_event = last_event != nullptr ? last_event : argument_of(request, "lastEventId"),
        .upgrade = header_of(request, "Upgrade"),
        .connection = header_of(request, "Connection"),
        .key = header_of(request, "Sec-WebSocket-Key"),
        .version = header_of(request, "Sec-WebSocket-Version"),
    };
}

/* Parts of a form (base/request_form.h), while the query is read. */
struct form_parts {
    uint64_t wording;
    uint64_t digits;
    size_t parameters;
};

static enum MHD_Result add_argument(void *context, enum MHD_ValueKind kind, const char *key,
                                    const char *value)
{
    struct form_parts *parts = context;
    size_t length = value != nullptr ? strlen(value) : 0;

    (void)kind;
    parts->parameters += value != nullptr;
    parts->wording = request_wording_add(parts->wording, key, strlen(key) + 1);
    parts->wording = request_wording_add(parts->wording, value, length);
    parts->digits = request_digits_add(parts->digits, key, strlen(key));
    parts->digits = request_digits_add(parts->digits, value, length);
    return MHD_YES;
}

static enum MHD_Result request_execute(struct request *request, const char *url, const char *method)
{
    struct node *node = request->http->node;
    nanos delay = 0;
    struct form_parts parts = {.digits = request_digits_add(0, url, strlen(url))};
    const char *twin = header_of(request, REQUEST_ID_TWIN);
    int arguments =
        MHD_get_connection_values(request->connection, MHD_GET_ARGUMENT_KIND, add_argument, &parts);

    /* A stub serves who has lost their credentials on the way, and no real server would. */
    if (header_of(request, "Authorization") != nullptr) {
        (void)add_argument(&parts, MHD_HEADER_KIND, "Authorization", nullptr);
    }
    node_execute(node,
                 (struct node_request){
                     .method = method,
                     .path = url,
                     .query_wording = parts.wording,
                     .digits = parts.digits,
                     .parameters = parts.parameters,
                     .has_query = arguments > 0,
                     .id = twin != nullptr ? twin : header_of(request, REQUEST_ID_HEADER),
                     .key = strcmp(method, "POST") == 0
                                ? MHD_lookup_connection_value(request->connection, MHD_HEADER_KIND,
                                                              "Idempotency-Key")
                                : nullptr,
                     .user = header_of(request, "X-User-Id"),
                     .is_preflight = strcmp(method, "OPTIONS") == 0 &&
                                     header_of(request, PREFLIGHT_HEADER) != nullptr,
                     .body = request->body,
                     .body_length = request->body_length,
                     .body_too_large = request->body_too_large,
                     .wish = request_wish(request),
                 },
                 &request->exchange);
    request->executed = true;
    if (request->exchange.decision.answer == DECISION_SILENCE) {
        request_park(request);
        return MHD_YES;
    }
    delay = nanos_add(node->settings.latency, request->exchange.decision.delay);
    if (delay > 0) {
        request_wait_until(request, nanos_add(clock_now(), delay));
        return MHD_YES;
    }
    return request_answer(request);
}

/* The signature is libmicrohttpd's. NOLINTNEXTLINE(readability-function-size) */
static enum MHD_Result on_request(void *arg, struct MHD_Connection *connection, const char *url,
                                  const char *method, const char *version, const char *upload,
                                  size_t *upload_length, void **context)
{
    struct http *http = arg;
    struct request *request = *context;

    (void)version;
    if (http->closing) {
        return MHD_NO;
    }
    if (request == nullptr) {
        return request_begin(http, connection, context);
    }
    if (*upload_length > 0) {
        bool kept = body_add(request, upload, *upload_length);

        *upload_length = 0;
        return kept ? MHD_YES : MHD_NO;
    }
    if (!request->executed) {
        return request_execute(request, url, method);
    }
    return request->given_up ? MHD_NO : request_answer(request);
}

static void on_completed(void *arg, struct MHD_Connection *connection, void **context,
                         enum MHD_RequestTerminationCode code)
{
    struct request *request = *context;

    (void)arg;
    (void)connection;
    (void)code;
    if (request != nullptr) {
        CHECK(request->wait == WAIT_NOT);
        connection_rests(request->http, request->socket);
        if (request->stream != nullptr) {
            http_stream_end(request->stream);
        }
        exchange_done(&request->exchange);
        free(request->body);
        free(request);
        *context = nullptr;
    }
}

static void connection_begin(struct http *http, struct MHD_Connection *given, void **context)
{
    const union MHD_ConnectionInfo *info =
        MHD_get_connection_info(given, MHD_CONNECTION_INFO_CONNECTION_FD);
    struct connection *connection = calloc(1, sizeof *connection);

    if (connection == nullptr || info == nullptr) {
        free(connection); /* its requests are turned away */
        return;
    }
    connection->fd = info->connect_fd;
    connection_rests(http, connection);
    http->connection_count++;
    connection->is_greeting = http->identity != nullptr;
    http->greeting_count += connection->is_greeting;
    *context = connection;
}

static void connection_end(struct http *http, struct connection *connection)
{
    connection_works(http, connection);
    greeting_ends(http, connection);
    http->connection_count--;
    free(connection);
}

static void on_connection(void *arg, struct MHD_Connection *connection, void **context,
                          enum MHD_ConnectionNotificationCode code)
{
    if (code == MHD_CONNECTION_NOTIFY_STARTED) {
        connection_begin(arg, connection, context);
    } else if (*context != nullptr) {
        connection_end(arg, *context);
        *context = nullptr;
    }
}

/* The library has a limit of its own, in whole seconds. It is for clients that send half a request,
   or read no answer. */
static unsigned idle_seconds(nanos idle_close)
{
    if (idle_close == NANOS_NEVER) {
        return 0;
    }
    return (unsigned)((idle_close + NANOS_PER_S - 1) / NANOS_PER_S);
}

static int read_identity(struct http *http, const char *path, struct error *reterr)
{
    size_t capacity = 0;
    FILE *file = fopen(path, "re");
    bool is_read = file != nullptr && getdelim(&http->identity, &capacity, '\0', file) > 0;
    int status = is_read ? 0 : error_os(reterr, errno, "cannot read '%s'", path);

    if (file != nullptr) {
        (void)fclose(file);
    }
    return status;
}

struct http *http_new(struct node *node, struct http_watcher watcher, uint32_t connection_max,
                      struct error *reterr)
{
    struct http *http = calloc(1, sizeof *http);
    const union MHD_DaemonInfo *info = nullptr;

    CHECK_MEMORY(http != nullptr);
    *http = (struct http){
        .node = node,
        .watcher = watcher,
        .streams_wake = NANOS_NEVER,
        .connection_max = connection_max,
    };
    arena_init(&http->arena, 0);
    alarms_init(&http->alarms, &http->arena);
    bool has_tls = node->settings.identity[0] != '\0';
    if (has_tls && read_identity(http, node->settings.identity, reterr) < 0) {
        http_free(http);
        return nullptr;
    }
    /* Left alone, the library insists on a curve that costs a round trip and milliseconds more. */
    char priorities[] = "NORMAL:-GROUP-ALL:+GROUP-X25519:+GROUP-SECP256R1";
    struct MHD_OptionItem plain[] = {{MHD_OPTION_END, 0, nullptr}};
    struct MHD_OptionItem tls[] = {
        {MHD_OPTION_HTTPS_PRIORITIES, 0, priorities},
        {MHD_OPTION_HTTPS_MEM_CERT, 0, http->identity},
        {MHD_OPTION_HTTPS_MEM_KEY, 0, http->identity},
        {MHD_OPTION_END, 0, nullptr},
    };
    http->daemon = MHD_start_daemon(
        MHD_USE_EPOLL | MHD_USE_NO_LISTEN_SOCKET | MHD_USE_TURBO | MHD_ALLOW_SUSPEND_RESUME |
            MHD_ALLOW_UPGRADE | (has_tls ? MHD_USE_TLS : 0),
        0, nullptr, nullptr, on_request, http, MHD_OPTION_NOTIFY_COMPLETED, on_completed, http,
        MHD_OPTION_NOTIFY_CONNECTION, on_connection, http, MHD_OPTION_CONNECTION_LIMIT,
        connection_max, MHD_OPTION_CONNECTION_MEMORY_LIMIT, (size_t)CONNECTION_MEMORY,
        MHD_OPTION_CONNECTION_TIMEOUT, idle_seconds(node->settings.idle_close), MHD_OPTION_ARRAY,
        has_tls ? tls : plain, MHD_OPTION_END);
    if (http->daemon != nullptr) {
        info = MHD_get_daemon_info(http->daemon, MHD_DAEMON_INFO_EPOLL_FD);
    }
    if (info == nullptr) {
        http_free(http);
        (void)error_plain(reterr, "libmicrohttpd does not start");
        return nullptr;
    }
    http->fd = info->epoll_fd;
    return http;
}

void http_free(struct http *http)
{
    if (http == nullptr) {
        return;
    }
    http->closing = true;
    while (http->suspended != nullptr) {
        request_go_on(http->suspended);
    }
    for (struct http_stream *at = http->streams; at != nullptr; at = at->next) {
        http_websocket_close(at);
    }
    if (http->daemon != nullptr) {
        http_pump(http);
        MHD_stop_daemon(http->daemon);
    }
    arena_done(&http->arena);
    free(http->identity);
    free(http);
}

int http_descriptor(const struct http *http)
{
    return http->fd;
}

void http_add(struct http *http, int fd, const struct sockaddr_in *peer)
{
    /* If this fails, the library has closed the socket. */
    (void)MHD_add_connection(http->daemon, fd, (const struct sockaddr *)peer,
                             (socklen_t)sizeof *peer);
}

bool http_is_full(const struct http *http)
{
    return http->connection_count >= http->connection_max;
}

void http_pump(struct http *http)
{
    unsigned turns = 0;

    do {
        (void)MHD_run(http->daemon);
        turns++;
    } while (http->greeting_count > 0 ? turns < GREETING_TURNS
                                      : turns < PUMP_TURNS_MAX && http_timeout_ms(http) == 0);
}

int http_timeout_ms(const struct http *http)
{
    MHD_UNSIGNED_LONG_LONG timeout_ms = 0;

    if (MHD_get_timeout(http->daemon, &timeout_ms) != MHD_YES) {
        return -1;
    }
    if (timeout_ms == 0 && http->greeting_count > 0) {
        return GREETING_REST_MS;
    }
    return timeout_ms < INT32_MAX ? (int)timeout_ms : INT32_MAX;
}

nanos http_deadline(const struct http *http)
{
    return nanos_min(nanos_min(http->streams_wake, connections_deadline(http)),
                     alarms_next(&http->alarms));
}

void http_expire(struct http *http, nanos now)
{
    for (struct alarm *due = alarms_take(&http->alarms, now); due != nullptr;
         due = alarms_take(&http->alarms, now)) {
        request_go_on((struct request *)(void *)due);
    }
    http_streams_expire(http, now);
    connections_expire(http, now);
}

void http_close_idle(struct http *http)
{
    connections_expire(http, NANOS_NEVER);
    http_streams_look(http);
    http_pump(http);
}
