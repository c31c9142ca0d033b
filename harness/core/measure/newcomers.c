/* For how long were callers served only because their connection was open already? bascule's
   callers share a few connections, and those of the world do not. Its own questions come on new
   ones:

     callers      ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓
     questions    ✓       x       x       x       x       ✓
     closed               ├───────────────────────────────┤

   A program that is told to end is asked often (shutdown.c), what an operation may hit seldom. */
#include "core/measure/shutdown.h"
#include "scenario/rate.h"

/* Where the callers of one address have got to among the questions that it was asked. */
struct door {
    size_t next;
    const struct event *before; /* the last question that began before the request; NULL */
    nanos unserved_at;          /* when the last request was due that was not served */
    nanos closed;               /* in all */
    bool was_open;              /* some question got through, so they are the right ones */
};

static const struct event *question_from(const struct measure_state *m, uint16_t node, size_t *next)
{
    const struct event_list *list = &m->events[EVENT_ASKED];

    while (*next < list->count && list->events[*next]->node != node) {
        (*next)++;
    }
    return *next < list->count ? list->events[*next] : NULL;
}

/* The last question has failed, while no caller did: otherwise it was down for everybody, which is
   downtime already. */
static bool is_closed_at(const struct measure_state *m, uint16_t node, struct door *door, nanos at)
{
    const struct event *after = NULL;

    while ((after = question_from(m, node, &door->next)) != NULL && after->at <= at) {
        door->before = after;
        door->was_open |= after->asked.right;
        door->next++;
    }
    return door->was_open && !door->before->asked.right &&
           door->unserved_at < door->before->at - QUIET_NS;
}

static bool owes_it_to_its_connection(const struct measure_state *m, struct door *door,
                                      const struct request_record *record)
{
    const struct intervals *dark = measure_dark_of(m, record->mix);
    size_t next = measure_dark_after(dark, record->due);
    bool is_dark = next < dark->count && dark->items[next].from <= record->due;
    bool has_no_choice = m->scenario->client.profile == PROFILE_NONE;

    for (uint16_t node = 0; node < m->scenario->process_count; node++) {
        bool is_only_way = (has_no_choice && node == record->node) ||
                           scenario_is_asked_directly(m->scenario, node);
        if (((is_dark || is_only_way) &&
             measure_shutdown_has_closed(m, node, record->due, record->ended)) ||
            ((is_only_way || node == record->node) && scenario_gets_newcomers(m->scenario, node) &&
             is_closed_at(m, node, door, record->due))) {
            return true;
        }
    }
    return false;
}

void measure_newcomers_fill(struct measure_state *m)
{
    const struct traffic *traffic = &m->scenario->traffic;
    struct measurement *ret = m->ret;
    size_t addresses = scenario_addresses(traffic);
    struct door *doors = ARENA_ARRAY(m->scratch, struct door, addresses);

    for (size_t i = 0; i < addresses; i++) {
        doors[i].unserved_at = INT64_MIN;
    }
    for (size_t i = 0; m->events[EVENT_ASKED].count > 0 && i < ret->request_count; i++) {
        const struct request_record *record = &ret->requests[i];
        struct door *door = &doors[record->mix % addresses];
        if (!record->success || record->ended - record->due > traffic->slow) {
            door->unserved_at = record->cancelled ? door->unserved_at : record->due;
        } else if (owes_it_to_its_connection(m, door, record)) {
            door->closed += rate_span(traffic, record->due, addresses);
            ret->closed_to_newcomers = nanos_max(ret->closed_to_newcomers, door->closed);
            ret->is_closed_at_end |= i + addresses >= ret->request_count;
        }
    }
}
