/* Long-lived streams. The node decides what comes when by the stub's own rules; on the way an item
   (an event, or a sign of life) is so many bytes, and the receiver knows where each ends. */
#include "backends-stub/rules/stream.h"
#include "base/text.h"
#include "world/sim/parts.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#define STATUS_NO_UPGRADE 426
#define RETRY_MAX         NANOS_PER_S

enum {
    REQUEST_BYTES = 220,
    HEAD_BYTES = 180,
    RESUME_BYTES = 24, /* the message by which a WebSocket asks for what it has missed */
    FRAME_BYTES = 2,   /* before a short message */
    FRAME_SHORT_MAX = 125,
    FRAME_LONG_BYTES = 4,
};

enum item_kind {
    ITEM_EVENT,
    ITEM_LIFE,
    ITEM_RETRY,
};

/* Said by the node, and not yet heard by the client. */
struct stream_item {
    uint64_t end; /* bytes of the body up to here */
    uint64_t event;
    enum item_kind kind;
};

/* One opening of a stream: what was asked, and how far either end is. */
struct sim_channel {
    struct sim_channel *next; /* of the free ones */
    struct sim_connection *connection;
    struct world_stream what;
    const char *path; /* without the query */

    const struct api_route *route;
    struct stub_stream stream;
    struct decision decision; /* of the opening */
    uint16_t status;          /* 0: no answer yet */
    bool streams;             /* the answer is a stream of the kind that was asked for */
    bool begun;               /* the answer's head has left */
    bool awaits_resume;       /* until then events are no more than signs of life to the client */
    bool ends_well;           /* the node has said that there is no more */
    uint64_t said;            /* bytes of all items */
    struct stream_item *items;
    size_t first, end, capacity; /* first: not heard yet; begins anew when all have been heard */

    nanos retry; /* that the client was told */
    bool opened; /* it knows */
};

/* ---- items ---- */

static void say(struct sim *sim, struct sim_channel *channel, enum item_kind kind, uint64_t event,
                size_t bytes)
{
    char text[STREAM_BYTES_MAX];
    if (channel->first == channel->end) {
        channel->first = 0;
        channel->end = 0;
    }
    memset(text, 0, bytes);
    stream_put(&channel->stream, text, bytes, sim->clock);
    channel->said += bytes;
    ARENA_GROW(sim->arena, channel->items, channel->end, channel->capacity);
    channel->items[channel->end++] =
        (struct stream_item){.end = channel->said, .event = event, .kind = kind};
}

static size_t event_bytes(struct sim *sim, const struct sim_channel *channel, uint64_t event)
{
    struct api_call call;
    api_call_event(sim_api_of(sim, channel->connection->node), channel->route, event, &call);
    size_t text = api_call_body(&call, nullptr, 0);
    if (channel->what.kind == STREAM_SSE) {
        return text + strlen("id: \ndata: \n\n") + sim_digits(event);
    }
    return text + (text <= FRAME_SHORT_MAX ? FRAME_BYTES : FRAME_LONG_BYTES);
}

static void say_item(struct sim *sim, struct sim_channel *channel, uint64_t event)
{
    if (event == STREAM_EVENT_NONE) {
        say(sim, channel, ITEM_LIFE, 0, channel->what.kind == STREAM_SSE ? 3 : FRAME_BYTES);
    } else {
        say(sim, channel, channel->awaits_resume ? ITEM_LIFE : ITEM_EVENT, event,
            event_bytes(sim, channel, event));
    }
}

/* ---- the client's end ---- */

void sim_streams_init(struct sim *sim)
{
    uint32_t callers = scenario_stream_callers(&sim->scenario->traffic);
    sim->channels = ARENA_ARRAY(sim->arena, struct sim_channel *, callers + 1);
}

void sim_stream_start(struct sim *sim, const struct world_stream *what)
{
    struct sim_channel *channel = sim->free_channels;
    if (channel == nullptr) {
        channel = ARENA_NEW(sim->arena, struct sim_channel);
    } else {
        sim->free_channels = channel->next;
    }
    size_t path = strcspn(what->path, "?");
    struct stream_item *items = channel->items;
    size_t capacity = channel->capacity;
    *channel = (struct sim_channel){
        .items = items,
        .capacity = capacity,
        .connection = sim_connection_new(sim, &sim->nodes[what->node]),
        .what = *what,
        .path = what->path[path] == '\0' ? what->path : arena_copy(sim->arena, what->path, path),
    };
    CHECK(sim->channels[what->ref.stream] == nullptr);
    sim->channels[what->ref.stream] = channel;
    struct sim_connection *connection = channel->connection;
    connection->channel = channel;
    connection->own = true;
    connection->client = what->client;
    connection->what = (struct world_attempt){
        .connect_limit = what->connect_limit,
        .request = REQUEST_NONE,
        .client = what->client,
        .node = what->node,
    };
    sim_dial(sim, connection);
}

uint32_t sim_stream_request_bytes(const struct sim_channel *channel)
{
    return REQUEST_BYTES + (uint32_t)strlen(channel->path);
}

void sim_stream_free(struct sim *sim, struct sim_channel *channel)
{
    channel->next = sim->free_channels;
    sim->free_channels = channel;
}

static struct world_event event_of(const struct sim *sim, const struct sim_channel *channel,
                                   enum world_event_kind kind)
{
    return (struct world_event){
        .at = sim->clock,
        .kind = kind,
        .node = channel->what.node,
        .stream = {.ref = channel->what.ref},
    };
}

void sim_stream_ends(struct sim *sim, struct sim_connection *connection, enum outcome outcome)
{
    const struct sim_channel *channel = connection->channel;
    struct world_event end = event_of(sim, channel, WORLD_EVENT_STREAM_ENDED);
    end.stream.outcome = outcome;
    end.stream.retry = channel->retry;
    end.stream.status = channel->opened || outcome == OUTCOME_ANSWER ? channel->status : 0;
    sim->channels[channel->what.ref.stream] = nullptr;
    sim_client_close(sim, connection);
    sim_tell(sim, &end);
}

void sim_stream_close(struct sim *sim, struct stream_ref ref)
{
    struct sim_channel *channel = sim->channels[ref.stream];
    CHECK(channel != nullptr && channel->what.ref.id == ref.id);
    sim->channels[ref.stream] = nullptr;
    sim_client_close(sim, channel->connection);
}

/* A stub obeys the first interval that it is told, and that of the path comes before ours. */
static nanos pace_of(const struct sim_channel *channel)
{
    const char *own = text_query_value(channel->what.path, "interval");
    nanos pace = 0;

    return own != nullptr && nanos_parse(own, strcspn(own, "&"), &pace) ? pace
                                                                        : channel->what.interval;
}

static bool resumes_by_message(const struct sim_channel *channel)
{
    return channel->what.kind == STREAM_WEBSOCKET && channel->what.last_event != 0;
}

static void hear(struct sim *sim, struct sim_channel *channel, struct stream_item item)
{
    bool is_event = item.kind == ITEM_EVENT;
    struct world_event heard =
        event_of(sim, channel, is_event ? WORLD_EVENT_STREAM_EVENT : WORLD_EVENT_STREAM_ALIVE);
    heard.stream.number = item.event;
    if (item.kind == ITEM_RETRY) {
        channel->retry = nanos_min(pace_of(channel), RETRY_MAX);
    }
    sim_tell(sim, &heard);
}

/* Reads the stream as far as it has arrived. Returns false if it is over. */
static bool look(struct sim *sim, struct sim_connection *connection)
{
    struct sim_channel *channel = connection->channel;
    if (connection->received < HEAD_BYTES) {
        return true;
    }
    if (!channel->streams) {
        sim_stream_ends(sim, connection, OUTCOME_ANSWER);
        return false;
    }
    if (!channel->opened) {
        struct world_event opened = event_of(sim, channel, WORLD_EVENT_STREAM_OPENED);
        opened.stream.status = channel->status;
        channel->opened = true;
        sim_tell(sim, &opened);
        if (resumes_by_message(channel)) {
            sim_send_in(sim, connection, (struct sim_yield){.bytes = RESUME_BYTES});
        }
    }
    while (channel->first < channel->end &&
           connection->received >= HEAD_BYTES + channel->items[channel->first].end) {
        hear(sim, channel, channel->items[channel->first++]);
    }
    return true;
}

void sim_stream_got(struct sim *sim, struct sim_connection *connection, struct sim_yield came)
{
    if (connection->client_end == SIM_CLIENT_CLOSED) {
        return;
    }
    connection->received += came.bytes;
    if (came.bytes > 0 && !look(sim, connection)) {
        return;
    }
    if (came.ending == SIM_OPEN) {
        return;
    }
    const struct sim_channel *channel = connection->channel;
    enum outcome lost = channel->opened ? OUTCOME_TRUNCATED : OUTCOME_RESET;
    bool whole = channel->ends_well && came.ending == SIM_FIN && channel->first == channel->end;
    sim_stream_ends(sim, connection, whole ? OUTCOME_ANSWER : lost);
}

/* ---- the node's end ---- */

static void emit(struct sim *sim, struct sim_connection *connection, uint64_t bytes)
{
    const struct sim_yield yield = {.bytes = bytes};
    if (connection->pair != nullptr) {
        sim_send_inside(sim, connection, PROXY_OUT, yield);
    } else {
        sim_send_out(sim, connection, yield);
    }
}

static struct decision decide(struct sim_node *node, const struct sim_channel *channel)
{
    if (node->behaviours == nullptr || node->behaviours->count == 0) {
        return (struct decision){.answer = DECISION_NORMAL, .execute = true};
    }
    return behaviours_decide(
        node->behaviours, (struct behaviour_request){.method = METHOD_GET, .path = channel->path});
}

static void stream_work_rings(struct sim *sim, struct sim_alarm *alarm)
{
    struct sim_connection *connection = SIM_OF(struct sim_connection, work, alarm);
    if (sim_node_runs(connection->node)) {
        sim_stream_continue(sim, connection);
    } else if (!connection->node->ending) {
        sim_queue_push(&connection->node->overdue, connection);
    }
}

/* Decides what the stub's API answers to the opening. */
static void open_path(struct sim *sim, struct sim_channel *channel)
{
    const struct api_request request = {.method = METHOD_GET, .path = channel->path};
    struct api_call call;
    api_call_run(sim_api_of(sim, channel->connection->node), request, &call);
    bool upgrades = channel->what.kind == STREAM_WEBSOCKET;
    bool must_upgrade = call.route != nullptr && call.route->form == API_WEBSOCKET;
    channel->route = call.route;
    channel->status = (uint16_t)(must_upgrade && !upgrades ? STATUS_NO_UPGRADE : call.status);
    channel->streams = api_route_is_stream(call.route) && upgrades == must_upgrade;
}

void sim_stream_decide(struct sim *sim, struct sim_connection *connection)
{
    struct sim_channel *channel = connection->channel;
    struct sim_node *node = connection->node;
    connection->got = 0;
    channel->decision = decide(node, channel);
    work_queue_admit(&node->work, sim->clock, &channel->decision);
    if (channel->decision.answer == DECISION_SILENCE) {
        connection->node_end = SIM_NODE_PARKED;
        return;
    }
    if (channel->decision.answer == DECISION_NORMAL) {
        open_path(sim, channel);
    } else {
        channel->status = channel->decision.status;
    }
    /* A stub notes the opening in its log, but a stream names no run, so no journal tells of it. */
    connection->node_end = SIM_NODE_BUSY;
    connection->work.ring = stream_work_rings;
    nanos late = nanos_add(node->settings->stub.latency, channel->decision.delay);
    sim_alarm_set(sim, &connection->work, nanos_add(sim->clock + SIM_SERVICE, late));
}

static void begin(struct sim *sim, struct sim_connection *connection)
{
    struct sim_channel *channel = connection->channel;
    channel->begun = true;
    channel->awaits_resume = resumes_by_message(channel);
    uint64_t last = channel->what.last_event != 0 && !channel->awaits_resume
                        ? channel->what.last_event
                        : STREAM_EVENT_NONE;
    emit(sim, connection, HEAD_BYTES);
    stream_open(&channel->stream, pace_of(channel), last, &channel->decision, sim->clock);
    if (channel->what.kind == STREAM_SSE) {
        nanos retry = nanos_min(pace_of(channel), RETRY_MAX) / NANOS_PER_MS;
        say(sim, channel, ITEM_RETRY, 0,
            (size_t)snprintf(nullptr, 0, "retry: %" PRId64 "\n\n", retry));
    }
}

/* Takes the same steps as the stub does. Returns false if there is nothing more to do for now. */
static bool advance(struct sim *sim, struct sim_connection *connection)
{
    struct sim_channel *channel = connection->channel;
    struct stub_stream *stream = &channel->stream;
    const char *bytes = nullptr;
    uint64_t event = 0;
    switch (stream_turn(stream, sim->clock)) {
    case STREAM_SEND: {
        size_t length = stream_ready(stream, sim->clock, &bytes);
        stream_sent(stream, length, sim->clock);
        emit(sim, connection, length);
        return true;
    }
    case STREAM_DECIDE: {
        const struct decision decision = decide(connection->node, channel);
        if (stream_decide(stream, &decision, sim->clock, &event) == 0) {
            say_item(sim, channel, event);
        }
        return true;
    }
    case STREAM_WAIT:
        sim_alarm_set(sim, &connection->work, nanos_max(stream_wake(stream), sim->clock));
        return false;
    case STREAM_OVER:
        break;
    }
    if (stream->phase == STREAM_CLOSED) {
        sim_stub_close(sim, connection, SIM_FIN);
    } else {
        connection->node_end = SIM_NODE_PARKED;
    }
    return false;
}

void sim_stream_continue(struct sim *sim, struct sim_connection *connection)
{
    struct sim_channel *channel = connection->channel;
    if (connection->client_left) {
        sim_stub_close(sim, connection, SIM_FIN);
        return;
    }
    if (!channel->streams) {
        emit(sim, connection, HEAD_BYTES);
        sim_stub_close(sim, connection, SIM_FIN);
        return;
    }
    if (!channel->begun) {
        begin(sim, connection);
    }
    if (channel->awaits_resume && connection->got >= RESUME_BYTES) {
        connection->got = 0;
        channel->awaits_resume = false;
        (void)stream_resume(&channel->stream, channel->what.last_event, sim->clock);
    }
    while (advance(sim, connection)) {
    }
}

void sim_stream_refuse(struct sim *sim, struct sim_connection *connection)
{
    struct sim_channel *channel = connection->channel;
    if (connection->node_end == SIM_NODE_BUSY && channel->begun) {
        channel->ends_well = true;
        sim_stub_close(sim, connection, SIM_FIN);
    }
}
