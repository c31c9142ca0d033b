/* Which requests can a fault keep from being answered? The table stands in docs/metrics.md, "Able,
   impaired, unable". */
#include "core/measure/answers/answers.h"

static bool has_full_ratio(const struct fault *fault)
{
    return fault->parameters.ratio_ppm >= RATIO_ONE;
}

/* Does each answer of the fault fail the callers of that entry? A 4xx does if the scenario says
   that another answer is right. */
static bool only_fails(const struct fault *fault, const struct traffic_request *request)
{
    for (uint32_t i = 0; i < fault->parameters.status_count; i++) {
        uint16_t status = fault->parameters.statuses[i];
        if (measure_answers_judge_status(request, status) != SERVICE_FAILED) {
            return false;
        }
    }
    return true;
}

static bool respond_blocks(const struct fault *fault, const struct traffic_request *request)
{
    bool matches = fault->parameters.path == nullptr
                       ? !scenario_is_health(request->path)
                       : scenario_fault_covers_path(&fault->parameters, request->path);

    return matches && has_full_ratio(fault) && only_fails(fault, request);
}

/* A fault on the wire cuts a node off only if it spares no connection, and no short answer. */
static bool wire_blocks(const struct fault *fault)
{
    bool spares_some = fault->parameters.of_ppm < RATIO_ONE ||
                       (fault->kind == FAULT_RESET && fault->parameters.after_bytes > 0);

    return !spares_some;
}

static bool fault_blocks(const struct fault *fault, const struct traffic_request *request)
{
    switch (fault->kind) {
    case FAULT_KILL:
    case FAULT_TERMINATE:
    case FAULT_PAUSE:
    case FAULT_RESTART:
    case FAULT_UPGRADE:
    case FAULT_REFUSE:
    case FAULT_FLAP:
    case FAULT_DISCONNECT:
        return true;
    case FAULT_RESET:
    case FAULT_CUT_OFF:
    case FAULT_BLACKHOLE:
        return wire_blocks(fault);
    case FAULT_RESPOND:
        return respond_blocks(fault, request);
    case FAULT_GRAY:
        return !scenario_is_health(request->path) && only_fails(fault, request);
    case FAULT_HANG:
    case FAULT_STALL:
    case FAULT_TRUNCATE:
        return scenario_fault_covers_path(&fault->parameters, request->path) &&
               has_full_ratio(fault);
    case FAULT_UNHEALTHY:
        return scenario_is_health(request->path);
    case FAULT_WRONG_ROLE:
        return method_is_write(request->method);
    case FAULT_SLOW:
    case FAULT_TRICKLE:
    case FAULT_DELAY:
    case FAULT_THROTTLE:
    case FAULT_CORRUPT:
    case FAULT_SLOW_CLOSE:
    case FAULT_PARTITION:
    case FAULT_LOSS:
    case FAULT_DISK:
    case FAULT_NAME:
    case FAULT_SWITCH_TO:
    case FAULT_ISOLATE:
    case FAULT_RESET_FAILED:
    case FAULT_RUN:
    case FAULT_KINDS:
        break;
    }
    return false;
}

bool measure_harm_blocks(const struct measure_state *m, const struct effect *effect,
                         const struct traffic_request *request)
{
    if (effect->fault == FAULT_NONE) {
        return true;
    }
    const struct fault *fault = &m->scenario->faults[m->ret->faults[effect->fault].fault];
    /* Nobody knows which paths a page cannot do without. */
    return m->scenario->client.page.given ? measure_harm_disables(fault)
                                          : fault_blocks(fault, request);
}

bool measure_harm_blocks_path(const struct fault *fault, const char *path)
{
    const struct traffic_request request = {.method = METHOD_GET, .path = path};

    return fault->parameters.path != nullptr && fault_blocks(fault, &request);
}

bool measure_harm_rules_out(const struct fault *fault, const char *path, nanos wait)
{
    const struct traffic_request request = {
        .method = METHOD_GET, .path = path, .right.given = true};

    return fault_blocks(fault, &request) || wait < measure_harm_least_wait(fault);
}

bool measure_harm_disables(const struct fault *fault)
{
    /* A GET of "/" is spared only by faults of one path, of writes, and of the health endpoint. */
    static const struct traffic_request any = {.method = METHOD_GET, .path = "/"};

    return fault->parameters.path == nullptr && fault_blocks(fault, &any);
}

nanos measure_harm_least_wait(const struct fault *fault)
{
    /* The heads of a request and its answer are longer, and a bucket begins with the bytes of 10 ms
       in each direction. */
    enum { BYTES_MIN = 64, BUCKETS_MS = 20 };
    const struct fault_parameters *how = &fault->parameters;

    if (fault->kind == FAULT_THROTTLE && how->of_ppm >= RATIO_ONE) {
        return BYTES_MIN * NANOS_PER_S / (nanos)how->rate_bytes - BUCKETS_MS * NANOS_PER_MS;
    }
    bool holds_all = (fault->kind == FAULT_DELAY && how->of_ppm >= RATIO_ONE) ||
                     (fault->kind == FAULT_SLOW && how->ratio_ppm >= RATIO_ONE);
    return holds_all ? how->by - how->jitter : 0;
}
