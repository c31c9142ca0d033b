/* The traffic: its rate, the mix of requests, and the streams. */
#include "scenario/defaults.h"
#include "scenario/own_writers.h"
#include "scenario/section_keys.h"
#include "scenario/write/sections.h"

SETTING_WRITER(write_capacity)
{
    const uint64_t *rate_micro = target;
    if (*rate_micro > 0) {
        write_rate(yaml, *rate_micro);
    }
}

SETTING_WRITER(write_traffic_rate)
{
    const struct traffic *traffic = target;
    if (traffic->change_count == 0) {
        write_rate(yaml, traffic->rate_micro);
        return;
    }
    write_line_item(yaml);
    write_rate(yaml, traffic->rate_micro);
    for (size_t i = 0; i < traffic->change_count; i++) {
        write_line_item(yaml);
        write_open(yaml, "{");
        write_settings(yaml, rate_change_keys, &traffic->changes[i], &(struct rate_change){});
        write_close(yaml, "}");
    }
}

SETTING_WRITER(write_headers)
{
    const struct traffic_request *request = target;
    write_open(yaml, "{");
    for (size_t i = 0; i < request->header_count; i++) {
        write_key(yaml, request->headers[i].name);
        write_text(yaml, request->headers[i].value);
    }
    write_close(yaml, "}");
}

SETTING_WRITER(write_right_statuses)
{
    const struct right_answer *right = target;
    write_open(yaml, "[");
    for (size_t i = 0; i < right->status_count; i++) {
        write_item(yaml);
        write_format(yaml, "%u", (unsigned)right->statuses[i]);
    }
    write_close(yaml, "]");
}

SETTING_WRITER(write_requests)
{
    const struct traffic *traffic = target;
    write_bare(yaml, traffic->request_count == 0 || traffic->requests[0].role != REGISTER_NO_ROLE
                         ? "[]"
                         : "");
    for (size_t i = 0; i < traffic->request_count && traffic->requests[i].role == REGISTER_NO_ROLE;
         i++) {
        const struct traffic_request *request = &traffic->requests[i];
        struct traffic_request usual = defaults_request;
        usual.idempotent = http_method_is_idempotent(request->method);
        write_line_item(yaml);
        write_open(yaml, "{");
        write_settings(yaml, request_keys, request, &usual);
        write_close(yaml, "}");
    }
}

SETTING_WRITER(write_streams)
{
    const struct traffic *traffic = target;
    for (size_t i = 0; i < traffic->stream_count; i++) {
        write_line_item(yaml);
        write_open(yaml, "{");
        write_settings(yaml, stream_keys, &traffic->streams[i], &defaults_stream);
        write_close(yaml, "}");
    }
}

void write_traffic(struct yaml_writer *yaml, const struct scenario *scenario)
{
    struct traffic defaults = defaults_traffic();
    defaults.rate_micro = UINT64_MAX;  /* so that it is always written */
    if (scenario->client.page.given) { /* it has no rate, and `slow` is always written */
        defaults.rate_micro = 0;
        defaults.slow = 0;
    }
    /* A scenario that was made shorter loses the changes behind its end. */
    struct traffic traffic = scenario->traffic;
    while (traffic.change_count > 0 &&
           traffic.changes[traffic.change_count - 1].at >= scenario->duration) {
        traffic.change_count--;
    }
    write_begin(yaml, "traffic");
    write_settings(yaml, traffic_keys, &traffic, &defaults);
    write_end(yaml);
}
