/* Openings of streams, and what of the bytes that come is an event, a sign of life, or a number to
   resume from. */
#include "world/http/stream_client.h"

#include "base/check.h"
#include "base/fnv.h"
#include "core/stream/sse_parser.h"
#include "world/http/stream_message.h"
#include "world/http/websocket_link.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#define BUFFER_BYTES   (SSE_DATA_MAX + 1)
#define GREETING_MAX   64
#define STATUS_OK      200
#define LAST_ID_HEADER "Last-Event-ID: "

static_assert(BUFFER_BYTES >= WEBSOCKET_MESSAGE_MAX, "one buffer does for either kind");

/* One opening of a stream. Its memory is used again and again. */
struct channel {
    struct channel *next; /* of those in use, or of the free ones */
    struct channel *previous;
    struct stream_client *client;
    struct world_stream what;
    char *buffer; /* BUFFER_BYTES, of which the kernel gives what is used */

    struct http_client_attempt *attempt; /* of an event stream */
    struct http_client_sink sink;
    struct sse_parser parser;
    char last_id_line[sizeof LAST_ID_HEADER + SSE_ID_MAX];
    uint16_t status;
    bool has_erred; /* an `event: error` has come since the last message */
    const char *why;

    struct websocket_link *link; /* of a WebSocket */
    char greeting[GREETING_MAX];
    bool waits_for_resume; /* what comes before is not meant for us */
};

/* Whether the events of a server of the user's say anything new. */
struct novelty {
    uint64_t last;       /* the hash of an `id` and its data */
    uint64_t count;      /* of events that were new */
    bool always_repeats; /* it did so before its third new event, so that is its feed */
};

struct stream_client {
    struct stream_client_settings settings;
    const char **targets;             /* by entry of the traffic: path with the interval */
    struct channel **channels;        /* by the stream's number; nullptr: not open */
    char (*last_ids)[SSE_ID_MAX + 1]; /* likewise: the last `id` of a server of the user's */
    struct novelty *novelties;        /* likewise */
    struct channel *in_use;
    struct channel *free;
    uint64_t opened;
};

/* ---- what is reported ---- */

static const struct stream_message no_message = {.number = 0};

static void report(const struct channel *channel, nanos at, enum world_event_kind kind,
                   struct stream_message message)
{
    const struct stream_client_settings *settings = &channel->client->settings;
    const struct world_event event = {
        .at = at,
        .kind = kind,
        .node = channel->what.node,
        .stream = {.ref = channel->what.ref,
                   .number = message.number,
                   .traits = message.traits,
                   .members = message.members,
                   .family = message.family,
                   .status = channel->status,
                   .is_heartbeat = message.is_heartbeat,
                   .is_error = message.is_error,
                   .hint = message.hint},
    };
    settings->report(settings->context, &event);
}

static void give_back(struct channel *channel)
{
    struct stream_client *client = channel->client;
    client->channels[channel->what.ref.stream] = nullptr;
    *(channel->previous != nullptr ? &channel->previous->next : &client->in_use) = channel->next;
    if (channel->next != nullptr) {
        channel->next->previous = channel->previous;
    }
    channel->next = client->free;
    client->free = channel;
}

static void report_end(struct channel *channel, nanos at, enum outcome outcome, const char *why)
{
    const struct stream_client_settings *settings = &channel->client->settings;
    const bool has_browser_delay = channel->what.kind == STREAM_SSE && channel->parser.retry > 0 &&
                                   channel->parser.retry != NANOS_NEVER;
    const struct world_event end = {
        .at = at,
        .kind = WORLD_EVENT_STREAM_ENDED,
        .node = channel->what.node,
        .stream = {.why = why,
                   .retry = has_browser_delay ? channel->parser.retry : 0,
                   .ref = channel->what.ref,
                   .status = channel->status,
                   .outcome = outcome},
    };
    give_back(channel);
    settings->report(settings->context, &end);
}

/* ---- Server-Sent Events ---- */

static bool is_event_stream(const char *type)
{
    static const char wanted[] = "text/event-stream";
    size_t length = sizeof wanted - 1;
    return type != nullptr && strncasecmp(type, wanted, length) == 0 &&
           (type[length] == '\0' || type[length] == ';' || type[length] == ' ');
}

/* Chromium gives such a stream up. */
static bool has_foreign_charset(const char *type)
{
    const char *name = strcasestr(type, "charset=");

    if (name == nullptr) {
        return false;
    }
    name += strlen("charset=");
    name += strspn(name, "\" ");
    return name[0] != '\0' && strncasecmp(name, "utf-8", strlen("utf-8")) != 0;
}

static bool sse_headers(void *context, uint16_t status, const char *content_type)
{
    struct channel *channel = context;
    channel->status = status;
    if (status == STATUS_OK && !is_event_stream(content_type)) {
        channel->why = "it is no event stream";
        return false;
    }
    if (status != STATUS_OK) {
        return false;
    }
    if (has_foreign_charset(content_type)) {
        channel->why = "its charset is not UTF-8";
        return false;
    }
    report(channel, loop_clock(), WORLD_EVENT_STREAM_OPENED, no_message);
    return true;
}

/* Only of stubs we know what their messages mean. */
static bool is_stub(const struct channel *channel)
{
    return channel->client->settings.scenario->nodes[channel->what.node].kind == NODE_STUB;
}

/* Returns the number of an event, or 0 if it has none. */
static uint64_t number_of(const char *id)
{
    char *end = nullptr;
    if (id[0] < '0' || id[0] > '9') {
        return 0;
    }
    unsigned long long number = strtoull(id, &end, 10);
    return *end == '\0' && number != ULLONG_MAX ? number : 0;
}

/* Stubs number their events alike. What others call an `id` is a text of their own: each may count
   from its start, so that the next server seems to have lost thousands, or to say all again. */
static struct stream_message message_of(const struct channel *channel,
                                        const struct sse_event *event)
{
    return is_stub(channel) ? (struct stream_message){.number = number_of(event->id)}
                            : stream_message_read(event->type, event->data, event->data_length);
}

/* Are `id` and data those of the event before, in a stream that began with new ones? */
static bool is_stuck(struct novelty *novelty, const struct sse_event *event)
{
    uint64_t hash = fnv_add(fnv_add(FNV_START, event->id, strlen(event->id) + 1), event->data,
                            event->data_length);
    bool is_repeated = hash == novelty->last;

    novelty->last = hash;
    novelty->count += !is_repeated;
    novelty->always_repeats |= is_repeated && novelty->count < 3;
    return is_repeated && !novelty->always_repeats;
}

static bool sse_body(void *context, const char *bytes, size_t length)
{
    struct channel *channel = context;
    const char *at = bytes;
    const char *end = bytes + length;
    nanos now = loop_clock();
    bool any = false;
    for (;;) {
        struct sse_event event;
        enum sse_step step = sse_parser_step(&channel->parser, &at, end, &event);
        if (step == SSE_BROKEN) {
            channel->why = channel->parser.why;
            return false;
        }
        if (step == SSE_MORE) {
            break;
        }
        if (strcmp(event.type, "error") == 0) {
            channel->has_erred = true;
            continue; /* A browser gives it to `onerror`. It is no more than a sign of life. */
        }
        any = true;
        struct stream_message message = message_of(channel, &event);
        if (channel->has_erred && message.hint == ERROR_HINT_NONE) {
            message.hint = ERROR_HINT_VAGUE;
        }
        channel->has_erred = false;
        if (!is_stub(channel) && event.id[0] != '\0') {
            uint32_t stream = channel->what.ref.stream;
            (void)stpcpy(channel->client->last_ids[stream], event.id);
            message.is_heartbeat |=
                is_stuck(&channel->client->novelties[stream], &event) && message.number == 0;
        }
        report(channel, now, WORLD_EVENT_STREAM_EVENT, message);
    }
    if (!any) {
        report(channel, now, WORLD_EVENT_STREAM_ALIVE, no_message);
    }
    return true;
}

static void sse_ended(void *context, enum outcome outcome, nanos at)
{
    struct channel *channel = context;
    bool refused = channel->status != 0 && channel->status != STATUS_OK;
    channel->attempt = nullptr;
    report_end(channel, at, refused ? OUTCOME_ANSWER : outcome, channel->why);
}

/* A server gets its `id` back as it came. Where it gave none a browser sends none, and only
   `resilient` makes one of the event's number. Returns nullptr if there is none to send. */
static char *last_id_line(struct channel *channel)
{
    const struct stream_client *client = channel->client;
    const char *id = client->last_ids[channel->what.ref.stream];
    char *value = stpcpy(channel->last_id_line, LAST_ID_HEADER);

    if (!is_stub(channel) && id[0] != '\0') {
        (void)stpcpy(value, id);
    } else if (channel->what.last_event != 0 &&
               (is_stub(channel) ||
                client->settings.scenario->client.profile == PROFILE_RESILIENT)) {
        (void)snprintf(value, SSE_ID_MAX, "%llu", (unsigned long long)channel->what.last_event);
    } else {
        return nullptr;
    }
    return channel->last_id_line;
}

static nanos open_sse(struct channel *channel, const char *target)
{
    nanos started = 0;
    sse_parser_init(&channel->parser, channel->buffer, BUFFER_BYTES);
    channel->sink = (struct http_client_sink){
        .headers = sse_headers, .body = sse_body, .ended = sse_ended, .context = channel};
    const struct http_client_opening opening = {
        .path = target,
        .last_id_line = last_id_line(channel),
        .connect_limit = channel->what.connect_limit,
        .client = channel->what.client,
        .node = channel->what.node,
        .sink = &channel->sink,
    };
    channel->attempt = http_client_open(channel->client->settings.http, &opening, &started);
    return started;
}

/* ---- WebSocket ---- */

static void websocket_opened(void *context, uint16_t status)
{
    struct channel *channel = context;
    channel->status = status;
    report(channel, loop_clock(), WORLD_EVENT_STREAM_OPENED, no_message);
}

/* A stub says {"event":N,...} and {"resumed":N,...}; anything else of it is a sign of life.
   Whatever a server of the user's says is an event, with that number or with none. */
static void take_text(struct channel *channel, const struct websocket_message *message)
{
    struct stream_message read = stream_message_read("", message->bytes, message->length);
    if (read.has_resumed) {
        channel->waits_for_resume = false;
    }
    if (!is_stub(channel) || (read.number > 0 && !channel->waits_for_resume)) {
        report(channel, loop_clock(), WORLD_EVENT_STREAM_EVENT, read);
    } else {
        report(channel, loop_clock(), WORLD_EVENT_STREAM_ALIVE, no_message);
    }
}

static void websocket_message(void *context, const struct websocket_message *message)
{
    struct channel *channel = context;
    if (message->kind == WEBSOCKET_TEXT) {
        take_text(channel, message);
    } else if (message->kind == WEBSOCKET_BINARY && !is_stub(channel)) {
        report(channel, loop_clock(), WORLD_EVENT_STREAM_EVENT,
               stream_message_read_binary(message->bytes, message->length));
    } else if (message->kind != WEBSOCKET_CLOSE) {
        report(channel, loop_clock(), WORLD_EVENT_STREAM_ALIVE, no_message);
    }
}

static void websocket_ended(void *context, const struct websocket_link_end *end)
{
    struct channel *channel = context;
    channel->status = end->status;
    report_end(channel, end->at, end->outcome, end->why);
}

static nanos open_websocket(struct channel *channel, const char *target)
{
    struct stream_client *client = channel->client;
    bool resumes = channel->what.last_event != 0;
    if (resumes) {
        (void)snprintf(channel->greeting, sizeof channel->greeting, "{\"resume\":%llu}",
                       (unsigned long long)channel->what.last_event);
    }
    channel->waits_for_resume = resumes;
    const struct node_place *place = node_places_seen(client->settings.places, channel->what.node);
    if (place->prefix[0] != '\0') {
        target = arena_printf(client->settings.arena, "%s%s", place->prefix, target);
    }
    const struct websocket_link_settings link = {
        .loop = client->settings.loop,
        .address = place->address,
        .port = place->port,
        .host = place->authority,
        .tls = place->is_tls ? client->settings.tls : nullptr,
        .tls_host = place->host,
        .node = channel->what.node,
        .path = target,
        .greeting = resumes ? channel->greeting : nullptr,
        .connect_limit = channel->what.connect_limit,
        .seed = client->settings.seed + client->opened,
        .buffer = channel->buffer,
        .capacity = BUFFER_BYTES,
        .opened = websocket_opened,
        .message = websocket_message,
        .ended = websocket_ended,
        .context = channel,
    };
    nanos started = loop_clock();
    channel->link = websocket_link_new(&link);
    return started;
}

/* ---- openings ---- */

struct stream_client *stream_client_new(const struct stream_client_settings *settings)
{
    struct arena *arena = settings->arena;
    const struct traffic *traffic = &settings->scenario->traffic;
    struct stream_client *client = ARENA_NEW(arena, struct stream_client);

    client->settings = *settings;
    client->channels = ARENA_ARRAY(arena, struct channel *, scenario_stream_callers(traffic) + 1);
    client->novelties = ARENA_ARRAY(arena, struct novelty, scenario_stream_callers(traffic) + 1);
    client->last_ids =
        arena_alloc(arena, (scenario_stream_callers(traffic) + 1) * sizeof *client->last_ids);
    client->targets = ARENA_ARRAY(arena, const char *, traffic->stream_count + 1);
    for (size_t i = 0; i < traffic->stream_count; i++) {
        const struct traffic_stream *stream = &traffic->streams[i];
        char interval[NANOS_TEXT_MAX];
        client->targets[i] = arena_printf(arena, "%s%cinterval=%s", stream->path,
                                          strchr(stream->path, '?') != nullptr ? '&' : '?',
                                          nanos_text(stream->interval, interval));
    }
    return client;
}

static void shut(struct channel *channel)
{
    if (channel->attempt != nullptr) {
        http_client_close(channel->client->settings.http, channel->attempt);
        channel->attempt = nullptr;
    }
    channel->link = websocket_link_free(channel->link);
}

struct stream_client *stream_client_free(struct stream_client *client)
{
    if (client == nullptr) {
        return nullptr;
    }
    for (struct channel *channel = client->in_use; channel != nullptr; channel = channel->next) {
        shut(channel);
        free(channel->buffer);
    }
    for (struct channel *channel = client->free; channel != nullptr; channel = channel->next) {
        shut(channel);
        free(channel->buffer);
    }
    return nullptr;
}

static struct channel *take_channel(struct stream_client *client)
{
    struct channel *channel = client->free;
    if (channel != nullptr) {
        client->free = channel->next;
        shut(channel); /* of a WebSocket that has ended */
    } else {
        channel = ARENA_NEW(client->settings.arena, struct channel);
        channel->buffer = malloc(BUFFER_BYTES);
        CHECK_MEMORY(channel->buffer != nullptr);
    }
    channel->next = client->in_use;
    channel->previous = nullptr;
    if (channel->next != nullptr) {
        channel->next->previous = channel;
    }
    client->in_use = channel;
    channel->client = client;
    channel->status = 0;
    channel->has_erred = false;
    channel->why = nullptr;
    return channel;
}

nanos stream_client_start(struct stream_client *client, const struct world_stream *what)
{
    const struct traffic *traffic = &client->settings.scenario->traffic;
    const char *target =
        client->targets[scenario_stream(traffic, what->ref.stream) - traffic->streams];
    struct channel *channel = take_channel(client);

    CHECK(client->channels[what->ref.stream] == nullptr);
    client->channels[what->ref.stream] = channel;
    client->opened++;
    channel->what = *what;
    return what->kind == STREAM_SSE ? open_sse(channel, target) : open_websocket(channel, target);
}

void stream_client_close(struct stream_client *client, struct stream_ref ref)
{
    struct channel *channel = client->channels[ref.stream];
    CHECK(channel != nullptr && channel->what.ref.id == ref.id);
    shut(channel);
    give_back(channel);
}

/* ---- time ---- */

nanos stream_client_deadline(const struct stream_client *client)
{
    nanos deadline = NANOS_NEVER;
    for (const struct channel *channel = client->in_use; channel != nullptr;
         channel = channel->next) {
        if (channel->link != nullptr) {
            deadline = nanos_min(deadline, websocket_link_deadline(channel->link));
        }
    }
    return deadline;
}

void stream_client_poll(struct stream_client *client, nanos now)
{
    for (struct channel *channel = client->in_use, *next = nullptr; channel != nullptr;
         channel = next) {
        next = channel->next;
        if (channel->link != nullptr) {
            websocket_link_poll(channel->link, now);
        }
    }
}
