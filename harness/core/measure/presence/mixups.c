/* Did a request reach its node with the numbers of another, as from a buffer that is used again?
   Its form is then as usual (forms.c), and the node says 200:

     callers ask      seat 16   seat 17 ┤ fault ├ seat 18   seat 19   seat 20
     the nodes get    seat 16   seat 17           seat 18   seat 18   seat 18

   A client may add numbers of its own, such as the time. So only that counts which was never so
   before the first fault. docs/metrics.md, "Clients that the harness cannot look into". */
#include "base/request_form.h"
#include "base/text.h"
#include "core/measure/parts.h"
#include "core/stats.h"

#include <string.h>

enum likeness { NOT_SEEN, AS_WRITTEN, MIXED_UP };

static const struct traffic_request *entry_of(const struct measure_state *m,
                                              const struct event *arrival)
{
    return &m->scenario->traffic.requests[m->replies[measure_arrived_request(arrival)].mix];
}

static bool has_digits_of(uint64_t form, const char *path)
{
    return (form & REQUEST_FORM_DIGITS) == request_digits_add(0, path, strlen(path));
}

static const uint8_t *compare_digits(const struct measure_state *m)
{
    uint8_t *all = ARENA_ARRAY(m->scratch, uint8_t, m->arrivals.count + 1);

    for (size_t i = 0; i < m->arrivals.count; i++) {
        uint64_t form = measure_arrived_form(m->arrivals.events[i]);
        uint32_t request = measure_arrived_request(m->arrivals.events[i]);
        if (measure_forms_is_as_written(m, request, form & REQUEST_FORM_OUTLINE)) {
            all[i] = has_digits_of(form, entry_of(m, m->arrivals.events[i])->path) ||
                             has_digits_of(form, m->sent_paths[m->replies[request].mix])
                         ? AS_WRITTEN
                         : MIXED_UP;
        }
    }
    return all;
}

/* Only a stub sees bodies. */
static bool shows_its_body(const struct measure_state *m, const struct event *arrival)
{
    return arrival->kind == EVENT_EXECUTED &&
           arrival->executed.method == entry_of(m, arrival)->method &&
           entry_of(m, arrival)->body != nullptr;
}

static bool may_share_a_body(const struct measure_state *m, const struct event *one,
                             const struct event *other)
{
    return one->executed.request == other->executed.request ||
           (!scenario_request_is_numbered_write(entry_of(m, one)) &&
            text_equal(entry_of(m, one)->body, entry_of(m, other)->body));
}

/* A client may write JSON in its own way, so a body belongs to the request that first brought it.
 */
static const uint8_t *compare_bodies(const struct measure_state *m)
{
    uint8_t *all = ARENA_ARRAY(m->scratch, uint8_t, m->arrivals.count + 1);
    int64_t *hashes = ARENA_ARRAY(m->scratch, int64_t, m->arrivals.count + 1);
    size_t count = 0;

    for (size_t i = 0; i < m->arrivals.count; i++) {
        if (shows_its_body(m, m->arrivals.events[i])) {
            hashes[count++] = (int64_t)m->arrivals.events[i]->executed.body_hash;
        }
    }
    stats_sort(hashes, count);

    const struct event **owners = ARENA_ARRAY(m->scratch, const struct event *, count + 1);
    for (size_t i = 0; i < m->arrivals.count; i++) {
        const struct event *arrival = m->arrivals.events[i];
        if (shows_its_body(m, arrival)) {
            size_t place = stats_below(hashes, count, (int64_t)arrival->executed.body_hash);
            owners[place] = owners[place] != nullptr ? owners[place] : arrival;
            all[i] = may_share_a_body(m, owners[place], arrival) ? AS_WRITTEN : MIXED_UP;
        }
    }
    return all;
}

static void mark_if_new(struct measure_state *m, const uint8_t *likenesses)
{
    /* For each entry, the worst before the fault. */
    uint8_t *usual = ARENA_ARRAY(m->scratch, uint8_t, m->scenario->traffic.request_count + 1);

    for (size_t i = 0; i < m->arrivals.count; i++) {
        uint32_t request = measure_arrived_request(m->arrivals.events[i]);
        uint16_t mix = m->replies[request].mix;
        if (m->arrivals.events[i]->at < m->ret->usual_until) {
            usual[mix] = likenesses[i] > usual[mix] ? likenesses[i] : usual[mix];
        } else if (likenesses[i] == MIXED_UP && usual[mix] == AS_WRITTEN &&
                   m->record_of[request] != RECORD_NONE) {
            m->ret->requests[m->record_of[request]].altered = true;
        }
    }
}

void measure_mixups_mark(struct measure_state *m)
{
    mark_if_new(m, compare_digits(m));
    mark_if_new(m, compare_bodies(m));
}
