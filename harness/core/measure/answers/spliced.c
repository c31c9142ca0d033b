/* Did a caller get the beginning of one answer, and then all of another? A proxy that has passed a
   part on cannot ask again. If it does, the body still ends as it should:

     the first node says    A B ×
     the second                   A B C END
     the caller gets        A B   A B C END

   A mirror or a hedge has two nodes answer, too, and a standby may have more to say. So a body is
   suspected only if two nodes began it and its length is that of no whole answer. A proxy that
   stops at the announced length shows only where whole answers repeat their bodies. */
#include "core/measure/answers/answers.h"
#include "core/measure/answers/lengths.h"
#include "core/stats.h"

/* By request: how many successes did servers of the user's begin while its caller waited? */
static const uint32_t *count_beginnings(const struct measure_state *m)
{
    const struct event_list *replied = &m->events[EVENT_REPLIED];
    uint32_t *counts = ARENA_ARRAY(m->scratch, uint32_t, m->request_ids + 1);

    for (size_t i = 0; i < replied->count; i++) {
        const struct event *event = replied->events[i];
        uint32_t request = event->arrived.request;
        if (request < m->request_ids && event->at <= m->replies[request].ended) {
            counts[request] += event->arrived.status / 100 == 2;
        }
    }
    return counts;
}

/* What the answers of one entry were like that cannot have been spliced. */
struct whole_answers {
    uint32_t shortest, longest;
    size_t before;    /* the first fault */
    bool is_enlarged; /* callers got more than a node had announced, as from a proxy that adds to it
                       */
};

/* Where no length was announced, it has to be farther above the longest than that is above the
   shortest. */
static bool is_too_long(uint32_t length, const struct length_signs *signs,
                        const struct whole_answers *whole)
{
    if (signs->announced > 0 && !whole->is_enlarged) {
        return length > signs->most_announced;
    }
    return length > (uint64_t)whole->longest + (whole->longest - whole->shortest) +
                        measure_answers_slack(whole->longest);
}

static const struct whole_answers *find_whole(const struct measure_state *m,
                                              const struct length_signs *signs,
                                              const uint32_t *beginnings)
{
    const struct event_list *ends = &m->events[EVENT_REQUEST_END];
    struct whole_answers *all =
        ARENA_ARRAY(m->scratch, struct whole_answers, m->scenario->traffic.request_count + 1);

    for (size_t i = 0; i < ends->count; i++) {
        const struct event *end = ends->events[i];
        uint32_t request = end->request_end.request;
        uint32_t length = end->request_end.answer.length;
        if (measure_answers_has_length(m, end) && beginnings[request] == 1) {
            struct whole_answers *whole = &all[m->replies[request].mix];
            whole->shortest =
                whole->longest == 0 || length < whole->shortest ? length : whole->shortest;
            whole->longest = length > whole->longest ? length : whole->longest;
            whole->before += end->at < m->ret->first_fault;
            whole->is_enlarged |= signs[request].announced > 0 && length > signs[request].announced;
        }
    }
    return all;
}

/* The bodies of the answers that only one node began. */
struct whole_bodies {
    int64_t *keys; /* sorted; each stands for a body and its entry */
    size_t count;
    size_t *repeated; /* by entry and node: so many had a body that came to another caller too */
    size_t *unique;
};

static size_t source_of(const struct measure_state *m, uint32_t request)
{
    return m->replies[request].mix * m->scenario->node_count + m->servers[request];
}

static bool has_body_of_a_node(const struct measure_state *m, uint32_t request)
{
    return m->replies[request].has_body_hash && m->replies[request].service == SERVICE_RIGHT &&
           m->servers[request] < m->scenario->node_count;
}

static struct whole_bodies collect_bodies(const struct measure_state *m, const uint32_t *beginnings)
{
    const size_t sources = m->scenario->traffic.request_count * m->scenario->node_count;
    struct whole_bodies all = {.keys = ARENA_ARRAY(m->scratch, int64_t, m->request_ids + 1),
                               .repeated = ARENA_ARRAY(m->scratch, size_t, sources + 1),
                               .unique = ARENA_ARRAY(m->scratch, size_t, sources + 1)};

    for (uint32_t request = 0; request < m->request_ids; request++) {
        if (beginnings[request] == 1 && has_body_of_a_node(m, request)) {
            all.keys[all.count++] = measure_body_key(&m->replies[request], m->replies[request].mix);
        }
    }
    stats_sort(all.keys, all.count);
    for (uint32_t request = 0; request < m->request_ids; request++) {
        if (beginnings[request] == 1 && has_body_of_a_node(m, request)) {
            const int64_t key = measure_body_key(&m->replies[request], m->replies[request].mix);
            const size_t second = stats_below(all.keys, all.count, key) + 1;
            const bool is_repeated = second < all.count && all.keys[second] == key;
            (is_repeated ? all.repeated : all.unique)[source_of(m, request)]++;
        }
    }
    return all;
}

/* Is its body like no whole one, although the node that was asked last gives no such bodies? */
static bool is_unlike_all(const struct measure_state *m, const struct whole_bodies *all,
                          uint32_t request)
{
    return has_body_of_a_node(m, request) && all->unique[source_of(m, request)] == 0 &&
           all->repeated[source_of(m, request)] >= USUAL_ANSWERS &&
           !stats_contains(all->keys, all->count,
                           measure_body_key(&m->replies[request], m->replies[request].mix));
}

uint64_t measure_answers_count_spliced(const struct measure_state *m,
                                       const struct length_signs *signs)
{
    const struct event_list *ends = &m->events[EVENT_REQUEST_END];
    const uint32_t *beginnings = count_beginnings(m);
    const struct whole_answers *all = find_whole(m, signs, beginnings);
    const struct whole_bodies bodies = collect_bodies(m, beginnings);
    uint64_t count = 0;

    for (size_t i = measure_events_before(ends, (struct moment){.at = m->ret->first_fault});
         i < ends->count; i++) {
        const struct event *end = ends->events[i];
        uint32_t request = end->request_end.request;
        if (!measure_answers_has_length(m, end) || beginnings[request] < 2) {
            continue;
        }
        const struct whole_answers *whole = &all[m->replies[request].mix];
        count += (whole->before >= USUAL_ANSWERS &&
                  is_too_long(end->request_end.answer.length, &signs[request], whole)) ||
                 is_unlike_all(m, &bodies, request);
    }
    return count;
}
