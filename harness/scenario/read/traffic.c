/* The traffic: how many requests a second, and from when on a caller is disturbed. */
#include "scenario/defaults.h"
#include "scenario/own_writers.h"
#include "scenario/read/load.h"
#include "scenario/read/reader.h"
#include "scenario/section_keys.h"

#define IN_FLIGHT_MAX 1000000

static SETTING_READER(read_requests)
{
    struct traffic *traffic = target;
    if (!reader_take_list(reader, &value, setting->key, "a list of requests", LIST_ITEMS_MAX)) {
        reader->broken |= SECTION_TRAFFIC;
        return;
    }
    struct traffic_request *requests =
        ARENA_ARRAY(reader->arena, struct traffic_request, value->count);
    traffic->weight_total = 0;
    for (size_t i = 0; i < value->count; i++) {
        requests[i] = defaults_request;
        read_request(reader, value->items[i], &requests[i]);
        traffic->weight_total += requests[i].weight;
    }
    traffic->requests = requests;
    traffic->request_count = value->count;
}

#define KEY(...) SETTING(struct traffic, __VA_ARGS__)

/* A row is a line. */
/* clang-format off */
static const struct setting cancel[] = {
    KEY("ratio", RATIO, cancel_ppm, .required = true, .about = "that share of callers, drawn from the seed, gives up"),
    KEY("after", DURATION, cancel_after, .min = NANOS_PER_MS, .required = true, .about = "so long after the due time, without an answer"),
    {},
};

const struct setting traffic_keys[] = {
    SETTING_LIKE_NONE("rate", .read = read_traffic_rate, .write = write_traffic_rate, .definition = "traffic_rate", .form = "rate, or a list", .about = "requests a second, up to 1,000,000/s; `0/s`: none. A list has the first rate, then [steps and ramps](load.md#load-that-changes): each has `at`, `rate` and, as a ramp, `over`"),
    KEY("slow", DURATION, slow, .min = 1, .about = "a request slower than that, from its due time, is *disturbed*"),
    KEY("max_in_flight", COUNT, max_in_flight, .min = 1, .max = IN_FLIGHT_MAX, .about = "past it a request is not sent, and has failed"),
    SETTING_OF_PARTS("cancel", cancel, .about = "callers who give up: attempts are taken back, nothing else follows"),
    SETTING_LIKE_NONE("requests", .read = read_requests, .write = write_requests, .form = "list, at most 1,000", .about = "the mix, drawn by weight from the seed; one `GET /api/raft/status` unless given, `[]`: none"),
    SETTING_LIKE_NONE("streams", .read = read_streams, .write = write_streams, .form = "list, at most 1,000 streams in all", .about = "long-lived callers besides the requests"),
    {},
};
/* clang-format on */

void read_traffic(struct reader *reader, const struct yaml_value *value)
{
    static const struct section section = {.where = "'traffic'", .keys = traffic_keys};
    struct traffic *traffic = &reader->scenario->traffic;
    *traffic = reader->scenario->client.page.given ? defaults_page_traffic() : defaults_traffic();
    if (value != nullptr) {
        read_settings(reader, &section, value, traffic);
    }
}
