/* Were the reads of a register true? docs/metrics.md, "The register". */
#include "core/measure/parts.h"

#include <stdlib.h>

#define NEIGHBOURS 3 /* so many accesses on either side of the stalest read are drawn */

static struct register_history read_history(struct measure_state *m)
{
    const struct event_list *list = &m->events[EVENT_REGISTER];
    struct register_measurement *ret = &m->ret->registers;
    struct register_access *accesses =
        ARENA_ARRAY(m->scratch, struct register_access, list->count + 1);
    struct register_history history = {.accesses = accesses, .values = m->request_ids};
    nanos *starts = ARENA_ARRAY(m->scratch, nanos, m->request_ids + 1);
    bool *has_2xx = ARENA_ARRAY(m->scratch, bool, m->request_ids + 1);

    for (size_t i = 0; i < m->events[EVENT_REQUEST].count; i++) {
        const struct event *event = m->events[EVENT_REQUEST].events[i];
        starts[event->request.request] = event->request.started;
    }
    for (size_t i = 0; i < m->events[EVENT_REQUEST_END].count; i++) {
        const struct event *end = m->events[EVENT_REQUEST_END].events[i];
        has_2xx[end->request_end.request] =
            end->request_end.outcome == OUTCOME_ANSWER && end->request_end.status / 100 == 2;
    }
    for (size_t i = 0; i < list->count; i++) {
        const struct event *event = list->events[i];
        const struct register_news *news = &event->registered;
        const bool is_write = news->step == REGISTER_STEP_WRITE;
        if ((!is_write && news->step != REGISTER_STEP_READ) ||
            starts[news->request] == NANOS_NEVER) {
            continue;
        }
        if (news->value == REGISTER_UNKNOWN) {
            ret->unreadable += has_2xx[news->request];
            continue;
        }
        ret->acknowledged += is_write && has_2xx[news->request];
        ret->any_value |= !is_write && news->value < REGISTER_FOREIGN;
        history.keys = news->key < history.keys ? history.keys : news->key + 1;
        accesses[history.count++] = (struct register_access){
            .start = nanos_min(starts[news->request], event->at),
            .end = event->at,
            .key = news->key,
            .value = news->value,
            .request = news->request,
            .node = event->node,
            .is_write = is_write,
            .is_open = is_write && !has_2xx[news->request],
        };
    }
    return history;
}

/* The built-in client knows, logs and relays may, and a client program may tell. */
static bool was_sent_twice(const struct measure_state *m, uint32_t request)
{
    size_t sent = 0;
    size_t executed = 0;
    size_t arrived = 0;

    for (size_t i = 0; i < m->journal->count; i++) {
        const struct event *event = journal_at(m->journal, i);
        sent += event->kind == EVENT_ATTEMPT_END && event->attempt_end.request == request &&
                event->attempt_end.sent;
        executed += event->kind == EVENT_EXECUTED && event->executed.request == request;
        arrived += event->kind == EVENT_ARRIVED && event->arrived.request == request;
        if (event->kind == EVENT_REQUEST_END && event->request_end.request == request &&
            scenario_client_is_external(&m->scenario->client)) {
            sent = event->request_end.attempts;
        }
    }
    return sent > 1 || executed > 1 || arrived > 1;
}

static int by_request(const void *left, const void *right)
{
    const struct register_access *a = left;
    const struct register_access *b = right;

    return (a->request > b->request) - (a->request < b->request);
}

/* Keeps the stalest read, its neighbours, the two writes, and what showed the newer one. */
static void keep_example(struct measure_state *m, const struct register_history *history,
                         const struct register_order *order)
{
    struct register_measurement *ret = &m->ret->registers;
    const struct register_access *read = order->read;
    int64_t distance = 0;

    ret->read = *read;
    ret->age = order->staleness;
    ret->age_limit = measure_register_age_limit(m, history, order);
    ret->newer_value = order->newer != nullptr ? order->newer->value : read->value;
    ret->sent_twice = was_sent_twice(m, ret->newer_value) ? ret->newer_value : REQUEST_NONE;
    ret->sent_twice = was_sent_twice(m, read->value) ? read->value : ret->sent_twice;
    ret->around = ARENA_ARRAY(m->arena, struct register_access, 2 * NEIGHBOURS + 4);
    for (const struct register_access *at = history->accesses; at < read; at++) {
        distance += at->key == read->key;
    }
    for (size_t i = 0; i < history->count; i++) {
        const struct register_access *at = &history->accesses[i];
        if (at->key == read->key &&
            ((distance >= -NEIGHBOURS && distance <= NEIGHBOURS) || at == order->newer ||
             at->request == read->value || at->request == ret->newer_value)) {
            ret->around[ret->around_count++] = *at;
        }
        distance -= at->key == read->key;
    }
    qsort(ret->around, ret->around_count, sizeof *ret->around, by_request);
}

static bool was_read_since(const struct register_history *history, nanos first_fault)
{
    for (size_t i = 0; i < history->count; i++) {
        if (!history->accesses[i].is_write &&
            (first_fault == NANOS_NEVER || history->accesses[i].start >= first_fault)) {
            return true;
        }
    }
    return false;
}

/* The loss of a write shows if its key is read before the next one hides it, or if none follows. */
static nanos find_first_stake(const struct measure_state *m, const struct register_history *history)
{
    bool *is_hidden = ARENA_ARRAY(m->scratch, bool, history->keys + 1);
    nanos first = NANOS_NEVER;

    for (size_t i = history->count; i > 0; i--) {
        const struct register_access *at = &history->accesses[i - 1];
        if (!at->is_write) {
            is_hidden[at->key] &= at->start < m->ret->first_fault;
        } else if (!at->is_open) {
            first = is_hidden[at->key] ? first : at->end;
            is_hidden[at->key] = true;
        }
    }
    return first;
}

void measure_register_fill(struct measure_state *m)
{
    if (!m->scenario->registers.enabled) {
        return;
    }
    const struct register_history history = read_history(m);
    const struct register_order order = register_order_judge(m->scratch, &history);
    const bool is_proof =
        m->ret->registers.unreadable == 0 && was_read_since(&history, m->ret->first_fault);

    m->ret->first_stake = find_first_stake(m, &history);
    m->ret->registers.resolution = measure_register_resolution(m, &history);
    measure_register_surveys(m);
    /* A `read` that never finds a value is mistyped, and a journal that is full lacks writes. */
    if (!m->ret->registers.any_value || m->journal->full || (order.read == nullptr && !is_proof)) {
        return;
    }
    measure_set_count(m, METRIC_STALE_READS, (int64_t)order.stale_reads, is_proof);
    struct recurrence stale = {.count = 0};
    for (size_t i = 0; i < history.count; i++) {
        if (order.is_stale[i]) {
            measure_recurrence_add(m, &stale, history.accesses[i].end);
        }
    }
    m->ret->goes_on[METRIC_STALE_READS] = measure_recurrence_goes_on(m, &stale);
    if (order.staleness == NANOS_NEVER) {
        m->ret->metrics[METRIC_STALENESS].state = FIGURE_UNRECOVERED;
    } else if (is_proof) { /* Otherwise an older answer may have gone unseen. */
        m->ret->metrics[METRIC_STALENESS] = figure_of(order.staleness);
    }
    if (order.read != nullptr) {
        keep_example(m, &history, &order);
        m->ret->registers.standstill = measure_register_standstill(m, &history, &order);
    }
}
