/* Where a load balancer drops the numbers of requests, no answer can be matched with its caller.
   But answers can be counted. If there used to be one for each success, those beyond them are made
   up:

     callers get   200  200  200 ┤ fault ├ 200  200  200
     nodes said    200  200  200 │         500   -   200      two successes are made up */
#include "core/measure/presence/presence.h"

#include "core/measure/answers/answers.h"

/* One node whose answers cannot be read would make the count too low. */
static bool are_all_overheard(const struct scenario *scenario)
{
    for (size_t node = 0; node < scenario->node_count; node++) {
        if (scenario->nodes[node].kind != NODE_COMMAND || scenario->nodes[node].url.is_tls) {
            return false;
        }
    }
    return true;
}

static bool is_good(uint16_t status)
{
    return status >= 200 && status < 400;
}

/* Returns the first free answer at or after that index, or the count of all. `skips` is 0 for a
   free one, else a distance to jump; the jumps grow as in union-find. */
static size_t find_unclaimed(size_t *skips, size_t answer)
{
    while (skips[answer] > 0) {
        skips[answer] += skips[answer + skips[answer]];
        answer += skips[answer];
    }
    return answer;
}

/* Gives each success that was due in that time one answer, and marks those for which none is left.
   Unless a proxy `prefetches`, it must have come while the caller waited, or the answers to health
   checks would pile up. */
static size_t mark_surplus(const struct measure_state *m, struct interval time, bool prefetches,
                           bool *ret, size_t *ret_successes)
{
    const struct event_list *answers = &m->events[EVENT_ANSWERED];
    const struct event_list *ends = &m->events[EVENT_REQUEST_END];
    size_t *skips = ARENA_ARRAY(m->scratch, size_t, answers->count + 1);
    size_t surplus = 0;

    for (size_t i = 0; i < answers->count; i++) {
        skips[i] = !is_good(answers->events[i]->arrived.status);
    }
    *ret_successes = 0;
    for (size_t i = 0; i < ends->count && ends->events[i]->at < time.to; i++) {
        const struct event *end = ends->events[i];
        if (!measure_answers_served(m, end) || !is_good(end->request_end.status) ||
            m->replies[end->request_end.request].due < time.from) {
            continue;
        }
        struct moment earliest = {.at = prefetches ? time.from
                                                   : m->replies[end->request_end.request].due};
        size_t own = find_unclaimed(skips, measure_events_before(answers, earliest));
        bool is_surplus = own == answers->count || answers->events[own]->at > end->at;
        skips[own] = !is_surplus;
        ret[end->request_end.request] = is_surplus;
        surplus += is_surplus;
        ++*ret_successes;
    }
    return surplus;
}

void measure_presence_mark_outnumbered(struct measure_state *m)
{
    const struct interval before = {.from = INT64_MIN, .to = m->ret->usual_until};
    const struct interval since = {.from = m->ret->usual_until, .to = NANOS_NEVER};
    bool *is_surplus = ARENA_ARRAY(m->scratch, bool, m->request_ids + 1);
    size_t successes = 0;

    if (m->events[EVENT_ANSWERED].count == 0 || !are_all_overheard(m->scenario)) {
        return;
    }
    bool prefetches = mark_surplus(m, before, false, is_surplus, &successes) > 0;
    if (successes < QUIET_REQUESTS ||
        (prefetches && mark_surplus(m, before, true, is_surplus, &successes) > 0)) {
        return;
    }
    size_t surplus = mark_surplus(m, since, prefetches, is_surplus, &successes);
    for (size_t i = 0; i < m->ret->request_count; i++) {
        m->ret->requests[i].made_up |= is_surplus[m->ret->requests[i].request] &&
                                       surplus >= MADE_UP_MIN && surplus * 100 > successes;
    }
}
