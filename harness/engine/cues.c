/* Faults that wait for another. What the run records is watched, and in the turn in which the cue
   of a fault has come, it is put on the plan for the next whole millisecond. From there on it goes
   the way of any other.

     kill-1     x──────────────── down ──────────────────┤
     leader     a ? ? ? b b b b b b b b b b b b b b b b b b
     callers    x x x x x x ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓
                        ^ new_leader    ^ recovered      ^ back

   A fault whose cue does not come leaves no event.
   core/verdict/doubt/cues.c finds that it is missing. */
#include "engine/parts.h"

/* A program that is ready counts as able only with its first right answer, so a fault that came at
   once would make it dark. The next question is waited for, but no longer than this: a program that
   is ready too soon has to show. */
#define HEARD_WITHIN_NS (100 * NANOS_PER_MS)

struct comeback {
    nanos right_at; /* when the last question began that got a right answer */
    nanos ready_at; /* 0 once it has been heard since */
};

/* What has become of one fault so far. The events are counted over all targets and phases. */
struct fault_progress {
    uint32_t planned, effective, cleared;
    nanos holds_from; /* on all of its targets; NANOS_NEVER: not yet */
    bool is_awaited;
};

/* A fault that waits for one that has begun. */
struct waiting_fault {
    uint32_t fault;
    nanos until;
    bool *has_led; /* by node: when that one began */
};

struct cues {
    struct fault_progress *faults;
    struct waiting_fault *waiting;
    size_t waiting_count;
    struct comeback *comebacks;       /* by node */
    nanos *event_due;                 /* by stream: its next event */
    nanos waited_out[QUIET_REQUESTS]; /* the due times of the last callers who did not give up */
    uint64_t waited_out_count;
};

void engine_cues_init(struct engine *engine)
{
    const struct scenario *scenario = engine->scenario;
    struct cues *cues = ARENA_NEW(engine->arena, struct cues);

    cues->faults = ARENA_ARRAY(engine->arena, struct fault_progress, scenario->fault_count + 1);
    for (size_t i = 0; i < scenario->fault_count; i++) {
        const struct cue *cue = &scenario->faults[i].cue;
        cues->faults[i].holds_from = NANOS_NEVER;
        if (fault_waits(&scenario->faults[i])) {
            cues->faults[cue->fault].is_awaited = true;
            engine->faults[cue->fault].awaits_new_leader |= cue->when == CUE_NEW_LEADER;
            engine->cues = cues;
        }
    }
    cues->waiting = ARENA_ARRAY(engine->arena, struct waiting_fault, scenario->fault_count + 1);
    cues->comebacks = ARENA_ARRAY(engine->arena, struct comeback, scenario->node_count);
    cues->event_due = ARENA_ARRAY(engine->arena, nanos, engine->stream_count + 1);
}

/* Where the nodes cannot be asked, the one that serves counts as the leader. */
static bool leads(const struct engine *engine, uint16_t node, nanos since)
{
    return engine->leaders != nullptr ? engine_leader_claims(engine, node, since)
                                      : node == engine->serving;
}

static void begin_to_wait(struct engine *engine, uint32_t index, nanos from)
{
    const struct scenario *scenario = engine->scenario;
    struct waiting_fault *waiting = &engine->cues->waiting[engine->cues->waiting_count++];
    bool is_known = false;

    waiting->fault = index;
    waiting->until = plan_cue_limit(scenario, &scenario->faults[index], from);
    waiting->has_led = ARENA_ARRAY(engine->arena, bool, scenario->node_count);
    for (uint16_t node = 0; node < scenario->node_count; node++) {
        waiting->has_led[node] = leads(engine, node, INT64_MIN);
        is_known = is_known || waiting->has_led[node];
    }
    /* If nobody said so, any node that was not heard may have led. */
    for (uint16_t node = 0; !is_known && engine->leaders != nullptr && node < scenario->node_count;
         node++) {
        waiting->has_led[node] = !engine->leaders[node].was_heard;
    }
}

static void see_fault(struct engine *engine, const struct event *event)
{
    const struct scenario *scenario = engine->scenario;
    struct fault_progress *progress = &engine->cues->faults[event->fault.fault];

    if (event->kind == EVENT_FAULT_PLANNED && progress->planned++ == 0 && progress->is_awaited) {
        for (uint32_t i = 0; i < scenario->fault_count; i++) {
            const struct fault *fault = &scenario->faults[i];
            if (fault_waits(fault) && fault->cue.fault == event->fault.fault) {
                begin_to_wait(engine, i, event->at);
            }
        }
    }
    if (event->kind == EVENT_FAULT_EFFECTIVE && ++progress->effective == progress->planned) {
        progress->holds_from = event->at;
    }
    progress->cleared += event->kind == EVENT_FAULT_CLEARED;
    enum fault_kind kind = scenario_fault_acts_as(&scenario->faults[event->fault.fault]);
    if (event->kind == EVENT_FAULT_CLEARED && event->node < scenario->node_count &&
        scenario->nodes[event->node].kind != NODE_STUB &&
        fault_kind_class(kind) == FAULT_CLASS_PROCESS && kind != FAULT_PAUSE &&
        engine->cues->comebacks[event->node].right_at <= progress->holds_from) {
        engine->cues->comebacks[event->node].ready_at = event->at;
    }
}

void engine_cues_see(struct engine *engine, const struct event *event)
{
    const struct traffic *traffic = &engine->scenario->traffic;

    if (event->kind >= EVENT_FAULT_PLANNED && event->kind <= EVENT_FAULT_CLEARED) {
        see_fault(engine, event);
    } else if (event->kind == EVENT_ASKED && event->node < engine->scenario->node_count) {
        struct comeback *comeback = &engine->cues->comebacks[event->node];
        comeback->right_at = event->asked.right ? event->at : comeback->right_at;
        if (event->asked.right || event->at >= comeback->ready_at) {
            comeback->ready_at = 0;
        }
    } else if (event->kind == EVENT_REQUEST_END) {
        engine_operations_see_end(engine, event);
        if (event->request_end.outcome != OUTCOME_CANCELLED) {
            engine->cues->waited_out[engine->cues->waited_out_count++ % QUIET_REQUESTS] =
                pacer_due_of(&engine->pacer, event->request_end.request);
        }
    } else if (event->kind == EVENT_STREAM_EVENT && !event->stream.dropped) {
        nanos *due = &engine->cues->event_due[event->stream.stream];
        if (event->at - *due > traffic->slow) {
            engine->disturbed_at = nanos_max(engine->disturbed_at, event->at);
        }
        *due = event->at + scenario_stream(traffic, event->stream.stream)->interval;
    }
}

/* Have so many requests that were due since then ended, and all before them? */
static bool have_ended(struct engine *engine, uint32_t count, nanos since)
{
    return engine_known_until(engine) > since && engine->all_ended >= count &&
           pacer_due_of(&engine->pacer, engine->all_ended - count) > since;
}

/* The measurement asks for no more than this, so the next fault has a disturbance of its own. */
static bool has_recovered(struct engine *engine, nanos since)
{
    nanos from = nanos_max(since, engine->disturbed_at);
    nanos until = engine_known_until(engine);

    for (uint32_t stream = 0; stream < engine->stream_count; stream++) {
        until = nanos_min(until, engine->cues->event_due[stream]);
    }
    /* Nobody knows what a caller who gave up would have met. */
    for (size_t i = 0; i < QUIET_REQUESTS; i++) {
        if (engine->cues->waited_out[i] <= from) {
            return false;
        }
    }
    return until > from + QUIET_NS && have_ended(engine, QUIET_REQUESTS, from);
}

static bool is_back(const struct engine *engine, uint32_t fault)
{
    bool is_over = engine->cues->faults[fault].cleared >= engine->cues->faults[fault].planned;

    for (size_t i = engine->next_step; is_over && i < engine->plan.step_count; i++) {
        is_over = engine->plan.steps[i].fault != fault || engine->plan.steps[i].undo;
    }
    for (size_t node = 0; is_over && node < engine->scenario->node_count; node++) {
        nanos ready_at = engine->cues->comebacks[node].ready_at;
        is_over = ready_at == 0 || engine->now >= ready_at + HEARD_WITHIN_NS;
    }
    return is_over;
}

/* The old leader may go on saying that it leads, so `leader` is bound to the new one here. */
static bool has_new_leader(struct engine *engine, const struct waiting_fault *waiting, nanos since)
{
    struct fault_slot *slot = &engine->faults[waiting->fault];

    /* Where load is spread another node serves at once, so each has to have had its turn. */
    if (engine->leaders == nullptr && scenario_client_spreads(&engine->scenario->client) &&
        !have_ended(engine, (uint32_t)engine->scenario->node_count, since)) {
        return false;
    }
    for (uint16_t node = 0; node < engine->scenario->node_count; node++) {
        if (waiting->has_led[node] || !leads(engine, node, since)) {
            continue;
        }
        if (engine->scenario->faults[waiting->fault].target == TARGET_LEADER) {
            slot->nodes = ARENA_NEW(engine->arena, uint16_t);
            slot->nodes[slot->count++] = node;
            engine_leader_record(engine, node, waiting->fault);
        }
        return true;
    }
    return false;
}

static bool has_come(struct engine *engine, const struct waiting_fault *waiting)
{
    const struct fault *fault = &engine->scenario->faults[waiting->fault];
    nanos since = engine->cues->faults[fault->cue.fault].holds_from;
    bool is_anybody_leading = false;

    for (uint16_t node = 0; node < engine->scenario->node_count; node++) {
        is_anybody_leading = is_anybody_leading || leads(engine, node, since);
    }
    if (since == NANOS_NEVER || (fault->target == TARGET_LEADER && !is_anybody_leading)) {
        return false;
    }
    switch (fault->cue.when) {
    case CUE_NEW_LEADER:
        return has_new_leader(engine, waiting, since);
    case CUE_RECOVERED: /* An operation or an upgrade may do harm until it is over. */
        return !engine->faults[fault->cue.fault].is_operating &&
               (engine->scenario->faults[fault->cue.fault].kind != FAULT_UPGRADE ||
                is_back(engine, fault->cue.fault)) &&
               has_recovered(engine, since);
    case CUE_BACK:
        break;
    }
    return is_back(engine, fault->cue.fault);
}

void engine_do_cues(struct engine *engine)
{
    struct cues *cues = engine->cues;
    size_t kept = 0;

    if (cues == nullptr || engine->traffic_over) {
        return;
    }
    nanos at = (engine->now / NANOS_PER_MS + 1) * NANOS_PER_MS;
    for (size_t i = 0; i < cues->waiting_count; i++) {
        const struct waiting_fault waiting = cues->waiting[i];
        if (at > waiting.until) {
            continue;
        }
        if (has_come(engine, &waiting)) {
            engine_schedule(engine, waiting.fault, at);
        } else {
            cues->waiting[kept++] = waiting;
        }
    }
    cues->waiting_count = kept;
}

bool engine_cues_are_waiting(const struct engine *engine)
{
    return engine->cues != nullptr && engine->cues->waiting_count > 0;
}
