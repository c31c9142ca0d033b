/* Why did a client take out a node that had not deserved it? What happened in that moment tells;
   the client's own word for it is only used to rule things out. */
#include "base/search.h"
#include "base/text.h"
#include "core/cause/parts.h"

#include <string.h>

/* Each costs a pass over the requests, and so many of a node are enough to see what they share. */
enum { EJECTIONS_MAX = 40 };

/* An example of each thing that happened to requests in the moment of an ejection, or nullptr. */
struct coincidence {
    const struct trip *failed_here, *poison, *got_4xx, *cancelled, *from_before, *failed_elsewhere;
};

static bool is_near(nanos a, nanos b)
{
    return a > b - CAUSE_MOMENT && a < b + CAUSE_MOMENT;
}

/* Where attempts are not seen, the failure of one shows as the next, or as the end. */
static bool moved_on_at(const struct inquest *q, const struct trip *trip, nanos at)
{
    for (const struct visit *visit = trip->visits; visit != nullptr; visit = visit->next) {
        if (q->sees_attempts ? cause_visit_failed(visit) && is_near(visit->to, at)
                             : is_near(visit->from, at)) {
            return q->sees_attempts || trip->attempts > 1 || trip->record->disturbed ||
                   trip->visits->next != nullptr;
        }
    }
    return trip->record->failed && is_near(trip->record->ended, at);
}

static void note_trip(const struct inquest *q, const struct event *ejection, nanos back,
                      const struct trip *trip, struct coincidence *moment)
{
    const struct request_record *record = trip->record;
    const struct visit *here = cause_visit_at(trip, ejection->node);
    bool was_here =
        here != nullptr && here->from <= ejection->at && here->to > ejection->at - CAUSE_MOMENT;

    if (trip->blow != nullptr && trip->blow->node == ejection->node && record->due < back &&
        moved_on_at(q, trip, ejection->at)) {
        moment->from_before = trip;
    } else if (record->cancelled) {
        moment->cancelled = is_near(record->ended, ejection->at) ? trip : moment->cancelled;
    } else if (was_here && here->status >= 500 && record->unavoidable && trip->blow != nullptr &&
               trip->blow->fault->parameters.path != nullptr) {
        moment->poison = trip;
    } else if (was_here && (cause_visit_failed(here) || here->status == 429 ||
                            here->to - here->from > q->scenario->traffic.slow)) {
        moment->failed_here = trip;
    } else if (was_here && here->status >= 400) {
        moment->got_4xx = trip;
    } else if (trip->blow != nullptr && trip->blow->node != ejection->node &&
               moment->failed_elsewhere == nullptr && moved_on_at(q, trip, ejection->at)) {
        moment->failed_elsewhere = trip;
    }
}

bool cause_says_timeout(const struct event *ejection)
{
    return strstr(ejection->belief.why, "timeout") != nullptr ||
           strstr(ejection->belief.why, "Timeout") != nullptr;
}

/* Failures are booked on the wrong node only once the right one is out, and a silent node causes
   nothing but timeouts. */
static bool is_passed_on(const struct inquest *q, const struct event *ejection,
                         const struct blow *blow)
{
    return cause_believed_from(q, blow->node, BELIEF_FAILED, blow->from) <= ejection->at &&
           (blow->felt != FELT_SILENCE || cause_says_timeout(ejection));
}

/* Returns CAUSE_KINDS if the ejection was deserved, or nobody can tell. */
static enum cause_kind judge(const struct inquest *q, const struct event *ejection,
                             const struct trip **ret_example)
{
    const struct event *before =
        cause_belief_at(q, ejection->belief.client, ejection->node, ejection->at - 1);
    const struct blow *blow =
        cause_blow_on(q, ejection->node, ejection->at - CAUSE_MOMENT, ejection->at);
    nanos back = before != nullptr && before->belief.belief == BELIEF_HEALTHY ? before->at : 0;
    size_t count =
        COUNT_UP_TO(q->measurement->requests, q->measurement->request_count, due, ejection->at);
    struct coincidence moment = {.failed_here = nullptr};

    for (size_t i = 0; i < count; i++) {
        if (q->trips[i].record->ended > ejection->at - CAUSE_MOMENT &&
            q->trips[i].record->client == ejection->belief.client) {
            note_trip(q, ejection, back, &q->trips[i], &moment);
        }
    }
    if (moment.failed_here != nullptr || cause_is_limited(q, ejection->node) ||
        (blow != nullptr && blow->fault->kind != FAULT_RESPOND)) {
        return CAUSE_KINDS;
    }
    const struct {
        enum cause_kind kind;
        const struct trip *example;
    } suspects[] = {
        {CAUSE_BLAMES_POISON, moment.poison},
        {CAUSE_LATE_BLAME, blow == nullptr ? moment.from_before : nullptr},
        {CAUSE_WRONG_BLAME, blow == nullptr ? moment.failed_elsewhere : nullptr},
        {CAUSE_BLAMES_4XX, moment.got_4xx},
        {CAUSE_BLAMES_CANCEL, moment.cancelled},
    };
    for (size_t i = 0; i < sizeof suspects / sizeof suspects[0]; i++) {
        *ret_example = suspects[i].example;
        if (*ret_example != nullptr) {
            return suspects[i].kind != CAUSE_WRONG_BLAME ||
                           is_passed_on(q, ejection, (*ret_example)->blow)
                       ? suspects[i].kind
                       : CAUSE_KINDS;
        }
    }
    return cause_blow_on(q, NODE_NONE, 0, ejection->at) == nullptr && !cause_says_timeout(ejection)
               ? CAUSE_BLAMES_FOR_NOTHING
               : CAUSE_KINDS;
}

void cause_of_ejections(struct inquest *q, nanos from, nanos to)
{
    static const char *const when[CAUSE_KINDS] = {
        [CAUSE_BLAMES_POISON] = "for a request that no node could answer",
        [CAUSE_LATE_BLAME] = "when a request failed that had been sent before it came back",
        [CAUSE_WRONG_BLAME] = "although it was well, when an attempt failed at another node",
        [CAUSE_BLAMES_4XX] = "when it had answered nothing worse than 4xx",
        [CAUSE_BLAMES_CANCEL] = "although it was well, when a caller gave up",
        [CAUSE_BLAMES_FOR_NOTHING] = "although no node was hit and it answered all that reached it",
    };
    struct {
        const struct event *first;
        const struct trip *example;
        size_t count;
    } found[CAUSE_KINDS + 1] = {{.count = 0}};
    enum cause_kind most = CAUSE_WRONG_BLAME;

    for (size_t node = 0; node < q->scenario->node_count && q->measurement->servers_known; node++) {
        for (size_t i = 0, judged = 0; i < q->beliefs[node].count && judged < EJECTIONS_MAX; i++) {
            const struct event *event = q->beliefs[node].items[i];
            const struct trip *example = nullptr;
            if (event->belief.belief != BELIEF_FAILED || event->at < from || event->at > to ||
                text_equal(event->belief.why, "isolated") ||
                text_equal(event->belief.why, "probe")) {
                continue;
            }
            judged++;
            enum cause_kind kind = judge(q, event, &example);
            if (found[kind].count++ == 0) {
                found[kind].first = event;
                found[kind].example = example;
            }
            most = kind != CAUSE_KINDS && found[kind].count > found[most].count ? kind : most;
        }
    }
    if (found[most].first != nullptr) {
        cause_tell(q, most, found[most].example, "%s was taken out at %s %s",
                   cause_node(q, found[most].first->node), cause_time(q, found[most].first->at),
                   when[most]);
    }
}
