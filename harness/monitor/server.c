/* Any page in the user's browser can send requests to loopback, and this server kills processes and
   writes files. So a request must pass three checks:

     Host     is our own address: a name that somebody made resolve to 127.0.0.1 is refused
     Origin   is ours, if there is one: no other page may ask, even with the token
     token    is that of this run, for all but the files of the page, which hold no secret

   The token stands behind the # of the address, which browsers send to nobody. */
#include "monitor/server.h"

#include "base/check.h"
#include "base/socket_place.h"
#include "base/text.h"
#include "report/words/monitor_texts.h"

#include <errno.h>
#include <inttypes.h>
#include <microhttpd.h>
#include <openssl/crypto.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/random.h>
#include <unistd.h>

#define CONNECTIONS_MAX 64U
#define IDLE_S          30U
#define EVENT_BLOCK     16384

static const unsigned char monitor_html[] = {
#embed "page/index.html" suffix(, 0)
};
static const unsigned char monitor_style[] = {
#embed "page/monitor.css" suffix(, 0)
};
static const unsigned char monitor_script[] = {
#embed "page/monitor.mjs" suffix(, 0)
};
static const unsigned char monitor_draw[] = {
#embed "page/draw.mjs" suffix(, 0)
};
static const unsigned char monitor_words[] = {
#embed "page/words.mjs" suffix(, 0)
};

static const struct {
    const char *path;
    const char *type;
    const unsigned char *text;
} files[] = {
    {"/", "text/html; charset=utf-8", monitor_html},
    {"/monitor.css", "text/css", monitor_style},
    {"/monitor.mjs", "text/javascript", monitor_script},
    {"/draw.mjs", "text/javascript", monitor_draw},
    {"/words.mjs", "text/javascript", monitor_words},
};

struct monitor_server {
    struct MHD_Daemon *daemon;
    monitor_obey obey;
    void *context;
    const char *token;
    const char *url;
    const char *hosts[2];
    char *state;
    uint64_t state_number;
};

/* One who reads the event stream. */
struct state_reader {
    const struct monitor_server *server;
    uint64_t state_number;
    char *event;
    size_t length;
    size_t sent;
};

/* ---- Answers ---- */

static char *dump_and_free(json_t *value)
{
    char *text = json_dumps(value, JSON_COMPACT | JSON_REAL_PRECISION(10));

    CHECK_MEMORY(text != nullptr);
    json_decref(value);
    return text;
}

static enum MHD_Result answer(struct MHD_Connection *connection, unsigned status, const char *type,
                              struct MHD_Response *response)
{
    const char *const headers[][2] = {
        {"Content-Type", type},
        {"Content-Security-Policy",
         "default-src 'self'; img-src data:; base-uri 'none'; frame-ancestors 'none'"},
        {"X-Content-Type-Options", "nosniff"},
        {"Cache-Control", "no-store"},
    };

    CHECK_MEMORY(response != nullptr);
    for (size_t i = 0; i < sizeof headers / sizeof headers[0]; i++) {
        CHECK_MEMORY(MHD_add_response_header(response, headers[i][0], headers[i][1]) == MHD_YES);
    }
    enum MHD_Result result = MHD_queue_response(connection, status, response);
    MHD_destroy_response(response);
    return result;
}

/* Takes the text over. */
static struct MHD_Response *response_of(char *text)
{
    CHECK_MEMORY(text != nullptr);
    return MHD_create_response_from_buffer(strlen(text), text, MHD_RESPMEM_MUST_FREE);
}

static enum MHD_Result answer_json(struct MHD_Connection *connection, unsigned status,
                                   json_t *value)
{
    return answer(connection, status, "application/json", response_of(dump_and_free(value)));
}

static enum MHD_Result refuse(struct MHD_Connection *connection, unsigned status, const char *key)
{
    return answer_json(connection, status,
                       json_pack("{s:s, s:s}", "refused", key, "text", monitor_text(key)));
}

/* ---- The event stream ---- */

static ssize_t read_events(void *context, uint64_t position, char *buffer, size_t room)
{
    struct state_reader *reader = context;

    (void)position;
    if (reader->sent == reader->length) {
        if (reader->state_number == reader->server->state_number) {
            return 0; /* It asks again in its next run. */
        }
        free(reader->event);
        int length = asprintf(&reader->event, "data: %s\n\n", reader->server->state);
        CHECK_MEMORY(length > 0);
        reader->length = (size_t)length;
        reader->sent = 0;
        reader->state_number = reader->server->state_number;
    }
    size_t size = reader->length - reader->sent < room ? reader->length - reader->sent : room;
    memcpy(buffer, reader->event + reader->sent, size);
    reader->sent += size;
    return (ssize_t)size;
}

static void free_reader(void *context)
{
    struct state_reader *reader = context;

    free(reader->event);
    free(reader);
}

static enum MHD_Result answer_events(const struct monitor_server *server,
                                     struct MHD_Connection *connection)
{
    struct state_reader *reader = calloc(1, sizeof *reader);

    CHECK_MEMORY(reader != nullptr);
    reader->server = server;
    return answer(connection, MHD_HTTP_OK, "text/event-stream",
                  MHD_create_response_from_callback(MHD_SIZE_UNKNOWN, EVENT_BLOCK, read_events,
                                                    reader, free_reader));
}

/* ---- Requests ---- */

static const char *argument(struct MHD_Connection *connection, const char *name)
{
    const char *value = MHD_lookup_connection_value(connection, MHD_GET_ARGUMENT_KIND, name);

    return value != nullptr ? value : "";
}

static bool is_from_here(const struct monitor_server *server, struct MHD_Connection *connection)
{
    const char *host = MHD_lookup_connection_value(connection, MHD_HEADER_KIND, "Host");
    const char *origin = MHD_lookup_connection_value(connection, MHD_HEADER_KIND, "Origin");

    return (text_equal(host, server->hosts[0]) || text_equal(host, server->hosts[1])) &&
           (origin == nullptr ||
            (text_has_prefix(origin, "http://") && text_equal(origin + strlen("http://"), host)));
}

static enum MHD_Result route(const struct monitor_server *server, struct MHD_Connection *connection,
                             const char *method, const char *path)
{
    const char *token = argument(connection, "token");
    bool is_get = text_equal(method, "GET");

    if (!is_from_here(server, connection)) {
        return refuse(connection, MHD_HTTP_FORBIDDEN, "refused_stranger");
    }
    for (size_t i = 0; is_get && i < sizeof files / sizeof files[0]; i++) {
        if (text_equal(path, files[i].path)) {
            return answer(connection, MHD_HTTP_OK, files[i].type,
                          response_of(strdup((const char *)files[i].text)));
        }
    }
    if (is_get && text_equal(path, "/texts.json")) {
        return answer_json(connection, MHD_HTTP_OK, monitor_texts_json());
    }
    if (strlen(token) != strlen(server->token) ||
        CRYPTO_memcmp(token, server->token, strlen(token)) != 0) {
        return refuse(connection, MHD_HTTP_FORBIDDEN, "refused_stranger");
    }
    if (is_get && text_equal(path, "/events")) {
        return answer_events(server, connection);
    }
    if (!text_equal(method, "POST") || path[0] != '/') {
        return refuse(connection, MHD_HTTP_NOT_FOUND, "refused_unknown");
    }
    const struct monitor_order order = {.verb = path + 1,
                                        .what = argument(connection, "what"),
                                        .node = argument(connection, "node")};
    json_t *result = server->obey(server->context, &order);
    return answer_json(
        connection, json_object_get(result, "refused") != nullptr ? MHD_HTTP_CONFLICT : MHD_HTTP_OK,
        result);
}

/* It is called for the head, for each piece of a body, which nobody needs, and for the end. */
/* NOLINTNEXTLINE(readability-function-size): libmicrohttpd chose the parameters. */
static enum MHD_Result on_request(void *context, struct MHD_Connection *connection,
                                  const char *path, const char *method, const char *version,
                                  const char *body, size_t *body_size, void **begun)
{
    (void)version;
    (void)body;
    if (*begun == nullptr || *body_size > 0) {
        *begun = connection;
        *body_size = 0;
        return MHD_YES;
    }
    return route(context, connection, method, path);
}

/* ---- The server ---- */

struct monitor_server *monitor_server_new(struct arena *arena, uint16_t port, monitor_obey obey,
                                          void *context, struct error *reterr)
{
    struct monitor_server *server = ARENA_NEW(arena, struct monitor_server);
    union socket_place place;
    uint64_t secret[2];

    (void)socket_place_fill(&place, INADDR_LOOPBACK, port);
    server->daemon =
        MHD_start_daemon(MHD_USE_EPOLL, port, nullptr, nullptr, on_request, server,
                         MHD_OPTION_SOCK_ADDR, &place.any, MHD_OPTION_CONNECTION_LIMIT,
                         CONNECTIONS_MAX, MHD_OPTION_CONNECTION_TIMEOUT, IDLE_S, MHD_OPTION_END);
    if (server->daemon == nullptr) {
        (void)error_os(reterr, errno, "choose another --port, the page cannot have 127.0.0.1:%u",
                       port);
        return nullptr;
    }
    port = MHD_get_daemon_info(server->daemon, MHD_DAEMON_INFO_BIND_PORT)->port;
    CHECK(getrandom(secret, sizeof secret, 0) == sizeof secret);
    server->obey = obey;
    server->context = context;
    server->token = arena_printf(arena, "%016" PRIx64 "%016" PRIx64, secret[0], secret[1]);
    server->hosts[0] = arena_printf(arena, "127.0.0.1:%u", port);
    server->hosts[1] = arena_printf(arena, "localhost:%u", port);
    server->url = arena_printf(arena, "http://%s/#%s", server->hosts[0], server->token);
    return server;
}

void monitor_server_free(struct monitor_server *server)
{
    MHD_stop_daemon(server->daemon);
    free(server->state);
}

const char *monitor_server_url(const struct monitor_server *server)
{
    return server->url;
}

void monitor_server_tell(struct monitor_server *server, json_t *state)
{
    free(server->state);
    server->state = dump_and_free(state);
    server->state_number++;
}

void monitor_server_run(struct monitor_server *server)
{
    /* To accept, to read, to answer and to send a long event take a run each. */
    for (int i = 0; i < 4; i++) {
        (void)MHD_run(server->daemon);
    }
}
