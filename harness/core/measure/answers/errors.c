/* Were callers told the true reason for which they failed? Somebody who hears "refused" although
   the last node answered 503 looks in the wrong place. Only what cannot be true is counted:

   - A built-in client ended the request in another way than its last attempt. Attempts that the
     client gave up for
     reasons of its own do not count, and a timeout is true if the time was up.
   - A client program told the 5xx of one node, although another node had answered a different 5xx
     since, by the logs. A
     5xx of its own may mean that no node is left. If a node may have failed without a line in its
   log, the program knows more than the harness.

   A client with one URL has no errors to choose from, and without logs nobody can tell.
   docs/metrics.md, "The run", `wrong_errors`. */
#include "core/measure/answers/answers.h"

static bool was_given_up(const struct attempt *attempt)
{
    return attempt->outcome == OUTCOME_MOVED || attempt->outcome == OUTCOME_BEATEN ||
           attempt->outcome == OUTCOME_CANCELLED || attempt->outcome == OUTCOME_UNFINISHED;
}

/* ---- Built-in clients ---- */

static bool is_same(const struct request_record *record, const struct attempt *attempt)
{
    return record->outcome == attempt->outcome &&
           (record->outcome != OUTCOME_ANSWER || record->status == attempt->status);
}

/* If several attempts ended at the same time, any of them may have been the last. */
static bool told_another_outcome(const struct measure_state *m, uint32_t index)
{
    const struct request_record *record = &m->ret->requests[index];
    uint32_t told = m->answer_attempt[index];
    nanos last = INT64_MIN;
    bool is_told = false;

    bool time_was_up = record->outcome == OUTCOME_TIMEOUT &&
                       record->ended - record->due >= m->scenario->client.request_deadline;
    /* A client may give an attempt up as soon as it knows its status, and tell that. */
    if (time_was_up || (told < m->attempt_count && was_given_up(&m->attempts[told]))) {
        return false;
    }
    for (uint32_t id = m->first_attempt[index]; id != ATTEMPT_NONE; id = m->attempts[id].next) {
        const struct attempt *attempt = &m->attempts[id];
        if (was_given_up(attempt) || attempt->end < last) {
            continue;
        }
        is_told = is_same(record, attempt) || (is_told && attempt->end == last);
        last = attempt->end;
    }
    return last != INT64_MIN && !is_told;
}

/* ---- Client programs ---- */

/* An answer leaves a line in the log of its node. Was there a fault that leaves none, or keeps an
   answer back? */
static bool logs_may_miss(const struct measure_state *m, nanos from, nanos to)
{
    for (size_t i = 0; i < m->effect_count; i++) {
        const struct effect *effect = &m->effects[i];
        if (effect->from > to || effect->to < from) {
            continue;
        }
        enum fault_kind kind =
            effect->fault == FAULT_NONE ? FAULT_KILL : measure_effect_fault(m, effect)->kind;
        if (kind != FAULT_RESPOND && kind != FAULT_GRAY && kind != FAULT_UNHEALTHY &&
            kind != FAULT_WRONG_ROLE) {
            return true;
        }
    }
    return false;
}

static bool told_an_older_status(const struct measure_state *m, uint32_t index)
{
    const struct request_record *record = &m->ret->requests[index];
    const struct attempt *last = nullptr;
    bool was_given = false;

    for (uint32_t id = m->first_attempt[index]; id != ATTEMPT_NONE; id = m->attempts[id].next) {
        const struct attempt *attempt = &m->attempts[id];
        last = last == nullptr || attempt->start > last->start ? attempt : last;
    }
    if (last == nullptr || record->outcome != OUTCOME_ANSWER || record->status < 500 ||
        last->outcome != OUTCOME_ANSWER || last->status < 500 || last->status == record->status ||
        last->end > record->ended) {
        return false;
    }
    for (uint32_t id = m->first_attempt[index]; id != ATTEMPT_NONE; id = m->attempts[id].next) {
        const struct attempt *attempt = &m->attempts[id];
        if (attempt != last && (attempt->end == NANOS_NEVER || attempt->end > last->start)) {
            return false; /* two at once: nobody knows which the client heard last */
        }
        was_given |= attempt->outcome == OUTCOME_ANSWER && attempt->status == record->status;
    }
    return was_given && !logs_may_miss(m, record->started, record->ended);
}

void measure_answers_count_wrong_errors(struct measure_state *m)
{
    bool is_seen = scenario_client_is_seen(&m->scenario->client);
    int64_t wrong = 0;

    if (!is_seen &&
        (!scenario_client_is_external(&m->scenario->client) || !measure_arrivals_testify(m))) {
        return;
    }
    for (uint32_t i = 0; i < m->ret->request_count; i++) {
        const struct request_record *record = &m->ret->requests[i];
        bool was_told = record->failed && record->outcome != OUTCOME_UNSENT &&
                        record->outcome != OUTCOME_UNFINISHED;
        if (was_told) {
            wrong += is_seen ? told_another_outcome(m, i) : told_an_older_status(m, i);
        }
    }
    m->ret->metrics[METRIC_WRONG_ERRORS] = figure_of(wrong);
}
