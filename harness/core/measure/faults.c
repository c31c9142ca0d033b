/* When did each fault come, take effect and end, and what did it do to its targets?

     planned    applied   effective                         cleared
        │          │          │                                │
        └─ late ───┴──────────┼── its targets are unable ──────┤
                              └ onset: callers may notice

   A process that ends has an onset of its own: it is dead from the application on, or it drains
   first (shutdown.h). */
#include "core/measure/applications.h"
#include "core/measure/shutdown.h"

static bool is_process_fault(enum fault_kind kind)
{
    return fault_kind_class(kind) == FAULT_CLASS_PROCESS;
}

/* A fault on a killed node is over when somebody starts it again, whoever that is. A frozen
   process that goes on only to end was not started. */
nanos measure_faults_next_ready(const struct measure_state *m, uint16_t node, nanos after)
{
    const struct event_list *list = &m->events[EVENT_NODE];
    bool was_stopped = false;

    for (size_t i = 0; i < list->count; i++) {
        const struct event *event = list->events[i];
        if (event->node != node) {
            continue;
        }
        if (event->at > after && event->node_change.state == NODE_STATE_READY && !was_stopped) {
            return event->at;
        }
        was_stopped = event->node_change.state == NODE_STATE_STOPPED;
    }
    return NANOS_NEVER;
}

bool measure_ends_process(const struct fault *fault)
{
    return is_process_fault(fault->kind) && scenario_fault_acts_as(fault) != FAULT_PAUSE;
}

/* The onset is the first confirmation of the effect, or the application if nothing confirmed it. A
   process that ends has an onset of its own, and the engine of a container confirms only after the
   effect. */
static nanos onset_of(const struct measure_state *m, const struct fault *fault,
                      const struct application *application)
{
    nanos effective = fault->kind == FAULT_RUN ? application->effective : NANOS_NEVER;
    nanos onset = NANOS_NEVER;

    for (size_t i = 0; i < application->count; i++) {
        const struct hit *hit = &application->hits[i];
        effective = nanos_min(effective,
                              measure_is_call(m, fault, hit->node) ? hit->applied : hit->effective);
        onset = nanos_min(onset, application->hits[i].onset);
    }
    if (!measure_ends_process(fault)) {
        onset = effective == NANOS_NEVER ? application->applied : effective;
    }
    return onset == NANOS_NEVER ? onset : nanos_max(onset, 0);
}

/* Tells why the fault failed. If a client refused an order, it has answered: that is no failure. */
static void add_failure(const struct measure_state *m, const struct application *application,
                        struct fault_record *record)
{
    if (application->failure == nullptr) {
        return;
    }
    const char *text = arena_printf(m->arena, "%s", application->failure);

    if (application->is_refusal) {
        record->refusal = text;
        record->confirmed_by = CONFIRMED_BY_CLIENT;
    } else {
        record->failure = text;
    }
}

/* The `for` of a flap counts from its first phase. */
static nanos hold_of(const struct measure_state *m, const struct application *application)
{
    nanos hold = m->scenario->faults[application->fault].hold;

    while (application->before != nullptr) {
        application = application->before;
    }
    nanos over = nanos_add(application->planned, hold);
    return scenario_is_to_the_end(m->scenario, over, m->ret->traffic_end) ? NANOS_NEVER : hold;
}

static struct fault_record make_record(const struct measure_state *m,
                                       const struct application *application)
{
    const struct fault *fault = &m->scenario->faults[application->fault];
    uint16_t *targets = ARENA_ARRAY(m->arena, uint16_t, application->count + 1);
    bool was_up = false;
    struct fault_record record = {
        .fault = application->fault,
        .targets = targets,
        .target_count = application->count,
        .planned = application->planned,
        .hold = hold_of(m, application),
        .applied = application->applied,
        .drain = {.served_until = application->applied,
                  .needed_until = application->applied,
                  .exit = application->applied},
        .effective = application->count == 0 ? application->effective : INT64_MIN,
        .cleared = application->count == 0 ? application->cleared : INT64_MIN,
        .was_active = fault->kind == FAULT_RUN, /* It may hit anything. */
        .hits = application->hit_count,
        .confirmed_by = application->confirmed_by,
        .disturbance = DISTURBANCE_NONE,
    };

    for (size_t i = 0; i < application->count; i++) {
        const struct hit *hit = &application->hits[i];
        targets[i] = hit->node;
        record.effective = nanos_max(record.effective, hit->effective);
        record.cleared = nanos_max(record.cleared, hit->cleared);
        record.was_active = record.was_active || hit->was_used;
        was_up = was_up || hit->was_up;
    }
    add_failure(m, application, &record);
    record.onset = onset_of(m, fault, application);
    record.opens =
        fault_kind_opens(fault->kind) && (scenario_fault_acts_as(fault) != FAULT_RESTART || was_up);
    return record;
}

/* While a node drains it serves callers, but it is not wrong to leave it: it is impaired. */
static void add_drain(struct measure_state *m, uint32_t index, const struct hit *hit)
{
    if (hit->unable > hit->applied) {
        m->effects[m->effect_count++] = (struct effect){.from = hit->applied,
                                                        .to = nanos_min(hit->unable, hit->cleared),
                                                        .fault = index,
                                                        .node = hit->node,
                                                        .drains = true};
    }
}

static void add_effects(struct measure_state *m, uint32_t index,
                        const struct application *application)
{
    const struct fault *fault = &m->scenario->faults[m->ret->faults[index].fault];

    if (fault_kind_class(fault->kind) == FAULT_CLASS_CLIENT) {
        return;
    }
    for (size_t i = 0; i < application->count; i++) {
        const struct hit *hit = &application->hits[i];
        nanos from =
            measure_ends_process(fault) ? hit->unable : nanos_min(hit->applied, hit->effective);

        /* It harms nobody to start a node that is down. */
        if (scenario_fault_acts_as(fault) == FAULT_RESTART && !hit->was_up) {
            continue;
        }
        if (from != NANOS_NEVER) {
            m->effects[m->effect_count++] = (struct effect){
                .from = from,
                .to = nanos_max(hit->cleared, from),
                .fault = index,
                .node = hit->node,
                .unable = measure_harm_disables(fault),
            };
        }
        if (measure_ends_process(fault) && hit->applied != NANOS_NEVER) {
            add_drain(m, index, hit);
        }
    }
}

/* Notes the answers by which leaders were found. */
static void note_leaders(struct measure_state *m)
{
    const struct event_list *list = &m->events[EVENT_LEADER];

    for (size_t i = 0; i < list->count; i++) {
        const struct event *event = list->events[i];
        for (size_t k = 0; k < m->ret->fault_count; k++) {
            struct fault_record *fault = &m->ret->faults[k];
            if (fault->fault == event->leader.fault && event->at <= fault->applied) {
                fault->leader_said = arena_printf(m->arena, "%s", event->leader.text);
                fault->leader_asked = event->at;
            }
        }
    }
}

/* A process that ends harms callers from the application on until it is ready again. If the harness
   asked it meanwhile, its answers say more. */
static void fill_ending(const struct measure_state *m, const struct fault *fault, struct hit *hit)
{
    bool may_drain = measure_may_drain(fault->kind);

    hit->onset = hit->applied == NANOS_NEVER ? hit->effective : hit->applied;
    hit->unable = nanos_min(hit->applied, hit->effective);
    if (hit->applied == NANOS_NEVER || !measure_shutdown_since(m, hit->node, hit->applied)) {
        return;
    }
    if (may_drain && hit->was_up) {
        hit->onset = measure_shutdown_onset(m, hit->node, hit->applied, hit->effective);
        hit->unable = measure_shutdown_unable(m, hit->node, hit->applied, hit->effective);
    }
    hit->cleared = measure_shutdown_able(m, hit->node, hit->was_up ? hit->effective : hit->applied,
                                         hit->cleared);
}

static void fill_hits(const struct measure_state *m, struct application *application)
{
    const struct fault *fault = &m->scenario->faults[application->fault];

    for (size_t i = 0; is_process_fault(fault->kind) && i < application->count; i++) {
        struct hit *hit = &application->hits[i];
        if (hit->cleared == NANOS_NEVER && hit->applied != NANOS_NEVER) {
            hit->cleared = measure_faults_next_ready(m, hit->node, hit->applied);
        }
        if (measure_ends_process(fault)) {
            fill_ending(m, fault, hit);
        }
    }
}

/* Of faults that are due together, chance decides which is confirmed first. That must not decide
   whether they make one disturbance or two, so none begins after one that was applied later. */
static void keep_order_of_application(const struct measure_state *m)
{
    const struct fault_record *later = nullptr;

    for (size_t i = m->ret->fault_count; i-- > 0;) {
        struct fault_record *record = &m->ret->faults[i];
        const struct fault *fault = &m->scenario->faults[record->fault];

        if (!record->opens || measure_ends_process(fault) || fault->kind == FAULT_RUN) {
            continue;
        }
        if (later != nullptr && later->planned == record->planned) {
            record->onset = nanos_min(record->onset, later->onset);
        }
        later = record;
    }
}

void measure_faults_read(struct measure_state *m)
{
    struct measurement *ret = m->ret;
    struct application **sorted = measure_applications_read(m, &ret->fault_count);
    size_t effects_max = m->events[EVENT_NODE].count + m->scenario->process_count;

    for (size_t i = 0; i < ret->fault_count; i++) {
        fill_hits(m, sorted[i]);
        effects_max += 2 * sorted[i]->count; /* a node may drain first */
    }
    ret->faults = ARENA_ARRAY(m->arena, struct fault_record, ret->fault_count + 1);
    m->effects = ARENA_ARRAY(m->scratch, struct effect, effects_max + 1);
    for (uint32_t i = 0; i < ret->fault_count; i++) {
        ret->faults[i] = make_record(m, sorted[i]);
        ret->first_fault = nanos_min(ret->first_fault, ret->faults[i].applied);
        add_effects(m, i, sorted[i]);
    }
    keep_order_of_application(m);
    note_leaders(m);
}
