/* Where did the requests go of a client that nobody can look into? Behind a program or a load
   balancer no attempts are seen, so the requests that arrived at the nodes stand for them.
   docs/metrics.md, "Clients that the harness cannot look into". */
#include "core/measure/parts.h"

bool measure_arrivals_testify(const struct measure_state *m)
{
    return scenario_has_only_stubs(m->scenario) && m->events[EVENT_EXECUTED].count > 0;
}

bool measure_arrivals_servers_known(const struct measure_state *m)
{
    return scenario_client_is_seen(&m->scenario->client) || measure_arrivals_testify(m);
}

static uint32_t record_of(const struct measure_state *m, uint32_t request)
{
    return request < m->request_ids ? m->record_of[request] : RECORD_NONE;
}

static struct event_list list_arrivals(const struct measure_state *m)
{
    const struct event_list *lists[] = {&m->events[EVENT_EXECUTED], &m->events[EVENT_ARRIVED]};
    size_t most = lists[0]->count + lists[1]->count;
    struct event_list arrivals = {.events =
                                      ARENA_ARRAY(m->scratch, const struct event *, most + 1)};

    for (size_t i = 0; i < 2; i++) {
        for (size_t k = 0; k < lists[i]->count; k++) {
            const struct event *event = lists[i]->events[k];
            uint32_t request = measure_arrived_request(event);
            /* A node that thaws goes on with requests whose callers have long gone. */
            if (request < m->request_ids && event->at < m->replies[request].ended &&
                event->node < m->scenario->node_count) {
                arrivals.events[arrivals.count++] = event;
            }
        }
    }
    journal_sort_events(arrivals.events, arrivals.count, m->scratch);
    return arrivals;
}

static void add_arrival(struct measure_state *m, const struct event *event)
{
    uint32_t record = record_of(m, event->executed.request);

    if (record == RECORD_NONE || event->node >= m->scenario->node_count) {
        return;
    }
    uint32_t id = (uint32_t)m->attempt_count++;
    enum outcome outcome = event->executed.cut ? OUTCOME_TRUNCATED : OUTCOME_ANSWER;
    struct request_record *of = &m->ret->requests[record];
    m->attempts[id] = (struct attempt){
        .start = event->at,
        .end = event->executed.end,
        .body_hash = event->executed.answer_hash,
        .sequence = event->sequence,
        .record = record,
        .next = m->first_attempt[record],
        .node = event->node,
        .client = of->client,
        .status = event->executed.status,
        .purpose = PURPOSE_REQUEST,
        .outcome = (uint8_t)(event->executed.end == NANOS_NEVER ? OUTCOME_UNFINISHED : outcome),
        .known = true,
        .cut = event->executed.cut,
    };
    m->first_attempt[record] = id;
    of->attempts = (uint16_t)(of->attempts + (of->attempts < UINT16_MAX));
}

/* How well does an arrival fit the answer that the caller got? The same body weighs more than the
   same status. */
static int fit_of(const struct measure_state *m, const struct request_record *record,
                  const struct attempt *attempt)
{
    const struct reply *reply = &m->replies[record->request];
    bool same_body = reply->has_body_hash && reply->body_hash == attempt->body_hash;

    return 2 * same_body + (attempt->status == record->status);
}

/* Could the caller have got this answer? If the client tells bodies, `corrupted` judges whether
   they came whole; otherwise a success cannot have been one that the node cut off. */
static bool explains(const struct measure_state *m, const struct request_record *record,
                     const struct attempt *attempt)
{
    return attempt->status == record->status &&
           (!attempt->cut || m->replies[record->request].has_body_hash || record->status >= 400);
}

/* The node that served a request is the one whose arrival fits best, of those that began before the
   answer came. Of equals it is the latest. */
static void find_server(struct measure_state *m, uint32_t index)
{
    struct request_record *record = &m->ret->requests[index];
    uint32_t best = ATTEMPT_NONE;

    if (record->outcome != OUTCOME_ANSWER) {
        return;
    }
    for (uint32_t id = m->first_attempt[index]; id != ATTEMPT_NONE; id = m->attempts[id].next) {
        if (m->attempts[id].start > record->ended) {
            continue;
        }
        record->explained |= explains(m, record, &m->attempts[id]);
        if (best == ATTEMPT_NONE ||
            fit_of(m, record, &m->attempts[id]) > fit_of(m, record, &m->attempts[best])) {
            best = id;
        }
    }
    m->answer_attempt[index] = best;
    if (best != ATTEMPT_NONE) {
        record->node = m->attempts[best].node;
        m->attempts[best].body_hash = m->replies[record->request].body_hash;
        m->attempts[best].has_hash = m->replies[record->request].has_body_hash;
    }
}

/* A mirror gives the very answer that the caller got. */
static bool is_server_in_doubt(const struct measure_state *m, uint32_t index)
{
    const struct request_record *record = &m->ret->requests[index];
    uint32_t best = m->answer_attempt[index];

    for (uint32_t id = m->first_attempt[index];
         record->outcome == OUTCOME_ANSWER && best != ATTEMPT_NONE && id != ATTEMPT_NONE;
         id = m->attempts[id].next) {
        const struct attempt *other = &m->attempts[id];
        if (other->node != record->node && other->start <= record->ended &&
            explains(m, record, other) &&
            fit_of(m, record, other) >= fit_of(m, record, &m->attempts[best])) {
            return true;
        }
    }
    return false;
}

/* Could something before the nodes have answered the request by itself? */
static bool may_be_cached(const struct measure_state *m, const struct request_record *record)
{
    const struct traffic *traffic = &m->scenario->traffic;
    bool has_service = m->scenario->client.profile == PROFILE_DIRECT ||
                       m->scenario->process_count > m->scenario->node_count;

    return has_service && record->attempts == 0 && record->mix < traffic->request_count &&
           !method_is_write(traffic->requests[record->mix].method);
}

void measure_arrivals_read(struct measure_state *m)
{
    const struct event_list *list = &m->events[EVENT_EXECUTED];

    m->arrivals = list_arrivals(m);
    if (scenario_client_is_seen(&m->scenario->client) || !measure_arrivals_testify(m)) {
        return;
    }
    m->attempts = ARENA_ARRAY(m->scratch, struct attempt, list->count + 1);
    for (size_t i = 0; i < list->count; i++) {
        add_arrival(m, list->events[i]);
    }
    for (size_t i = 0; i < m->ret->request_count; i++) {
        find_server(m, (uint32_t)i);
        m->ret->requests[i].has_twin = is_server_in_doubt(m, (uint32_t)i);
        m->ret->servers_in_doubt += m->ret->requests[i].has_twin;
        m->ret->requests[i].maybe_cached = may_be_cached(m, &m->ret->requests[i]);
    }
    /* What met `hang` was an attempt, but none that can explain an answer. */
    for (size_t i = 0; i < m->events[EVENT_ARRIVED].count; i++) {
        uint32_t record = record_of(m, m->events[EVENT_ARRIVED].events[i]->arrived.request);
        if (record != RECORD_NONE && m->ret->requests[record].attempts < UINT16_MAX) {
            m->ret->requests[record].attempts++;
            m->ret->requests[record].has_hung = true;
        }
    }
}
