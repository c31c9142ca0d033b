/* For how long were callers served only because their connection was open already? bascule's
   callers share a few connections, and those of the world do not. Its own questions come on new
   ones:

     callers      ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓
     questions    ✓       x       x       x       x       ✓
     closed               ├───────────────────────────────┤

   A program that is told to end is asked often (shutdown.c), what an operation may hit seldom. */
#include "base/search.h"
#include "base/text.h"
#include "core/client/policy.h"
#include "core/measure/shutdown.h"
#include "scenario/rate.h"

#define ROW_BY_CHANCE 0.001

/* Where the requests have got to among the questions that one process was asked. */
struct door {
    size_t next;
    const struct event *before; /* the last question that began before the request; nullptr */
    bool was_open;              /* some question got through, so they are the right ones */
    nanos shut_until; /* the end of a row of failed questions that chance does not explain */
};

/* Only a caller who fared as a question did explains its failure. */
enum mishap { MISHAP_WRONG, MISHAP_LATE, MISHAP_BROKEN, MISHAPS };

/* The callers of one address. */
struct callers {
    nanos unserved_at[MISHAPS];        /* when the last request was due that fared so */
    nanos closed;                      /* in all */
    int64_t closed_out;                /* the requests of that time, to any address */
    nanos closed_while_up;             /* the part of it that is not downtime already */
    bool is_closed;                    /* at their latest request */
    const struct callers *of_question; /* those who ask what bascule asks; nullptr: nobody does */
};

static enum mishap mishap_of(uint8_t outcome)
{
    if (outcome == OUTCOME_ANSWER) {
        return MISHAP_WRONG;
    }
    return outcome == OUTCOME_TIMEOUT ? MISHAP_LATE : MISHAP_BROKEN;
}

/* Several attempts may have fared in any way. */
static bool has_suffered(const struct traffic *traffic, const struct request_record *record,
                         enum mishap mishap)
{
    bool is_slow = record->ended - record->due > traffic->slow;

    if (record->cancelled || (record->success && !is_slow)) {
        return false;
    }
    return record->attempts > 1 || (is_slow && mishap == MISHAP_LATE) ||
           (!record->success && mishap_of(record->outcome) == mishap);
}

static const struct event *question_from(const struct measure_state *m, uint16_t node, size_t *next)
{
    const struct event_list *list = &m->events[EVENT_ASKED];

    while (*next < list->count && list->events[*next]->node != node) {
        (*next)++;
    }
    return *next < list->count ? list->events[*next] : nullptr;
}

static bool has_refused(const struct door *door)
{
    return door->before != nullptr && !door->before->asked.right;
}

static bool reused_a_connection(const struct measure_state *m, size_t record)
{
    for (uint32_t id = m->first_attempt[record]; id != ATTEMPT_NONE; id = m->attempts[id].next) {
        if (m->attempts[id].reused) {
            return true;
        }
    }
    return false;
}

/* Returns the share of callers who failed between two questions as the last did. While no new
   connection gets through, failures on new connections are left out: they show a closed port. */
static double share_failing_alike(const struct measure_state *m, nanos from,
                                  const struct event *last)
{
    const struct traffic *traffic = &m->scenario->traffic;
    const struct traffic_request *get = scenario_common_get(m->scenario);
    bool is_answer = last->asked.outcome == OUTCOME_ANSWER;
    double alike = 1;
    double all = 1;
    double new_alike = 0;
    bool did_new_get_in = false;

    for (size_t i = COUNT_UP_TO(m->ret->requests, m->ret->request_count, due, from);
         i < m->ret->request_count && m->ret->requests[i].due < last->at; i++) {
        const struct request_record *record = &m->ret->requests[i];
        const char *server = traffic->requests[record->mix].node;
        bool is_other_server =
            server != nullptr && !text_equal(server, m->scenario->nodes[last->node].name);
        if (is_other_server ||
            (is_answer && get != nullptr && record->mix != get - traffic->requests)) {
            continue;
        }
        all++;
        bool is_alike = has_suffered(traffic, record, mishap_of(last->asked.outcome));
        bool is_new = !reused_a_connection(m, i);
        alike += is_alike;
        new_alike += is_alike && is_new;
        did_new_get_in |= is_new && !record->failed;
    }
    return (did_new_get_in ? alike : alike - new_alike) / all;
}

/* Where some callers fail, some questions do, but not all for long. Returns when the row ends that
   begins with this question, or 0 if chance explains it. Each stands for the time up to the next.
 */
static nanos find_end_of_row(const struct measure_state *m, uint16_t node, size_t next)
{
    const struct event *first = m->events[EVENT_ASKED].events[next];
    const struct event *last = first;
    const struct event *question = nullptr;
    size_t length = 0;
    double chance = 1;

    for (; (question = question_from(m, node, &next)) != nullptr && !question->asked.right;
         next++) {
        last = question;
        length++;
    }
    for (double share = share_failing_alike(m, first->at, last); length > 0; length--) {
        chance *= share;
    }
    return chance < ROW_BY_CHANCE ? (question != nullptr ? question : last)->at : 0;
}

static void advance(const struct measure_state *m, uint16_t node, struct door *door, nanos to)
{
    const struct event *after = nullptr;

    while ((after = question_from(m, node, &door->next)) != nullptr && after->at <= to) {
        if (!after->asked.right && !has_refused(door)) {
            door->shut_until = find_end_of_row(m, node, door->next);
        }
        door->before = after;
        door->was_open |= after->asked.right;
        door->next++;
    }
}

/* Is it the one process that the caller of this request can ask? */
static bool is_only_way(const struct measure_state *m, uint16_t node,
                        const struct request_record *record)
{
    return (m->scenario->client.profile == PROFILE_NONE && node == record->node) ||
           scenario_is_asked_directly(m->scenario, node);
}

/* Where callers failed too it was down for everybody, which is downtime already. An error that the
   callers of one URL got as well is no sign that another URL of the server was closed. */
static bool has_failed_alone(const struct event *question, const struct callers *callers)
{
    enum mishap mishap = mishap_of(question->asked.outcome);
    nanos unserved_at = callers->unserved_at[mishap];

    if (mishap == MISHAP_WRONG && callers->of_question != nullptr) {
        unserved_at = nanos_max(unserved_at, callers->of_question->unserved_at[mishap]);
    }
    return unserved_at < question->at - QUIET_NS;
}

bool measure_newcomer_would_move(const struct scenario *scenario, const struct event *tried)
{
    return !scenario_leaves_no_choice(scenario) && scenario->client.retry_attempts > 1 &&
           (scenario->client.failover_on &
            policy_failure_kind(tried->asked.outcome, tried->asked.status)) != 0;
}

/* The last question has failed while no caller did. A newcomer who has the choice goes on to
   another node. */
static bool is_closed_by_operation(const struct measure_state *m, const struct door *doors,
                                   uint16_t node, const struct callers *callers,
                                   const struct request_record *record)
{
    bool have_all_refused = node == record->node;

    for (uint16_t i = 0; i < m->scenario->node_count; i++) {
        nanos since = 0;
        have_all_refused &= has_refused(&doors[i]) ||
                            measure_ability_at(m, i, record->due, &since) == ABILITY_UNABLE;
    }
    /* No built-in client leaves a node for a 404, a redirect or an empty list. */
    bool would_stay = node == record->node && has_refused(&doors[node]) &&
                      !measure_newcomer_would_move(m->scenario, doors[node].before);
    return (have_all_refused || would_stay || is_only_way(m, node, record)) &&
           scenario_gets_newcomers(m->scenario, node) && doors[node].was_open &&
           has_refused(&doors[node]) &&
           (record->due < doors[node].shut_until || has_failed_alone(doors[node].before, callers));
}

static bool is_closed_by_signal(const struct measure_state *m, uint16_t node,
                                const struct request_record *record)
{
    const struct intervals *dark = measure_dark_of(m, record->mix);
    size_t next = measure_dark_after(dark, record->due);
    bool is_dark = next < dark->count && dark->items[next].from <= record->due;

    return (is_dark || is_only_way(m, node, record)) &&
           measure_shutdown_has_closed(m, node, record->due, record->ended);
}

static bool owes_it_to_its_connection(const struct measure_state *m, struct door *doors,
                                      const struct callers *callers,
                                      const struct request_record *record, bool is_slow)
{
    for (uint16_t node = 0; node < m->scenario->process_count; node++) {
        advance(m, node, &doors[node], record->due);
    }
    for (uint16_t node = 0; node < m->scenario->process_count; node++) {
        if ((!is_slow && is_closed_by_signal(m, node, record)) ||
            is_closed_by_operation(m, doors, node, callers, record)) {
            return true;
        }
    }
    return false;
}

/* A share of them may fail for good, and the very last one get through. Returns whether one failed
   within the time that the last operation was given to settle. */
static bool are_unsettled(const struct measure_state *m)
{
    const struct event_list *asked = &m->events[EVENT_ASKED];
    nanos from = m->ret->traffic_end;

    for (size_t i = 0; scenario_leaves_no_choice(m->scenario) && i < m->ret->fault_count; i++) {
        const struct fault *fault = &m->scenario->faults[m->ret->faults[i].fault];
        from = fault->kind == FAULT_RUN ? m->ret->traffic_end - fault->operation.settle : from;
    }
    for (size_t i = asked->count; i > 0 && asked->events[i - 1]->at > from; i--) {
        const struct event *question = asked->events[i - 1];
        if (!question->asked.right && question->asked.end < m->ret->traffic_end) {
            return true;
        }
    }
    return false;
}

/* Was that time dark, while a program that had closed its port lingered? */
static bool is_closed_throughout(const struct measure_state *m, struct interval time)
{
    const size_t next = measure_dark_after(&m->dark_any, time.to);
    const bool is_dark = next < m->dark_any.count && m->dark_any.items[next].from <= time.from;

    for (uint16_t node = 0; is_dark && node < m->scenario->node_count; node++) {
        if (measure_shutdown_has_closed(m, node, time.from, time.to)) {
            return true;
        }
    }
    return false;
}

/* Without requests, each event of a stream or success of a page stands for the time since the last.
 */
static nanos closed_to_listeners(const struct measure_state *m)
{
    const bool is_page = m->scenario->client.page.given;
    const struct event_list *list = &m->events[is_page ? EVENT_CLIENT : EVENT_STREAM_EVENT];
    struct interval time = {0, 0};
    nanos closed = 0;

    for (size_t i = 0; i < list->count && list->events[i]->at < m->ret->traffic_end; i++) {
        if (!is_page || list->events[i]->program.page.sign == PAGE_DONE) {
            time = (struct interval){time.to, list->events[i]->at};
            closed += is_closed_throughout(m, time) ? time.to - time.from : 0;
        }
    }
    return closed;
}

/* A question may fail after the last request was due, which then stands for those to come. */
static void note_last_question(struct measure_state *m, struct door *doors,
                               const struct callers *callers, struct request_record last)
{
    if (!last.success) {
        return;
    }
    last.due = m->ret->traffic_end;
    for (uint16_t node = 0; node < m->scenario->process_count; node++) {
        advance(m, node, &doors[node], last.due);
    }
    for (uint16_t node = 0; node < m->scenario->process_count; node++) {
        if (is_closed_by_operation(m, doors, node, callers, &last) &&
            doors[node].before->asked.end < last.due) {
            m->ret->is_closed_at_end = true;
            m->ret->closed_to_newcomers =
                nanos_max(m->ret->closed_to_newcomers, last.due - doors[node].before->at);
        }
    }
}

static void fill_by_requests(struct measure_state *m)
{
    const struct traffic *traffic = &m->scenario->traffic;
    struct measurement *ret = m->ret;
    size_t addresses = scenario_addresses(traffic);
    const struct traffic_request *get = scenario_common_get(m->scenario);
    struct door *doors = ARENA_ARRAY(m->scratch, struct door, m->scenario->process_count);
    struct callers *all = ARENA_ARRAY(m->scratch, struct callers, addresses);

    for (size_t i = 0; i < addresses; i++) {
        for (enum mishap mishap = 0; mishap < MISHAPS; mishap++) {
            all[i].unserved_at[mishap] = INT64_MIN;
        }
        all[i].of_question =
            get == nullptr ? nullptr : &all[(size_t)(get - traffic->requests) % addresses];
    }
    for (size_t i = 0; m->events[EVENT_ASKED].count > 0 && i < ret->request_count; i++) {
        const struct request_record *record = &ret->requests[i];
        struct callers *callers = &all[record->mix % addresses];
        bool is_slow = record->ended - record->due > traffic->slow;
        for (enum mishap mishap = 0; mishap < MISHAPS; mishap++) {
            if (has_suffered(traffic, record, mishap)) {
                callers->unserved_at[mishap] = record->due;
            }
        }
        callers->is_closed =
            record->success && owes_it_to_its_connection(m, doors, callers, record, is_slow);
        if (callers->is_closed) {
            nanos span = rate_span(traffic, record->due, addresses);
            callers->closed += span;
            callers->closed_out += (int64_t)addresses;
            ret->closed_out =
                callers->closed_out > ret->closed_out ? callers->closed_out : ret->closed_out;
            callers->closed_while_up += is_slow ? 0 : span;
            ret->closed_to_newcomers = nanos_max(ret->closed_to_newcomers, callers->closed);
        }
    }
    for (size_t i = 0; i < addresses; i++) {
        ret->downtime_of_newcomers = nanos_max(ret->downtime_of_newcomers,
                                               ret->addresses[i].downtime + all[i].closed_while_up);
        ret->is_closed_at_end |= all[i].is_closed;
    }
    const struct request_record *last = &ret->requests[ret->request_count - 1];
    note_last_question(m, doors, &all[last->mix % addresses], *last);
    ret->is_closed_at_end |= ret->closed_to_newcomers > 0 && are_unsettled(m);
}

void measure_newcomers_fill(struct measure_state *m)
{
    if (m->scenario->client.page.given || m->ret->request_count == 0) {
        m->ret->closed_to_newcomers = closed_to_listeners(m);
    } else {
        fill_by_requests(m);
    }
}
