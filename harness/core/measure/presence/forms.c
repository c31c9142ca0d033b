/* Did the nodes get what callers had asked for? The code that sends a request again is seldom run,
   and may lose a part of it. The node answers 200 all the same, to another question:

     the nodes get   POST /orders {…}   POST /orders {…} ┤ fault ├ GET /orders     altered
                     number 17          number 18                  no number       unnumbered

   A proxy may rewrite every request, so the usual form (base/request_form.h) of an entry is not
   that of the scenario but the one in which it arrived before the first fault. docs/metrics.md,
   "Clients that the harness cannot look into". */
#include "base/request_form.h"
#include "core/measure/presence/presence.h"

#include <string.h>

/* A proxy may ask each node under a prefix of its own. With more outlines it has no habit. */
enum { OUTLINES_MAX = 8 };

struct usual_form {
    uint64_t form;              /* the first */
    uint64_t fewest_parameters; /* which still tell where the wording varies, as with a signature */
    uint32_t count;
    uint32_t varying; /* the parts that differed even then, and in which nothing is unusual */
    uint8_t seen_as;  /* the kind of event: a log shows more of the wording than a packet does */
    uint16_t outlines[OUTLINES_MAX];
    size_t outline_count;
};

static uint16_t mix_of(const struct measure_state *m, const struct event *arrival)
{
    return m->replies[measure_arrived_request(arrival)].mix;
}

static uint64_t parameters_of(const struct event *arrival)
{
    return measure_arrived_form(arrival) & REQUEST_FORM_PARAMETERS;
}

static uint32_t differing_parts(const struct usual_form *usual, const struct event *arrival)
{
    bool is_reworded = usual->seen_as == arrival->kind &&
                       ((usual->form ^ measure_arrived_form(arrival)) & REQUEST_FORM_WORDING) != 0;
    bool is_known = false;

    for (size_t i = 0; i < usual->outline_count; i++) {
        is_known |= usual->outlines[i] == (measure_arrived_form(arrival) & REQUEST_FORM_OUTLINE);
    }
    return (is_known ? 0 : REQUEST_FORM_OUTLINE) | (is_reworded ? REQUEST_FORM_WORDING : 0);
}

static void learn(struct usual_form *usual, const struct event *arrival)
{
    if (usual->count++ == 0) {
        usual->form = measure_arrived_form(arrival);
        usual->seen_as = arrival->kind;
    }
    if (usual->count == 1 || parameters_of(arrival) < usual->fewest_parameters) {
        usual->fewest_parameters = parameters_of(arrival);
    }
    uint32_t parts = differing_parts(usual, arrival);
    if ((parts & REQUEST_FORM_OUTLINE) != 0 && usual->outline_count < OUTLINES_MAX) {
        usual->outlines[usual->outline_count++] = (uint16_t)measure_arrived_form(arrival);
        parts &= ~REQUEST_FORM_OUTLINE;
    }
    usual->varying |= parts;
}

static const struct usual_form *find_usual(const struct measure_state *m,
                                           const struct event_list *own, nanos from, nanos until)
{
    size_t count = m->scenario->traffic.request_count;
    struct usual_form *all = ARENA_ARRAY(m->scratch, struct usual_form, count + 1);

    for (size_t i = measure_events_before(own, (struct moment){.at = from});
         i < own->count && own->events[i]->at < until; i++) {
        if (measure_arrived_form(own->events[i]) != REQUEST_FORM_UNKNOWN) {
            learn(&all[mix_of(m, own->events[i])], own->events[i]);
        }
    }
    for (size_t mix = 0; mix < count; mix++) { /* Only an outline that came again is a habit. */
        all[mix].varying |= all[mix].count < 2 * all[mix].outline_count ? REQUEST_FORM_OUTLINE : 0;
    }
    return all;
}

/* Is that the outline of a request of the entry with this method, whole or without query or body?
   A proxy may pass the prefix of `direct` on, or take it off. */
static bool is_outline_with(const struct measure_state *m, uint16_t mix, enum http_method method,
                            bool is_whole, uint32_t outline)
{
    const struct traffic_request *entry = &m->scenario->traffic.requests[mix];
    const char *word = http_method_word(method);
    size_t length = strcspn(entry->path, "?");
    int has_query = entry->path[length] == '?' && entry->path[length + 1] != '\0';
    int has_body = entry->body != nullptr && entry->body[0] != '\0';

    for (int query = is_whole ? has_query : 0; query <= has_query; query++) {
        for (int body = is_whole ? has_body : 0; body <= has_body; body++) {
            uint32_t written = request_form(word, entry->path, query, body, 0);
            uint32_t sent = request_form(word, m->sent_paths[mix], query, body, 0);
            if (outline == (written & REQUEST_FORM_OUTLINE) ||
                outline == (sent & REQUEST_FORM_OUTLINE)) {
                return true;
            }
        }
    }
    return false;
}

bool measure_forms_is_as_written(const struct measure_state *m, uint32_t request, uint32_t outline)
{
    uint16_t mix = m->replies[request].mix;

    return is_outline_with(m, mix, m->scenario->traffic.requests[mix].method, true, outline);
}

/* Too few requests came before the fault to tell what is usual. Has this one lost its method, its
   query or its body? A cache asks with GET for what it is asked with HEAD. */
static bool has_lost_a_part(const struct measure_state *m, const struct usual_form *usual,
                            const struct event *arrival)
{
    uint16_t mix = mix_of(m, arrival);
    enum http_method method = m->scenario->traffic.requests[mix].method;
    uint32_t outline = measure_arrived_form(arrival) & REQUEST_FORM_OUTLINE;

    return outline != (usual->form & REQUEST_FORM_OUTLINE) &&
           !is_outline_with(m, mix, method, true, outline) &&
           (is_outline_with(m, mix, method, false, outline) ||
            (method_is_write(method) && is_outline_with(m, mix, METHOD_GET, false, outline)));
}

static bool is_unusual(const struct usual_form *usual, const struct event *arrival)
{
    return usual->count > 1 && ((differing_parts(usual, arrival) & ~usual->varying) != 0 ||
                                parameters_of(arrival) < usual->fewest_parameters);
}

/* Side questions apart, the last arrival of a request is the one that was answered. If the rate
   rose before anything was usual, the time up to the fault is the next best witness. A way round a
   node that was still starting is no habit. */
static void mark_altered(struct measure_state *m)
{
    const struct event_list own = measure_presence_without_side_questions(m);
    const struct usual_form *calm = find_usual(m, &own, INT64_MIN, m->ret->usual_until);
    const struct usual_form *warm = find_usual(m, &own, 0, m->ret->usual_until);
    const struct usual_form *whole = find_usual(m, &own, INT64_MIN, m->ret->first_fault);

    for (size_t i = 0; i < own.count; i++) {
        const struct event *arrival = own.events[i];
        uint32_t record = m->record_of[measure_arrived_request(arrival)];
        if (record != RECORD_NONE && measure_arrived_form(arrival) != REQUEST_FORM_UNKNOWN) {
            uint16_t mix = mix_of(m, arrival);
            m->ret->requests[record].altered =
                calm[mix].count > 1
                    ? is_unusual(&calm[mix], arrival) ||
                          (warm[mix].count >= QUIET_REQUESTS && is_unusual(&warm[mix], arrival))
                    : has_lost_a_part(m, &calm[mix], arrival) || is_unusual(&whole[mix], arrival);
        }
    }
}

/* What is known of the requests of one outline. */
struct outline {
    bool has_come;
    bool is_single_write;
    bool came_early;            /* before the first fault */
    bool came_early_unnumbered; /* without a number, that is */
};

/* Nodes may pass writes on to each other without a number. They did so before the fault, too. Then
   only those writes count that had come by then, and always with their number. */
static uint64_t count_unnumbered(const struct measure_state *m)
{
    const struct event_list *writes = &m->events[EVENT_UNNUMBERED];

    if (writes->count == 0) {
        return 0;
    }
    if (m->arrivals.count == 0) { /* No request kept its number, so these are the callers' own. */
        return measure_has_single_writes(&m->scenario->traffic) ? writes->count : 0;
    }
    struct outline *outlines = ARENA_ARRAY(m->scratch, struct outline, REQUEST_FORM_OUTLINE + 1);
    for (size_t i = 0; i < m->arrivals.count; i++) {
        const struct event *arrival = m->arrivals.events[i];
        struct outline *outline = &outlines[measure_arrived_form(arrival) & REQUEST_FORM_OUTLINE];
        if (!outline->has_come) {
            *outline = (struct outline){
                .has_come = true,
                .is_single_write = !m->scenario->traffic.requests[mix_of(m, arrival)].idempotent,
                .came_early = arrival->at < m->ret->first_fault};
        }
    }
    bool are_passed_on = false;
    uint64_t count = 0;
    for (size_t i = 0; i < writes->count; i++) {
        const struct event *write = writes->events[i];
        struct outline *outline = &outlines[write->arrived.form & REQUEST_FORM_OUTLINE];
        if (!outline->is_single_write) {
            continue;
        }
        if (write->at < m->ret->first_fault && !measure_arrivals_testify(m)) {
            are_passed_on = outline->came_early_unnumbered = true;
        }
        count += !are_passed_on || (outline->came_early && !outline->came_early_unnumbered);
    }
    return count;
}

void measure_forms_fill(struct measure_state *m)
{
    if (!scenario_client_is_seen(&m->scenario->client)) {
        mark_altered(m);
        measure_mixups_mark(m);
        measure_presence_mark_substitutes(m);
        m->ret->unnumbered_writes = count_unnumbered(m);
    }
}
