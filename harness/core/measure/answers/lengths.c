#include "core/measure/answers/lengths.h"

#include "core/measure/answers/answers.h"
#include "core/measure/answers/breaks.h"
#include "core/measure/cache_keys.h"
#include "core/stats.h"

/* Of the answers that served the callers of an entry before the first fault. */
struct usual_lengths {
    uint32_t least, most;
    size_t count;
    size_t unended; /* so many did not show their end */
};

bool measure_answers_has_length(const struct measure_state *m, const struct event *end)
{
    return (end->request_end.answer.flags & ANSWER_TOLD) != 0 && measure_answers_served(m, end);
}

static bool may_have_proxy(const struct scenario *scenario)
{
    return !scenario_client_is_seen(&scenario->client) ||
           scenario->process_count > scenario->node_count;
}

/* Returns them by entry. A server may answer otherwise while it starts, so the warm-up only
   makes up the number. */
static const struct usual_lengths *find_usual_lengths(const struct measure_state *m)
{
    const struct event_list *ends = &m->events[EVENT_REQUEST_END];

    struct usual_lengths *all =
        ARENA_ARRAY(m->scratch, struct usual_lengths, m->scenario->traffic.request_count + 1);
    for (size_t i = measure_events_before(ends, (struct moment){.at = m->ret->first_fault}); i > 0;
         i--) {
        const struct event *end = ends->events[i - 1];
        if (measure_answers_has_length(m, end) &&
            (end->at >= 0 || all[m->replies[end->request_end.request].mix].count < USUAL_ANSWERS)) {
            struct usual_lengths *usual = &all[m->replies[end->request_end.request].mix];
            uint32_t length = end->request_end.answer.length;
            usual->least = usual->count++ == 0 || length < usual->least ? length : usual->least;
            usual->most = length > usual->most ? length : usual->most;
            usual->unended += !end->request_end.answer.shows_end;
        }
    }
    return all;
}

/* The log of a stub knows better what it sent, if there is a hash to compare. */
static bool is_plainly_short(const struct measure_state *m, const struct usual_lengths *all,
                             const struct event *end)
{
    if (measure_arrivals_testify(m) && m->replies[end->request_end.request].has_body_hash) {
        return false;
    }
    const struct usual_lengths *usual = &all[m->replies[end->request_end.request].mix];
    uint64_t length = end->request_end.answer.length;

    return usual->count >= USUAL_ANSWERS &&
           measure_answers_is_far_below(length, usual->least, usual->most);
}

/* A `field` is found only in JSON that is whole, whatever its type. The text of `has` is no end if
   over a fifth of the usual answers go on behind it: it may be that of each row. */
static bool is_seen_whole(const struct measure_state *m, const struct usual_lengths *all,
                          const struct event *end)
{
    const uint16_t mix = m->replies[end->request_end.request].mix;
    const struct right_answer *right = &m->scenario->traffic.requests[mix].right;

    return right->field != nullptr ||
           (end->request_end.answer.shows_end &&
            (right->has == nullptr || all[mix].unended * 5 <= all[mix].count));
}

static bool is_steady(const struct usual_lengths *usual)
{
    return usual->count >= USUAL_ANSWERS &&
           usual->most - usual->least <= measure_answers_slack(usual->least);
}

static struct length_signs *read_heads(const struct measure_state *m)
{
    const struct event_list *replied = &m->events[EVENT_REPLIED];
    struct length_signs *all = ARENA_ARRAY(m->scratch, struct length_signs, m->request_ids + 1);

    for (size_t i = 0; i < replied->count; i++) {
        const struct event *event = replied->events[i];
        const struct overheard_body *body = &event->arrived.body;
        if (event->arrived.request < m->request_ids) {
            struct length_signs *signs = &all[event->arrived.request];
            signs->announced = body->may_go_on ? signs->announced : body->length;
            signs->most_announced =
                signs->announced > signs->most_announced ? signs->announced : signs->most_announced;
            signs->was_seen = true;
            if (!measure_servers_saw_several_forms(m, event->arrived.request)) {
                signs->left_open = signs->left_unsized = false; /* That was an earlier try. */
            }
            signs->left_open |= body->is_open_ended && event->arrived.status == 200;
            signs->left_unsized |=
                (body->may_go_on || body->length == 0) && event->arrived.status == 200;
        }
    }
    return all;
}

/* Returns an index for the entry of that answer and its node. Those that nobody knows are one. */
static size_t source_of(const struct measure_state *m, const struct event *end)
{
    const size_t nodes = m->scenario->node_count;
    const uint16_t node = m->servers[end->request_end.request];

    return m->replies[end->request_end.request].mix * (nodes + 1) + (node < nodes ? node : nodes);
}

/* Returns by source whether any of its answers was not plainly short. */
static const bool *find_full_sources(const struct measure_state *m,
                                     const struct usual_lengths *usual)
{
    const struct event_list *ends = &m->events[EVENT_REQUEST_END];
    const size_t sources = m->scenario->traffic.request_count * (m->scenario->node_count + 1);
    bool *gave_full = ARENA_ARRAY(m->scratch, bool, sources + 1);

    for (size_t i = 0; i < ends->count; i++) {
        if (measure_answers_has_length(m, ends->events[i])) {
            gave_full[source_of(m, ends->events[i])] |=
                !is_plainly_short(m, usual, ends->events[i]);
        }
    }
    return gave_full;
}

/* A cache may keep a part that it has fetched for a HEAD, for somebody else, or in the background.
   Then no caller got it from a node, and only its copies show it. A length or chunks prevent that.
 */
static void doubt_unseen_parts(const struct measure_state *m, struct length_signs *all)
{
    const struct event_list *ends = &m->events[EVENT_REQUEST_END];
    const size_t *paths = measure_cache_keys(m, KEYED_BY_PATH);
    bool *leaves_open = ARENA_ARRAY(m->scratch, bool, m->scenario->traffic.request_count + 1);
    bool *was_seen = ARENA_ARRAY(m->scratch, bool, m->scenario->traffic.request_count + 1);
    int64_t *seen = ARENA_ARRAY(m->scratch, int64_t, ends->count + 1); /* their lengths */
    size_t count = 0;

    for (size_t i = 0; i < ends->count; i++) {
        const uint32_t request = ends->events[i]->request_end.request;
        if (measure_answers_has_length(m, ends->events[i]) && all[request].was_seen) {
            leaves_open[paths[m->replies[request].mix]] |= all[request].left_open;
            was_seen[paths[m->replies[request].mix]] = true;
            seen[count++] = ends->events[i]->request_end.answer.length;
        }
    }
    stats_sort(seen, count);
    for (size_t i = measure_events_before(ends, (struct moment){.at = m->ret->first_fault});
         i < ends->count; i++) {
        const struct event *end = ends->events[i];
        if (measure_answers_has_length(m, end)) {
            struct length_signs *signs = &all[end->request_end.request];
            const size_t path = paths[m->replies[end->request_end.request].mix];
            signs->has_shrunk |= signs->is_short && !signs->is_whole &&
                                 (leaves_open[path] || (!was_seen[path] && count > 0)) &&
                                 !stats_contains(seen, count, end->request_end.answer.length);
        }
    }
}

/* Returns by entry the median length of its last answers. */
static const int64_t *find_last_lengths(const struct measure_state *m)
{
    const struct event_list *ends = &m->events[EVENT_REQUEST_END];
    const size_t mixes = m->scenario->traffic.request_count;
    int64_t *lengths = ARENA_ARRAY(m->scratch, int64_t, mixes *USUAL_ANSWERS + 1);
    size_t *counts = ARENA_ARRAY(m->scratch, size_t, mixes + 1);
    int64_t *medians = ARENA_ARRAY(m->scratch, int64_t, mixes + 1);

    for (size_t i = ends->count; i > 0; i--) {
        const struct event *end = ends->events[i - 1];
        if (measure_answers_has_length(m, end)) {
            const size_t mix = m->replies[end->request_end.request].mix;
            if (counts[mix] < USUAL_ANSWERS) {
                lengths[mix * USUAL_ANSWERS + counts[mix]++] = end->request_end.answer.length;
            }
        }
    }
    for (size_t mix = 0; mix < mixes; mix++) {
        stats_sort(&lengths[mix * USUAL_ANSWERS], counts[mix]);
        medians[mix] = lengths[mix * USUAL_ANSWERS + counts[mix] / 2];
    }
    return medians;
}

/* What is taken for the node may be a proxy, which gives a part a proper end. A new version may
   well be shorter than the old one, but what is shorter than both is of neither. */
static void doubt_dips_in_operations(const struct measure_state *m,
                                     const struct usual_lengths *usual, struct length_signs *all)
{
    const struct event_list *ends = &m->events[EVENT_REQUEST_END];
    const struct breaks *breaks = measure_breaks_new(m);
    const int64_t *lasts = find_last_lengths(m);

    for (size_t i = 0; i < ends->count; i++) {
        const struct event *end = ends->events[i];
        if (!measure_answers_has_length(m, end)) {
            continue;
        }
        const uint16_t mix = m->replies[end->request_end.request].mix;
        const uint32_t length = end->request_end.answer.length;
        struct length_signs *signs = &all[end->request_end.request];
        signs->has_shrunk |= is_steady(&usual[mix]) && is_plainly_short(m, usual, end) &&
                             length + measure_answers_slack((uint32_t)lasts[mix]) < lasts[mix] &&
                             (length == 0 || length != signs->announced) && !signs->is_whole &&
                             measure_breaks_is_in_operation(breaks, end);
    }
}

const struct length_signs *measure_answers_weigh_lengths(const struct measure_state *m)
{
    const struct event_list *ends = &m->events[EVENT_REQUEST_END];
    const bool has_proxy = may_have_proxy(m->scenario);
    const bool has_operation = scenario_has_fault(m->scenario, FAULT_RUN);
    const struct usual_lengths *usual = find_usual_lengths(m);
    const bool *gave_full = find_full_sources(m, usual);
    struct length_signs *all = read_heads(m);

    for (size_t i = 0; i < ends->count; i++) {
        const struct event *end = ends->events[i];
        if (!measure_answers_has_length(m, end)) {
            continue;
        }
        const uint32_t length = end->request_end.answer.length;
        const bool is_open = (end->request_end.answer.flags & ANSWER_OPEN_ENDED) != 0;
        const bool is_short = is_plainly_short(m, usual, end);
        struct length_signs *signs = &all[end->request_end.request];
        /* A program may overlook that the last chunk never came. */
        const bool may_lack_end =
            signs->left_open ||
            (signs->left_unsized && scenario_client_is_external(&m->scenario->client));

        signs->is_whole = is_seen_whole(m, usual, end);
        signs->is_short = is_short && (has_proxy || (is_open && has_operation)) &&
                          (length == 0 || length != signs->announced);
        const bool hides_end = has_proxy && !is_open && !signs->is_short && !signs->is_whole &&
                               !is_steady(&usual[m->replies[end->request_end.request].mix]);
        signs->may_be_part = hides_end && may_lack_end;
        signs->may_be_relayed_part = hides_end && !may_lack_end && signs->left_unsized;
        signs->may_be_ended = is_open || signs->left_open || (signs->left_unsized && has_proxy);
        signs->has_shrunk = is_short && signs->may_be_ended && !signs->is_whole &&
                            end->at >= m->ret->first_fault && gave_full[source_of(m, end)];
    }
    doubt_unseen_parts(m, all);
    if (has_operation) {
        doubt_dips_in_operations(m, usual, all);
    }
    return all;
}
