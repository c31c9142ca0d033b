/* The first node may give a good answer that never gets through, and the second get the request
   and give an error. Then some node was reached and some node has answered, and yet none served:

     a   request ── 200, held back ── the client hangs up
     b                                request ── 500         the caller gets an old copy
 */
#include "core/measure/presence/tries.h"

#include "base/request_form.h"
#include "core/measure/node_answers.h"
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
    return measure_arrived_request(event);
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

static uint64_t outline_of(const struct event *arrival)
{
    return measure_arrived_form(arrival) & REQUEST_FORM_OUTLINE;
}

/* An event `replied` is to the last question that had come to its node. */
static uint64_t find_question(const struct event_list *came, const struct event *answer)
{
    uint64_t asked = REQUEST_FORM_UNKNOWN;

    if (answer->kind == EVENT_EXECUTED) {
        return outline_of(answer);
    }
    for (size_t i = 0; i < came->count && came->events[i]->at <= answer->at; i++) {
        asked = came->events[i]->node == answer->node ? outline_of(came->events[i]) : asked;
    }
    return asked;
}

/* Returns the arrival that repeats the question of an event `replied` or `executed` after it, or
   nullptr. */
static const struct event *find_next_try(const struct tries *tries, const struct event *answer)
{
    const struct event_list *came = &tries->came[measure_arrived_request(answer)];
    const uint64_t asked = find_question(came, answer);

    for (size_t i = 0; i < came->count; i++) {
        if (came->events[i]->at > answer->at && outline_of(came->events[i]) == asked) {
            return came->events[i];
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
            find_next_try(tries, arrival) != nullptr);
}

/* Did that happen before the fault? An event `arrived` in the list tells of no answer. */
static bool were_good_answers_asked_again(const struct tries *tries, const struct event_list *list)
{
    const struct measure_state *m = tries->m;

    for (size_t i = 0; i < list->count && list->events[i]->at < m->ret->usual_until; i++) {
        const struct event *event = list->events[i];
        const struct node_answer answer = measure_node_answer(event);
        if (event->kind != EVENT_ARRIVED && answer.request < m->request_ids &&
            m->replies[answer.request].ended < m->ret->usual_until && answer.status < 300 &&
            find_next_try(tries, event) != nullptr) {
            return true;
        }
    }
    return false;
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
    tries->is_asking_again_usual =
        were_good_answers_asked_again(tries, replies) || were_good_answers_asked_again(tries, &own);
    return tries;
}
