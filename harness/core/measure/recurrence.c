/* Does a loss belong to the moment of a fault, or does it go on? A budget allows the former.

     lost writes   ┤ fault ├ x x x · · · · · · · · · · · ┤ end      over
                   ┤ fault ├ x · · x · · · x · · x · · · ┤ end      it goes on */
#include "base/search.h"
#include "core/measure/parts.h"

enum { RECURS_FROM = 3, UNUSUAL_FACTOR = 3 };

static bool were_disturbed_before(const struct measurement *measurement, nanos at)
{
    for (size_t i = COUNT_UP_TO(measurement->requests, measurement->request_count, due, at);
         i > 0 && measurement->requests[i - 1].due >= at - 2 * QUIET_NS; i--) {
        if (measurement->requests[i - 1].disturbed && measurement->requests[i - 1].ended < at) {
            return true;
        }
    }
    return false;
}

/* Does it come so late that nobody can see whether callers fare any better afterwards? That is
   asked of `reset_failed`, of operations, and of whatever begins while an earlier fault lasts. */
static bool is_postscript(const struct measure_state *m, const struct fault_record *fault,
                          bool does_one_last)
{
    enum fault_kind kind = m->scenario->faults[fault->fault].kind;
    const struct fault_record *first_phase = m->ret->faults;
    nanos late = m->ret->traffic_end - MEASURE_LATE_FAULT_NS;

    if (fault->applied <= late) {
        return false;
    }
    while (first_phase->fault != fault->fault) {
        first_phase++;
    }
    return kind == FAULT_RESET_FAILED || kind == FAULT_RUN ||
           (does_one_last && (kind != FAULT_FLAP || first_phase->applied > late));
}

/* All has settled a second after a fault last came or went. The late fault of a spare must not make
   old harm look new, nor must a postscript. */
void measure_recurrence_settle(struct measure_state *m)
{
    struct measurement *ret = m->ret;
    nanos changed = scenario_is_drill(m->scenario) ? ret->usual_until : ret->first_fault;
    nanos acted = changed;
    bool follows_another = false;
    bool does_one_last = false;

    for (size_t i = 0; i < ret->fault_count; i++) {
        struct fault_record *fault = &ret->faults[i];
        fault->is_postscript = follows_another && is_postscript(m, fault, does_one_last);
        /* A postscript that lasts may do harm of its own, so it puts `settled` off. */
        enum fault_kind kind = m->scenario->faults[fault->fault].kind;
        bool is_passing = fault->is_postscript && (fault->hold != NANOS_NEVER ||
                                                   kind == FAULT_RESET_FAILED || kind == FAULT_RUN);
        fault->changed_nothing =
            follows_another && !m->scenario->faults[fault->fault].by_chance &&
            (fault->is_bystander ||
             ((fault->was_idle || is_passing) && were_disturbed_before(ret, fault->applied)));
        follows_another |= !fault->was_idle;
        does_one_last |= !fault->was_idle && fault->hold == NANOS_NEVER;
        if (!fault->changed_nothing) {
            nanos last = fault->cleared <= ret->traffic_end ? fault->cleared : fault->applied;
            changed = nanos_max(changed, last);
            acted = fault->is_postscript
                        ? acted
                        : nanos_max(acted, nanos_min(last, measure_operation_done_at(m, fault)));
        }
    }
    ret->settled = nanos_add(changed, QUIET_NS);
    ret->settled_early = nanos_add(acted, QUIET_NS);
}

const struct fault_record *measure_last_fault(const struct measurement *measurement)
{
    const struct fault_record *record = &measurement->faults[measurement->fault_count - 1];

    while (record->changed_nothing) {
        record--;
    }
    return record;
}

uint32_t measure_series_of(const struct scenario *scenario, const struct measurement *measurement,
                           const struct fault_record *record)
{
    const struct fault *fault = &scenario->faults[record->fault];

    for (const struct fault_record *before = measurement->faults;
         !fault->by_chance && before < record; before++) {
        if (fault->kind == FAULT_RUN && scenario->faults[before->fault].kind == FAULT_RUN) {
            return before->fault; /* Nobody knows what they hit, so it may be the same. */
        }
        for (size_t i = 0;
             scenario->faults[before->fault].kind == fault->kind && i < record->target_count; i++) {
            if (measure_is_among(before->targets, before->target_count, record->targets[i])) {
                return before->fault;
            }
        }
    }
    return record->fault;
}

void measure_recurrence_add(const struct measure_state *m, struct recurrence *recurrence, nanos at)
{
    recurrence->before += at < m->ret->first_fault;
    if (at < m->ret->settled_early - recurrence->head_start || at >= m->ret->traffic_end) {
        return;
    }
    if (recurrence->count++ > 0) {
        recurrence->longest_pause = nanos_max(recurrence->longest_pause, at - recurrence->last);
    }
    recurrence->last = at;
}

/* A few losses before the first fault do not excuse many since. */
static bool is_usual(const struct measure_state *m, const struct recurrence *recurrence)
{
    double past = (double)m->ret->first_fault + (double)m->scenario->warmup;
    double since = (double)m->ret->traffic_end - (double)m->ret->settled_early;

    return recurrence->before > 0 &&
           (double)recurrence->count * past <=
               (double)(UNUSUAL_FACTOR * (recurrence->before + 1)) * since;
}

bool measure_recurrence_goes_on(const struct measure_state *m, const struct recurrence *recurrence)
{
    return recurrence->count >= RECURS_FROM && !is_usual(m, recurrence) &&
           m->ret->traffic_end - recurrence->last <= 2 * recurrence->longest_pause;
}

void measure_recurrence_of_losses(const struct measure_state *m, const bool *is_lost)
{
    struct recurrence losses = {.count = 0};

    for (size_t i = 0; i < m->ret->request_count; i++) {
        /* A fault may take with it what was written before. */
        if (is_lost[m->ret->requests[i].request] &&
            m->ret->requests[i].due >= m->ret->first_fault) {
            measure_recurrence_add(m, &losses, m->ret->requests[i].due);
        }
    }
    m->ret->goes_on[METRIC_LOST] |= measure_recurrence_goes_on(m, &losses);
}

/* A page may be tried too rarely for a recurrence to show. So harm is not over either if it met the
   last try of a tab, and twice is enough if the tab was well in between. */
static bool does_page_harm_go_on(const struct measure_state *m, enum metric metric)
{
    struct recurrence harms = {.count = 0};
    uint32_t harmed_last = 0; /* a bit for each tab */
    uint32_t harmed_ever = 0; /* since all settled */
    bool has_relapsed = false;

    for (size_t i = 0; i < m->ret->request_count; i++) {
        const struct request_record *record = &m->ret->requests[i];
        bool is_harmed =
            record->disturbed &&
            (metric == METRIC_PAGE_WELL || record->failed == (metric == METRIC_FAILED_REQUESTS));
        uint32_t tab = 1U << record->client;
        if (is_harmed) {
            measure_recurrence_add(m, &harms, record->ended);
            has_relapsed |= (harmed_ever & ~harmed_last & tab) != 0;
            harmed_ever |= record->ended >= m->ret->settled ? tab : 0;
        }
        if (record->outcome != OUTCOME_UNFINISHED &&
            (is_harmed || !m->ret->page.repetitions[i].is_early)) {
            harmed_last = is_harmed ? harmed_last | tab : harmed_last & ~tab;
        }
    }
    harms.count += has_relapsed;
    return (harmed_last != 0 && harms.before == 0) || measure_recurrence_goes_on(m, &harms);
}

void measure_recurrence_of_repetitions(const struct measure_state *m)
{
    m->ret->goes_on[METRIC_FAILED_REQUESTS] = does_page_harm_go_on(m, METRIC_FAILED_REQUESTS);
    m->ret->goes_on[METRIC_PAGE_RELOADS] = m->ret->goes_on[METRIC_FAILED_REQUESTS];
    m->ret->goes_on[METRIC_SLOW_REQUESTS] = does_page_harm_go_on(m, METRIC_SLOW_REQUESTS);
    m->ret->goes_on[METRIC_PAGE_WELL] = does_page_harm_go_on(m, METRIC_PAGE_WELL);
}
