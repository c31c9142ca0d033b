/* Turns the journal of a run into its figures. parts.h tells which file answers which question. */
#include "core/measure/page/parts.h"

#include "base/check.h"
#include "core/measure/answers/answers.h"
#include "core/measure/presence/presence.h"
#include "core/measure/streams/streams.h"
#include "scenario/rate.h"

const char *ability_word(enum ability ability)
{
    static const char *const words[] = {
        [ABILITY_ABLE] = "able",
        [ABILITY_IMPAIRED] = "impaired",
        [ABILITY_UNABLE] = "unable",
    };

    CHECK((unsigned)ability < sizeof(words) / sizeof(words[0]));
    return words[ability];
}

static size_t kind_of(const struct measure_state *m, const struct event *event)
{
    (void)m;
    CHECK(event->kind < EVENT_KINDS);
    return event->kind;
}

/* Traffic ends with its phase, or as planned, and the drain after the last request. */
static void find_ends(struct measure_state *m)
{
    const struct event_list *phases = &m->events[EVENT_PHASE];
    const struct event_list *request_ends = &m->events[EVENT_REQUEST_END];
    struct measurement *ret = m->ret;
    bool has_drain_end = false;

    ret->traffic_end = m->scenario->duration;
    for (size_t i = 0; i < phases->count; i++) {
        const struct event *event = phases->events[i];
        if (event->phase.phase == PHASE_TRAFFIC_END) {
            ret->traffic_end = nanos_max(event->at, 0);
        } else if (event->phase.phase == PHASE_DRAIN_END) {
            ret->drain_end = event->at;
            has_drain_end = true;
        }
    }
    if (!has_drain_end && request_ends->count > 0) {
        ret->drain_end = request_ends->events[request_ends->count - 1]->at;
    }
    ret->drain_end = nanos_max(ret->drain_end, ret->traffic_end);
}

/* What does not depend on the kind of client. */
static void read_journal(struct measure_state *m)
{
    *m->ret = (struct measurement){.resolution = rate_resolution(&m->scenario->traffic),
                                   .first_fault = NANOS_NEVER,
                                   .ignored_faults = m->ignored_faults};
    m->ret->nodes = ARENA_ARRAY(m->arena, struct node_measurement, m->scenario->process_count + 1);
    struct event_list all = {.events = journal_events(m->journal, m->scratch),
                             .count = m->journal->count};
    m->events = measure_group_events(m, all, EVENT_KINDS, kind_of);
    /* Events of one kind are in order nearly always, all of them together never. */
    for (size_t kind = 0; kind < EVENT_KINDS; kind++) {
        journal_sort_events(m->events[kind].events, m->events[kind].count, m->scratch);
    }
    find_ends(m);
    measure_requests_read(m);
    measure_faults_read(m);
    if (m->later_fault != nullptr) {
        m->ret->first_fault = *m->later_fault;
    } else if (m->scenario->fault_count == 0) { /* More load is then what the nodes are to bear. */
        m->ret->first_fault = rate_next_rise(&m->scenario->traffic, 0);
    }
    m->ret->usual_until = measure_past_usual_until(m);
    measure_recurrence_settle(m);
    measure_ability_sweep(m);
}

/* A page is given no requests: people repeat a task in it. */
static void measure_page(struct measure_state *m)
{
    read_journal(m);
    measure_page_repetitions(m);
    measure_totals_fill(m);
    measure_page_disturbances(m);
    measure_page_figures(m);
    measure_recurrence_of_repetitions(m);
    measure_lateness_fill(m);
    measure_timeline_fill(m);
}

static bool are_feeders_known(const struct measure_state *m)
{
    const struct event_list *events = &m->events[EVENT_STREAM_EVENT];
    size_t named = 0;

    while (named < events->count && events->events[named]->node < m->scenario->node_count) {
        named++;
    }
    return scenario_client_is_seen(&m->scenario->client) || (named > 0 && named == events->count);
}

void measure_up_to_figures(struct measure_state *m)
{
    read_journal(m);
    measure_servers_find(m);
    m->ret->are_feeders_known = are_feeders_known(m);
    measure_answers_judge(m);
    measure_streams_read(m);
    measure_dark_find(m);
    measure_requests_classify(m);
    measure_streams_classify(m);
    measure_totals_fill(m);
    measure_answers_compare(m);
    measure_answers_count_wrong_errors(m);
    measure_disturbances_find(m);
    measure_recurrence_settle(m); /* Now it is known which faults met nobody. */
    measure_presence_find_shunned(m);
    measure_figures_fill(m);
}

static void measure_all(struct measure_state *m)
{
    if (m->scenario->client.page.given) {
        measure_page(m);
        measure_drains_fill(m);
        measure_newcomers_fill(m);
        measure_entrance_fill(m);
        return;
    }
    measure_up_to_figures(m);
    measure_drains_fill(m);
    measure_streams_fill(m);
    measure_past_fill(m);
    measure_downtime_fill(m);
    measure_false_dark_find(m);
    measure_newcomers_fill(m);
    measure_entrance_fill(m);
    measure_operations_fill(m);
    measure_forms_fill(m);
    measure_client_fill(m);
    measure_executions_fill(m);
    measure_register_fill(m);
    measure_bodies_find(m);
    measure_survivors_find(m);
    measure_nodes_fill(m);
    measure_lateness_fill(m);
    measure_timeline_fill(m);
    measure_alerts_fill(m);
    measure_status_fill(m);
    /* These two take a node that is no target of a fault for well. */
    if (scenario_may_drown(m->scenario) || scenario_has_fault(m->scenario, FAULT_RUN)) {
        m->ret->metrics[METRIC_WRONG_EJECTIONS] = m->ret->metrics[METRIC_STATUS_STALE] =
            (struct figure){.state = FIGURE_ABSENT};
    }
}

void measure(struct arena *arena, struct arena *scratch, const struct scenario *scenario,
             const struct journal *journal, struct measurement *ret)
{
    struct measure_state m = {
        .arena = arena, .scratch = scratch, .scenario = scenario, .journal = journal, .ret = ret};

    measure_all(&m);
}

void measure_with_longer_past(struct arena *arena, const struct scenario *scenario,
                              const struct journal *journal, nanos first_fault,
                              const bool *ignored_faults, struct measurement *ret)
{
    struct measure_state m = {.later_fault = &first_fault,
                              .ignored_faults = ignored_faults,
                              .arena = arena,
                              .scratch = arena,
                              .scenario = scenario,
                              .journal = journal,
                              .ret = ret};

    measure_all(&m);
}

void measure_without_bystanders(struct arena *arena, const struct scenario *scenario,
                                const struct journal *journal, const struct measurement *whole,
                                struct measurement *ret)
{
    struct measure_state m = {.whole = whole,
                              .ignored_faults = whole->ignored_faults,
                              .arena = arena,
                              .scratch = arena,
                              .scenario = scenario,
                              .journal = journal,
                              .ret = ret};

    measure_up_to_figures(&m);
    measure_streams_fill(&m);
    measure_operations_fill(&m);
    measure_lateness_fill(&m);
}

void measure_forget_requests(struct measurement *measurement)
{
    measurement->requests = nullptr;
    measurement->request_count = 0;
}
