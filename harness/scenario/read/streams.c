/* The long-lived callers of the traffic: Server-Sent Events and WebSockets. */
#include "scenario/defaults.h"
#include "scenario/read/reader.h"
#include "scenario/section_keys.h"

#include <inttypes.h>

#define KEY(...) SETTING(struct traffic_stream, __VA_ARGS__)

static const char *const taken[] = {"usual", "any", nullptr};

/* A row is a line. */
/* clang-format off */
const struct setting stream_keys[] = {
    KEY("kind", WORD, kind, .words = stream_kind_words, .required = true, .about = "Server-Sent Events, or a WebSocket"),
    KEY("path", PATH, path, .required = true, .about = "what is opened; the stub streams on `/api/metrics/{raft,reservations,vcube}/events/stream` and, WebSockets, on `/ws`"),
    KEY("count", COUNT, count, .min = 1, .max = SCENARIO_STREAMS_MAX, .about = "so many of them"),
    KEY("interval", DURATION, interval, .min = 10 * NANOS_PER_MS, .max = NANOS_PER_HOUR, .about = "an event is due so long after the one before; nodes are asked for that by `?interval=`"),
    KEY("messages", BOOL, takes_any_kind, .words = taken, .about = "which kinds may stand for events: those that came before the fault, or any but heartbeats"),
    KEY("order", BOOL, takes_any_order, .words = taken, .about = "whether numbered events may overtake each other: only as they did before the fault, or in any way"),
    {},
};
/* clang-format on */

SETTING_READER(read_streams)
{
    static const struct section section = {.where = "a stream", .keys = stream_keys};
    struct traffic *traffic = target;
    size_t before = reader->mistakes;
    if (!reader_take_list(reader, &value, setting->key, "a list of streams", LIST_ITEMS_MAX)) {
        reader->broken |= SECTION_STREAMS;
        return;
    }
    struct traffic_stream *streams =
        ARENA_ARRAY(reader->arena, struct traffic_stream, value->count);
    for (size_t i = 0; i < value->count; i++) {
        streams[i] = defaults_stream;
        (void)read_settings(reader, &section, value->items[i], &streams[i]);
    }
    traffic->streams = streams;
    traffic->stream_count = value->count;
    if (reader->mistakes > before) {
        reader->broken |= SECTION_STREAMS;
        return;
    }
    uint64_t callers = 0;
    for (size_t i = 0; i < value->count; i++) {
        callers += streams[i].count;
    }
    if (callers > SCENARIO_STREAMS_MAX) {
        reader->broken |= SECTION_STREAMS;
        reader_complain(reader, value, "'%s' make %" PRIu64 " streams, at most %d are possible",
                        setting->key, callers, SCENARIO_STREAMS_MAX);
    }
}
