/* When did a program that was told to end cease to serve, and when did it serve again? */
#include "core/measure/shutdown.h"

#include "core/measure/calls.h"

/* The questions to one node, in order of their start. */
struct questions {
    const struct event_list *list;
    size_t next;
    uint16_t node;
    bool ever_right;
};

static const struct event *next_question(struct questions *questions)
{
    while (questions->next < questions->list->count) {
        const struct event *event = questions->list->events[questions->next++];
        if (event->node == questions->node) {
            return event;
        }
    }
    return nullptr;
}

static struct questions questions_to(const struct measure_state *m, uint16_t node)
{
    static const struct event_list none; /* A service is asked for no more than a connection. */
    struct questions questions = {
        .list = node < m->scenario->node_count ? &m->events[EVENT_ASKED] : &none, .node = node};
    const struct event *event = nullptr;

    while ((event = next_question(&questions)) != nullptr) {
        questions.ever_right = questions.ever_right || event->asked.right;
    }
    questions.next = 0;
    return questions;
}

/* If no question ever got a right answer, it may have been the wrong question: perhaps one has to
   log in first. */
static bool is_right(const struct questions *questions, const struct event *event)
{
    return questions->ever_right ? event->asked.right : measure_is_sign_of_service(event);
}

bool measure_shutdown_since(const struct measure_state *m, uint16_t node, nanos from)
{
    struct questions questions = questions_to(m, node);
    const struct event *event = nullptr;

    while ((event = next_question(&questions)) != nullptr) {
        if (event->at >= from) {
            return true;
        }
    }
    return false;
}

static bool took_long(const struct measure_state *m, nanos start, nanos end)
{
    return end == NANOS_NEVER || end - start > m->scenario->traffic.slow;
}

static nanos first_bad_question(const struct measure_state *m, uint16_t node, nanos signal)
{
    struct questions questions = questions_to(m, node);
    const struct event *event = nullptr;

    while ((event = next_question(&questions)) != nullptr) {
        if (event->at >= signal &&
            (!is_right(&questions, event) || took_long(m, event->at, event->asked.end))) {
            return event->at;
        }
    }
    return NANOS_NEVER;
}

/* When did a request first show the node to be failing? NANOS_NEVER if it did not. */
static nanos bad_since(const struct measure_state *m, nanos start, nanos end, bool failed,
                       nanos signal)
{
    if (start < signal) {
        return failed && end >= signal ? end : NANOS_NEVER;
    }
    return failed || took_long(m, start, end) ? start : NANOS_NEVER;
}

/* Health checks are left out: a node may announce its end by them without harming a caller. */
static nanos first_bad_attempt(const struct measure_state *m, uint16_t node, nanos signal)
{
    nanos first = NANOS_NEVER;

    for (size_t i = 0; i < m->attempt_count; i++) {
        const struct attempt *attempt = &m->attempts[i];
        if (attempt->known && attempt->node == node && attempt->purpose != PURPOSE_PROBE) {
            bool failed =
                measure_call_has_failed(m, attempt->record, attempt->outcome, attempt->status);
            first = nanos_min(first, bad_since(m, attempt->start, attempt->end, failed, signal));
        }
    }
    return first;
}

/* Of a client that nobody looks into any request may have been at the node. */
static nanos first_bad_request(const struct measure_state *m, nanos signal)
{
    nanos first = NANOS_NEVER;

    for (uint32_t i = 0; i < m->ret->request_count; i++) {
        const struct request_record *record = &m->ret->requests[i];
        bool failed = measure_call_has_failed(m, i, record->outcome, record->status);
        first = nanos_min(first, bad_since(m, record->started, record->ended, failed, signal));
    }
    return first;
}

static nanos first_lost_stream(const struct measure_state *m, uint16_t node, nanos signal)
{
    const struct event_list *ends = &m->events[EVENT_STREAM_END];

    for (size_t i = 0; i < ends->count; i++) {
        const struct event *event = ends->events[i];
        enum outcome outcome = event->stream.outcome;
        /* A node may also end a stream in good order, which is an answer. */
        bool by_node = outcome == OUTCOME_ANSWER || outcome == OUTCOME_REFUSED ||
                       outcome == OUTCOME_RESET || outcome == OUTCOME_TRUNCATED;
        if (event->node == node && event->at >= signal && by_node) {
            return event->at;
        }
    }
    return NANOS_NEVER;
}

/* When was the first event due that the node left out for too long? */
static nanos first_silent_stream(const struct measure_state *m, uint16_t node, nanos signal)
{
    const struct traffic *traffic = &m->scenario->traffic;
    const struct event_list *events = &m->events[EVENT_STREAM_EVENT];
    uint32_t count = scenario_stream_callers(traffic);
    const struct event **last = ARENA_ARRAY(m->scratch, const struct event *, count + 1);
    nanos first = NANOS_NEVER;

    for (size_t i = 0; i < events->count; i++) {
        const struct event *event = events->events[i];
        uint32_t stream = event->stream.stream;
        if (stream >= count) {
            continue;
        }
        if (last[stream] != nullptr && last[stream]->node == node && event->at > signal) {
            nanos due = nanos_add(last[stream]->at, scenario_stream(traffic, stream)->interval);
            first = took_long(m, due, event->at) ? nanos_min(first, due) : first;
        }
        last[stream] = event;
    }
    return nanos_max(first, signal);
}

nanos measure_shutdown_onset(const struct measure_state *m, uint16_t node, nanos signal, nanos exit)
{
    nanos harmed = scenario_client_is_seen(&m->scenario->client)
                       ? first_bad_attempt(m, node, signal)
                       : first_bad_request(m, signal);
    nanos refused = nanos_min(first_bad_question(m, node, signal),
                              nanos_min(harmed, first_lost_stream(m, node, signal)));

    return nanos_min(nanos_min(refused, first_silent_stream(m, node, signal)), exit);
}

/* A node that drains may say that it is not ready, and serve all the same. Returns when the last
   request came that it served in that time before it failed one, or else the beginning. */
static nanos last_served(const struct measure_state *m, uint16_t node, struct interval time)
{
    struct call_at_node *calls = nullptr;
    const size_t count = measure_calls_at(m, node, time.from, &calls);
    nanos last = time.from;

    for (size_t i = 0; i < count; i++) {
        time.to = calls[i].has_failed ? nanos_min(time.to, calls[i].time.from) : time.to;
    }
    for (size_t i = 0; i < count; i++) {
        if (calls[i].was_served && calls[i].time.from < time.to) {
            last = nanos_max(last, calls[i].time.from);
        }
    }
    return last;
}

nanos measure_shutdown_unable(const struct measure_state *m, uint16_t node, nanos signal,
                              nanos exit)
{
    struct questions questions = questions_to(m, node);
    const struct event *event = nullptr;
    nanos last_right = signal;
    nanos last_answer = signal;
    bool ceased = exit != NANOS_NEVER;

    while ((event = next_question(&questions)) != nullptr) {
        if (event->at < signal || event->at >= exit) {
            continue;
        }
        if (event->asked.outcome == OUTCOME_ANSWER) {
            last_answer = event->at;
        }
        if (is_right(&questions, event)) {
            last_right = nanos_max(last_right, nanos_min(event->asked.end, exit));
            ceased = exit != NANOS_NEVER;
        } else {
            ceased = true;
        }
    }
    if (ceased && last_answer > last_right) {
        return last_served(m, node, (struct interval){last_right, last_answer});
    }
    return ceased ? last_right : NANOS_NEVER;
}

/* A node may answer nobody but its load balancer. Returns when it first served a caller. */
static nanos first_served(const struct measure_state *m, uint16_t node, nanos down)
{
    struct call_at_node *calls = nullptr;
    const size_t count = measure_calls_at(m, node, down, &calls);
    nanos first = NANOS_NEVER;

    for (size_t i = 0; i < count; i++) {
        first = calls[i].was_served ? nanos_min(first, calls[i].time.to) : first;
    }
    return first;
}

nanos measure_shutdown_able(const struct measure_state *m, uint16_t node, nanos down, nanos ready)
{
    struct questions questions = questions_to(m, node);
    const struct event *event = nullptr;
    bool was_asked = false;
    bool any_right = false;
    nanos able = NANOS_NEVER;

    while ((event = next_question(&questions)) != nullptr) {
        any_right |= is_right(&questions, event);
        if (event->at >= down && is_right(&questions, event)) {
            able = nanos_min(able, event->asked.end);
        }
        was_asked = was_asked || event->at >= down;
    }
    if (was_asked && !any_right && !scenario_client_is_seen(&m->scenario->client)) {
        return first_served(m, node, down);
    }
    return was_asked ? able : ready;
}

static const struct fault_record *find_lingering(const struct measure_state *m, uint16_t node,
                                                 nanos from, nanos to)
{
    for (size_t i = 0; m->scenario->nodes[node].kind != NODE_STUB && i < m->ret->fault_count; i++) {
        const struct fault_record *fault = &m->ret->faults[i];
        if (measure_may_drain(m->scenario->faults[fault->fault].kind) && fault->applied <= from &&
            fault->effective >= to && measure_is_among(fault->targets, fault->target_count, node)) {
            return fault;
        }
    }
    return nullptr;
}

bool measure_shutdown_lingers(const struct measure_state *m, uint16_t node, nanos from, nanos to)
{
    return find_lingering(m, node, from, to) != nullptr;
}

bool measure_shutdown_has_closed(const struct measure_state *m, uint16_t node, nanos from, nanos to)
{
    const struct fault_record *fault = find_lingering(m, node, from, to);
    struct questions questions = {.list = &m->events[EVENT_ASKED], .node = node};
    const struct event *event = nullptr;
    bool is_closed = false;

    while (fault != nullptr && (event = next_question(&questions)) != nullptr &&
           event->at <= from) {
        is_closed =
            event->at >= fault->applied &&
            (event->asked.outcome == OUTCOME_REFUSED || event->asked.outcome == OUTCOME_TIMEOUT ||
             event->asked.outcome == OUTCOME_CONNECT_TIMEOUT);
    }
    return is_closed;
}
