/* Under TLS, or in another protocol, it is only seen that bytes come to a node. That shows where
   callers are not:

     requests   | | | | | | | | | | | | | | | | | | | |
     serves     x x x x x x x x x x x x x x x x x x x x
     was left   x x x x x
     a spare      x                                 x      its health checks
 */
#include "core/measure/presence/presence.h"

/* Bytes are told once in JOURNAL_CALLS_APART, so those that are told stand for later ones too. */
static bool may_have_come(const struct measure_state *m, uint16_t node, struct interval time)
{
    return measure_presence_was_called(m, node,
                                       (struct interval){time.from - JOURNAL_CALLS_APART, time.to});
}

static bool may_have_come_elsewhere(const struct measure_state *m, uint16_t node,
                                    struct interval time)
{
    for (size_t other = 0; other < m->scenario->node_count; other++) {
        if (other != node && may_have_come(m, (uint16_t)other, time)) {
            return true;
        }
    }
    return false;
}

/* Did bytes come to it just when a request began that is still open? */
static bool may_be_at_work(const struct measure_state *m, uint16_t node, nanos now)
{
    for (size_t i = 0; i < m->ret->request_count; i++) {
        const struct request_record *record = &m->ret->requests[i];
        if (record->started < now && record->ended > now &&
            may_have_come(
                m, node,
                (struct interval){record->started, record->started + JOURNAL_CALLS_APART})) {
            return true;
        }
    }
    return false;
}

static struct interval time_of_request(const struct measure_state *m, const struct event *request,
                                       nanos now)
{
    return (struct interval){request->at,
                             nanos_min(m->replies[request->request.request].ended, now)};
}

/* A node that has just taken over is told by the silence of the others. Requests that came to no
   node, as those that still wait for a dead one, tell nothing. */
static bool has_just_taken_over(const struct measure_state *m, uint16_t node, size_t made,
                                nanos now)
{
    for (size_t i = made; i > 0; i--) {
        const struct interval time =
            time_of_request(m, m->events[EVENT_REQUEST].events[i - 1], now);
        if (may_have_come_elsewhere(m, node, time)) {
            return false;
        }
        if (may_have_come(m, node, time)) {
            return true;
        }
    }
    return false;
}

/* Can it have got no more than half of its share of the last requests, and of those of the last
   second? */
static bool is_called_rarely(const struct measure_state *m, uint16_t node, size_t made, nanos now)
{
    const struct event *const *requests = m->events[EVENT_REQUEST].events;
    size_t nodes = m->scenario->node_count;
    size_t count = 0;
    size_t maybe_there = 0;

    for (size_t i = made; i > 0; i--) {
        if (count >= WINDOW_PER_NODE * nodes && requests[i - 1]->at < now - QUIET_NS) {
            break;
        }
        count++;
        maybe_there += may_have_come(m, node, time_of_request(m, requests[i - 1], now));
    }
    return 2 * nodes * maybe_there <= count && !has_just_taken_over(m, node, made, now);
}

bool measure_presence_calls_went_elsewhere(const struct measure_state *m, uint16_t node,
                                           struct moment now)
{
    const struct event_list *requests = &m->events[EVENT_REQUEST];
    size_t window = WINDOW_PER_NODE * m->scenario->node_count;
    size_t made = measure_events_before(requests, now);

    if (made < window || m->scenario->traffic.stream_count > 0) {
        return false; /* An open stream sends its node nothing. */
    }
    const struct interval lately = {requests->events[made - window]->at, now.at};

    return may_have_come_elsewhere(m, node, lately) &&
           (!may_have_come(m, node, lately) || is_called_rarely(m, node, made, now.at)) &&
           !may_be_at_work(m, node, now.at);
}
