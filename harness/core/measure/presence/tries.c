/* The first node may give a good answer that never gets through, and the second get the request
   and give an error. Then some node was reached and some node has answered, and yet none served:

     a   request ── 200, held back ── the client hangs up
     b                                request ── 500         the caller gets an old copy
 */
#include "core/measure/presence/tries.h"

#include "base/request_form.h"
#include "core/measure/presence/presence.h"

/* A client that answers its caller so soon has not waited for any time limit. */
static const nanos at_once_ns = 100 * NANOS_PER_MS;

/* The lists are by request. */
struct tries {
    const struct measure_state *m;
    const struct event_list *came;
    const struct event_list *replied;
    const struct event_list *left; /* nullptr if hang-ups tell nothing */
    bool is_asking_again_usual;    /* as with a shadow that gets its copy after the answer */
};

static size_t request_of(const struct measure_state *m, const struct event *event)
{
    (void)m;
    return event->kind == EVENT_EXECUTED ? event->executed.request : event->arrived.request;
}

static size_t count_at(const struct event_list *list, uint16_t node)
{
    size_t count = 0;

    for (size_t i = 0; i < list->count; i++) {
        count += list->events[i]->node == node;
    }
    return count;
}

const struct event_list *measure_tries_of(const struct tries *tries, uint32_t request)
{
    return &tries->came[request];
}

bool measure_tries_were_abandoned(const struct tries *tries, uint32_t request, uint16_t node)
{
    const size_t left = tries->left == nullptr ? 0 : count_at(&tries->left[request], node);

    return left > 0 && left >= count_at(&tries->came[request], node);
}

/* A client may end its half of a connection behind each request, and still wait for the answer. */
static bool has_only_ended_its_half(const struct tries *tries, uint32_t request)
{
    const struct reply *reply = &tries->m->replies[request];
    const struct event_list *came = &tries->came[request];
    const struct event_list *left = &tries->left[request];
    bool is_so = left->count > 0 && reply->ended < tries->m->ret->first_fault &&
                 reply->service == SERVICE_RIGHT;

    for (size_t i = 0; is_so && i < came->count; i++) {
        is_so = measure_tries_were_abandoned(tries, request, came->events[i]->node);
    }
    return is_so && (came->count == 0 ||
                     left->events[0]->at - came->events[0]->at < JOURNAL_HALF_CLOSE_WITHIN);
}

/* Returns the arrival that repeats the question of that answer after it, or nullptr. */
static const struct event *find_next_try(const struct tries *tries, const struct event *replied)
{
    const struct event_list *came = &tries->came[replied->arrived.request];
    uint64_t asked = REQUEST_FORM_UNKNOWN;

    for (size_t i = 0; i < came->count; i++) {
        const struct event *arrival = came->events[i];
        const uint64_t outline = measure_arrived_form(arrival) & REQUEST_FORM_OUTLINE;
        if (arrival->at <= replied->at) {
            asked = arrival->node == replied->node ? outline : asked;
        } else if (outline == asked) {
            return arrival;
        }
    }
    return nullptr;
}

/* A hedge may cross the first answer, which then goes to the caller at once. */
bool measure_tries_was_discarded(const struct tries *tries, const struct event *replied)
{
    const uint32_t request = replied->arrived.request;
    const struct event_list *answers = &tries->replied[request];
    const nanos ended = tries->m->replies[request].ended;
    const struct event *next = find_next_try(tries, replied);

    if (next == nullptr || tries->is_asking_again_usual) {
        return false;
    }
    for (size_t i = 0; i < answers->count; i++) {
        const struct event *answer = answers->events[i];
        if (answer->node == next->node && answer->at >= next->at && answer->at <= ended &&
            answer->arrived.status >= 400) {
            return true;
        }
    }
    return next->kind == EVENT_EXECUTED ? next->executed.status >= 400
                                        : ended - next->at >= at_once_ns;
}

static bool is_followed_by_a_try(const struct tries *tries, const struct event *logged)
{
    const struct event_list *came = &tries->came[logged->executed.request];

    for (size_t i = 0; i < came->count; i++) {
        if (came->events[i]->at > logged->at &&
            ((measure_arrived_form(came->events[i]) ^ logged->executed.form) &
             REQUEST_FORM_OUTLINE) == 0) {
            return true;
        }
    }
    return false;
}

/* A stub does not see its client hang up. But who had the answer would not let the caller wait on.
 */
bool measure_tries_was_spurned(const struct tries *tries, const struct event *arrival)
{
    const uint32_t request = measure_arrived_request(arrival);
    const uint32_t index = tries->m->record_of[request];

    if (arrival->kind != EVENT_EXECUTED || tries->came[request].count < 2 || index == RECORD_NONE) {
        return false;
    }
    const struct request_record *record = &tries->m->ret->requests[index];

    return (arrival->executed.status >= 400 && arrival->executed.status != record->status) ||
           (!tries->is_asking_again_usual && record->ended - at_once_ns >= arrival->executed.end &&
            is_followed_by_a_try(tries, arrival));
}

const struct tries *measure_tries_find(const struct measure_state *m, struct event_list own)
{
    const struct event_list *replies = &m->events[EVENT_REPLIED];
    struct tries *tries = ARENA_NEW(m->scratch, struct tries);

    *tries = (struct tries){
        .m = m,
        .came = measure_group_events(m, own, m->request_ids, request_of),
        .replied = measure_group_events(m, *replies, m->request_ids, request_of),
        .left = measure_group_events(m, m->events[EVENT_ABANDONED], m->request_ids, request_of),
    };
    for (uint32_t request = 0; tries->left != nullptr && request < m->request_ids; request++) {
        tries->left = has_only_ended_its_half(tries, request) ? nullptr : tries->left;
    }
    for (size_t i = 0; i < replies->count && replies->events[i]->at < m->ret->usual_until; i++) {
        const struct event *replied = replies->events[i];
        const uint32_t request = replied->arrived.request;
        tries->is_asking_again_usual |=
            request < m->request_ids && m->replies[request].ended < m->ret->usual_until &&
            replied->arrived.status < 300 && find_next_try(tries, replied) != nullptr;
    }
    for (size_t i = 0; i < own.count && own.events[i]->at < m->ret->usual_until; i++) {
        const struct event *logged = own.events[i];
        tries->is_asking_again_usual |=
            logged->kind == EVENT_EXECUTED && logged->executed.status < 300 &&
            m->replies[logged->executed.request].ended < m->ret->usual_until &&
            is_followed_by_a_try(tries, logged);
    }
    return tries;
}
