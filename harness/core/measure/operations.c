/* What became of each operation, and does anything show that it reached the callers' side at all? A
   deploy to the wrong cluster hurts nobody either. */
#include "core/measure/answers/answers.h"

#include "base/text.h"

/* How an entry of the mix was answered before the operation. */
struct habit {
    const struct event *last;
    bool body_varies;
};

/* Was the request before it, to the same address, still under way when it began? */
static bool overlaps_previous(const struct measure_state *m, const struct request_record *record)
{
    size_t addresses = scenario_addresses(&m->scenario->traffic);

    for (const struct request_record *after = record; after > m->ret->requests; after--) {
        if (after[-1].mix % addresses == record->mix % addresses) {
            return after[-1].ended > record->started;
        }
    }
    return false;
}

/* A new connection is a sign only where the old one was kept and idle; another body only where they
   had all been alike. */
static bool breaks_habit(const struct habit *habit, const struct event *end, bool was_idle)
{
    const struct event *last = habit->last;

    return end->attempt_end.outcome != last->attempt_end.outcome ||
           end->attempt_end.status != last->attempt_end.status ||
           (!habit->body_varies && end->attempt_end.body_hash != last->attempt_end.body_hash) ||
           (last->attempt_end.reused && !end->attempt_end.reused && was_idle);
}

/* A question that failed is a sign only if that process had answered one rightly. */
static bool has_refused_newcomer(const struct measure_state *m, const struct fault_record *fault)
{
    const struct event_list *asked = &m->events[EVENT_ASKED];
    bool *was_open = ARENA_ARRAY(m->scratch, bool, m->scenario->process_count + 1);

    for (size_t i = 0; i < asked->count && asked->events[i]->at < fault->cleared; i++) {
        const struct event *question = asked->events[i];
        if (question->node >= m->scenario->process_count) {
            continue;
        }
        if (!question->asked.right && question->at >= fault->onset && was_open[question->node]) {
            return true;
        }
        was_open[question->node] |= question->asked.right;
    }
    return false;
}

/* Bodies that vary tell nothing by their hash. Did the first one of an entry that is hollow, or of
   another type, come during the operation? */
static bool has_changed_a_kind(const struct measure_state *m, const struct fault_record *fault,
                               uint16_t mix)
{
    const struct event_list *ends = &m->events[EVENT_REQUEST_END];
    const struct answer_facts *first = nullptr;

    for (size_t i = 0; i < ends->count && ends->events[i]->at < fault->cleared; i++) {
        const struct event *end = ends->events[i];
        const struct answer_facts *answer = &end->request_end.answer;
        if (!measure_answers_served(m, end) || m->replies[end->request_end.request].mix != mix) {
            continue;
        }
        first = first != nullptr ? first : answer;
        if (((first->flags ^ answer->flags) & ANSWER_HOLLOW) != 0 ||
            !text_equal(first->media_type, answer->media_type)) {
            return end->at >= fault->onset;
        }
    }
    return false;
}

static bool was_reached(const struct measure_state *m, const struct fault_record *fault)
{
    const struct event_list *ends = &m->events[EVENT_ATTEMPT_END];
    struct habit *habits =
        ARENA_ARRAY(m->scratch, struct habit, m->scenario->traffic.request_count);

    /* Harm may come after all had settled. */
    nanos until = m->ret->fault_count == 1 ? NANOS_NEVER : fault->cleared;
    for (size_t i = 0; i < m->disturbed_count; i++) {
        if (m->disturbed[i].ended >= fault->onset && m->disturbed[i].due < until) {
            return true;
        }
    }
    for (size_t mix = 0; mix < m->scenario->traffic.request_count; mix++) {
        if (has_changed_a_kind(m, fault, (uint16_t)mix)) {
            return true;
        }
    }
    if (has_refused_newcomer(m, fault)) {
        return true;
    }
    for (size_t i = 0; i < ends->count && ends->events[i]->at < fault->cleared; i++) {
        const struct event *end = ends->events[i];
        uint32_t request = end->attempt_end.request;
        if (request >= m->request_ids || m->record_of[request] == RECORD_NONE ||
            end->attempt_end.outcome == OUTCOME_UNFINISHED) {
            continue;
        }
        const struct request_record *record = &m->ret->requests[m->record_of[request]];
        struct habit *habit = &habits[record->mix];
        if (habit->last != nullptr && end->at >= fault->onset &&
            breaks_habit(habit, end,
                         habit->last->at <= record->started && !overlaps_previous(m, record))) {
            return true;
        }
        habit->body_varies |= habit->last != nullptr &&
                              habit->last->attempt_end.body_hash != end->attempt_end.body_hash;
        habit->last = end;
    }
    return false;
}

nanos measure_operation_done_at(const struct measure_state *m, const struct fault_record *fault)
{
    const struct event_list *news = &m->events[EVENT_OPERATION];

    for (size_t i = news->count; i > 0; i--) {
        const struct event *event = news->events[i - 1];
        enum operation_stage stage = event->operation.stage;
        if (event->operation.fault == fault->fault &&
            (stage == OPERATION_DONE || stage == OPERATION_RESUMED)) {
            return stage == OPERATION_DONE ? event->at : NANOS_NEVER;
        }
    }
    return NANOS_NEVER;
}

static void fill_operation(const struct measure_state *m, struct fault_record *fault)
{
    const struct event_list *list = &m->events[EVENT_OPERATION];
    struct operation_record *record = ARENA_NEW(m->arena, struct operation_record);

    for (size_t stage = 0; stage < OPERATION_STAGES; stage++) {
        record->at[stage] = NANOS_NEVER;
    }
    for (size_t i = 0; i < list->count; i++) {
        const struct operation_news *news = &list->events[i]->operation;
        if (news->fault == fault->fault) {
            record->at[news->stage] = list->events[i]->at;
            record->status[news->stage] = news->status;
            record->last_words[news->stage] = arena_printf(m->arena, "%s", news->last_words);
        }
    }
    record->at[OPERATION_DONE] = measure_operation_done_at(m, fault);
    record->reached = was_reached(m, fault);
    fault->operation = record;
}

void measure_operations_fill(struct measure_state *m)
{
    for (size_t i = 0; i < m->ret->fault_count; i++) {
        struct fault_record *fault = &m->ret->faults[i];
        if (m->scenario->faults[fault->fault].kind != FAULT_RUN) {
            continue;
        }
        fill_operation(m, fault);
        if (fault->disturbance != DISTURBANCE_NONE) { /* Nobody knows what it hit, or when. */
            struct disturbance *disturbance = &m->ret->disturbances[fault->disturbance];
            struct figure *figures = disturbance->figures;
            figures[METRIC_SWITCHOVER] = figures[METRIC_FIRST_SUCCESS] = figures[METRIC_RELAPSES] =
                (struct figure){.state = FIGURE_ABSENT};
            disturbance->recovered = fault->cleared != NANOS_NEVER;
            disturbance->unrecovered_why = disturbance->recovered ? nullptr : unrecovered_operation;
        }
    }
}
