/* A proxy may first ask the nodes something else under the caller's number, such as whether they
   may come in, or tell them something afterwards. A request of which only that came has reached no
   node:

     the nodes get   /auth /orders   /auth /orders ┤ fault ├ /auth         /auth
 */
#include "core/measure/presence/presence.h"

#include "base/request_form.h"
#include "core/measure/node_answers.h"

/* How requests of one outline have come before the fault, beside others with the same number. */
enum {
    CAME_ASIDE = 1,
    CAME_ITSELF = 2,
    CAME_BEHIND = 4, /* It followed the request as that is written, so it is certainly another. */
    CAME_BEFORE = 8, /* Likewise. A hit of a cache, of which only these come, does not undo that. */
};

const bool *measure_presence_find_turned_away(const struct measure_state *m, uint16_t least)
{
    const struct node_answers answers = measure_node_answers(m);
    bool *turned_away = ARENA_ARRAY(m->scratch, bool, m->request_ids + 1);

    for (size_t i = 0; i < answers.count; i++) {
        turned_away[answers.items[i].request] |= answers.items[i].status >= least;
    }
    return turned_away;
}

/* By request: when a server of the user's first answered it. */
static const nanos *find_first_answers(const struct measure_state *m)
{
    const struct event_list *replied = &m->events[EVENT_REPLIED];
    nanos *firsts = ARENA_ARRAY(m->scratch, nanos, m->request_ids + 1);

    for (size_t i = 0; i < m->request_ids; i++) {
        firsts[i] = NANOS_NEVER;
    }
    for (size_t i = 0; i < replied->count; i++) {
        uint32_t request = replied->events[i]->arrived.request;
        if (request < m->request_ids) {
            firsts[request] = nanos_min(firsts[request], replied->events[i]->at);
        }
    }
    return firsts;
}

const bool *measure_presence_find_unchanged(const struct measure_state *m, nanos until)
{
    bool *unchanged = ARENA_ARRAY(m->scratch, bool, m->request_ids + 1);

    for (size_t i = 0; i < m->arrivals.count && m->arrivals.events[i]->at < until; i++) {
        uint32_t request = measure_arrived_request(m->arrivals.events[i]);
        uint32_t outline = measure_arrived_form(m->arrivals.events[i]) & REQUEST_FORM_OUTLINE;
        unchanged[request] |=
            outline != REQUEST_FORM_UNKNOWN && measure_forms_is_as_written(m, request, outline);
    }
    return unchanged;
}

/* Returns the places by outline. What comes to another node before the first has answered may be a
   hedge. */
static const uint8_t *learn_places(const struct measure_state *m)
{
    /* What follows an error or a redirect is the same question once more. */
    const bool *turned_away = measure_presence_find_turned_away(m, 300);
    const nanos *answered = find_first_answers(m);
    const bool *unchanged = measure_presence_find_unchanged(m, m->ret->usual_until);
    uint32_t *firsts = ARENA_ARRAY(m->scratch, uint32_t, m->request_ids + 1);
    uint16_t *nodes = ARENA_ARRAY(m->scratch, uint16_t, m->request_ids + 1);
    uint8_t *places = ARENA_ARRAY(m->scratch, uint8_t, (size_t)REQUEST_FORM_OUTLINE + 1);

    for (size_t i = 0; i < m->arrivals.count && m->arrivals.events[i]->at < m->ret->usual_until;
         i++) {
        uint32_t request = measure_arrived_request(m->arrivals.events[i]);
        uint32_t outline = measure_arrived_form(m->arrivals.events[i]) & REQUEST_FORM_OUTLINE;
        if (firsts[request] == REQUEST_FORM_UNKNOWN) {
            firsts[request] = outline;
            nodes[request] = m->arrivals.events[i]->node;
        }
        if (outline == REQUEST_FORM_UNKNOWN || outline == firsts[request] || turned_away[request]) {
            continue;
        }
        if (!measure_forms_is_as_written(m, request, firsts[request])) {
            places[firsts[request]] |= CAME_ASIDE | (unchanged[request] ? CAME_BEFORE : 0);
            if (!unchanged[request] || measure_forms_is_as_written(m, request, outline)) {
                places[outline] |= CAME_ITSELF;
            }
            if (unchanged[request]) { /* The rest is held against this one. */
                firsts[request] = outline;
                nodes[request] = m->arrivals.events[i]->node;
            }
        } else if (m->arrivals.events[i]->node == nodes[request] ||
                   m->arrivals.events[i]->at > answered[request]) {
            places[outline] |= CAME_ASIDE | CAME_BEHIND;
        }
    }
    return places;
}

static bool is_always_aside(uint8_t places)
{
    return (places & (CAME_ASIDE | CAME_ITSELF)) == CAME_ASIDE ||
           (places & (CAME_BEFORE | CAME_BEHIND)) != 0;
}

const bool *measure_presence_find_sequels(const struct measure_state *m)
{
    const uint8_t *places = learn_places(m);
    bool *is_sequel = ARENA_ARRAY(m->scratch, bool, (size_t)REQUEST_FORM_OUTLINE + 1);

    for (size_t outline = 0; outline <= REQUEST_FORM_OUTLINE; outline++) {
        is_sequel[outline] = is_always_aside(places[outline]) && (places[outline] & CAME_BEHIND);
    }
    return is_sequel;
}

static bool is_side_question(const struct measure_state *m, const uint8_t *places,
                             const struct event *arrival)
{
    uint32_t outline = measure_arrived_form(arrival) & REQUEST_FORM_OUTLINE;

    return is_always_aside(places[outline]) &&
           !measure_forms_is_as_written(m, measure_arrived_request(arrival), outline);
}

struct event_list measure_presence_without_side_questions(const struct measure_state *m)
{
    if (scenario_client_is_seen(&m->scenario->client)) {
        return m->arrivals;
    }
    const bool *is_aside = measure_presence_find_side_arrivals(m);
    struct event_list own = {
        .events = ARENA_ARRAY(m->scratch, const struct event *, m->arrivals.count + 1)};

    for (size_t i = 0; i < m->arrivals.count; i++) {
        if (!is_aside[i]) {
            own.events[own.count++] = m->arrivals.events[i];
        }
    }
    return own;
}

/* A reply is taken for that to the last arrival of its request, if that was at its node. */
const bool *measure_presence_find_side_replies(const struct measure_state *m)
{
    const struct event_list *replies = &m->events[EVENT_REPLIED];
    const uint8_t *places = learn_places(m);
    const struct event **last = ARENA_ARRAY(m->scratch, const struct event *, m->request_ids + 1);
    bool *is_aside = ARENA_ARRAY(m->scratch, bool, replies->count + 1);
    size_t next = 0;

    for (size_t i = 0; i < replies->count; i++) {
        const struct event *reply = replies->events[i];
        for (; next < m->arrivals.count && m->arrivals.events[next]->at < reply->at; next++) {
            last[measure_arrived_request(m->arrivals.events[next])] = m->arrivals.events[next];
        }
        const struct event *arrival =
            reply->arrived.request < m->request_ids ? last[reply->arrived.request] : nullptr;
        is_aside[i] = arrival != nullptr && arrival->node == reply->node &&
                      is_side_question(m, places, arrival);
    }
    return is_aside;
}

const bool *measure_presence_find_side_arrivals(const struct measure_state *m)
{
    const uint8_t *places = learn_places(m);
    bool *is_aside = ARENA_ARRAY(m->scratch, bool, m->arrivals.count + 1);

    for (size_t i = 0; i < m->arrivals.count; i++) {
        is_aside[i] = is_side_question(m, places, m->arrivals.events[i]);
    }
    return is_aside;
}

const nanos *measure_presence_find_last_questions(const struct measure_state *m,
                                                  const struct event_list *own, const nanos *ends)
{
    nanos *since = ARENA_ARRAY(m->scratch, nanos, m->request_ids + 1);
    uint32_t *outlines = ARENA_ARRAY(m->scratch, uint32_t, m->request_ids + 1);

    for (size_t i = 0; i < own->count; i++) {
        const struct event *event = own->events[i];
        uint32_t request = measure_arrived_request(event);
        uint32_t outline = measure_arrived_form(event) & REQUEST_FORM_OUTLINE;
        if (event->kind == EVENT_ARRIVED && event->at <= ends[request] &&
            outline != REQUEST_FORM_UNKNOWN && outline != outlines[request]) {
            since[request] = outlines[request] == REQUEST_FORM_UNKNOWN ? INT64_MIN : event->at;
            outlines[request] = outline;
        }
    }
    return since;
}
